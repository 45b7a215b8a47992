"""The loop of `orchestrator run`: repeats rounds until nothing is left to do.

A round gathers facts, plans, and runs the plan's first step (see `one_round.py`).

In a round's `Result`, `step` is the step that ran, if any, and `outcome` is Ansible's result.
`plan` is made afterwards from the new facts, so `plan.first` is the step that would run next.
"""

import time
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.names import ClusterKey, HostName
from orchestrator.model.outcome import Failure, Outcome, causes_of
from orchestrator.model.plan import Action, Change, ConfigStep, MoveStep, ObjectStep, Step
from orchestrator.planning import skipped_steps
from orchestrator.planning.osds import early_starts
from orchestrator.reconcile import fresh_facts, start_checks
from orchestrator.reconcile.one_round import (
    Dependencies,
    Result,
    expire_facts,
    expire_old_facts,
    reconcile,
    release_lock,
)

PAUSE_SECONDS = 2.0
MOST_REPEATS = 5
"""A step that has run this often, with no progress in between, is undone by another step."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitLimit:
    """How long to wait for the end of a temporary problem, such as a mon election.

    We sleep, read the cluster's state again, and repeat. The timeout `seconds` includes the
    time for reading, because reading may take longer than the sleep.
    """

    seconds: float
    sleep: Callable[[float], None]
    clock: Callable[[], float] = time.monotonic


def converge(key: ClusterKey, dependencies: Dependencies, timeout: WaitLimit) -> Result:
    """Bring all hosts to the desired state. If a host fails, continue with the other hosts.

    The result has the failures of all hosts. The cluster lock is released at the end, unless
    a step was cancelled. In that case the lock stays until it expires, because tasks may
    still be running on the hosts.
    """
    with dependencies.at_work():
        result = _converge_despite_failures(key, dependencies, timeout)
    if not (result.step and result.outcome and result.outcome.canceled):
        release_lock(key, dependencies)
    return result


def _converge_despite_failures(
    key: ClusterKey, dependencies: Dependencies, timeout: WaitLimit
) -> Result:
    """Repeat rounds. After a failure, skip the failed hosts or changes and continue if possible.

    The result has the failures of all attempts.
    """
    dependencies.memory.failed_hosts.clear()
    dependencies.memory.failed_changes.clear()
    dependencies.memory.refused_stops.clear()
    failures: tuple[Failure, ...] = ()
    spared: set[skipped_steps.ChangeKey] = set()
    while True:
        result = _repeat_rounds(key, dependencies, timeout)
        if not (result.failed and result.outcome):
            break
        if _remember_refused_stops(result, dependencies):
            continue
        earlier_failures = failures
        failures = (*earlier_failures, *result.outcome.failures)
        can_continue = _skip_failed_hosts(result, dependencies)
        if not can_continue:
            can_continue = _skip_failed_changes(result, dependencies, earlier_failures, spared)
        if not can_continue:
            break
        failures = tuple(dict.fromkeys(failures))  # a refused object fails each step that has it
        last_failed = result
    if not failures:
        return result
    outcome = result.outcome if result.failed else last_failed.outcome
    if not result.failed and result.plan.admin_host is None:
        # The failure has kept the planners from looking at the manifest again.
        blocked = dict.fromkeys((*result.plan.blocked, *last_failed.plan.blocked))
        result = replace(result, plan=replace(result.plan, blocked=tuple(blocked)))
    return replace(result, outcome=replace(outcome, failures=failures)) if outcome else result


def _remember_refused_stops(result: Result, dependencies: Dependencies) -> bool:
    """Let the gate delay the daemons that a module refused to stop. Return whether any is new.

    Such a refusal is no fault of the host, whose other daemons must still be repaired.
    """
    if result.outcome is None or result.outcome.canceled or isinstance(result.step, ObjectStep):
        return False
    refused = start_checks.refused_stops(result.outcome)
    is_new = any(name not in dependencies.memory.refused_stops for name in refused)
    dependencies.memory.refused_stops.update(refused)
    return is_new


def _skip_failed_hosts(result: Result, dependencies: Dependencies) -> bool:
    """Add the hosts with failed tasks to `memory.failed_hosts`, so that this run skips them.

    Returns False if no host was added. This happens if the failure is not specific to a
    host, or if the hosts are already listed. If only OSDs failed to start, and for the first time,
    the caller skips these changes instead of their hosts.
    """
    outcome = result.outcome
    if result.step is None or outcome is None or outcome.canceled:
        return False
    if isinstance(result.step, ConfigStep | ObjectStep):
        return False  # the fault is in Ceph, not in the host
    changed_hosts = {change.host for change in result.step.changes}
    failure_by_host = {failure.host: failure for failure in outcome.failures}
    is_on_changed_hosts = all(host in changed_hosts for host in failure_by_host)
    has_new_host = any(host not in dependencies.memory.failed_hosts for host in failure_by_host)
    if not (_only_tasks_failed(outcome) and is_on_changed_hosts and has_new_host):
        return False
    changes_on_failed_hosts = [
        change for change in result.step.changes if change.host in failure_by_host
    ]
    change_keys = skipped_steps.change_keys(result.step)
    is_new_failure = any(key not in dependencies.memory.failed_changes for key in change_keys)
    if is_new_failure and all(map(early_starts.is_osd_start, changes_on_failed_hosts)):
        return False  # a dead disk says nothing about the other daemons of its host
    dependencies.memory.failed_hosts.update(failure_by_host)
    return True


def _skip_failed_changes(
    result: Result,
    dependencies: Dependencies,
    earlier_failures: Sequence[Failure],
    spared: set[skipped_steps.ChangeKey],
) -> bool:
    """Remember the changes of a failed step, so that they are not tried again.

    A change that only shares the step with a refused resource may need a second round. It is added
    to `spared` instead, but only once, so that the run ends. Return whether anything was added.

    Add nothing if all of the step's errors are already in `earlier_failures`, and name none of its
    changes. Such errors point to a general problem, such as a lost connection.
    Nor is a failed step skipped if Ansible itself failed, or if the step changes mons.
    """
    step = result.step
    outcome = result.outcome
    if step is None or outcome is None or outcome.canceled:
        return False
    refused = [change for change in step.changes if _own_errors(change, outcome.failures)]
    if not refused and set(outcome.failures) <= set(earlier_failures):
        return False
    is_skippable = _only_tasks_failed(outcome) and not skipped_steps.changes_mons(step)
    if not (result.is_planned_again or is_skippable):
        return False
    failed_step = step
    if result.is_planned_again and result.plan.first:  # the step succeeded, but is needed again
        failed_step = result.plan.first
    no_effect_message = "its run succeeded, and it is needed again"
    causes = {
        key: no_effect_message if result.is_planned_again else _error_of(change, outcome.failures)
        for key, change in zip(
            skipped_steps.change_keys(failed_step), failed_step.changes, strict=True
        )
    }
    if causes.keys() <= dependencies.memory.failed_changes.keys():
        return False
    newly_spared = _of_other_resources(failed_step, refused) - spared
    spared.update(newly_spared)
    dependencies.memory.failed_changes.update(
        {key: cause for key, cause in causes.items() if key not in newly_spared}
    )
    return True


def _of_other_resources(step: Step, refused: Sequence[Change]) -> set[skipped_steps.ChangeKey]:
    """Return the changes of the resources that no error names, if the errors name any."""
    if not (refused and isinstance(step, ObjectStep)):
        return set()
    refused_resources = {change.object for change in refused}
    return {
        key
        for key, change in zip(skipped_steps.change_keys(step), step.changes, strict=True)
        if change.object not in refused_resources
    }


def _own_errors(change: Change, failures: Sequence[Failure]) -> list[str]:
    """Return the errors that name this change's resource.

    `lineage` has the resource and those that contain it, such as a group and its filesystem.
    """
    return [
        cause.message for cause in causes_of(failures) if cause.object in change.subject.lineage
    ]


def _error_of(change: Change, failures: Sequence[Failure]) -> str:
    """Return the errors that name this change's resource, or all errors if none names it."""
    messages = _own_errors(change, failures) or [failure.message for failure in failures]
    return "; ".join(dict.fromkeys(messages))


