"""Runs one reconcile pass over one CephCluster.

The pass starts with these checks:

- Is the cluster shut down, or does the CephCluster have the label do-not-reconcile?
- If it is being deleted, did a user delete it on purpose, and not just its namespace or CRD?
- Is there a second CephCluster in the namespace?
- If the CephCluster is being deleted, do other resources still depend on it?

Then the pass calls `converge`, as the command line does, and reports the result. This module
also adds and removes the finalizer.

If a CephCluster was deleted only indirectly, `Orphans.disown` removes the owner references of its
objects, so that Kubernetes does not delete them. `Orphans.adopt` sets these references again.
"""

from dataclasses import dataclass, replace
from typing import Any

import structlog

from orchestrator import status
from orchestrator.controller import external, next_pass
from orchestrator.controller.announcements import EventWriter, announce, announce_plan
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import Ending, PassResult
from orchestrator.controller.object_changes import OLDER_SKIP_LABEL, cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.tokens import Token
from orchestrator.model import shutdown_note
from orchestrator.model.crd.cluster import CEPH_CLUSTER as CLUSTER_KIND
from orchestrator.model.facts import Cluster
from orchestrator.model.formats.raw import value_at
from orchestrator.model.manifest import SpecError, choice, parse_object
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.spec import CephCluster
from orchestrator.planning.services.host_services import UNSERVED
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Result
from orchestrator.shared.well_known import DO_NOT_RECONCILE, SHUT_DOWN
from orchestrator.status import condition_times
from orchestrator.status.condition_times import Condition
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import data_protection, dependents, external_drivers
from orchestrator.stores.kubernetes.client_profiles import (
    CEPH_CONNECTION,
    CLIENT_PROFILE,
    ClientProfiles,
)
from orchestrator.stores.kubernetes.clusters import (
    FINALIZER,
    REFUSED_IMAGE,
    is_being_deleted,
    key_of,
    new_image,
    running_image,
    uid_of,
)
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, Connection, Object
from orchestrator.stores.kubernetes.deletion_intent import (
    INDIRECT,
    DeletionIntent,
    has_deletion_annotation,
)
from orchestrator.stores.kubernetes.events import NORMAL, WARNING
from orchestrator.stores.kubernetes.external_metrics import Metrics
from orchestrator.stores.kubernetes.identities import owns_ceph_cluster, owns_daemons
from orchestrator.stores.kubernetes.orphans import Orphans

