"""Leaves out steps that failed or had no lasting effect, so that other work can continue.

For example, new disks can still be used if Ceph refuses a mgr module. Steps that change the mons
are different: each of them relies on the steps before it. If one of them fails, all of them are
left out.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from orchestrator.model.names import HostName
from orchestrator.model.plan import AbsentStep, CreationStep, MonStep, Plan, Reason, Step

Work = tuple[type[Step], str, HostName | None]
"""Identifies a change: the kind of its step, its subject and its host.

The reason of the change is left out, because it may be another one at each attempt.
"""


def work(step: Step) -> tuple[Work, ...]:
    return tuple((type(step), change.subject, change.host) for change in step.changes)


def without(plan: Plan, given_up: Mapping[Work, str]) -> Plan:
    """The plan without steps that were given up, but with a reason for each of their changes.

    `given_up` says why each change was given up. A step is left out if all its changes were given
    up. If such a step changes the mons, all steps that change the mons are left out.
    """
    if not given_up:
        return plan
    left = tuple(step for step in plan.steps if given_up.keys() >= set(work(step)))
    mons = any(changes_mons(step) for step in left)
    steps = tuple(
        step for step in plan.steps if step not in left and not (mons and changes_mons(step))
    )
    return replace(plan, steps=steps, blocked=(*plan.blocked, *_reasons(left, given_up)))


def changes_mons(step: Step) -> bool:
    """Whether the step changes mons.

    Such steps must run in their order, so that a majority of the mons is always left.
    """
    return isinstance(step, MonStep | CreationStep) or (
        isinstance(step, AbsentStep) and bool(step.unmapped)
    )


def _reasons(left: tuple[Step, ...], given_up: Mapping[Work, str]) -> Iterator[Reason]:
    for step in left:
        for change, one in zip(step.changes, work(step), strict=True):
            text = f"{change.action} {change.subject} was tried in this run: {given_up[one]}"
            yield Reason(code="StepFailed", host=change.host, message=text)
