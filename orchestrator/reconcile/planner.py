"""The entry point of planning: computes the ordered steps from the manifests and the facts.

A planner proposes steps for one topic, and cannot see the steps of other planners. The steps are
sorted by phase (`model/phases.py`). Then passes revise the whole plan; one of them is the gate,
which postpones steps that would stop a daemon at an unsafe time. No argument is modified.

`Memory` is the state of the current run. Its `mode` is None for a normal run, or else names a
special task. The mode `Resources` plans only pools and the other resources, for the operator.

`inputs.views` has the facts for different sets of hosts: `all_hosts` has all hosts, and
`cluster_hosts` treats those that hold another cluster as unreachable.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from orchestrator.addons import planning as addons
from orchestrator.addons import virtual_addresses
from orchestrator.kinds import all_resources, leaving
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import confirmations, defects, unreadable_secrets
from orchestrator.model.facts import Facts
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Plan, Reason
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.planning import (
    budgets,
    cluster,
    firewall,
    gate,
    joined_steps,
    location,
    operations,
    proposals,
    requested_restarts,
    skipped_steps,
    stretch,
)
from orchestrator.planning.decommissioning import host_steps
from orchestrator.planning.deletion import deletion_order
from orchestrator.planning.handover import first_step, from_cephadm, release
from orchestrator.planning.inputs import Inputs, Planner
from orchestrator.planning.moves import consequences, throttle
from orchestrator.planning.osds import foreign_disks
from orchestrator.planning.packages import images, package_plan
from orchestrator.planning.proposals import Proposal
from orchestrator.planning.recovery import census
from orchestrator.planning.services import host_services
from orchestrator.planning.upgrades import upgrade_reasons
from orchestrator.reconcile import views
from orchestrator.reconcile.memory import (
    Adoption,
    Memory,
    ObjectDeletion,
    Release,
    Resources,
    Restarts,
    Validation,
)

__all__ = [
    "Adoption",
    "Memory",
    "ObjectDeletion",
    "Release",
    "Resources",
    "Restarts",
    "Validation",
    "plan",
    "plan_spec",
]

Pass = Callable[[Plan, Inputs], Plan]

CLUSTER_PLANNERS: tuple[Planner, ...] = (
    location.propose,
    cluster.propose_mons,
    cluster.propose_settings,
    cluster.report_notices,
    cluster.propose_mgrs,
    cluster.report_daemons,
    cluster.propose_osds,
    foreign_disks.propose,
    host_services.propose,
    firewall.propose,
    stretch.propose,
)
PLANNERS: tuple[Planner, ...] = (
    *CLUSTER_PLANNERS,
    package_plan.propose,
    images.propose,
    all_resources.propose,
    addons.propose,
    *operations.PLANNERS,
    first_step.propose,
    from_cephadm.propose,
    leaving.report_removed_from_manifest,
)
"""The order matters: a planner sees the effects of earlier ones, and its messages follow theirs."""


def _planners_and_passes(
    objects: Objects, memory: Memory
) -> tuple[Sequence[Planner], Sequence[Pass]]:
    """Return the planners and passes for this run's task. No pass after the gate changes a step.

    `budgets.propose` updates the PodDisruptionBudgets, unless the operator does that in a loop of
    its own (`has_budget_loop`).
    """

    def drop_failed_steps(plan: Plan, _inputs: Inputs) -> Plan:
        return skipped_steps.drop_failed_steps(plan, memory.failed_changes)

    final_checks = (drop_failed_steps, gate.admit)
    if isinstance(memory.mode, Resources):
        resources = partial(all_resources.propose_resources_only, deleted=memory.mode.deleted)
        return (resources,), (_list_moves, *final_checks, _explain_delayed_resources)
    if objects.cluster.deleting:
        return (location.propose, deletion_order.propose), final_checks
    if memory.mode:
        return _planners_of_task(memory.mode, objects), final_checks
    passes = (
        joined_steps.choose_playbooks,
        consequences.forecast_moves,
        throttle.throttle_moves,
        *final_checks,
        _explain_waiting,
    )
    planners = PLANNERS if memory.has_budget_loop else (*PLANNERS, budgets.propose)
    return planners, passes


def _planners_of_task(
    mode: Adoption | ObjectDeletion | Release | Restarts | Validation, objects: Objects
) -> Sequence[Planner]:
    """Return the planners for a command that does only one task, such as `delete` or `restart`."""
    match mode:
        case Adoption() if objects.children:
            return (all_resources.propose_resources_only,)
        case Adoption():
            return (*CLUSTER_PLANNERS, *operations.PLANNERS, first_step.propose)
        case ObjectDeletion(objects=to_delete):
            return cluster.require_admin_host, partial(_delete, to_delete=to_delete)
        case Release():
            return partial(cluster.require_admin_host, otherwise=release.NO_ANSWER), _release
        case Restarts():
            return cluster.require_admin_host, requested_restarts.propose
        case Validation():
            return all_resources.propose, addons.propose


def plan(objects: Objects, facts: Facts, memory: Memory) -> Plan:
    """Return the plan for all work. A resource that makes a planner raise is left out and reported.

    A special task such as a deletion must see all resources, so there the exception is re-raised.
    """
    try:
        return _plan_all(objects, facts, memory)
    except Exception:
        if memory.mode and not isinstance(memory.mode, Resources):
            raise
        if partial_plan := _plan_without_failing_resources(objects, facts, memory):
            return partial_plan
        raise


def plan_spec(
    spec: CephClusterSpec, facts: Facts, *, deleting: bool = False, despite: Collection[Fsid] = ()
) -> Plan:
    """Return the plan for a CephCluster that has only this spec, and no other resources."""
    annotations = {confirmations.NEW_CLUSTER_DESPITE: ",".join(despite)} if despite else {}
    key = ClusterKey(namespace=facts.namespace, name=facts.namespace)
    wanted = CephCluster(key=key, spec=spec, deleting=deleting, annotations=annotations)
    return plan(Objects(cluster=wanted), facts, Memory())


def _plan_all(objects: Objects, facts: Facts, memory: Memory) -> Plan:
    if isinstance(memory.mode, Resources) and _must_resources_wait(objects, facts):
        return Plan()
    # The terms are the admin's limits on changes. They are read before any default is filled in.
    terms = views.read_terms(objects, facts, memory)
    if not isinstance(memory.mode, Adoption | Validation):
        objects = images.with_default_image(objects, facts)
    view = views.build_view(objects, facts, memory)
    view = replace(view, terms=terms) if terms else view
    if blockers := tuple(views.blockers(objects, view, memory)):
        return Plan(blocked=blockers)
    inputs = views.build_inputs(objects, view, memory)
    planners, passes = _planners_and_passes(objects, memory)
    proposed = []
    for planner in planners:
        proposed.append(planner(inputs))
        inputs = inputs.after(proposed[-1])
    full_plan = proposals.combine(proposed, inputs.layout)
    for run_pass in passes:
        full_plan = run_pass(full_plan, inputs)
    return replace(full_plan, maintenance_needs_admin=host_steps.maintenance_needs_admin(view))


def _must_resources_wait(objects: Objects, facts: Facts) -> bool:
    """Return whether the operator must postpone pools and other resources: Ceph is not ready.

    Either there is no quorum, or the mons formed one with empty ("blank") stores, or stretch mode
    must be set up first.
    """
    awaits_stretch_mode = bool(objects.children) and stretch.blocks_resources(
        objects.cluster.spec, facts
    )
    return facts.cluster is None or any(census.blank_quorum_reasons(facts)) or awaits_stretch_mode


def _delete(inputs: Inputs, to_delete: Sequence[Child[Any]]) -> Proposal:
    """Propose the deletion, and then the probes' update: what may still serve stays watched."""
    deletion = leaving.propose_deletion(inputs, to_delete)
    if deletion.blocked:
        return deletion
    proposal = deletion if deletion.steps else addons.propose_after_deletion(inputs, to_delete)
    staying = virtual_addresses.notices_of_deletion(to_delete, inputs.views.cluster_hosts)
    return replace(proposal, notices=(*proposal.notices, *staying))


