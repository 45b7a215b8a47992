"""Runs one reconcile pass over the child resources of a CephCluster, such as CephBlockPools.

This pass never waits for the pass over the CephCluster itself, which may take hours while OSDs
restart. An error of a resource is reported only in the status of that resource.

Tenants' resources, such as ObjectBucketClaims (OBCs), may be in any namespace.
"""

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from orchestrator.console.progress import ProgressView
from orchestrator.controller.announcements import EventWriter
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.resources import step_checks
from orchestrator.controller.resources.affected_claims import Claims
from orchestrator.controller.resources.ceph_health import (
    blocking_errors,
    describe_errors,
    is_ceph_usable,
    is_unanswered,
)
from orchestrator.controller.resources.external_objects import reconcile_without_ceph
from orchestrator.controller.resources.object_removals import Removals
from orchestrator.controller.resources.object_reports import Reporter, write_replication
from orchestrator.controller.resources.object_work import ObjectWork, Planned, is_new_work
from orchestrator.controller.resources.object_writer import ObjectWriter
from orchestrator.controller.resources.outages import (
    CLUSTER_DELETED,
    CLUSTER_INVALID,
    CLUSTER_SHUT_DOWN,
    OUTAGE_MESSAGES,
    UNANSWERED,
    WAITING,
    WAITING_SECONDS,
    is_reconciled,
    report_outage,
    report_wait,
)
from orchestrator.controller.resources.tenant_reads import BackgroundCall
from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.states import Phase, State
from orchestrator.model import descriptions
from orchestrator.model.daemons import key_generations
from orchestrator.model.facts import USUAL_QUERY, FactsQuery
from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.names import ObjectKey
from orchestrator.model.outcome import Failure
from orchestrator.model.plan import ObjectPlan, Reason
from orchestrator.model.spec import CephCluster, CephClusterSpec
from orchestrator.planning.keys import members
from orchestrator.shared.well_known import SHUT_DOWN
from orchestrator.shared.wording import join_limited
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import objects
from orchestrator.stores.kubernetes.clusters import key_of, uid_of
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER
from orchestrator.stores.kubernetes.identities import is_surplus
from orchestrator.stores.kubernetes.objects import ChildResource

WRITE_RETRY_SECONDS = 30.0
"""The retry interval after the API server has refused a write to one resource."""

OVERSIZED_SECONDS = 10.0
"""The minimum time that a pass may spend on reporting resources that exceed our size limits."""

