"""Says in a plan what the operator leaves out: objects that are paused, invalid or deleted."""

from collections.abc import Sequence
from dataclasses import replace

from orchestrator.controller.object_changes import PAUSED_BY_LABEL, cluster_view
from orchestrator.controller.resources import invalid_references
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan, Plan, Reason
from orchestrator.stores.kubernetes.objects import ChildResource


def is_paused(resource: ChildResource) -> bool:
    return cluster_view(resource.raw).do_not_reconcile


def with_resources_named(plan: Plan, absent: Sequence[ChildResource]) -> Plan:
    """Name the resources that the planners did not get, also where another one refers to them."""
    notices = []
    invalid, deleted, paused = list[ObjectKey](), list[ObjectKey](), list[ObjectKey]()
    for resource in absent:
        key = resource.child.key
        if is_paused(resource):
            paused.append(key)
            text = f"{key} is not in this plan: it {PAUSED_BY_LABEL}"
            notices.append(Reason(code="NotReconciled", message=text, object=key))
        # Tenants may have thousands of invalid resources.
        elif (resource.deleting or resource.problems) and not resource.kind.cluster_namespace:
            (deleted if resource.deleting else invalid).append(key)
            why = _deletion_state(resource) if resource.deleting else resource.problems
            text = f"{key} is not in this plan: {why}"
            notices.append(Reason(code="ObjectNotReady", message=text))
    if not notices:
        return plan
    whole = {absent[0].child.key: ObjectPlan(blocked=plan.blocked)}
    (explained,) = invalid_references.explain(whole, invalid, deleted, paused).values()
    return replace(plan, blocked=explained.blocked, notices=(*plan.notices, *notices))


def _deletion_state(resource: ChildResource) -> str:
    return "it is being deleted" if resource.ready else resource.message


def as_paused(plan: Plan) -> Plan:
    """Return the plan of a CephCluster with the label do-not-reconcile, in which nothing runs."""
    reason = Reason(code="NotReconciled", message=f"the CephCluster {PAUSED_BY_LABEL}")
    if waiting := (*plan.changes, *plan.postponed):
        # The notices describe the cluster as it would be after the changes.
        plan = replace(plan, steps=(), postponed=waiting, notices=(), map_edits=(), forecast=None)
    return replace(plan, blocked=(reason, *plan.blocked))