def _release(inputs: Inputs) -> Proposal:
    unfinished = operations.unfinished(inputs.spec, inputs.views.all_hosts)
    return release.plan(inputs.layout, inputs.views.cluster_hosts, unfinished)


def _list_moves(plan: Plan, _inputs: Inputs) -> Plan:
    """Return the plan with `map_edits` set to the edits of the OSD map that its steps make.

    The planner of pools evaluates the forecast for these edits itself.
    """
    return replace(plan, map_edits=tuple(edit for step in plan.steps for edit in step.moves))


def _explain_delayed_resources(plan: Plan, _inputs: Inputs) -> Plan:
    """If the gate has delayed the step, give its reasons to each resource that has changes."""
    if plan.steps:
        return plan
    reasons_of_resources = {
        reason for resource in plan.resources.values() for reason in resource.blocked
    }
    delays = [
        reason
        for reason in plan.blocked
        if reason not in reasons_of_resources and not reason.object
    ]
    resources = {
        key: replace(resource, blocked=(*resource.blocked, *delays))
        for key, resource in plan.resources.items()
        if resource.changes
    }
    return replace(plan, resources={**plan.resources, **resources})


def _explain_waiting(plan: Plan, inputs: Inputs) -> Plan:
    """Add the fallback messages, which are shown only if no planner gave a more specific reason."""
    view = inputs.views.all_hosts
    return replace(
        plan,
        blocked=(*plan.blocked, *upgrade_reasons.waiting_reasons(plan, view)),
        notices=(
            *foreign_disks.without_outdated_notices(plan),
            *unreadable_secrets.notices(plan.blocked, view),
        ),
    )


def _plan_without_failing_resources(objects: Objects, facts: Facts, memory: Memory) -> Plan | None:
    """Find the resources that make a planner raise, and return a plan that lists them as blocked.

    Returns None if no resource is the cause. Tenant kinds are those that may be in another
    namespace than the CephCluster; they are tried after the admin's own resources.
    """
    deleted = memory.mode.deleted if isinstance(memory.mode, Resources) else ()
    resources = (*objects.children, *deleted)
    tenant_kinds = {kind.name for kind in CHILDREN if kind.cluster_namespace}

    def plan_only(chosen: Sequence[Child[Any]]) -> Plan:
        keys = {child.key for child in chosen}
        chosen_children = tuple(child for child in objects.children if child.key in keys)
        mode = None
        if memory.mode:
            mode = Resources(tuple(child for child in deleted if child.key in keys))
        return _plan_all(
            replace(objects, children=chosen_children), facts, replace(memory, mode=mode)
        )

    tenant_kinds_last = sorted(resources, key=lambda child: child.key.kind in tenant_kinds)
    reasons = {
        child.key: Reason(
            code="ObjectNotReady",
            message=f"{child.key}: {defects.describe(error)}",
            object=child.key,
        )
        for child, error in defects.find_culprits(tenant_kinds_last, plan_only)
    }
    if not reasons:
        return None
    remaining = plan_only([child for child in resources if child.key not in reasons])
    failed = {key: ObjectPlan(blocked=(reason,)) for key, reason in reasons.items()}
    blocked = (*remaining.blocked, *reasons.values())
    return replace(remaining, blocked=blocked, resources={**remaining.resources, **failed})
