"""Explains a reference to a resource that exists, but is invalid.

The planners get only the valid resources. So they treat an invalid one as missing, and would
advise the resources that refer to it to correct a name that is right.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan
from orchestrator.shared.wording import join_limited


def explain(
    plans: Mapping[ObjectKey, ObjectPlan], invalid: Sequence[ObjectKey]
) -> Mapping[ObjectKey, ObjectPlan]:
    """Put the names of the invalid resources in front of each message about a missing one."""
    if not invalid:
        return plans
    names = join_limited([f"{key.kind} {key.name}" for key in invalid])
    hint = f"an invalid resource counts as missing, so first correct {names}. Otherwise: "
    explained_plans = {}
    for key, plan in plans.items():
        # A `dangling` reason is about a reference to a resource that does not exist.
        blocked = tuple(
            replace(reason, message=hint + reason.message) if reason.dangling else reason
            for reason in plan.blocked
        )
        explained_plans[key] = replace(plan, blocked=blocked)
    return explained_plans
