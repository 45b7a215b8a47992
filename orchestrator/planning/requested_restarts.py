"""Plans the restarts that somebody has asked for. Each is a request in the mons' store.

They come after all other work, one at a time, and each after the one before serves again.
"""

from collections.abc import Collection, Iterator, Sequence

from orchestrator.model.daemons import roster
from orchestrator.model.daemons.roster import Row
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Action, Change, Reason, RestartStep
from orchestrator.model.view import View
from orchestrator.planning import stop_consent
from orchestrator.planning.disks import retired_disks
from orchestrator.planning.gate import Gate
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.wording import CANCEL_RESTART, join_limited

CODE = "RestartWaits"


def in_order(names: Collection[str], facts: Facts) -> list[tuple[Host, Daemon]]:
    """Sort daemons for a restart: by type, and within a type those that do not serve first.

    The active daemon is last, so that it fails over only once.
    """
    rows = {row.name: (bool(row.serves), place) for place, row in enumerate(roster.rows(facts))}

    def rank(placed: tuple[Host, Daemon]) -> tuple[int, bool, bool, int]:
        daemon = placed[1]
        serves, place = rows[daemon.name]
        return (
            list(DaemonType).index(daemon.type),
            serves,
            roster.is_in_charge(daemon, facts),
            place,
        )

    every = ((host, daemon) for host in facts.hosts.values() for daemon in host.daemons)
    return sorted((placed for placed in every if placed[1].name in names), key=rank)


def propose(inputs: Inputs) -> Proposal:
    """Propose the restart of the next daemon that is requested."""
    spec, layout, facts = inputs.spec, inputs.layout, inputs.views.in_service
    if not (names := facts.requests.restarts) or facts.cluster is None or layout.admin_host is None:
        return NOTHING
    queue, admin_host = in_order(names, facts), layout.admin_host
    changes = [
        Change(
            action=Action.RESTART,
            subject=daemon.subject,
            host=host.name,
            reason="it is requested",
        )
        for host, daemon in queue
    ]
    if not queue:
        return NOTHING
    host, daemon = queue[0]
    if why := next(_obstacles(host, daemon, facts), ""):
        text = f"{daemon.name} does not restart while {why}. {CANCEL_RESTART}"
        waits = Reason(code=CODE, message=text, transient=True)
        return Proposal(blocked=(waits,), later=tuple(changes))
    consent = stop_consent.restart_policy(spec, len(facts.cluster.osds))
    step = RestartStep(
        changes=(changes[0],),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=admin_host,
        roles={"restart": {"restart_daemon": str(daemon.name), "restart_asks": consent.asked}},
        hosts={host.name: {}},
    )
    return Proposal(steps=(step,), later=tuple(changes[1:]))


def refusal(gate: Gate, queue: Sequence[tuple[Host, Daemon]]) -> str:
    """Say why these daemons cannot restart in this order, for a command that asks beforehand.

    The later ones may wait for a peer that the first one restarts. The gate must admit them all.
    """
    for place, (host, daemon) in enumerate(queue):
        objection = gate.objection(daemon.name)
        if objection and not (place and objection.code == "MonOutOfQuorum"):
            return f"{daemon.name} does not restart while {objection.message}"
        if why := not place and next(_obstacles(host, daemon, gate.view), ""):
            return f"{daemon.name} does not restart while {why}"
    return ""


def _obstacles(host: Host, daemon: Daemon, view: View) -> Iterator[str]:
    """Say why it is not the turn of this request. Whether the daemon may stop, the gate says."""
    if not host.reachable:
        yield f"{host.name} cannot be used"
    is_failed_osd = daemon.failed and daemon.osd_uuid and not daemon.claim
    if is_failed_osd and not retired_disks.data_devices(host, daemon.osd_uuid):
        yield "its disk is missing"
    turn = view.turn(host, daemon)
    if turn.rest or not daemon.record:
        yield turn.rest or "it is not taken over"
    if turn.held or turn.upgrade_to:
        yield "it would get another version of Ceph; the upgrade restarts it in its turn"
    rows = roster.rows(view)
    own = next(row for row in rows if (row.name, row.host) == (daemon.name, host.name))
    if own.serves is not False and own.type != DaemonType.OSD and (idle := _idle_peers(own, rows)):
        yield f"{join_limited(idle)} cannot stand in for it"


def peers(own: Row, rows: Sequence[Row]) -> list[Row]:
    return [row for row in rows if row.set_name == own.set_name and row != own]


def _idle_peers(own: Row, rows: Sequence[Row]) -> list[str]:
    """A peer on a silent host counts only if no other one serves."""
    others = peers(own, rows)
    covered = any(row.serves for row in others)
    return [row.name for row in others if row.serves is False or not covered]