def _only_tasks_failed(outcome: Outcome) -> bool:
    """Return whether all failures come from tasks, and none from Ansible itself."""
    return all(failure.task for failure in outcome.failures)


def _repeat_rounds(key: ClusterKey, dependencies: Dependencies, timeout: WaitLimit) -> Result:
    """Repeat rounds until nothing is left to do.

    Stop early if a round fails, or if there is a problem that waiting does not solve.
    """
    waited = 0.0
    has_regathered = has_refreshed_all_hosts = False
    applied_changes: set[skipped_steps.ChangeKey] = set()
    repeats: Counter[tuple[skipped_steps.ChangeKey, ...] | None] = Counter()
    hosts_of_last_step: Collection[HostName] = ()
    while True:
        began = timeout.clock()
        result = reconcile(key, dependencies)
        dependencies.on_result(result)
        if result.failed:
            return result
        transient = next(iter(result.plan.worth_waiting_for), None)
        if result.step is None and transient and waited < timeout.seconds:
            dependencies.on_wait(transient)
            timeout.sleep(PAUSE_SECONDS)
            waited += max(PAUSE_SECONDS, timeout.clock() - began)
            expire_facts(
                key,
                dependencies,
                {*hosts_of_last_step, *_awaited_hosts(result, dependencies, waited)},
            )
            has_refreshed_all_hosts = False
            repeats.clear()
        elif result.step and _change_keys(result.plan.first) == _change_keys(result.step):
            # The step succeeded but is planned again. The facts may be outdated, so gather them
            # once more before this counts as a failure.
            if has_regathered:
                return _no_progress_failure(result)
            has_regathered = True
            dependencies.cache.facts.pop(key, None)
        elif result.step is None or result.plan.converged:
            if has_refreshed_all_hosts or not expire_old_facts(key, dependencies):
                return result
            has_refreshed_all_hosts = True
        elif repeats[_change_keys(result.plan.first)] >= MOST_REPEATS:
            return _no_progress_failure(result)
        else:
            has_regathered = has_refreshed_all_hosts = False
            if _is_progress(result.step, applied_changes):
                waited = 0.0
                repeats.clear()
            repeats[_change_keys(result.step)] += 1
            applied_changes.update(skipped_steps.change_keys(result.step))
            hosts_of_last_step = {change.host for change in result.step.changes if change.host}


