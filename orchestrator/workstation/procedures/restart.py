"""Carries out `orchestrator restart`. `planning.requested_restarts` makes its decisions."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from orchestrator.model.daemons import roster
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Facts, Restarts
from orchestrator.model.names import OsdId
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Plan, Reason
from orchestrator.planning import locks, requested_restarts
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.gate import Gate
from orchestrator.reconcile import one_round, planner, start_checks, views
from orchestrator.reconcile.converge import WaitLimit
from orchestrator.reconcile.one_round import Result
from orchestrator.shared.wording import join_limited
from orchestrator.stores import BusyError, files
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.procedures import mon_playbooks

_PAUSE_SECONDS = 3.0
CANCELED = "RestartCanceled"


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """The daemons to restart, with their ages in seconds, and the time before it was stored.

    A stored request vanishes both when it is done and when it is taken back. Only the age of the
    daemon tells the two apart.
    """

    ages: Mapping[str, int]
    time: float

    @classmethod
    def of(cls, names: Collection[str], facts: Facts, time: float) -> "Request":
        ages = {row.name: row.age_seconds or 0 for row in roster.rows(facts)}
        return cls(ages={name: ages.get(name, 0) for name in names}, time=time)

    def not_restarted(self, facts: Facts, now: float) -> list[str]:
        """Return the daemons whose process is older than the request."""
        # The earlier age guards against a node whose clock is behind.
        return [
            row.name
            for row in roster.rows(facts)
            if row.name in self.ages
            and (row.age_seconds or 0) > now - self.time
            and (row.age_seconds or 0) >= self.ages[row.name]
        ]


def checked_restart_order(
    workstation: Workstation, facts: Facts, names: Collection[str]
) -> list[str]:
    """Check that the daemons may restart, and return their names in restart order.

    Raise RefusedError if they may not, because the stored request would never complete.
    """
    cluster = workstation.cluster
    objects = Objects(cluster=cluster, children=workstation.dependencies.children(cluster))
    no_edited_settings = dict.fromkeys(names, ())
    # In Kubernetes, ask whether each daemon's pod could start again, and add the answers to the
    # facts. The question lists each daemon's edited settings, and a plain restart has none.
    facts = start_checks.with_answers(
        facts, no_edited_settings, workstation.dependencies.ask_start_blockers
    )
    # Add what a running upgrade or a maintenance asks of each daemon.
    facts = views.view_with_directives(objects, facts)
    # `queue` has (host, daemon) pairs. The gate decides whether the cluster can spare a daemon now.
    queue = requested_restarts.in_order(names, facts)
    gate = Gate(spec=cluster.spec, view=facts)
    if why := requested_restarts.why_blocked(gate, queue):
        raise RefusedError(f"{why}{_other_run_note(workstation, facts)}")
    _, first_daemon = queue[0]
    if osds := gate.osds_needing_ok_to_stop([first_daemon.name]):
        _check_placement_groups(workstation, osds[0])
    return [daemon.name for _, daemon in queue]


def _check_placement_groups(workstation: Workstation, osd: OsdId) -> None:
    """Ask `ceph osd ok-to-stop` by gathering facts again. Raise RefusedError if Ceph refuses."""
    cache = workstation.dependencies.cache
    key = workstation.cluster.key
    # Fact gathering asks `ok-to-stop` for the OSDs that the cache lists as waiting for a restart.
    cache.pending_restarts[key] = Restarts(waiting=(osd,))
    cache.facts.pop(key, None)
    facts = mon_playbooks.gather_facts(workstation)
    maintenance_note = "".join(
        f"; {request.host} is in maintenance" for request in decommissioning.maintenances(facts)
    )
    del cache.pending_restarts[key]
    if facts.cluster is None:
        return
    for answer in facts.cluster.ok_to_stop or ():
        if not answer.ok:
            notes = f"{maintenance_note}{_other_run_note(workstation, facts)}"
            raise RefusedError(f"osd.{osd} may not restart: {answer.reason}{notes}")


def _other_run_note(workstation: Workstation, facts: Facts) -> str:
    """Name the run that is at work, if any: it may have stopped the daemon that is missing."""
    if holder := files.FileLock(workstation.home).holder(workstation.cluster.key):
        return f"; {holder} is working on this cluster"
    return "".join(f"; {why.message}" for why in locks.foreign_lock_reasons(facts))


def follow(
    workstation: Workstation,
    request: Request,
    wait_limit: WaitLimit,
    lock_seconds: float | None,
) -> Result:
    """Perform the requested restarts, or wait for them.

    `lock_seconds` is how long the cluster's lock is valid. If it is None, only wait: the operator
    performs the restarts.
    """
    # In this mode, the planner plans only the requested restarts, and no edits of the manifest.
    workstation.dependencies.memory.mode = planner.Restarts()
    other_run: tuple[Reason, ...] = ()
    if lock_seconds is not None:
        try:
            result = workstation.run(timeout_seconds=wait_limit.seconds, lock_seconds=lock_seconds)
        except BusyError as error:  # another run holds the lock, and will do the restarts
            other_run = (Reason(code="Locked", message=str(error), transient=True),)
            workstation.dependencies.on_wait(*other_run)
        else:
            if result.failed or result.plan.blocked:
                return result
    result = _wait_for_restarts(workstation, request.ages, wait_limit)
    if result.plan.blocked and files.FileLock(workstation.home).is_held(workstation.cluster.key):
        return replace(result, plan=Plan(blocked=(*other_run, *result.plan.blocked)))
    if result.plan.blocked or not (
        result.facts and request.not_restarted(result.facts, wait_limit.clock())
    ):
        return result
    # A host may have been asked just before its restart, and the mons just after it.
    workstation.dependencies.cache.facts.pop(workstation.cluster.key, None)
    if names := request.not_restarted(mon_playbooks.gather_facts(workstation), wait_limit.clock()):
        text = f"not restarted, because the request was taken back: {join_limited(names)}"
        return Result(plan=Plan(blocked=(Reason(code=CANCELED, message=text),)))
    return result


def _wait_for_restarts(
    workstation: Workstation, names: Collection[str], timeout: WaitLimit
) -> Result:
    """Wait until all daemons have restarted and serve. Each finished daemon resets the timeout."""
    fewest_remaining = len(names) + 1
    deadline = 0.0
    while True:
        facts = mon_playbooks.gather_facts(workstation)
        remaining = _unfinished(facts, names)
        if not remaining:
            return Result(plan=Plan(), facts=facts)
        text = f"still to restart, or to serve again: {', '.join(remaining)}"
        wait_reason = Reason(code="RestartWaits", message=text)
        if len(remaining) < fewest_remaining:
            fewest_remaining = len(remaining)
            deadline = timeout.clock() + timeout.seconds
            workstation.dependencies.on_wait(wait_reason)
        if timeout.clock() >= deadline:
            return Result(
                plan=Plan(blocked=(wait_reason, *workstation.plan()[0].blocked)), facts=facts
            )
        timeout.sleep(_PAUSE_SECONDS)
        hosts = {row.host for row in roster.rows(facts) if row.host and row.name in remaining}
        one_round.expire_facts(workstation.cluster.key, workstation.dependencies, hosts)


def _unfinished(facts: Facts, names: Collection[str]) -> list[str]:
    """Return the daemons whose restart request still exists, or that do not serve yet."""
    # If the stored requests could not be read, no daemon counts as done. The roster has one row for
    # each daemon.
    is_known = facts.requests.are_known
    serving = {row.name for row in roster.rows(facts) if row.serves and is_known}
    done = serving - facts.requests.restarts.keys()
    return sorted(set(names) - done)
