"""Joins the plans of several resources."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TypeVar

from orchestrator.model.plan import ObjectPlan

Name = TypeVar("Name", bound=str)


def merge_plans(plans: Sequence[ObjectPlan]) -> ObjectPlan:
    """Merge several plans into one. Roles run in the order in which they are first named."""
    return ObjectPlan(
        changes=tuple(change for plan in plans for change in plan.changes),
        plain_starts=tuple(change for plan in plans for change in plan.plain_starts),
        postponed=tuple(change for plan in plans for change in plan.postponed),
        blocked=tuple(reason for plan in plans for reason in plan.blocked),
        notices=tuple(reason for plan in plans for reason in plan.notices),
        checked=tuple(subject for plan in plans for subject in plan.checked),
        roles=merge_variables(plan.roles for plan in plans),
        hosts=merge_variables(plan.hosts for plan in plans),
        checks=merge_variables(plan.checks for plan in plans),
        placement_groups=sum(plan.placement_groups for plan in plans),
    )


def merge_variables(
    variable_sets: Iterable[Mapping[Name, Mapping[str, Any]]],
) -> dict[Name, dict[str, Any]]:
    """Merge the variables of each role or host from several plans.

    If several plans set the same list variable, the lists are concatenated.
    """
    joined: dict[Name, dict[str, Any]] = {}
    for variable_set in variable_sets:
        for name, variables in variable_set.items():
            merged = joined.setdefault(name, {})
            for variable, value in variables.items():
                if isinstance(value, list) and variable in merged:
                    merged[variable] = [*merged[variable], *value]
                else:
                    merged[variable] = value
    return joined
