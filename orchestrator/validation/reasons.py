"""Asks the planner, and sorts the reasons that need no facts into mistakes and warnings."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from orchestrator.model import unreadable_secrets
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Objects
from orchestrator.model.plan import ObjectPlan, Plan, Reason
from orchestrator.model.platform import Platform
from orchestrator.reconcile import planner
from orchestrator.validation import assumptions, codes, osds
from orchestrator.validation.codes import Input
from orchestrator.validation.inventory import Inventory


@dataclass(frozen=True, slots=True, kw_only=True)
class ValidationResult:
    """`mistakes` block a plan on any cluster. `warnings` are notes, or may be right on some."""

    mistakes: tuple[Reason, ...] = ()
    warnings: tuple[Reason, ...] = ()


def validate(objects: Objects, platform: Platform, inventory: Inventory | None) -> ValidationResult:
    """Return the reasons that a plan will have, whatever the hosts say."""
    if objects.cluster.deleting:
        return ValidationResult()
    objects = assumptions.without_host_dependencies(objects)
    if inventory is None:
        objects, known = assumptions.without_placements(objects), {Input.MANIFESTS}
        facts = assumptions.facts(objects, assumptions.enough_hosts(objects, platform))
        plans: list[Plan | ObjectPlan] = [*_plans(objects, facts)]
    else:
        known = {Input.MANIFESTS, Input.INVENTORY, *inventory.tells}
        facts = assumptions.facts(objects, inventory.hosts)
        plans = [*_plans(objects, facts), *osds.check(objects, facts)]
        named = (why for plan in plans for why in (*plan.blocked, *plan.notices))
        plans.append(Plan(notices=tuple(unreadable_secrets.notices(named, facts))))
    blocked = [why for plan in plans for why in plan.blocked if _is_decided(why, known)]
    notices = [why for plan in plans for why in plan.notices if _is_decided(why, known)]
    mistakes = (*filter(_is_sure, blocked), *(why for why in notices if why.code in codes.GRAVE))
    warnings = tuple(why for why in (*blocked, *notices) if why not in mistakes)
    return ValidationResult(mistakes=mistakes, warnings=warnings)


def _plans(objects: Objects, facts: Facts) -> Iterator[Plan]:
    """Yield the first plan. If it ends at the cluster, also yield that of the resources."""
    plan = Plan()
    if not (objects.cluster.spec.external.enable and facts.platform.stores_objects):
        yield (plan := planner.plan(objects, facts, planner.Memory()))
    if plan.admin_host is None:
        yield planner.plan(objects, facts, planner.Memory(mode=planner.Validation()))


def _is_decided(reason: Reason, known: Collection[Input]) -> bool:
    if reason.code in codes.OF_REFERENCES:
        return reason.dangling
    return codes.NEEDS.get(reason.code) in known


def _is_sure(reason: Reason) -> bool:
    return not (reason.dangling or reason.transient or reason.code in codes.DOUBTFUL)