NEXT_PART_SECONDS = 1.0
"""The pause between two stages of an upgrade, such as the MDS stage and the gateway stage."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectPasses:
    """Reconciles child resources, such as CephBlockPools.

    `list_timeout` limits the seconds for listing the tenants' resources; None has no limit.
    """

    objects: objects.Objects
    write_event: EventWriter
    progress_view: ProgressView | None = None
    list_timeout: float | None = None

    def run(self, managed: ManagedCluster, claims: Claims = None) -> float | None:
        """Reconcile the child resources once.

        `claims` names the OBCs that must be reconciled, as `namespace/name`; None means all of
        them. Other OBCs may be skipped if they are ready.

        Returns the seconds until the next reconcile pass, or None after a failure. Raises
        CanceledError, StoreError or OSError. Any other exception is a bug.
        """
        if is_surplus(self.objects.connection, managed.key.namespace, managed.uid):
            return WAITING_SECONDS  # the resources belong to the other CephCluster
        writer, began = (
            ObjectWriter(objects=self.objects, write_event=self.write_event),
            time.monotonic(),
        )
        delay = self._read_and_reconcile(writer, managed, claims)
        writer.report_oversized(max(OVERSIZED_SECONDS, time.monotonic() - began))
        if delay and managed.tenant_reads.is_stale:
            # This pass used an outdated list of the tenants' resources. The changes that it has
            # missed will not trigger another pass, so run again soon.
            return min(delay, WAITING_SECONDS)
        return min(delay, WRITE_RETRY_SECONDS) if delay and writer.to_retry else delay

    def _read_and_reconcile(
        self, writer: ObjectWriter, managed: ManagedCluster, claims: Claims
    ) -> float | None:
        raw = self.objects.connection.get(CEPH_CLUSTER, managed.key.namespace, managed.key.name)
        if raw is None or uid_of(raw) != managed.uid:
            return RESYNC_SECONDS
        if SHUT_DOWN in dict(cluster_view(raw).annotations):
            write_replication(managed, None)
            unchecked = self._read_without_spec(managed)
            return report_outage(writer, managed, unchecked, CLUSTER_SHUT_DOWN)
        if cluster_view(raw).do_not_reconcile:
            return WAITING_SECONDS  # nothing wakes this thread when the label is removed
        try:
            source = f"CephCluster {managed.key}"
            cluster = parse_object(managed.source.as_planned(raw), source=source).cluster
        except SpecError:  # the pass over the CephCluster reports this error
            write_replication(managed, None)
            unchecked = self._read_without_spec(managed)
            unedited = [resource for resource in unchecked if not resource.has_outdated_status]
            report_outage(writer, managed, unedited, CLUSTER_INVALID)
            return report_wait(writer, unchecked, CLUSTER_INVALID)
        usable = is_ceph_usable(raw.get("status") or {})
        is_external = cluster.spec.external.enable
        if not is_external and (
            resources := self._read_only_changed_claims(managed, cluster, claims)
        ):
            obcs = tuple(
                str(key_of(resource.raw)) for resource in resources if resource.kind is CLAIM
            )
            query, list_error = FactsQuery(only_claims=obcs), ""
        else:
            query = USUAL_QUERY
            resources, list_error = self._read_all(managed, cluster)
        if is_external:
            resources, usable = reconcile_without_ceph(writer, cluster, resources), True
            if not resources:
                return RESYNC_SECONDS
        errors = blocking_errors(raw.get("status") or {})
        if not is_external and is_unanswered(raw.get("status") or {}):
            report_outage(writer, managed, resources, UNANSWERED)
            errors = []  # without an answer, nothing can be checked
        elif cluster.deleting:
            kept = [resource for resource in resources if not resource.deleting]
            report_outage(writer, managed, kept, CLUSTER_DELETED)
        work = ObjectWork(
            writer=writer,
            removals=Removals(writer=writer, tenant_list_error=list_error),
            reporter=Reporter(
                writer=writer,
                managed=managed,
                progress_view=self.progress_view,
                unplanned_kinds=_unplanned_kinds(resources),
            ),
            managed=managed,
            cluster=cluster,
            query=query,
        )
        return _reconcile(work, resources, usable=usable, errors=errors)

    def _read_without_spec(self, managed: ManagedCluster) -> Sequence[ChildResource]:
        """Return the resources that are not tenants', only to write their statuses."""
        cluster = CephCluster(key=managed.key, spec=CephClusterSpec())
        return self.objects.read_admin_resources(cluster)

    def _read_only_changed_claims(
        self, managed: ManagedCluster, cluster: CephCluster, claims: Claims
    ) -> Sequence[ChildResource] | None:
        """Return all resources except the ready OBCs that are not in `claims`.

        Returns None if the caller must read all resources instead.
        """
        if claims is not None and not managed.tenant_reads.is_stale:
            with suppress(StoreError):
                read = BackgroundCall(
                    partial(self.objects.list_with_changed_claims, cluster, claims)
                )
                return read.result(self.list_timeout)
        return None

    def _read_all(
        self, managed: ManagedCluster, cluster: CephCluster
    ) -> tuple[Sequence[ChildResource], str]:
        """Return the resources and an error text, which is empty if all could be listed.

        After an error, the resources that tenants create, such as OBCs, are left out.
        """
        list_tenants = partial(self.objects.list_tenants, cluster.key.namespace)
        try:
            listed = managed.tenant_reads.fetch(list_tenants, self.list_timeout)
        except StoreError as error:
            log.warning("the pass goes on without the objects of tenants", why=str(error))
            return self.objects.read_admin_resources(cluster), str(error)
        return self.objects.found(cluster, listed), ""


def _unplanned_kinds(resources: Sequence[ChildResource]) -> frozenset[str]:
    """Return the kinds that have an invalid or a paused resource, which no planner gets."""
    return frozenset(
        resource.kind.name
        for resource in resources
        if not resource.deleting and (resource.problems or not is_reconciled(resource))
    )


