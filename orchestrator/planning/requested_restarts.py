"""Plans the restarts that somebody has asked for. Each is a request in the mons' store.

They come after all other work, one at a time, and only while the daemon's peers serve.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.daemons import roster
from orchestrator.model.daemons.roster import Row
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.plan import Action, Change, Plan, Reason, RestartStep
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.daemons import deleted_claims
from orchestrator.planning.osds import stop_consent

PREFIX = "restart/"
CODE = "RestartWaits"


def requested(facts: Facts) -> set[str]:
    intents = (facts.cluster.intents if facts.cluster else None) or ()
    return {name.removeprefix(PREFIX) for name in intents if name.startswith(PREFIX)}


def in_order(names: Collection[str], facts: Facts) -> list[tuple[Host, Daemon]]:
    """Of each type, those that do not serve are first. Who is in charge hands over only once."""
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


def add_to_plan(spec: CephClusterSpec, plan: Plan, facts: Facts) -> Plan:
    if not (names := requested(facts)) or facts.cluster is None or plan.admin_host is None:
        return plan
    queue = in_order(names, facts)
    changes = [
        Change(action=Action.RESTART, subject=one.subject, host=host.name, reason="it is requested")
        for host, one in queue
    ]
    if not queue:
        return plan
    host, daemon = queue[0]
    if why := obstacle(spec, host, daemon, facts):
        text = (
            f"{daemon.name} does not restart while {why}. To give up: orchestrator restart --cancel"
        )
        waits = Reason(code=CODE, message=text, transient=True)
        return replace(plan, blocked=(*plan.blocked, waits), later=(*plan.later, *changes))
    consent = stop_consent.restart_policy(spec, len(facts.cluster.osds))
    step = RestartStep(
        changes=(changes[0],),
        fsid=plan.fsid,
        mons=plan.mons,
        admin_host=plan.admin_host,
        roles={"restart": {"restart_daemon": str(daemon.name), "restart_asks": consent.asked}},
        hosts={host.name: {}},
    )
    return replace(plan, steps=(*plan.steps, step), later=(*plan.later, *changes[1:]))


def obstacle(spec: CephClusterSpec, host: Host, daemon: Daemon, facts: Facts) -> str:
    """Say why the daemon must not restart now. The role also counts an OSD's copies."""
    return next(filter(None, _obstacles(spec, host, daemon, facts)), "")


def _obstacles(spec: CephClusterSpec, host: Host, daemon: Daemon, facts: Facts) -> Iterator[str]:
    if not host.reachable:
        yield f"{host.name} cannot be used"
    if daemon.left_alone or not daemon.record:
        yield "it is in maintenance, has the label do-not-reconcile, or is not taken over"
    if facts.turn(host, daemon).held or facts.turn(host, daemon).upgrade_to:
        yield "it would get another version of Ceph; the upgrade restarts it in its turn"
    if daemon.claim and deleted_claims.endangers(facts, daemon):
        yield "its claim is deleted"
    rows = roster.rows(facts)
    own = next(row for row in rows if (row.name, row.host) == (daemon.name, host.name))
    if own.serves is not False and daemon.type is DaemonType.OSD:
        yield stop_consent.pg_wait_message(spec, stop_consent.pgmap(facts.cluster))
    elif own.serves is not False and (idle := _idle_peers(own, rows)):
        yield f"{join_limited(idle)} cannot stand in for it"


def peers(own: Row, rows: Sequence[Row]) -> list[Row]:
    return [row for row in rows if row.service == own.service and row != own]


def _idle_peers(own: Row, rows: Sequence[Row]) -> list[str]:
    """A peer on a silent host counts only if no other one serves."""
    others = peers(own, rows)
    covered = any(row.serves for row in others)
    return [row.name for row in others if row.serves is False or not covered]
