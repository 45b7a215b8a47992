"""Runs the planner on imaginary hosts, and sorts its reasons into errors and warnings.

A reason is a blocker or a notice of a plan. Reasons that depend on real hosts are dropped. A reason
is `dangling` if it is about something that the files lack, but an existing cluster may have.
"""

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
    """`mistakes` block the plan on any cluster. `warnings` may be harmless on some clusters."""

    mistakes: tuple[Reason, ...] = ()
    warnings: tuple[Reason, ...] = ()


def validate(objects: Objects, platform: Platform, inventory: Inventory | None) -> ValidationResult:
    """Return the reasons that a plan will have, regardless of the state of the real hosts."""
    if objects.cluster.deleting:
        return ValidationResult()
    objects = assumptions.without_host_dependencies(objects)
    # `known_inputs` are the kinds of information that the user's files provide.
    # `inventory.known_secret_parts` adds the keys and values of Secrets, if the inventory shows
    # them.
    if inventory is None:
        objects = assumptions.without_placements(objects)
        known_inputs = {Input.MANIFESTS}
        facts = assumptions.facts(objects, assumptions.enough_hosts(objects, platform))
        plans: list[Plan | ObjectPlan] = [*_plans(objects, facts)]
    else:
        known_inputs = {Input.MANIFESTS, Input.INVENTORY, *inventory.known_secret_parts}
        facts = assumptions.facts(objects, inventory.hosts)
        plans = [*_plans(objects, facts), *osds.check(objects, facts)]
        all_reasons = (why for plan in plans for why in (*plan.blocked, *plan.notices))
        plans.append(
            Plan(notices=(*unreadable_secrets.notices(all_reasons, facts), *inventory.typos))
        )
    blocked: list[Reason] = []
    notices: list[Reason] = []
    for plan in plans:
        blocked += [why for why in plan.blocked if _follows_from_files(why, known_inputs)]
        notices += [why for why in plan.notices if _follows_from_files(why, known_inputs)]
    mistakes = (
        *filter(_blocks_every_cluster, blocked),
        *(why for why in notices if why.code in codes.GRAVE),  # notices that count as errors
    )
    warnings = tuple(why for why in (*blocked, *notices) if why not in mistakes)
    return ValidationResult(mistakes=mistakes, warnings=warnings)


def _plans(objects: Objects, facts: Facts) -> Iterator[Plan]:
    """Yield the first plan. If it stops before the child resources, also yield a plan for them."""
    plan = Plan()
    is_external_in_kubernetes = (
        objects.cluster.spec.external.enable and facts.platform.has_api_server
    )
    if not is_external_in_kubernetes:
        plan = planner.plan(objects, facts, planner.Memory())
        yield plan
    if plan.admin_host is None:  # without a host for Ceph's commands, no child was planned
        yield planner.plan(objects, facts, planner.Memory(mode=planner.Validation()))


def _follows_from_files(reason: Reason, known_inputs: Collection[Input]) -> bool:
    """Return whether the user's files alone cause the reason, so that real hosts would have it too.

    `codes.OF_REFERENCES` are the codes of resources that wait for another resource. `codes.NEEDS`
    maps other codes to the input that must be known; a code that it lacks depends on real hosts.
    """
    if reason.code in codes.OF_REFERENCES:
        return reason.dangling
    return codes.NEEDS.get(reason.code) in known_inputs


def _blocks_every_cluster(reason: Reason) -> bool:
    # The codes in `codes.DOUBTFUL`, such as NodeNotFound, may be harmless on a real cluster.
    return not (reason.dangling or reason.transient or reason.code in codes.DOUBTFUL)
