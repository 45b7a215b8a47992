"""Restarts a mon that keeps another mon out of the quorum.

Example (seen with Ceph 20): mon.a gets a new address and restarts. But mon.b keeps its
connection to the old address, and rejects the new connection. Then mon.a stays in the
state `probing` until mon.b restarts.

We restart mon.b only if it started before the last monmap change. The restart gives mon.b
a later start time. So mon.b restarts only once, and we store no state.

In the facts of a mon's daemon, `monmap_age` is the number of seconds since the last monmap change,
or negative if it is unknown. `unreached` names the other mons that its host cannot connect to.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts
from orchestrator.model.plan import PlacedMon, Reason

GRACE_SECONDS = 20.0
"""How many seconds a mon may need after its start to find the other mons."""

MAX_OUTAGE_DELAY_SECONDS = 300.0
"""The longest time, in seconds, between a monmap change and a mon outage that it caused.

If a mon leaves the quorum later than this, we assume that the outage has another cause.
"""

POD_OUTAGE_SECONDS = 90.0
"""Seconds that a mon in a pod must be out of quorum before we suspect the other mons.

We wait because the real cause may be a failed node. Kubernetes needs time to notice
such a failure. Until then, it reports the pod as running.
"""

PROBING = "probing"
STATES_OUTSIDE_QUORUM = (PROBING, "electing")
"""The states that a mon shows while other mons keep it out of the quorum.

In `probing`, the mon looks for the other mons. In `electing`, it has reached some mons,
but its elections fail.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class RejectedMon:
    """A running mon that cannot join the quorum, probably because a peer rejects it.

    `peers` are the suspected mons, with the leader last. `is_overdue` is true if the mon has had
    enough time to join, so that a peer may be restarted.
    """

    mon: PlacedMon
    peers: tuple[PlacedMon, ...]
    is_overdue: bool

    @property
    def waiting_reason(self) -> Reason:
        text = (
            f"mon.{self.mon.name} runs and is not in quorum since the monmap changed; if that "
            f"lasts, mon.{self.peers[0].name}, which has run for longer, is started again"
        )
        return Reason(code="MonOutOfQuorum", message=text, host=self.mon.host, transient=True)


def find_rejected_mon(
    facts: Facts, members: Sequence[PlacedMon], faulty: Collection[str]
) -> RejectedMon | None:
    """Find a running mon that cannot join the quorum, probably because a peer rejects it.

    Return the first such mon, or None. Faulty mons are ignored, because they will be
    replaced. So are mons with the label `do-not-reconcile`: we may not restart one, and its admin
    may keep it out of quorum on purpose.
    """
    quorum = facts.cluster.quorum_names if facts.cluster else ()
    members = [
        mon
        for mon in members
        if not any(daemon.has_do_not_reconcile_label for daemon in _daemons_of(facts, mon))
    ]
    mons_in_quorum = _with_daemons(facts, [mon for mon in members if mon.name in quorum])
    monmap_age = min(
        (daemon.monmap_age for _, daemon in mons_in_quorum if daemon.monmap_age >= 0), default=None
    )
    if monmap_age is None:
        return None
    started_before_change = (
        mon for mon, daemon in mons_in_quorum if daemon.running_seconds > monmap_age
    )
    excluded_mons = (
        mon
        for mon in members
        if mon.name not in faulty and _is_out_since_map_change(facts, mon, monmap_age)
    )
    rejected = next(excluded_mons, None)
    if rejected is None:
        return None
    unreached = {name for daemon in _daemons_of(facts, rejected) for name in daemon.unreached}
    reachable = [peer for peer in started_before_change if peer.name not in unreached]
    leader = quorum[0]
    peers = tuple(sorted(reachable, key=lambda peer: peer.name == leader))
    if not peers:
        return None
    involved_daemons = [daemon for _, daemon in mons_in_quorum] + list(_daemons_of(facts, rejected))
    is_overdue = monmap_age >= GRACE_SECONDS and all(
        daemon.running_seconds >= GRACE_SECONDS for daemon in involved_daemons
    )
    return RejectedMon(mon=rejected, peers=peers, is_overdue=is_overdue)


def _is_out_since_map_change(facts: Facts, mon: PlacedMon, monmap_age: float) -> bool:
    """Return whether a running mon has been out of quorum since about the last monmap change."""
    outage = decommissioning.unexpected_outages(facts).get(mon.name)
    running = any(
        daemon.running and daemon.mon_state in STATES_OUTSIDE_QUORUM
        for daemon in _daemons_of(facts, mon)
    )
    if outage is None or outage.seconds < _min_outage_seconds(facts, mon):
        return False
    return running and outage.seconds + MAX_OUTAGE_DELAY_SECONDS >= monmap_age


def _min_outage_seconds(facts: Facts, mon: PlacedMon) -> float:
    """Return how long a mon must be out of quorum before we suspect its peers."""
    host = facts.hosts.get(mon.host) if mon.host else None
    is_pod = host is not None and host.platform.places_daemons
    return POD_OUTAGE_SECONDS if is_pod else 0.0


def network_problem_reasons(facts: Facts, members: Sequence[PlacedMon]) -> Iterator[Reason]:
    """Report mons that cannot reach the quorum because of the network.

    A restart does not help.
    """
    quorum = facts.cluster.quorum_names if facts.cluster else ()
    for mon in members:
        running = [daemon for daemon in _daemons_of(facts, mon) if daemon.running]
        unreached = {name for daemon in running for name in daemon.unreached}
        names = ", ".join(f"mon.{name}" for name in quorum if name in unreached)
        if names:
            text = (
                f"mon.{mon.name} runs and its host cannot connect to {names}: look at the network "
                "between them, and at firewalls (ports 3300 and 6789)"
            )
            yield Reason(code="MonCutOff", host=mon.host, message=text)


def find_deadlocked_mons(facts: Facts, members: Sequence[PlacedMon]) -> tuple[PlacedMon, ...]:
    """Return the mons to restart if there is no quorum and all mons are stuck in `probing`.

    A restart does no harm then, because there is no quorum to lose. Only the mons that started
    before the last monmap change are returned.
    """
    daemons = _with_daemons(facts, members)
    if facts.cluster or len(daemons) < len(members):
        return ()
    if not all(
        daemon.running and daemon.mon_state == PROBING and not daemon.unreached
        for _, daemon in daemons
    ):
        return ()
    ages = [daemon.monmap_age for _, daemon in daemons]
    if min(ages) < GRACE_SECONDS or any(
        daemon.running_seconds < GRACE_SECONDS for _, daemon in daemons
    ):
        return ()
    return tuple(mon for mon, daemon in daemons if daemon.running_seconds > min(ages))


def _with_daemons(facts: Facts, mons: Sequence[PlacedMon]) -> list[tuple[PlacedMon, Daemon]]:
    return [(mon, daemon) for mon in mons for daemon in _daemons_of(facts, mon)]


def _daemons_of(facts: Facts, mon: PlacedMon) -> Iterator[Daemon]:
    """Yield the facts of the mon's daemon, or nothing if its host is unknown or unreachable."""
    host = facts.hosts.get(mon.host) if mon.host else None
    if host is not None and host.reachable:
        yield from (daemon for daemon in host.daemons_of(DaemonType.MON) if daemon.id == mon.name)
