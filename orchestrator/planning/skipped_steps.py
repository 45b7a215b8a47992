"""Leaves out steps that failed or had no lasting effect, so that other work can continue.

For example, Ceph may refuse to enable a mgr module. We skip that step, and still create
OSDs on new disks. If a mon step fails, all mon steps are left out, because each depends
on the previous one.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.names import HostName
from orchestrator.model.plan import (
    AbsentStep,
    CreationStep,
    KeyStep,
    MonStep,
    MoveStep,
    Plan,
    Reason,
    Step,
)
from orchestrator.planning import preparations
from orchestrator.planning.moves.throttle import makes_osds

ChangeKey = tuple[type[Step], str, HostName | None]
"""Identifies a change: the kind of its step, its subject and its host.

The reason of the change is left out, because it may differ between attempts.
"""


def change_keys(step: Step) -> tuple[ChangeKey, ...]:
    return tuple((type(step), change.subject, change.host) for change in step.changes)


def drop_failed_steps(plan: Plan, given_up: Mapping[ChangeKey, str]) -> Plan:
    """Remove failed steps from the plan, and report their changes in `Plan.blocked`.

    `given_up` maps each failed change to the cause. A step counts as failed if all its changes
    have failed.

    Mon steps are removed as a group: if one has failed, all are removed. The same rule
    applies to key rotation steps.
    """
    if not given_up:
        return plan
    # A step lists in `prepared_by` the steps that must run before it. `expand` lists those as steps
    # of their own, and empties `prepared_by`. So that field is emptied for the comparison below.
    all_steps = preparations.expand(plan.steps)
    failed = tuple(step for step in all_steps if all(key in given_up for key in change_keys(step)))
    steps = tuple(
        _without_preparations(step, failed)
        for step in plan.steps
        if replace(step, prepared_by=()) not in failed
    )
    if any(changes_mons(step) for step in failed):
        steps = tuple(step for step in steps if not changes_mons(step))
    if any(isinstance(step, KeyStep) for step in failed):
        steps = tuple(step for step in steps if not isinstance(step, KeyStep))
    # A MoveStep throttles backfill. Without it, new OSDs would start backfilling at full speed.
    if any(isinstance(step, MoveStep) for step in failed):
        steps = tuple(step for step in steps if not makes_osds(step))
    return replace(plan, steps=steps, blocked=(*plan.blocked, *_reasons(failed, given_up)))


def _without_preparations(step: Step, failed: tuple[Step, ...]) -> Step:
    remaining = tuple(preparation for preparation in step.prepared_by if preparation not in failed)
    return replace(step, prepared_by=remaining)


def changes_mons(step: Step) -> bool:
    """Return whether the step changes mons.

    Such steps must run in their order, so that a majority of the mons is always left.
    """
    return isinstance(step, MonStep | CreationStep) or (
        isinstance(step, AbsentStep) and bool(step.removed_from_monmap)
    )


def _reasons(
    dropped_steps: tuple[Step, ...], failed_changes: Mapping[ChangeKey, str]
) -> Iterator[Reason]:
    for step in dropped_steps:
        for change, key in zip(step.changes, change_keys(step), strict=True):
            text = f"{change.action} {change.subject} is left out, as its step has failed: "
            text += failed_changes[key]
            yield Reason(code="StepFailed", host=change.host, message=text, subject=change.subject)