def _awaited_hosts(result: Result, dependencies: Dependencies, waited: float) -> set[HostName]:
    """Return the hosts whose facts a wait refreshes. A long wait refreshes all now and then."""
    if result.facts is None or not fresh_facts.is_large(result.facts):
        return set()
    hosts = fresh_facts.awaited(result.plan, result.facts)
    if waited >= fresh_facts.MAX_AGE_ELSEWHERE.total_seconds():
        limit = dependencies.now() - fresh_facts.MAX_AGE_ELSEWHERE
        hosts |= dependencies.cache.ages.older(result.facts.hosts, limit)
    return hosts


def _is_progress(step: Step, applied_changes: Collection[skipped_steps.ChangeKey]) -> bool:
    """Return whether the step has brought the run forward, so that the timeout starts again.

    A change that this run has made before is no progress: a daemon that crashes after each start
    must not keep the run alive. Each batch of a backfill is progress, although all look alike.
    """
    is_upgrade = any(change.action is Action.UPGRADE for change in step.changes)
    is_new = any(key not in applied_changes for key in skipped_steps.change_keys(step))
    return is_new or is_upgrade or isinstance(step, MoveStep)


def _change_keys(step: Step | None) -> tuple[skipped_steps.ChangeKey, ...] | None:
    return skipped_steps.change_keys(step) if step else None


def _no_progress_failure(result: Result) -> Result:
    """Mark the result as failed, because a step that ran several times is still needed.

    Each run reported success. Without this failure, the step would repeat forever.
    """
    changes = result.plan.first.changes if result.plan.first else ()
    failures = tuple(
        Failure(
            host=change.host or HostName("cluster"),
            task="",
            message=f"no task failed, yet {change.action} {change.subject} is still needed: "
            f"{change.reason}",
        )
        for change in changes
    )
    outcome = replace(result.outcome, ok=False, failures=failures) if result.outcome else None
    return replace(result, outcome=outcome, is_planned_again=True)
