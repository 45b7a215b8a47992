"""Explains a reference to a resource that exists, but is invalid.

The planners get only the valid resources. So they treat an invalid one as missing, and would
advise the resources that refer to it to correct a name that is right.
"""

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.shared.wording import join_limited


def explain(
    plans: Mapping[ObjectKey, ObjectPlan], invalid: Sequence[ObjectKey]
) -> Mapping[ObjectKey, ObjectPlan]:
    """Put the name of an invalid resource in front of each message that calls it missing."""
    if not invalid:
        return plans
    invalid_names = {(key.kind, key.name) for key in invalid}
    return {
        key: replace(plan, blocked=tuple(_explained(why, invalid_names) for why in plan.blocked))
        for key, plan in plans.items()
    }


def _explained(reason: Reason, invalid: Container[tuple[str, str]]) -> Reason:
    names = [f"{kind} {name}" for kind, name in reason.missing if (kind, name) in invalid]
    if not names:
        return reason
    hint = f"an invalid resource counts as missing, so first correct {join_limited(names)}"
    return replace(reason, message=f"{hint}. Otherwise: {reason.message}")
