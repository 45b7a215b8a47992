"""Rules for taking over pools and other Ceph resources that somebody else created.

We take over a resource if its settings match the manifest. If they differ, the user must allow
the takeover with an annotation. We record each takeover, so later edits of the manifest need no
annotation.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from orchestrator.model.facts import Cluster
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Subject
from orchestrator.shared.stored import TAKEN_PREFIX

ANNOTATION, CONFIRMATION = "ceph-orchestrator/take-over", "yes-change-its-settings"


def is_allowed(child: Child[Any]) -> bool:
    """Return whether the resource's annotation allows a takeover that changes settings."""
    return child.annotations.get(ANNOTATION) == CONFIRMATION


def module_option(child: Child[Any]) -> dict[str, bool]:
    """Return `{"take_over": True}` if the resource's annotation allows a takeover, else {}.

    The result is passed to Ansible modules that check for themselves whether an existing
    resource matches the manifest.
    """
    return {"take_over": True} if is_allowed(child) else {}


def if_exists_message(child: Child[Any]) -> str:
    """Return a sentence for the plan that says what happens if the resource already exists.

    For some resources, such as RGW users, the planner cannot see whether they exist in Ceph.
    The Ansible module finds that out later, during the run.
    """
    how = "and changed" if is_allowed(child) else "only if its settings agree"
    return f"if it exists already, it is taken over {how}"


def stored_record(key: str, cluster: Cluster | None) -> str:
    """Return what we stored in the mons' config-key store when we created or took over a resource.

    `key` names the resource, such as `CephClient/client.app`. The result is empty if there is no
    such entry.
    """
    return (cluster.creation_markers or {}).get(key, "") if cluster else ""


def was_taken_over(key: str, cluster: Cluster | None) -> bool:
    """Return whether somebody else created the resource and we took it over."""
    return stored_record(key, cluster).startswith(TAKEN_PREFIX)


def announcement(subject: Subject) -> Change:
    """Return the line of the plan that announces a takeover."""
    reason = "somebody else created it; it is taken over, and follows the manifest from now on"
    return Change(action=Action.UPDATE, subject=subject, reason=reason, takes_over=True)


def refuse_if_different(
    subject: Subject, fixable: Iterable[Change], unfixable: Iterable[Reason] = ()
) -> tuple[Reason, ...]:
    """Return a reason to refuse the takeover if the existing resource differs from the manifest.

    `fixable` has the differences that a run would fix. `unfixable` has the differences that
    would remain.
    """
    differences = [
        *(f"{change.subject}: {change.reason}" for change in fixable),
        *(reason.message for reason in unfixable),
    ]
    text = (
        f"{subject} exists already, was not created for this resource, and differs from the "
        f"manifest ({'; '.join(differences)}). Make the manifest agree, or add the annotation "
        f"`{ANNOTATION}: {CONFIRMATION}`"
    )
    return (Reason(code="TakeoverRefused", message=text, subject=subject),) if differences else ()


def leave_in_ceph(
    subject: Subject, *, revoke: str = "", checks: Mapping[str, Mapping[str, Any]] | None = None
) -> ObjectPlan:
    """Return the plan for a deleted resource that we do not own. It has only a notice.

    - `revoke`: for a user, the command that revokes its keys
    - `checks`: roles that fail while clients have data in the resource. They are needed if
      Kubernetes deletes daemons or a ClientProfile together with the resource.
    """
    text = f"{subject} is not managed here, so it is not deleted. If Ceph has it, it stays"
    text += f", and its keys stay valid. To revoke them, run `{revoke}`" if revoke else ""
    notice = Reason(code="LeftInCeph", message=text, subject=subject)
    return ObjectPlan(notices=(notice,), checks=checks or {})
