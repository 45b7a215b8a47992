"""Tells child resources that their CephCluster holds them up, as when the mons do not answer."""

from collections.abc import Sequence
from dataclasses import replace

from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.kinds.states import BEING_REMOVED, Phase, State
from orchestrator.stores.kubernetes.objects import ChildResource

WAITING_SECONDS = 10.0
"""The retry interval for child resources while the CephCluster is not ready, as in Rook."""

WAITING = State(phase=Phase.PROGRESSING, message="the CephCluster is not ready yet")
UNANSWERED = State(
    phase=Phase.PROGRESSING,
    message="the mons do not answer, so the other fields are as last seen; see the CephCluster",
)
CLUSTER_SHUT_DOWN = State(phase=Phase.PROGRESSING, message="the cluster is shut down")
CLUSTER_INVALID = State(
    phase=Phase.PROGRESSING,
    message="the CephCluster has a mistake, which its status names; until it is corrected, this "
    "resource is neither checked nor repaired",
)
CLUSTER_DELETED = State(
    phase=Phase.PROGRESSING,
    message="the CephCluster is being deleted, so this resource is neither checked nor repaired",
)
_OF_NEW_RESOURCES = (WAITING.message,)
OUTAGE_MESSAGES = tuple(
    state.message for state in (UNANSWERED, CLUSTER_SHUT_DOWN, CLUSTER_INVALID, CLUSTER_DELETED)
)


def report_wait(writer: ObjectWriter, resources: Sequence[ChildResource], why: State) -> float:
    """Tell new and edited resources why they wait. Returns the seconds to wait."""
    for resource in filter(is_reconciled, resources):
        if resource.has_outdated_status:
            writer.write_status(resource, why)
    return WAITING_SECONDS


def edited_while_unready(
    managed: ManagedCluster, resources: Sequence[ChildResource]
) -> list[ChildResource]:
    """Return the resources whose message is about their former spec. Each edit is named once."""
    generations, edited = managed.unready_generations, []
    for resource in resources:
        earlier = generations.pop(resource.child.uid, resource.generation)
        if resource.ready and not resource.has_outdated_status:
            continue
        generations[resource.child.uid] = resource.generation
        if earlier != resource.generation:
            edited.append(resource)
    return edited


def report_outage(
    writer: ObjectWriter, managed: ManagedCluster, resources: Sequence[ChildResource], why: State
) -> float:
    """Take `Ready` from the resources, as none is known to serve. Returns the seconds to wait.

    A failure is replaced if its resource was edited since, as no pass can check the edit. Otherwise
    tenants' resources keep their status: there may be thousands, and an OBC stays bound.
    """
    edited = {resource.child.uid for resource in edited_while_unready(managed, resources)}
    for resource in resources:
        # A shutdown may last for weeks. Only a mistake in the spec is sure to outlast it.
        is_moot = why == CLUSTER_SHUT_DOWN and not resource.problems
        is_outdated = is_moot or resource.child.uid in edited
        if is_outdated and resource.has_failed and is_reconciled(resource):
            writer.write_status(resource, why)
    for resource in resources:
        if resource.kind.cluster_namespace or cluster_view(resource.raw).do_not_reconcile:
            continue
        if resource.deleting:
            if resource.has_finalizer and not names_a_blocker(resource):
                writer.write_status(resource, replace(why, phase=Phase.DELETING))
        elif resource.ready or _was_in_progress(resource):
            writer.write_status(resource, why)
    return WAITING_SECONDS


def is_reconciled(resource: ChildResource) -> bool:
    return not (resource.deleting or cluster_view(resource.raw).do_not_reconcile)


def names_a_blocker(deleted: ChildResource) -> bool:
    """Return whether the status says what blocks the deletion, which an outage must not hide."""
    is_plain = deleted.message in (BEING_REMOVED, *OUTAGE_MESSAGES)
    return deleted.phase == Phase.DELETING and not is_plain


def _was_in_progress(resource: ChildResource) -> bool:
    """Return whether its status tells of work or of a wait that the outage has overtaken."""
    return resource.phase == Phase.PROGRESSING and resource.message not in _OF_NEW_RESOURCES