def _reconcile(
    work: ObjectWork, all_children: Sequence[ChildResource], *, usable: bool, errors: Sequence[str]
) -> float | None:
    """Sort the resources into those to apply and those to remove, and reconcile them.

    During cluster deletion, only removals are done. If Ceph is not ready (`usable=False`), the
    resources wait. If that is because of the health checks in `errors`, they are still checked.
    Returns the seconds until the next pass, or None after a failure.
    """
    cluster, removals = work.cluster, work.removals
    active = [
        resource for resource in all_children if not cluster_view(resource.raw).do_not_reconcile
    ]
    to_apply = [resource for resource in active if not resource.deleting and not cluster.deleting]
    deleted = [
        resource
        for resource in active
        if resource.deleting and resource.has_finalizer and resource.kind.remove
    ]
    # A resource may be deleted indirectly, not by a user's choice. Its data is then kept, and a new
    # resource of the same kind and name adopts it.
    deleted = removals.indirect_deletions.deleted_on_purpose(deleted)
    to_apply = removals.indirect_deletions.adopt(to_apply)
    # A deleted resource that has a duplicate only loses its finalizer.
    deleted = removals.without_duplicates(deleted, all_children)
    # Tenants' resources are left out, because one tenant must not learn the names of another's.
    of_admin = [resource for resource in active if not resource.kind.cluster_namespace]
    paused = [
        resource.child.key
        for resource in all_children
        if cluster_view(resource.raw).do_not_reconcile and not resource.kind.cluster_namespace
    ]
    being_deleted = [resource.child.key for resource in of_admin if resource.deleting]
    work = replace(work, deleted=being_deleted, paused=paused)
    if not to_apply:  # the resources of a deleted cluster may still replicate
        write_replication(work.managed, None if cluster.deleting and active else (), paused)
    if cluster.deleting and cluster.spec.cleanup_policy.confirmation:
        for resource in deleted:  # all data of the cluster will be destroyed
            work.writer.remove_finalizer(resource)
    elif (to_apply or deleted) and usable:
        removable = removals.without_dependents(deleted, all_children)
        return _apply_and_remove(work, to_apply, removable, len(deleted))
    elif (to_apply or deleted) and errors:
        removable = removals.without_dependents(deleted, all_children)
        delay = _check_without_changes(work, to_apply, removable, errors)
        return WAITING_SECONDS if deleted else delay
    elif to_apply or deleted:
        return _wait_for_ceph(work, to_apply)
    return RESYNC_SECONDS


def _check_without_changes(
    work: ObjectWork,
    to_apply: Sequence[ChildResource],
    removable: Sequence[ChildResource],
    errors: Sequence[str],
) -> float | None:
    """Keep the statuses true while HEALTH_ERR forbids changes, which can last for days."""
    text = describe_errors(errors)
    for resource in removable:  # an earlier blocker, such as its images, may be gone
        work.writer.write_status(resource, State(phase=Phase.DELETING, message=text))
    work, valid = _validate(work, to_apply)
    planned = work.gather_and_plan(valid, ()) if valid else None
    if planned is None:
        return _wait_for_ceph(work, valid)
    plans = {key: _as_waiting(plan, text) for key, plan in planned.plan.resources.items()}
    planned = replace(planned, plan=replace(planned.plan, resources=plans))
    return _report_and_schedule(work, planned, (), set(), 0)


def _as_waiting(plan: ObjectPlan, why: str) -> ObjectPlan:
    if not plan.changes:
        return plan
    work = join_limited(
        [f"{change.action} {change.subject} ({change.reason})" for change in plan.changes]
    )
    reason = Reason(code="ObjectNotReady", message=f"{why}; this waits: {work}", transient=True)
    return replace(plan, changes=(), blocked=(*plan.blocked, reason))


def _wait_for_ceph(work: ObjectWork, resources: Sequence[ChildResource]) -> float:
    """Say that Ceph is not ready, also where a status names an outage that has ended."""
    write_replication(work.managed, None)
    if is_unanswered(work.managed.statuses.get(work.managed.key)):
        new = [resource for resource in resources if not resource.phase]
        edited = [resource for resource in resources if resource.phase]
        report_wait(work.writer, edited, UNANSWERED)
        return report_wait(work.writer, new, WAITING)
    for resource in resources:
        if resource.message in OUTAGE_MESSAGES:
            work.writer.write_status(resource, WAITING)
    return report_wait(work.writer, resources, WAITING)


