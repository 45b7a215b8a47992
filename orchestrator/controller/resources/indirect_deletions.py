"""Keeps the data and daemons of child resources that were deleted only indirectly.

For example, a user has deleted their namespace or their CRD, and not the resources themselves.
`Orphans.disown` then removes the owner references of a resource's objects, so that Kubernetes does
not delete them. `Orphans.adopt` sets these references again.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from orchestrator.kinds.states import DEPENDENTS, Phase, State
from orchestrator.model.names import ObjectKey
from orchestrator.stores.kubernetes.deletion_intent import (
    INDIRECT,
    DeletionIntent,
    DeletionIntents,
    has_deletion_annotation,
)
from orchestrator.stores.kubernetes.objects import ChildResource, Objects
from orchestrator.stores.kubernetes.orphans import Orphans


@dataclass(frozen=True, slots=True, kw_only=True)
class IndirectDeletions:
    """Handles indirect deletions during one reconcile pass over child resources.

    - `try_write`: calls a function that writes to Kubernetes, and returns its result. If the write
      fails, it returns False and an Event says why.
    - `call_or_report_error`: calls a function and reports its errors in the status of one resource
    - `to_retry`: collects the resources that need another pass soon
    """

    objects: Objects
    try_write: Callable[[ChildResource, Callable[[ChildResource], bool | None]], bool]
    write_status: Callable[[ChildResource, State], None]
    call_or_report_error: Callable[[ChildResource, Callable[[], bool]], bool | None]
    to_retry: set[ObjectKey]

    def deleted_on_purpose(self, deleted: Sequence[ChildResource]) -> list[ChildResource]:
        """Return the resources that a user has deleted on purpose. Keep the data of the others."""
        intents = DeletionIntents(self.objects.connection)
        orphans = Orphans(self.objects.connection)
        return [
            resource
            for resource in deleted
            if self.call_or_report_error(
                resource, partial(self._is_deleted_on_purpose, resource, intents, orphans)
            )
        ]

    def adopt(self, resources: Sequence[ChildResource]) -> list[ChildResource]:
        """Let new resources adopt the objects of deleted resources with the same kind and name.

        Returns the resources that may be planned in this pass.
        """
        orphans = Orphans(self.objects.connection)
        already_in_retry = set(self.to_retry)
        for resource in resources:
            kind_uses_finalizer = resource.kind.has_finalizer
            was_reported_invalid = bool(resource.problems and resource.phase)
            is_new = not resource.has_finalizer and not was_reported_invalid
            if kind_uses_finalizer and is_new:
                adopted = self.try_write(resource, lambda new: orphans.adopt(new.kind, new.raw))
                if adopted and resource.kind.read_context:
                    # A kind with a `read_context` function reads other objects, such as a Secret,
                    # for its planner. They were read before the adoption, so read them again.
                    self.to_retry.add(resource.child.key)
        postponed = self.to_retry - already_in_retry
        return [resource for resource in resources if resource.child.key not in postponed]

    def _is_deleted_on_purpose(
        self, resource: ChildResource, intents: DeletionIntents, orphans: Orphans
    ) -> bool:
        kind, raw = resource.kind, resource.raw
        decision = intents.decide(kind, raw, resource.cluster_namespace)
        if decision.intent is DeletionIntent.DELETE:
            # The user has confirmed the deletion with an annotation. While it was blocked, we may
            # have removed the owner references, so set them again.
            if has_deletion_annotation(raw):
                self.try_write(resource, lambda _: orphans.adopt(kind, raw))
            return True
        if decision.intent is DeletionIntent.KEEP:
            self.try_write(resource, lambda _: self.objects.release_and_keep(kind, raw))
            return False
        # It is not clear that the user wants the deletion, so keep the finalizer and wait.
        # `deletion_conditions` lists conditions for the status, each as (type, status, reason,
        # message).
        blocked = (DEPENDENTS, True, decision.code, decision.message)
        state = State(
            phase=Phase.DELETING, message=decision.message, deletion_conditions=(blocked,)
        )
        self.write_status(resource, state)
        if decision.code == INDIRECT:  # disown now: somebody may remove the finalizer by hand
            self.try_write(resource, lambda _: orphans.disown(kind, raw))
        else:
            self.to_retry.add(resource.child.key)
        return False
