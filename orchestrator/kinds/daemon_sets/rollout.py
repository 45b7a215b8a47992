"""Decides which changes to a set of daemons are made now, so that its clients stay served.

1. New daemons, and all that are down, are set up together. No client loses anything by that.
2. A daemon that serves is restarted alone, and only while the others serve.
3. Surplus daemons are removed last, when the daemons that stay serve.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Suspension
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.plan import Reason
from orchestrator.planning import gate


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A daemon that stays in its set.

    - `down`: no client can be using it. One that merely fails to answer may be busy.
    - `outage`: tells the user that it does not serve
    - `work`: the change that it needs; `restarts` if that may stop its process
    - `blocker`: why the safety gate does not let it stop now
    - `rest`: set if the daemon is suspended, as on a host in maintenance
    """

    daemon: Daemon
    down: bool
    outage: Reason | None
    work: DaemonChange | None = None
    restarts: bool = False
    blocker: Reason | None = None
    rest: Suspension | None = None

    @property
    def serves(self) -> bool:
        return not self.down and not self.outage


def plan(
    wanted: DaemonSet,
    members: Sequence[Member],
    creations: Sequence[DaemonChange],
    removals: Sequence[DaemonChange],
    unseen: Sequence[str] = (),
) -> SetPlan:
    """Put the changes in order. `unseen` has the ids of daemons on hosts that do not answer."""
    queue = sorted(
        (member for member in members if member.work and member.restarts and not member.down),
        key=lambda member: (member.serves, member.daemon.id in wanted.last),
    )
    restarts = [member.work for member in queue if member.work]
    harmless = (
        *creations,
        *(member.work for member in members if member.work and member not in queue),
    )
    awaited = _awaited(members, queue, [f"{wanted.type}.{daemon_id}" for daemon_id in unseen])
    # Ask the safety gate here. Later it would delay the whole step, with all other resources.
    delays = [
        gate.delay([member.daemon.name], member.blocker) for member in queue[:1] if member.blocker
    ]
    work = harmless or tuple(() if awaited or delays else restarts[:1])
    surplus = () if work or awaited or delays else tuple(removals)
    later = tuple(
        pending.change for pending in (*restarts, *removals) if pending not in (*work, *surplus)
    )
    blocked = [member.outage for member in members if member.outage and not member.rest]
    if later and awaited:
        names = ", ".join(change.subject for change in later)
        text = f"{wanted.owner}: the change of {names} waits for {', '.join(awaited)} to serve"
        transient = bool(blocked) and all(reason.transient for reason in blocked)
        blocked.append(Reason(code="RestartWaits", message=text, transient=transient))
    return SetPlan(
        work=work,
        surplus=surplus,
        restarts=bool(work) and not harmless,
        later=later,
        blocked=tuple(dict.fromkeys((*blocked, *delays))),
    )


def _awaited(
    members: Sequence[Member], queue: Sequence[Member], unseen: Sequence[str]
) -> list[str]:
    """Return the names of the daemons that must serve before another one may stop.

    A daemon that waits for its own restart is not awaited: it is first in the queue. One that is in
    maintenance or unreachable is awaited only if no other daemon would serve meanwhile.
    """
    idle = [member for member in members if not member.serves and member not in queue]
    failed = [str(member.daemon.name) for member in idle if not member.rest]
    covered = any(member.serves for member in members if member not in queue[:1])
    return failed if covered else [*(member.daemon.name for member in idle), *unseen]


def outage(host: Host, daemon: Daemon, why: str, namespace: str) -> Reason:
    """Return the reason that reports a daemon that runs but does not serve."""
    if host.platform.places_daemons:
        pods = supervisor.pods_command(namespace, f"app=rook-ceph-{daemon.type}")
        text = f"{daemon.name} does not serve: {why}: {pods}"
        return Reason(code="NotServing", subject=daemon.subject, message=text, transient=True)
    log = supervisor.log_command(host, daemon.type, daemon.id, namespace)
    text = f"{daemon.name} runs and does not serve: {why}: {log}"
    return Reason(
        code="NotServing",
        subject=daemon.subject,
        host=host.name,
        message=text,
        transient=not daemon.stuck,
    )


def other_outages(facts: Facts, reported: Sequence[Reason]) -> Iterator[Reason]:
    """Yield the outages that are not `reported` yet, as of a store that left the manifest.

    In Kubernetes there are none, because daemons go with their resource.
    """
    for host in (host for host in facts.hosts.values() if not host.platform.stores_objects):
        for daemon in (daemon for daemon in host.daemons if daemon.not_serving and daemon.record):
            if (
                reason := outage(host, daemon, daemon.not_serving, facts.namespace)
            ) not in reported:
                yield reason
