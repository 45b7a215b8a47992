"""Writes the status, Events, finalizers and ClientProfiles of child resources during one pass.

An error that concerns one resource is written to the status of that resource, and the pass
continues with the others.

A child resource belongs to a CephCluster, as a CephBlockPool does. `resource.raw` is the object
from the API server, and `resource.child` is its parsed form. A ClientProfile is the object through
which the CSI drivers find a resource; `resource.kind.csi_profile` builds it, if the kind needs one.
"""

import random
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from orchestrator.controller.announcements import EventWriter
from orchestrator.controller.process.logs import log
from orchestrator.controller.tokens import CanceledError
from orchestrator.kinds.states import UNDER_WAY, Phase, State
from orchestrator.model import defects
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Objects
from orchestrator.model.spec import CephCluster
from orchestrator.stores import StoreError, StoreUnavailableError
from orchestrator.stores.kubernetes import client_profiles, objects
from orchestrator.stores.kubernetes.client_profiles import (
    CRD_MISSING_MESSAGE,
    STILL_DELETING_MESSAGE,
)
from orchestrator.stores.kubernetes.clusters import key_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Object
from orchestrator.stores.kubernetes.events import NORMAL, WARNING
from orchestrator.stores.kubernetes.objects import ChildResource

Value = TypeVar("Value")

Profiles = Mapping[str, Object] | None
"""All ClientProfiles by name, or None if that kind is not installed in the API server."""

