"""Plans the restarts that a user has requested. The requests are in the mons' config-key store.

These restarts run after all other work, each after the previous one is complete. The OSDs of one
host restart together as far as Ceph allows it, and all other daemons one at a time.

`roster.rows` returns one `Row` for each Ceph daemon. `row.serves` says whether the daemon does its
work, and is None if that is unknown, as on an unreachable host.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import TypedDict

from orchestrator.model.daemons import roster, supervisor
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.daemons.roster import Row
from orchestrator.model.facts import Cluster, Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Action, Change, Reason, RestartStep
from orchestrator.model.view import View
from orchestrator.planning import ok_to_stop
from orchestrator.planning.decommissioning import reboots
from orchestrator.planning.disks import retired_disks
from orchestrator.planning.gate import Gate
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.packages import version_notices
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.shared.wording import CANCEL_RESTART, join_limited

CODE = "RestartWaits"


class RestartVariables(TypedDict):
    """The variables of the role `restart`. `restart_asks` makes it ask Ceph's `ok-to-stop` first.

    They are typed because the role would skip that check if the name were misspelt.
    """

    restart_daemon: str
    restart_other_osds: list[str]
    restart_asks: bool


def in_order(names: Collection[str], facts: Facts) -> list[tuple[Host, Daemon]]:
    """Sort daemons for a restart: by type, and within a type those that do not serve first.

    The active daemon is last, so that it fails over only once.
    """
    sort_keys = {
        row.name: (bool(row.serves), place) for place, row in enumerate(roster.rows(facts))
    }

    def rank(placed: tuple[Host, Daemon]) -> tuple[int, bool, bool, int]:
        _, daemon = placed
        serves, position = sort_keys[daemon.name]
        return (
            list(DaemonType).index(daemon.type),
            serves,
            roster.is_leader_or_active(daemon, facts),
            position,
        )

    daemons = ((host, daemon) for host in facts.hosts.values() for daemon in host.daemons)
    return sorted(((host, daemon) for host, daemon in daemons if daemon.name in names), key=rank)


def propose(inputs: Inputs) -> Proposal:
    """Propose the restart of the next requested daemon, or of the next batch of OSDs."""
    spec = inputs.spec
    layout = inputs.layout
    facts = inputs.views.all_in_service
    names = facts.requests.restarts
    admin_host = layout.admin_host
    if not names or facts.cluster is None or admin_host is None:
        return NOTHING
    queue = in_order(names, facts)
    # Two hosts may have a mgr of the same name.
    changes = {
        (host.name, str(daemon.name)): Change(
            action=Action.RESTART,
            subject=daemon.subject,
            host=host.name,
            reason="it is requested",
        )
        for host, daemon in queue
    }
    if not queue:
        return NOTHING
    host, daemon = queue[0]
    gate = Gate(spec=spec, view=facts)
    if why := next(_blockers(host, daemon, facts), ""):
        text = f"{daemon.name} does not restart while {why}. {CANCEL_RESTART}"
        waits = Reason(
            code=CODE,
            message=text,
            transient=True,
            awaits_upgrade=facts.directive(host, daemon).is_pinned,
            awaits_maintenance=_awaits_maintenance(host, daemon, gate),
        )
        return Proposal(blocked=(waits,), postponed=tuple(changes.values()))
    policy = ok_to_stop.restart_policy(spec, len(facts.cluster.osds))
    batch = _batch(queue, gate, facts.cluster)
    variables: RestartVariables = {
        "restart_daemon": batch[0],
        "restart_other_osds": batch[1:],
        "restart_asks": policy.checks_ok_to_stop,
    }
    step = RestartStep(
        changes=tuple(changes.pop((host.name, name)) for name in batch),
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=admin_host,
        roles={"restart": variables},
        hosts={host.name: {}},
    )
    return Proposal(steps=(step,), postponed=tuple(changes.values()))


def _batch(queue: Sequence[tuple[Host, Daemon]], gate: Gate, cluster: Cluster) -> list[str]:
    """Return the names of the daemons that restart next.

    That is the first of the queue. If it is an OSD that is up, it is a batch of its host's OSDs.
    """
    first_host, first = queue[0]
    up_id_by_name = {f"osd.{osd.id}": osd.id for osd in cluster.osds if osd.up}
    if first.name not in up_id_by_name:
        return [str(first.name)]
    others = []
    for host, daemon in queue[1:]:
        if host.name != first_host.name or daemon.name not in up_id_by_name:
            continue
        is_blocked = any(_blockers(host, daemon, gate.view)) or gate.blocker(daemon.name)
        if not is_blocked:
            others.append(up_id_by_name[daemon.name])
    osds = ok_to_stop.proposed_batch([up_id_by_name[first.name], *others], gate.spec, cluster)
    return [f"osd.{osd}" for osd in osds]


def why_blocked(gate: Gate, queue: Sequence[tuple[Host, Daemon]]) -> str:
    """Return why these daemons cannot restart in this order, or "". A command checks this first.

    The gate (`gate.py`) must allow each restart. One blocker is ignored for all but the first
    daemon: a mon that is out of quorum, because the first restart may bring that mon back.
    """
    for position, (host, daemon) in enumerate(queue):
        is_first = position == 0
        blocker = gate.blocker(daemon.name)
        if blocker and (is_first or blocker.code != "MonOutOfQuorum"):
            return f"{daemon.name} does not restart while {blocker.message}"
        if is_first and (why := next(_blockers(host, daemon, gate.view), "")):
            return f"{daemon.name} does not restart while {why}"
    return ""


def _blockers(host: Host, daemon: Daemon, view: View) -> Iterator[str]:
    """Yield why this request cannot be carried out yet, apart from the checks of the gate."""
    if not host.reachable:
        yield f"{host.name} cannot be used"
    is_failed_osd = daemon.failed and daemon.osd_uuid and not daemon.claim  # not on a PVC
    if is_failed_osd and not retired_disks.data_devices(host, daemon.osd_uuid):
        yield "its disk is missing"
    directive = view.directive(host, daemon)  # what an upgrade or a maintenance requires of it
    if suspension := directive.suspension:  # why it is suspended, for example for maintenance
        yield suspension
    elif not daemon.config_hash:  # we have never set it up
        yield "it is not taken over"
    # A restart would upgrade a pinned daemon too early.
    if directive.is_pinned or directive.upgrade_to:
        yield "it waits for the upgrade, which restarts it in its turn"
    elif _comes_back_with_another_version(host, daemon):
        yield (
            f"it would get another version of Ceph ({host.ceph_version} instead of "
            f"{daemon.version}); {version_notices.upgrade_advice(host)}"
        )
    if idle := _awaited_peers(host, daemon, view):
        yield f"{join_limited(idle)} cannot stand in for it"


def _awaits_maintenance(host: Host, daemon: Daemon, gate: Gate) -> bool:
    """Return whether a maintenance holds the daemon itself, or a peer that must serve first."""
    if gate.view.directive(host, daemon).suspension is Suspension.MAINTENANCE:
        return True
    return not gate.stopped_for_maintenance.isdisjoint(_awaited_peers(host, daemon, gate.view))


def _awaited_peers(host: Host, daemon: Daemon, view: View) -> list[str]:
    """Return the peers that must serve before this daemon restarts."""
    if daemon.type is DaemonType.OSD:  # OSDs have no standbys
        return []
    rows = roster.rows(view)
    daemon_row = next(row for row in rows if (row.name, row.host) == (daemon.name, host.name))
    # A daemon that may be serving restarts only if its peers can take over.
    may_be_serving = daemon_row.serves is not False
    return _idle_peers(daemon_row, rows) if may_be_serving else []


def _comes_back_with_another_version(host: Host, daemon: Daemon) -> bool:
    """Ask what a reboot asks. A host can get other packages although no upgrade is under way."""
    if supervisor.runs_image(host):
        return False  # a new pod has the image of the old one
    return any(reboots.version_change_reasons(replace(host, daemons=(daemon,))))


def peers(daemon_row: Row, rows: Sequence[Row]) -> list[Row]:
    """Return the other daemons that can stand in for this one, such as the other mgrs."""
    return [row for row in rows if row.set_name == daemon_row.set_name and row != daemon_row]


def _idle_peers(daemon_row: Row, rows: Sequence[Row]) -> list[str]:
    """Return the peers that are not serving. An unreachable peer counts only if no peer serves."""
    others = peers(daemon_row, rows)
    any_peer_serves = any(row.serves for row in others)
    return [row.name for row in others if row.serves is False or not any_peer_serves]
