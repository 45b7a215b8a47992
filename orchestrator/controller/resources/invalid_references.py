"""Explains a reference to a resource that exists, but is invalid.

The planners get only the valid resources. So they take an invalid one for missing, and would advise
its dependants to correct a name that is right.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan
from orchestrator.shared.wording import join_limited


def explain(
    plans: Mapping[ObjectKey, ObjectPlan], invalid: Sequence[ObjectKey]
) -> Mapping[ObjectKey, ObjectPlan]:
    """Return the plans, in which each reason about a missing resource first names the invalid."""
    if not invalid:
        return plans
    names = join_limited([f"{key.kind} {key.name}" for key in invalid])
    hint = f"an invalid resource counts as missing, so first correct {names}. Otherwise: "
    return {
        key: replace(
            plan,
            blocked=tuple(
                replace(reason, message=hint + reason.message) if reason.dangling else reason
                for reason in plan.blocked
            ),
        )
        for key, plan in plans.items()
    }