BEGUN = State(phase=Phase.PROGRESSING, message=UNDER_WAY.message, is_under_way=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectWriter:
    """The writes of one pass to the API server.

    - `to_retry`: collects the resources that need another pass soon, as after a failed write
    - `oversized`: collects the resources that are too large, for `report_oversized`
    """

    objects: objects.Objects
    write_event: EventWriter
    to_retry: set[ObjectKey] = field(default_factory=set)
    oversized: list[ChildResource] = field(default_factory=list)
    _rewritten: set[ObjectKey] = field(default_factory=set)

    def validate(self, resource: ChildResource) -> bool:
        """Return True if the resource is valid. Otherwise write the problems to its status."""
        if resource.lacks_context:
            # A Secret or ConfigMap that it needs could not be read. No watch tells us when that
            # becomes readable, so try again soon.
            self.to_retry.add(resource.child.key)
        if resource.is_oversized:
            self.oversized.append(resource)
        elif resource.problems:
            self.write_status(resource, State(phase=Phase.FAILURE, message=resource.problems))
        return not resource.problems

    def report_oversized(self, seconds: float) -> None:
        """Write the status of the oversized resources, for at most `seconds`.

        Each write can take the server seconds, so a pass does this last. The order is random, so
        that a write which always fails cannot starve the others.
        """
        deadline = time.monotonic() + seconds
        for resource in random.sample(self.oversized, len(self.oversized)):
            if time.monotonic() < deadline:
                self.write_status(resource, State(phase=Phase.FAILURE, message=resource.problems))
            else:
                self.to_retry.add(resource.child.key)

    def add_finalizer(self, resource: ChildResource) -> bool:
        """Add the finalizer to a resource, before anything is created for it in Ceph.

        Returns False if the resource was deleted or edited in the meantime. That change triggers
        another pass.
        """
        # `kind.remove` is set only for kinds whose deletion removes something from Ceph.
        needs_finalizer = resource.kind.remove is not None and resource.kind.has_finalizer
        if needs_finalizer and not self.try_write(resource, self.objects.add_finalizer):
            return False
        if resource.has_outdated_status:
            self.write_status(resource, BEGUN)
        return True

    def remove_finalizer(self, resource: ChildResource) -> None:
        """Remove the finalizer, so that Kubernetes finishes the deletion."""
        self.try_write(resource, self.objects.remove_finalizer)

    def write_status(self, resource: ChildResource, state: State) -> None:
        """Write the status of a child resource.

        If the status has changed, write an Event too.
        """
        if resource.child.key in self._rewritten:  # the status that the pass has read is outdated
            resource = replace(resource, raw={**resource.raw, "status": {}})
        if not self.try_write(resource, lambda current: self.objects.write_status(current, state)):
            return
        self._rewritten.add(resource.child.key)
        name = f'{resource.kind.name} "{key_of(resource.raw)}"'
        if state.phase is Phase.READY:
            self.write_event(
                resource.raw, NORMAL, "ReconcileSucceeded", f"successfully configured {name}"
            )
        elif state.is_removal_starting:  # its removal from Ceph begins
            self.write_event(resource.raw, NORMAL, "Deleting", f"deleting {name}")
            self.write_event(
                resource.raw, NORMAL, "ReconcileStarted", f"starting the deletion of {name}"
            )
        elif state.phase is Phase.PROGRESSING:
            if not state.is_under_way:
                self.write_event(
                    resource.raw, NORMAL, "ReconcileRequeuing", f"{name} waits: {state.message}"
                )
        else:
            text = f"failed to reconcile {name}. {state.message}"
            self.write_event(resource.raw, WARNING, "ReconcileFailed", text)

    def write_profile_and_status(
        self, resource: ChildResource, profiles: Profiles, computed_state: State
    ) -> Phase:
        state = self._ensure_client_profile(resource, profiles, computed_state)
        self.write_status(resource, state)
        return state.phase

    def list_profiles(self, resources: Sequence[ChildResource]) -> Profiles:
        """List all ClientProfiles. Ask the API server only if some resource needs a profile."""
        namespaces = [
            resource.child.key.namespace for resource in resources if resource.kind.csi_profile
        ]
        try:
            return self.objects.profiles.list_by_name(namespaces[0]) if namespaces else {}
        except StoreError:
            return {}  # each resource then reports the error in its own status

    def _ensure_client_profile(
        self, resource: ChildResource, profiles: Profiles, state: State
    ) -> State:
        """Create or update the ClientProfile of a resource, if its kind needs a profile.

        Returns the resource's state, with a message added if CSI drivers cannot use the resource.
        """
        if resource.kind.csi_profile is None or state.phase is not Phase.READY:
            return state
        wanted = resource.kind.csi_profile(resource.child)
        namespace = resource.child.key.namespace
        if profiles and client_profiles.is_up_to_date(profiles, namespace, wanted):
            return state
        try:
            is_crd_missing = profiles is None
            problem = (
                CRD_MISSING_MESSAGE
                if is_crd_missing
                else self.objects.profiles.ensure(namespace, wanted)
            )
        except StoreError as error:
            return replace(state, phase=Phase.FAILURE, message=str(error))
        phase = Phase.PROGRESSING if problem == STILL_DELETING_MESSAGE else state.phase
        text = "; ".join(part for part in (state.message, problem) if part)
        return replace(state, phase=phase, message=text)

    def try_write(
        self, resource: ChildResource, write: Callable[[ChildResource], bool | None]
    ) -> bool:
        """Return the result of a write, or False if it fails. An Event then says why.

        An object may be too large for etcd, or a policy in its namespace may forbid the write.
        """
        try:
            return bool(write(resource))
        except Exception as error:  # noqa: BLE001 - the other resources go on
            self.write_event(
                resource.raw, WARNING, "ReconcileFailed", self._log_and_plan_retry(resource, error)
            )
            return False

    def call_or_report_error(
        self, resource: ChildResource, work: Callable[[], Value]
    ) -> Value | None:
        """Call `work` and return its result. On an error, report it in the status; return None."""
        try:
            return work()
        except CanceledError:
            raise
        except Exception as error:  # noqa: BLE001 - the other resources go on
            self._fail(resource, error)
            return None

    def without_failing(
        self,
        resources: Sequence[ChildResource],
        cluster: CephCluster,
        work: Callable[[Objects], object],
    ) -> list[ChildResource]:
        """Call `work` on all resources together. Report and drop those that make it raise."""

        def attempt(chosen: Sequence[ChildResource]) -> None:
            work(Objects(cluster=cluster, children=tuple(resource.child for resource in chosen)))

        culprits = defects.find_culprits(resources, attempt)
        for culprit, error in culprits:
            self._fail(culprit, error)
        failed = {culprit.child.key for culprit, _ in culprits}
        return [resource for resource in resources if resource.child.key not in failed]

    def _fail(self, resource: ChildResource, error: Exception) -> None:
        phase = Phase.DELETING if resource.deleting else Phase.FAILURE
        self.write_status(
            resource, State(phase=phase, message=self._log_and_plan_retry(resource, error))
        )

    def _log_and_plan_retry(self, resource: ChildResource, error: Exception) -> str:
        """Log the error of one resource and schedule a retry. Return the message for the user."""
        if isinstance(error, StoreUnavailableError):
            # If the whole API server is down, this request raises and ends the pass.
            self.objects.connection.list(CEPH_CLUSTER, resource.cluster_namespace)
        self.to_retry.add(resource.child.key)
        text = str(error) if isinstance(error, StoreError) else defects.describe(error)
        log.warning("an object has failed", object=str(resource.child.key), why=text)
        return text
