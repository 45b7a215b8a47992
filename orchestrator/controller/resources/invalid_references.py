"""Explains a reference to a resource that exists, but is invalid, paused or being deleted.

The planners get only the other resources. So they treat such a one as missing, and would
advise the resources that refer to it to correct a name that is right.
"""

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

from orchestrator.controller.object_changes import PAUSED_BY_LABEL
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.shared.wording import join_limited


def explain(
    plans: Mapping[ObjectKey, ObjectPlan],
    invalid: Sequence[ObjectKey],
    deleted: Sequence[ObjectKey] = (),
    paused: Sequence[ObjectKey] = (),
) -> dict[ObjectKey, ObjectPlan]:
    """Correct each message that calls an invalid, deleted or paused resource missing."""
    invalid_names, deleted_names, paused_names = (
        {(key.kind, key.name) for key in keys} for keys in (invalid, deleted, paused)
    )

    def explained(reason: Reason) -> Reason:
        if names := _missing_among(reason, deleted_names):
            text = f"it needs {names}, which is being deleted, so it is neither made nor changed"
            return replace(reason, message=text)
        if names := _missing_among(reason, paused_names):
            text = f"it cannot be checked without {names}, which {PAUSED_BY_LABEL}"
            return replace(reason, message=text, transient=True)
        if names := _missing_among(reason, invalid_names):
            hint = f"an invalid resource counts as missing, so first correct {names}"
            return replace(reason, message=f"{hint}. Otherwise: {reason.message}")
        return reason

    return {
        key: replace(plan, blocked=tuple(map(explained, plan.blocked)))
        for key, plan in plans.items()
    }


def _missing_among(reason: Reason, names: Container[tuple[str, str]]) -> str:
    return join_limited([" ".join(missing) for missing in reason.missing if missing in names])
