"""Decides which deleted child resources may be removed from Ceph, and removes their finalizers."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial

from orchestrator.ansible.arguments import variables
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.resources.indirect_deletions import IndirectDeletions
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.kinds import dependents, states
from orchestrator.kinds.states import Phase, State
from orchestrator.model import phases
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import text_at
from orchestrator.model.names import Fsid
from orchestrator.model.outcome import Failure, causes_of
from orchestrator.model.plan import ObjectPlan, ObjectStep, Plan
from orchestrator.stores.kubernetes.clusters import key_of
from orchestrator.stores.kubernetes.events import WARNING
from orchestrator.stores.kubernetes.objects import TENANT_KINDS, ChildResource


@dataclass(frozen=True, slots=True, kw_only=True)
class Removals:
    """The handling of deleted resources during one pass.

    `tenant_list_error` is set if the tenants' resources, such as OBCs, could not be listed in this
    pass. A resource has the Kubernetes object in `raw`, and the parsed object in `child`.
    """

    writer: ObjectWriter
    tenant_list_error: str = ""
    _with_dependents: list[tuple[ChildResource, State]] = field(default_factory=list)

    @property
    def indirect_deletions(self) -> IndirectDeletions:
        """The handler for resources that were deleted indirectly, as with their namespace."""
        return IndirectDeletions(
            objects=self.writer.objects,
            try_write=self.writer.try_write,
            write_status=self.writer.write_status,
            call_or_report_error=self.writer.call_or_report_error,
            to_retry=self.writer.to_retry,
        )

    def without_duplicates(
        self, deleted: Sequence[ChildResource], all_children: Sequence[ChildResource]
    ) -> list[ChildResource]:
        """Release the deleted resources that have a duplicate, and return the others."""
        deleted_keys = {resource.child.key for resource in deleted}
        remaining = [
            resource
            for resource in all_children
            if resource.child.key not in deleted_keys
            and (resource.has_finalizer or not resource.deleting)
        ]
        unique = []
        for resource in deleted:
            release_if_duplicate = partial(self._release_if_duplicate, resource, remaining)
            has_duplicate = self.writer.call_or_report_error(resource, release_if_duplicate)
            if has_duplicate is False:  # it is None after an error
                unique.append(resource)
        return unique

    def without_dependents(
        self, deleted: Sequence[ChildResource], all_children: Sequence[ChildResource]
    ) -> list[ChildResource]:
        """Return the deleted resources without dependents. Mark the others as blocked."""
        return [
            resource
            for resource in deleted
            if self.writer.call_or_report_error(
                resource, partial(self._is_removable, resource, all_children)
            )
        ]

    def passes_checks(
        self, managed: ManagedCluster, cluster_plan: Plan, resource: ChildResource, facts: Facts
    ) -> bool:
        """Run the safety checks for a removal, and warn of what it will leave behind in Ceph.

        The checks run in a separate playbook, so that a failure can be attributed to this resource.
        """
        plan_removal = resource.kind.remove
        plan = plan_removal(resource.child, facts) if plan_removal else ObjectPlan()
        if plan.checks and cluster_plan.admin_host:
            step = ObjectStep(
                phase=phases.Phase.RESOURCES,
                changes=(),
                fsid=cluster_plan.fsid,
                mons=cluster_plan.mons,
                admin_host=cluster_plan.admin_host,
                roles=plan.checks,
            )
            outcome = managed.child_runner.apply(
                variables.for_step(step, facts, step.fsid or Fsid("")), check=True
            )
            if not outcome.ok:
                blocked = states.deletion_blocked_state(
                    resource.kind, causes_of(outcome.failures), outcome.failures
                )
                self.writer.write_status(resource, blocked)
                return False
        dependent_notices = (
            dependents.notices(resource.kind, resource.child, facts) if plan.changes else ()
        )
        for notice in (*plan.notices, *dependent_notices):
            self.writer.write_event(resource.raw, WARNING, notice.code, notice.message)
        return True

    def release_removed(self, resources: Sequence[ChildResource], facts: Facts) -> None:
        """Remove the finalizers of the resources that are gone from Ceph. Write no status.

        This must happen now: a later pass could not distinguish a resource that we have removed
        from one that we never managed.
        """

        def release(resource: ChildResource) -> None:
            # The state is None if the removal is complete.
            if (
                states.state_after_removal(resource.kind, resource.child, facts, failures=())
                is None
            ):
                self.writer.remove_finalizer(resource)

        for resource in resources:
            self.writer.call_or_report_error(resource, partial(release, resource))

    def release_if_removed(
        self, resource: ChildResource, facts: Facts, failures: Sequence[Failure]
    ) -> bool:
        """Remove the finalizer of a deleted resource if its removal from Ceph is complete.

        Returns whether the finalizer was removed.
        """
        state = states.state_after_removal(resource.kind, resource.child, facts, failures)
        if state:
            self._write_with_fields(resource, state, facts)
        else:
            self.writer.remove_finalizer(resource)
        return state is None

    def _release_if_duplicate(
        self, resource: ChildResource, remaining: Sequence[ChildResource]
    ) -> bool:
        """Remove the finalizer of a deleted resource if the resource has a duplicate.

        For example, two CephBlockPools describe one pool, and a user deletes one of the two.
        The pool must stay in Ceph for the other CephBlockPool. Returns whether there is a
        duplicate.
        """
        has_duplicate = not resource.is_unparsable and any(
            other.kind is resource.kind and _may_be_the_same(resource, other) for other in remaining
        )
        if has_duplicate:
            self.writer.remove_finalizer(resource)
        return has_duplicate

    def _is_removable(self, resource: ChildResource, all_children: Sequence[ChildResource]) -> bool:
        """Return whether a deleted resource may be removed. If not, its status says why."""
        if resource.is_unparsable:  # a guess could remove somebody else's pool or bucket
            self.writer.write_status(
                resource, State(phase=Phase.DELETING, message=resource.problems)
            )
            return False
        # `needed_by` has the kinds that may depend on this resource. If tenants own such a kind,
        # and their resources could not be listed, we cannot rule out dependents.
        if self.tenant_list_error and any(
            kind.name in resource.kind.needed_by for kind in TENANT_KINDS
        ):
            error = self.tenant_list_error
            text = f"it waits until the objects that may depend on it are known: {error}"
            self.writer.write_status(resource, State(phase=Phase.DELETING, message=text))
            return False
        blocking = self.writer.objects.dependents(resource, all_children)
        if blocking:
            state = states.blocked_by_dependents_state(resource.kind, resource.child, blocking)
            self.writer.write_status(resource, state)
            self._with_dependents.append((resource, state))
        return not blocking

    def report_what_blocked_ones_serve(self, facts: Facts) -> None:
        """Keep fields such as `endpoints` true while dependents block a deletion."""
        for resource, state in self._with_dependents:
            report = partial(self._write_with_fields, resource, state, facts)
            self.writer.call_or_report_error(resource, report)

    def _write_with_fields(self, resource: ChildResource, state: State, facts: Facts) -> None:
        # Only a store publishes addresses. An invalid spec may not suffice to compute them.
        is_store = resource.kind.name == "CephObjectStore" and not resource.problems
        fields = states.status_fields(resource.kind, resource.child, facts) if is_store else {}
        self.writer.write_status(resource, replace(state, fields=fields))


def _may_be_the_same(deleted: ChildResource, other: ChildResource) -> bool:
    """Return whether two resources describe the same thing in Ceph.

    If one of them cannot be parsed, their raw names are compared.
    """
    name = deleted.kind.name_in_ceph(deleted.child)
    if not other.is_unparsable:
        with suppress(Exception):
            return other.kind.name_in_ceph(other.child) == name
    return _namespace_and_name(deleted) == _namespace_and_name(other)


def _namespace_and_name(resource: ChildResource) -> tuple[str, str]:
    """Read the namespace and the name from the unparsed object. `spec.name` takes precedence."""
    raw = resource.raw
    return text_at(raw, "metadata", "namespace"), text_at(raw, "spec", "name") or key_of(raw).name