def _validate(
    work: ObjectWork, resources: Sequence[ChildResource]
) -> tuple[ObjectWork, list[ChildResource]]:
    """Report the invalid resources. Return the work with their names, and the valid resources."""
    valid = work.validate_and_add_finalizers(resources)
    # Tenants' resources are left out, because one tenant must not learn the names of another's.
    invalid = [
        resource.child.key
        for resource in resources
        if resource.problems and not resource.kind.cluster_namespace
    ]
    return replace(work, invalid=invalid), valid


def _apply_and_remove(
    work: ObjectWork,
    to_apply: Sequence[ChildResource],
    removable: Sequence[ChildResource],
    deleted_count: int,
) -> float | None:
    """Create, update and remove child resources in Ceph, then write the status of each.

    - `deleted_count`: the number of resources that users have deleted
    - `removable`: the deleted resources that nothing depends on

    Returns the seconds until the next reconcile pass, or None after a failure.
    """
    work, valid = _validate(work, to_apply)
    if not removable and not valid:
        write_replication(work.managed, (), (*work.invalid, *work.paused))
        return WAITING_SECONDS if deleted_count else RESYNC_SECONDS

    before = work.gather_and_plan(valid, removable)
    if before is None:
        return _wait_for_ceph(work, valid)
    step = before.plan.first
    if not step:
        return _report_and_schedule(work, before, (), set(), deleted_count)

    step_checks.report_beginning(work, before)
    with step_checks.repeating(partial(step_checks.check, work, before)):
        outcome = work.run_playbook(before, step)
    # Only new facts show what the playbook has achieved.
    after = work.plan_again(before, step, outcome)
    if after is None:
        return WAITING_SECONDS

    # This run may have unblocked further work. That work has not failed: leave it to the next pass,
    # and write no status for it yet.
    tried = {change.subject for change in step.changes}
    upgrade_advanced = before.facts.upgrade and before.facts.upgrade != after.facts.upgrade
    if not outcome.failures and (upgrade_advanced or is_new_work(after.plan.first, tried)):
        work.removals.release_removed(after.removable, after.facts)
        step_checks.withdraw_failures(work, before)
        return NEXT_PART_SECONDS
    # A change that the gate holds back, as for an approval, is in no step.
    admitted = {change.subject for change in after.plan.changes}
    untried = {
        key
        for key, plan in after.plan.resources.items()
        if is_new_work(plan, tried) and any(change.subject in admitted for change in plan.changes)
    }
    step_checks.restore_failures(work, before, untried)
    return _report_and_schedule(work, after, outcome.failures, untried, deleted_count)


def _report_and_schedule(
    work: ObjectWork,
    planned: Planned,
    failures: Sequence[Failure],
    untried: set[ObjectKey],
    deleted_count: int,
) -> float | None:
    """Write each status (except for `untried`), and remove the finalizers of removed resources.

    Returns the seconds until the next reconcile pass, or None after a failure.
    """
    facts, call_or_report_error = planned.facts, work.writer.call_or_report_error
    tried = [resource for resource in planned.valid if resource.child.key not in untried]
    plans = work.plans_to_report(planned)
    phases = work.reporter.write_statuses(tried, plans, facts, failures)
    work.removals.report_what_blocked_ones_serve(facts)
    unapproved = {
        name: approval.reason for approval in planned.plan.approvals for name in approval.signatures
    }
    released = []
    for resource in planned.removable:
        if why := unapproved.get(descriptions.label(resource.child.key)):
            work.writer.write_status(resource, State(phase=Phase.DELETING, message=why.message))
            phases.add(Phase.PROGRESSING)
        else:
            release = partial(work.removals.release_if_removed, resource, facts, failures)
            released.append(call_or_report_error(resource, release))

    # Poll, because no watch event reports that a pool has its first OSD, or that a key rotation has
    # ended. `OF_RESOURCES` lists the daemon types that belong to child resources, such as MDS.
    waits_for_ceph = Phase.PROGRESSING in phases or key_generations.is_rotating(
        facts, *members.OF_RESOURCES
    )
    if untried:
        return NEXT_PART_SECONDS
    if waits_for_ceph:
        return WAITING_SECONDS
    poll_intervals = [
        call_or_report_error(resource, partial(resource.kind.poll_seconds, resource.child))
        for resource in (*planned.valid, *planned.removable)
    ]
    all_ready = phases <= {Phase.READY}
    all_released = len(released) == deleted_count and all(released)
    if not (all_ready and all_released):
        return None
    return min((seconds or RESYNC_SECONDS for seconds in poll_intervals), default=RESYNC_SECONDS)