DAEMONS_REMOVED = (
    "Kubernetes removes the daemons in a foreground deletion, so clients stop. The data stays on "
    "the disks; docs/gitops.md says how to bring the cluster back"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Passes:
    """Reconciles CephClusters. The state of each cluster is in its ManagedCluster.

    `timeout_seconds` is how long `converge` may wait for a blocker.

    In the methods, `raw` is the CephCluster as the API server returned it. `managed.source` reads
    and changes that object, and `managed.dependencies` has the stores, caches and clock for
    `converge`.
    """

    connection: Connection
    write_event: EventWriter
    profiles: ClientProfiles
    timeout_seconds: float = 0.0

    def run(self, managed: ManagedCluster, token: Token) -> PassResult:
        """Run one reconcile pass for a CephCluster.

        Raises CanceledError or StoreError. Any other exception is a bug.
        """
        raw = managed.source.read()
        if raw is None:
            return PassResult(ending=Ending.GONE)
        view = cluster_view(raw)
        structlog.contextvars.bind_contextvars(generation=view.generation)
        if note := dict(view.annotations).get(SHUT_DOWN):
            result = Result(plan=Plan(blocked=(shutdown_note.reason(note),)))
            self._write_condition(managed, status.end_of_pass_condition(result.plan, None))
            announce_plan(self.write_event, raw, result.plan)
            return next_pass.from_result(result)
        if view.do_not_reconcile:
            labels = dict(view.labels)
            label = DO_NOT_RECONCILE if DO_NOT_RECONCILE in labels else OLDER_SKIP_LABEL
            text = f'reconcile of CephCluster "{managed.key}" is skipped: it has label {label}'
            self.write_event(raw, NORMAL, "ReconcileSkipped", text)
            return PassResult(ending=Ending.SKIPPED, text=text)
        try:
            return self._check_and_reconcile(managed, raw, token)
        except SpecError as error:
            return self._report_invalid_spec(managed, raw, str(error))

    def _check_and_reconcile(
        self, managed: ManagedCluster, raw: Object, token: Token
    ) -> PassResult:
        if is_being_deleted(raw):
            pass_result = self._keep_if_deleted_indirectly(managed, raw)
            if pass_result:
                return pass_result
        other_clusters = self._other_cluster_names(managed)
        # Deleting a surplus CephCluster must not touch the Ceph cluster that another one owns.
        if is_being_deleted(raw) and other_clusters and not self._owns_ceph_cluster(managed):
            managed.source.remove_finalizer()
            return PassResult(ending=Ending.GONE)
        manifest = parse_object(raw, source=f"CephCluster {managed.key}")
        cluster = manifest.cluster
        if is_being_deleted(raw):
            return self._delete_cluster(managed, cluster, raw, token)
        if other_clusters:
            return self._report_blocked(
                managed, raw, choice.several_clusters_reason(other_clusters)
            )
        # A CephCluster without our finalizer is new. It adopts what a deleted one has left.
        if FINALIZER not in raw["metadata"].get("finalizers", ()):
            Orphans(self.connection).adopt(CLUSTER_KIND, raw)
        managed.source.add_finalizer()
        for problem in manifest.warnings:
            self.write_event(raw, WARNING, "FieldWithoutEffect", str(problem))
        if cluster.spec.external.enable:
            return self._connect_external(managed, cluster, raw)
        return self._converge_and_report(managed, raw, token)

    def _keep_if_deleted_indirectly(
        self, managed: ManagedCluster, raw: Object
    ) -> PassResult | None:
        """Handle a CephCluster that was deleted indirectly, for example with its namespace.

        Its daemons and data are preserved. Returns None if the deletion was intended, so that the
        caller removes the cluster.
        """
        decision, orphans = managed.source.decide_deletion(raw), Orphans(self.connection)
        if decision.intent is DeletionIntent.DELETE:
            # The user has confirmed the deletion with an annotation. While it was blocked, we may
            # have removed the owner references, so set them again.
            if has_deletion_annotation(raw):
                orphans.adopt(CLUSTER_KIND, raw)
            return None
        if decision.intent is DeletionIntent.KEEP:
            orphans.disown(CLUSTER_KIND, raw)
            managed.source.remove_finalizer()
            return PassResult(ending=Ending.GONE)
        # It is not clear that the user wants the deletion, so keep the finalizer and wait.
        blocked = condition_times.deletion_condition(
            blocked=True, reason=decision.code, text=decision.message
        )
        self._write_condition(managed, status.deleting_condition())
        self._write_condition(managed, blocked)
        self.write_event(raw, WARNING, decision.code, decision.message)
        if decision.code == INDIRECT:
            orphans.disown(CLUSTER_KIND, raw)
        delay = next_pass.DEPENDENTS_SECONDS
        return PassResult(ending=Ending.BLOCKED, requeue_after=delay, text=decision.message)

    def _connect_external(
        self, managed: ManagedCluster, cluster: CephCluster, raw: Object
    ) -> PassResult:
        pass_result, ceph_state = external.connect_and_report(
            managed, cluster, lambda condition: self._write_condition(managed, condition)
        )
        if ceph_state:
            self._write_metrics_objects(cluster, raw, ceph_state)
            self._write_csi_objects(cluster, raw, ceph_state)
            for reason in external_drivers.map_warnings(cluster.spec, ceph_state):
                self.write_event(raw, WARNING, reason.code, reason.message)
        self._write_result_events(managed, raw, pass_result)
        return pass_result

    def _write_metrics_objects(
        self, cluster: CephCluster, raw: Object, ceph_state: Cluster
    ) -> None:
        """Write the Service, Endpoints and ServiceMonitor for an external cluster's metrics.

        If this fails, the error is reported in an Event and the reconcile pass continues.
        """
        try:
            complete = Metrics(self.connection, raw).ensure(cluster, ceph_state)
        except StoreError as error:
            self.write_event(raw, WARNING, "ExternalMetricsFailed", str(error))
            return
        if not complete:  # Kubernetes has no ServiceMonitors, or we may not use them
            self.write_event(raw, WARNING, UNSERVED.code, UNSERVED.message)

    def _write_csi_objects(self, cluster: CephCluster, raw: Object, ceph_state: Cluster) -> None:
        """Write the CephConnection and ClientProfile of an external cluster for CSI drivers.

        If this fails, the error is reported in an Event and the reconcile pass continues.
        """
        specs = {
            CEPH_CONNECTION: external_drivers.ceph_connection_spec(cluster, ceph_state),
            CLIENT_PROFILE: external_drivers.client_profile_spec(cluster, ceph_state),
        }
        try:
            self.profiles.connect(cluster.key.namespace, specs)
        except StoreError as error:
            self.write_event(raw, WARNING, "ExternalDriversFailed", str(error))

    def _other_cluster_names(self, managed: ManagedCluster) -> tuple[str, ...]:
        """Return the names of the other CephClusters in the namespace.

        A namespace allows only one CephCluster, because the names of Secrets and mons would
        collide.
        """
        clusters = self.connection.list(CEPH_CLUSTER, managed.key.namespace)
        return tuple(
            sorted(key_of(other).name for other in clusters if uid_of(other) != managed.uid)
        )

    def _owns_ceph_cluster(self, managed: ManagedCluster) -> bool:
        """Return whether this CephCluster may manage the Ceph installation in its namespace.

        It may if it is the installation's owner, or if there is no owner.
        """
        return owns_ceph_cluster(self.connection, managed.key.namespace, managed.uid)

    def _report_invalid_spec(self, managed: ManagedCluster, raw: Object, text: str) -> PassResult:
        """Report that the spec is invalid. No daemon is changed.

        If the CephCluster is being deleted and never had any daemons, its finalizer is removed.
        """
        if is_being_deleted(raw) and not self._may_have_data(managed, raw):
            managed.source.remove_finalizer()
            return PassResult(ending=Ending.GONE)
        dependencies = managed.dependencies
        managed.statuses.change(
            managed.key,
            lambda before: status.for_invalid_manifest(text, before, dependencies.now()),
        )
        self._write_failure_event(raw, text)
        return PassResult(ending=Ending.INVALID, text=text)

    def _may_have_data(self, managed: ManagedCluster, raw: Object) -> bool:
        """Return whether there may be daemons or data, even if the mons' Secret is lost."""
        return bool(
            managed.dependencies.identities.remembered(managed.key)
            or ((raw.get("status") or {}).get("ceph") or {}).get("fsid")
            or owns_daemons(self.connection, managed.key.namespace, managed.uid)
        )

    def _report_blocked(self, managed: ManagedCluster, raw: Object, reason: Reason) -> PassResult:
        result = Result(plan=Plan(blocked=(reason,)))
        self._write_condition(managed, status.end_of_pass_condition(result.plan, None))
        self._write_failure_event(raw, reason.message)
        return next_pass.from_result(result)

    def _delete_cluster(
        self, managed: ManagedCluster, cluster: CephCluster, raw: Object, token: Token
    ) -> PassResult:
        """Delete the cluster, but wait while child resources or PersistentVolumes depend on it."""
        blocking = self._dependents(cluster)
        if blocking:
            blocked = condition_times.deletion_blocked_condition(managed.key, blocking)
            if "foregroundDeletion" in raw["metadata"].get("finalizers", ()):
                # This finalizer of Kubernetes remains until the deletion has ended.
                blocked = replace(blocked, message=f"{blocked.message}. {DAEMONS_REMOVED}")
                self.write_event(raw, WARNING, "DaemonsRemoved", DAEMONS_REMOVED)
            self._write_condition(managed, status.deleting_condition())
            self._write_condition(managed, blocked)
            delay = next_pass.DEPENDENTS_SECONDS
            return PassResult(ending=Ending.BLOCKED, requeue_after=delay, text=blocked.message)
        before = managed.statuses.get(managed.key)
        if condition_times.find_condition(before, condition_times.DELETION_IS_BLOCKED):
            self._write_condition(managed, condition_times.deletion_allowed_condition(managed.key))
        if cluster.spec.external.enable:
            external.delete_imported_objects(self.connection, managed)
            return self._finish_deletion(managed)
        pass_result = self._converge_and_report(managed, raw, token)
        return (
            self._finish_deletion(managed)
            if pass_result.ending is Ending.CONVERGED
            else pass_result
        )

    def _finish_deletion(self, managed: ManagedCluster) -> PassResult:
        """Delete the cluster's ClientProfile and CephConnection, then remove its finalizer.

        If these two cannot be deleted, the error is logged and the finalizer is still removed.
        """
        try:
            profiles_deleted = self.profiles.delete_for_cluster(
                managed.key.namespace, managed.dependencies.now()
            )
        except StoreError as error:
            log.warning("CSI drivers still know the deleted cluster", why=str(error))
            profiles_deleted = True
        if not profiles_deleted:
            return PassResult(ending=Ending.BLOCKED, requeue_after=next_pass.TRANSIENT_SECONDS)
        data_protection.release_all(self.connection, managed.key.namespace)
        managed.source.remove_finalizer()
        return PassResult(ending=Ending.GONE)

    def _dependents(self, cluster: CephCluster) -> dict[str, tuple[str, ...]]:
        namespace = cluster.key.namespace
        names_by_kind = dict(dependents.children(self.connection, namespace))
        if not cluster.spec.cleanup_policy.allow_uninstall_with_volumes:
            volumes = dependents.volumes(self.connection, namespace)
            if volumes:
                names_by_kind["PersistentVolumes"] = volumes
        return names_by_kind

    def _converge_and_report(
        self, managed: ManagedCluster, raw: Object, token: Token
    ) -> PassResult:
        # So that `converge` gathers new facts.
        managed.dependencies.cache.facts.pop(managed.key, None)
        self._check_new_image(managed, raw, token)
        self._write_image_refusal(managed, raw)
        result = converge(
            managed.key,
            managed.dependencies,
            WaitLimit(seconds=self.timeout_seconds, sleep=token.sleep),
        )
        token.check()
        pass_result = next_pass.from_result(result)
        self._write_result_events(managed, raw, pass_result)
        return pass_result

    def _check_new_image(self, managed: ManagedCluster, raw: Object, token: Token) -> None:
        """Check a new Ceph image. Until it passes, all other work uses the running image.

        `source.unchecked_image` names the new image until it has passed the check.
        """
        source, memory, image = managed.source, managed.dependencies.memory, new_image(raw)
        if image != source.unchecked_image:
            source.unchecked_image, memory.image_error = image, None
        if not image or is_being_deleted(raw):
            return
        image_error = managed.child_runner.inner.upgrade_image_error(image)
        token.check()
        if image_error:
            text = f"{image_error}. Meanwhile the cluster keeps {running_image(raw)}"
            memory.image_error = Reason(code="ImageUnusable", message=text)
            announce(self.write_event, raw, [memory.image_error])
        else:
            source.unchecked_image, memory.image_error = "", None

    def _write_image_refusal(self, managed: ManagedCluster, raw: Object) -> None:
        """Keep the refusal in the status, where `orchestrator plan` finds it."""
        error = managed.dependencies.memory.image_error
        refusal = {"image": new_image(raw), "message": error.message} if error else None

        def updated(before: dict[str, Any]) -> dict[str, Any]:
            others = {name: value for name, value in before.items() if name != REFUSED_IMAGE}
            return {**others, REFUSED_IMAGE: refusal} if refusal else others

        if refusal != value_at(raw, "status", REFUSED_IMAGE):
            managed.statuses.change(managed.key, updated)

    def _write_result_events(
        self, managed: ManagedCluster, raw: Object, pass_result: PassResult
    ) -> None:
        if pass_result.result:
            announce_plan(self.write_event, raw, pass_result.result.plan)
        if pass_result.text:
            self._write_failure_event(raw, pass_result.text)
        elif pass_result.ending is Ending.CONVERGED:
            text = f'successfully configured CephCluster "{managed.key}"'
            self.write_event(raw, NORMAL, "ReconcileSucceeded", text)

    def _write_failure_event(self, raw: Object, text: str) -> None:
        message = f'failed to reconcile CephCluster "{key_of(raw)}". {text}'
        self.write_event(raw, WARNING, "ReconcileFailed", message)

    def _write_condition(self, managed: ManagedCluster, condition: Condition) -> None:
        """Write a condition to the CephCluster's status, unless it is already there.

        A reconcile pass that cannot continue is retried often. The retries must not write the
        condition again and again.
        """
        now = managed.dependencies.now()
        managed.statuses.change(
            managed.key,
            lambda before: (
                before
                if condition_times.is_in_status(condition, before)
                else {**before, **condition_times.status_fields(condition, before, now)}
            ),
        )
