"""Orders the changes to a set of daemons, so that its clients are served throughout.

1. New daemons and daemons that are down are set up together, because no client uses them.
2. Serving daemons are restarted one at a time, and only while the others are serving.
3. Surplus daemons are removed last, once the remaining daemons are serving.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from orchestrator.kinds.daemon_sets.wanted import DaemonChange, DaemonSet, SetPlan
from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.directive import Suspension, is_stopped_for_maintenance
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.plan import WANTED_WAITS, Reason
from orchestrator.planning import gate


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A daemon that remains in its set.

    - `is_down`: no client can be using it. A daemon that merely fails to answer may just be busy.
    - `outage`: the message for the user if it is not serving
    - `needed_change`: the change that it needs. `restarts` is True if that may stop its process.
    - `stop_blocker`: why the safety gate does not let it stop now
    - `postponed`: messages about changes that it needs, but that are not allowed at the moment
    - `suspension`: set if the daemon is suspended, as on a host in maintenance
    """

    daemon: Daemon
    is_down: bool
    outage: Reason | None
    needed_change: DaemonChange | None = None
    restarts: bool = False
    stop_blocker: Reason | None = None
    postponed: tuple[Reason, ...] = ()
    suspension: Suspension | None = None

    @property
    def serves(self) -> bool:
        return not self.is_down and not self.outage

    @property
    def serves_clients(self) -> bool:
        return self.serves or _serves_in_part(self.daemon)


def _serves_in_part(daemon: Daemon) -> bool:
    return daemon.serves_clients and not daemon.serves


def plan(
    wanted: DaemonSet,
    members: Sequence[Member],
    creations: Sequence[DaemonChange],
    removals: Sequence[DaemonChange],
    unreachable_ids: Sequence[str] = (),
) -> SetPlan:
    """Choose the changes for the next step, and list the others in `later_changes`.

    The step has all changes that interrupt no client. If there are none, it has one restart. If no
    restart is needed either, it has the removals. Daemons that do not serve restart first, and the
    ids in `wanted.restart_last` restart last. `unreachable_ids` has the ids of daemons on
    unreachable hosts.
    """
    restart_queue = _restart_queue(wanted, members)
    restart_changes = [member.needed_change for member in restart_queue if member.needed_change]
    next_to_restart = restart_queue[0] if restart_queue else None
    harmless_changes = (
        *creations,
        *(
            member.needed_change
            for member in members
            if member.needed_change and member not in restart_queue
        ),
    )
    awaited_daemons = _must_serve_first(
        members, restart_queue, [f"{wanted.type}.{daemon_id}" for daemon_id in unreachable_ids]
    )
    # Apply the safety gate's decision here. Otherwise the gate would later delay the whole step,
    # including the work of all other resources.
    delays = []
    if next_to_restart and next_to_restart.stop_blocker:
        name = next_to_restart.daemon.name
        delays.append(gate.delay_reason([name], next_to_restart.stop_blocker))
    changes_now: tuple[DaemonChange, ...] = harmless_changes
    removals_now: tuple[DaemonChange, ...] = ()
    may_stop_a_daemon = not (harmless_changes or awaited_daemons or delays)
    if may_stop_a_daemon and restart_changes:
        changes_now = (restart_changes[0],)
    elif may_stop_a_daemon:
        removals_now = tuple(removals)
    later_changes = tuple(
        pending.change
        for pending in (*restart_changes, *removals)
        if pending not in (*changes_now, *removals_now)
    )
    blocked = [member.outage for member in members if member.outage and not member.suspension]
    blocked += [reason for member in members for reason in member.postponed]
    wait_for_peers = None
    if later_changes and awaited_daemons:
        names = ", ".join(change.subject for change in later_changes)
        text = (
            f"{wanted.owner}: the change of {names} waits for {', '.join(awaited_daemons)} to serve"
        )
        is_transient = bool(blocked) and all(reason.transient for reason in blocked)
        stopped_for_maintenance = {
            member.daemon.name
            for member in members
            if is_stopped_for_maintenance(member.daemon, member.suspension)
        }
        wait_for_peers = Reason(
            code="RestartWaits",
            message=text,
            transient=is_transient,
            # Any other awaited daemon may end the wait, by serving in their place.
            awaits_maintenance=stopped_for_maintenance.issuperset(awaited_daemons),
        )
        blocked.append(wait_for_peers)
    return SetPlan(
        to_set_up=changes_now,
        to_remove=removals_now,
        restarts=bool(changes_now) and not harmless_changes,
        later_changes=later_changes,
        blocked=tuple(dict.fromkeys((*blocked, *delays))),
        wait_for_peers=wait_for_peers,
    )


def _restart_queue(wanted: DaemonSet, members: Sequence[Member]) -> list[Member]:
    """Return the running daemons that need a restart, in the order of their restarts."""

    def position(member: Member) -> tuple[bool, bool, bool]:
        # `WANTED_WAITS` has the codes of delays that the admin has asked for.
        waits_on_purpose = bool(member.stop_blocker and member.stop_blocker.code in WANTED_WAITS)
        return member.serves, waits_on_purpose, member.daemon.id in wanted.restart_last

    to_restart = (
        member
        for member in members
        if member.needed_change and member.restarts and not member.is_down
    )
    return sorted(to_restart, key=position)


def _must_serve_first(
    members: Sequence[Member], queue: Sequence[Member], unreachable_names: Sequence[str]
) -> list[str]:
    """Return the names of the daemons that must serve before another one may stop.

    We do not wait for a daemon that itself needs a restart: it is first in the queue. We wait for a
    suspended or unreachable daemon only if no other daemon would serve in the meantime.
    """
    not_serving = [member for member in members if not member.serves and member not in queue]
    next_to_restart = queue[0] if queue else None
    if any(member.serves for member in members if member != next_to_restart):
        return [member.daemon.name for member in not_serving if not member.suspension]
    return [*(member.daemon.name for member in not_serving), *unreachable_names]


def outage(host: Host, daemon: Daemon, why: str, namespace: str) -> Reason:
    """Return the reason that reports a daemon that runs but does not serve, or only in part."""
    if host.platform.places_daemons:  # in Kubernetes
        pods = supervisor.pods_command(namespace, f"app=rook-ceph-{daemon.type}")
        state = "still serves, but" if _serves_in_part(daemon) else "does not serve:"
        text = f"{daemon.name} {state} {why}: {pods}"
        return Reason(code="NotServing", subject=daemon.subject, message=text, transient=True)
    log = supervisor.log_command(host, daemon.type, daemon.id, namespace)
    text = f"{daemon.name} runs and does not serve: {why}: {log}"
    return Reason(
        code="NotServing",
        subject=daemon.subject,
        host=host.name,
        message=text,
        transient=not daemon.stuck,  # a stuck daemon recovers only by a restart
    )


def other_outages(facts: Facts, reported: Sequence[Reason]) -> Iterator[Reason]:
    """Yield the outages that are not `reported` yet.

    An example is a gateway of an object store that was dropped from the manifest.

    In Kubernetes there are no such outages, because daemons are deleted with
    their resource. Only daemons that we have set up count: they have a config hash.
    """
    for host in facts.hosts.values():
        if host.platform.has_api_server:  # in Kubernetes
            continue
        for daemon in host.daemons:
            if daemon.not_serving and daemon.config_hash:
                reason = outage(host, daemon, daemon.not_serving, facts.namespace)
                if reason not in reported:
                    yield reason
