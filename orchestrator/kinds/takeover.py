"""Rules for taking over what exists in Ceph already and was not created here.

It is taken over if its settings agree with the manifest, or if an annotation allows changing them.
The takeover is recorded, so later edits of the manifest apply as usual.
"""

from collections.abc import Iterable
from typing import Any

from orchestrator.model.facts import Cluster
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason

ANNOTATION, CONSENT = "ceph-orchestrator/take-over", "yes-change-its-settings"
TAKEN = "taken-"
"""The prefix of a record in `Cluster.made` if somebody else created the resource."""
NEW = "new"
"""A record has this word in place of the settings' hash until the creation is complete."""


def is_allowed(child: Child[Any]) -> bool:
    """Whether the resource's annotation allows a takeover that changes settings."""
    return child.annotations.get(ANNOTATION) == CONSENT


def option(child: Child[Any]) -> dict[str, bool]:
    """The option that passes the annotation to a module that compares the settings itself."""
    return {"take_over": True} if is_allowed(child) else {}


def outlook(child: Child[Any]) -> str:
    """What a plan says about a resource whose existence only the module can check."""
    how = "and changed" if is_allowed(child) else "only if its settings agree"
    return f"if it exists already, it is taken over {how}"


def record(key: str, cluster: Cluster | None) -> str:
    """The record under `key`, such as `CephClient/client.app`. Empty if there is none."""
    return (cluster.made or {}).get(key, "") if cluster else ""


def was_taken(key: str, cluster: Cluster | None) -> bool:
    """Whether the record under `key` says that somebody else created the resource."""
    return record(key, cluster).startswith(TAKEN)


def change(subject: str) -> Change:
    """The line of the plan that announces a takeover."""
    reason = "somebody else created it; it is taken over, and follows the manifest from now on"
    return Change(action=Action.UPDATE, subject=subject, reason=reason)


def refusal(
    subject: str, changes: Iterable[Change], others: Iterable[Reason] = ()
) -> tuple[Reason, ...]:
    """The reason that blocks a takeover, or nothing if there are no differences.

    `changes` are the differences that a run would remove. `others` are those that would remain.
    """
    found = [*(f"{one.subject}: {one.reason}" for one in changes), *(one.message for one in others)]
    text = (
        f"{subject} exists already, was not created for this resource, and differs from the "
        f"manifest ({'; '.join(found)}). Make the manifest agree, or add the annotation "
        f"`{ANNOTATION}: {CONSENT}`"
    )
    return (Reason(code="TakeoverRefused", message=text),) if found else ()


def left_alone(cluster: Cluster, unknown: Reason) -> ObjectPlan:
    """The plan for a deleted resource that never took over what it describes: delete nothing.

    If the records could not be read, that is not certain, so the deletion waits with `unknown`.
    """
    return ObjectPlan(blocked=(unknown,) if cluster.made is None else ())
