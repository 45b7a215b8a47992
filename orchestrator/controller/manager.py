"""Runs the informers, the queue and the workers while this operator holds the Lease.

A Manager is started once and stopped once. After SIGHUP or a lost Lease, a new Manager is
created.
"""

import threading
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from functools import partial

from orchestrator.controller import object_changes
from orchestrator.controller.background import csi_drivers
from orchestrator.controller.background.alerting import AlertingLoop
from orchestrator.controller.background.backups import Backups
from orchestrator.controller.background.budget_loop import WATCHED_NAME_PREFIXES, BudgetLoop
from orchestrator.controller.background.discovery_role import DiscoveryRole
from orchestrator.controller.background.health_intervals import Intervals, intervals
from orchestrator.controller.background.monitor import Monitor
from orchestrator.controller.background.pod_checks import PodChecks
from orchestrator.controller.background.secret_checks import SecretChecks
from orchestrator.controller.background.snapshots import Snapshots
from orchestrator.controller.informers import RESYNC_SECONDS, Informer, WatchSpec
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.namespace_guard import NamespaceGuard
from orchestrator.controller.next_pass import PassResult
from orchestrator.controller.object_changes import ChangeType
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.queue import WorkQueue
from orchestrator.controller.resources import affected_claims
from orchestrator.controller.resources.resource_thread import ObjectPass, ResourceThread
from orchestrator.controller.tokens import Token
from orchestrator.controller.worker import Pass, PassLocks, Worker
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.manifest import kind as kinds
from orchestrator.model.names import ClusterKey
from orchestrator.model.spec.health import HealthCheck
from orchestrator.model.thorough import is_thorough
from orchestrator.shared.well_known import DO_NOT_RECONCILE, PROVISIONER_LABEL
from orchestrator.stores.kubernetes import claims
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    CONFIG_MAP,
    CRON_JOB,
    DEPLOYMENT,
    DISRUPTION_BUDGET,
    ENDPOINT_SLICE,
    NODE,
    SECRET,
    SERVICE,
    SERVICE_MONITOR,
    Connection,
    Kind,
)
from orchestrator.stores.kubernetes.data_protection import PROTECTED
from orchestrator.stores.kubernetes.drivers import Drivers

DISCOVERED = "app=rook-discover"
SETTINGS = "rook-ceph-operator-config"
"""Rook's ConfigMap with the operator's settings.

The operator's pod gets these settings as environment variables.
"""

OWNED = (DEPLOYMENT, SECRET, CONFIG_MAP, SERVICE, DISRUPTION_BUDGET, CRON_JOB, ENDPOINT_SLICE)
OPTIONAL_KINDS = (SERVICE_MONITOR,)
"""Optional Kubernetes kinds, such as ServiceMonitor.

The operator creates objects of these kinds. But some Kubernetes clusters do not have the
CustomResourceDefinition.
"""

_CHILD_KINDS = frozenset(kind.name for kind in CHILDREN)

# What the informers watch for ObjectBucketClaims (OBCs): the Secret and the ConfigMap that each
# claim gets (`DELIVERED`), and the ObjectBuckets and StorageClasses (`WITHOUT_NAMESPACE`).
_OBJECTS_OF_OBCS = tuple(
    WatchSpec(
        kind=kind,
        compared_fields=object_changes.owned_view,
        labels=PROVISIONER_LABEL if kind.name in claims.DELIVERED else "",
        metadata_only=True,
        optional=True,
    )
    for kind in (*claims.DELIVERED.values(), *claims.WITHOUT_NAMESPACE.values())
)

NODE_SECONDS = 2.0
"""The delay between a change of a node and the reconcile pass that it triggers.

A node changes several times while it starts or stops. One pass for all these changes is
enough.
"""

RESOURCE_THREAD_SECONDS = 5.0
"""How long `Manager.stop` waits for the threads that reconcile child resources, such as pools."""

MakeManagedCluster = Callable[[Raw], ManagedCluster]


@dataclass(frozen=True, slots=True, kw_only=True)
class ManagerInputs:
    """The dependencies and settings of a Manager. All Managers of a process share them.

    - `namespace`: the Manager handles only CephClusters in this namespace. Empty means all.
    - `namespaces_with_pending_cleanup`: takes a kind, such as ObjectBucketClaim. It returns the
      namespace of each CephCluster that must still clean up a deleted object of this kind.
    - `namespace_guard`: manages the finalizers that protect PVCs and the Secrets with disk keys
    """

    connection: Connection
    metrics: Metrics
    make_managed_cluster: MakeManagedCluster
    run_cluster_pass: Pass
    run_resource_pass: ObjectPass
    make_budget_loop: Callable[[ManagedCluster], BudgetLoop]
    release_orphans: Callable[[str], None]
    environment: Mapping[str, str]
    namespace: str = ""
    operator_namespace: str = ""
    resync_seconds: int = RESYNC_SECONDS
    pass_locks: PassLocks = field(default_factory=PassLocks)
    on_settings_change: Callable[[], None] = lambda: None
    namespaces_with_pending_cleanup: Callable[[kinds.Kind], frozenset[str]] = lambda _kind: (
        frozenset()
    )
    backups: Backups | None = None
    namespace_guard: NamespaceGuard | None = None


@dataclass(slots=True)
class Manager:
    """Starts and stops the informers and the worker. Decides which changes trigger a reconcile.

    Each informer reports its changes one after the other, but informers run in parallel.
    `resource_threads` has one thread for each CephCluster (by uid), for its child resources.
    """

    inputs: ManagerInputs
    queue: WorkQueue = field(default_factory=WorkQueue)
    managed_clusters: dict[ClusterKey, ManagedCluster] = field(default_factory=dict)
    resource_threads: dict[str, ResourceThread] = field(default_factory=dict)
    budget_loops: dict[ClusterKey, BudgetLoop] = field(default_factory=dict)
    snapshots: dict[ClusterKey, Snapshots] = field(default_factory=dict)
    worker: Worker = field(init=False)
    informers: tuple[Informer, ...] = field(init=False)
    discovery_role: DiscoveryRole = field(init=False)
    _stopped: threading.Event = field(default_factory=threading.Event)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def __post_init__(self) -> None:
        self.worker = Worker(
            queue=self.queue,
            managed_cluster_of=self.managed_clusters.get,
            run_pass=self._run_cluster_pass,
            metrics=self.inputs.metrics,
            pass_locks=self.inputs.pass_locks,
        )
        self.informers = tuple(self._informers())
        self.discovery_role = DiscoveryRole(self.inputs.connection, self.inputs.operator_namespace)

    def start(self) -> None:
        self.inputs.metrics.queue_depth.set_function(self.queue.depth)
        self.worker.start()
        for informer in self.informers:
            informer.start()
        drivers = csi_drivers.DriverWatch(
            drivers=Drivers(self.inputs.connection, self.inputs.operator_namespace),
            creates_missing_drivers=self.inputs.environment.get(csi_drivers.CREATE, "").lower()
            == "true",
            clusters=lambda: tuple(self.managed_clusters.values()),
            on_installed=self._on_drivers,
        )
        threading.Thread(target=drivers.run, args=(self._stopped,), name="csi", daemon=True).start()
        run_role_loop = partial(self.discovery_role.run, self._stopped)
        threading.Thread(target=run_role_loop, name="discovery's role", daemon=True).start()
        alerting = AlertingLoop(
            connection=self.inputs.connection,
            operator_namespace=self.inputs.operator_namespace,
            metrics=self.inputs.metrics,
        )
        run_alerting = partial(alerting.run, drivers.clusters, self._stopped)
        threading.Thread(target=run_alerting, name="alerting", daemon=True).start()
        if self.inputs.backups:
            run_backups = partial(self.inputs.backups.run, drivers.clusters, self._stopped)
            threading.Thread(target=run_backups, name="backups", daemon=True).start()

    def stop(self, reason: str) -> bool:
        """Cancel all reconcile passes and stop all threads.

        Returns whether all threads ended before their timeout.
        """
        self._stopped.set()
        # Wake the thread that updates the discovery daemons' Role, so that it sees the stop.
        self.discovery_role.update_requested.set()
        self.queue.close()
        with self._lock:
            managed_clusters = tuple(self.managed_clusters.values())
        for managed in managed_clusters:
            managed.stop(reason)
        stoppers = [
            threading.Thread(target=informer.stop, daemon=True) for informer in self.informers
        ]
        for stopper in stoppers:
            stopper.start()
        ended = self.worker.stop()
        resource_threads_ended = [
            thread.join(RESOURCE_THREAD_SECONDS) for thread in tuple(self.resource_threads.values())
        ]
        if self.inputs.namespace_guard:
            self.inputs.namespace_guard.report_at_exit(managed_clusters)
        # After the loss of the Lease this process lives on, and its old values would raise alerts.
        for managed in managed_clusters:
            self.inputs.metrics.forget(managed.key)
        for stopper in stoppers:
            stopper.join(5.0)
        return (
            ended
            and all(resource_threads_ended)
            and not any(stopper.is_alive() for stopper in stoppers)
        )

    def liveness_error(self) -> str:
        """Return the reason why this manager can't work any more. Empty if it works."""
        return "" if self.worker.alive else "the dispatcher of passes has ended"

    def readiness_error(self) -> str:
        """Return a message that lists the informers that have not synced yet.

        Returns "" if all informers have synced.
        """
        names = [
            str(informer.watch_spec.kind)
            for informer in self.informers
            if not informer.synced.is_set()
        ]
        return f"not listed yet: {', '.join(names)}" if names else ""

    def _run_cluster_pass(self, managed: ManagedCluster, token: Token) -> PassResult:
        """Run a reconcile pass for one CephCluster.

        A separate thread upgrades the MDS daemons and gateways. Wake that thread if an upgrade
        has reached these daemons.
        """
        guard = self.inputs.namespace_guard
        if guard:
            guard.protect(managed)
        pass_result = self.inputs.run_cluster_pass(managed, token)
        if guard:  # the pass may have created PVCs
            guard.protect(managed)
        if pass_result.result and (snapshots := self.snapshots.get(managed.key)):
            snapshots.layout = pass_result.result.plan.layout
            snapshots.wake()
        upgrade = pass_result.result.plan.upgrade if pass_result.result else None
        # `current` is the daemon type whose turn it is.
        if upgrade and not upgrade.blockers and not upgrade.current.traits.belongs_to_cluster:
            thread = self.resource_threads.get(managed.uid)
            # This repeats every few seconds, and must not cut short the pause after a failure.
            if thread and not thread.has_failed:
                thread.wake()
        return pass_result

    def _informers(self) -> list[Informer]:
        clusters = WatchSpec(
            kind=CEPH_CLUSTER,
            compared_fields=object_changes.cluster_view,
            namespace=self.inputs.namespace,
            reports_initial_list=True,
        )
        nodes = WatchSpec(kind=NODE, compared_fields=object_changes.node_view)
        discovered_disks = WatchSpec(
            kind=CONFIG_MAP,
            compared_fields=object_changes.owned_view,
            namespace=self.inputs.operator_namespace or self.inputs.namespace,
            labels=DISCOVERED,
            metadata_only=True,
        )
        owned = [
            WatchSpec(
                kind=kind,
                compared_fields=object_changes.owned_view,
                namespace=self.inputs.namespace,
                labels=object_changes.CLUSTER_LABEL,
                metadata_only=True,
                optional=kind in OPTIONAL_KINDS,
                resyncs=kind != DEPLOYMENT,  # there may be thousands, and each pass checks them
            )
            for kind in (*OWNED, *OPTIONAL_KINDS)
        ]
        children = [
            WatchSpec(
                kind=Kind(kind.api_version, kind.name),
                compared_fields=object_changes.cluster_view,
                namespace=self.inputs.namespace,
                metadata_only=True,
                reports_initial_list=True,  # it may have been deleted while we were down
                optional=True,
            )
            for kind in CHILDREN
        ]
        settings = WatchSpec(
            kind=CONFIG_MAP,
            compared_fields=object_changes.owned_view,
            namespace=self.inputs.operator_namespace or self.inputs.namespace,
            metadata_only=True,
        )
        # `PROTECTED` selects the PVCs of mons and OSDs, and the Secrets with disk keys.
        volumes = [
            WatchSpec(
                kind=kind,
                compared_fields=is_being_deleted,
                namespace=self.inputs.namespace,
                labels=labels,
                metadata_only=True,
                reports_initial_list=True,  # without a cluster, no pass sees earlier deletions
                optional=True,  # the Role of an earlier release does not allow the watch
            )
            for kind, labels in PROTECTED
        ]
        return [
            self._informer(clusters, self._on_cluster),
            *(
                self._informer(watch_spec, partial(self._on_volume_claim, watch_spec.kind))
                for watch_spec in volumes
            ),
            self._informer(settings, self._on_settings),
            self._informer(nodes, self._on_node),
            self._informer(discovered_disks, self._on_discovery),
            *(self._informer(watch_spec, self._on_owned) for watch_spec in owned),
            *(
                self._informer(watch_spec, partial(self._on_child, watch_spec.kind.name))
                for watch_spec in children
            ),
            *(
                self._informer(
                    replace(watch_spec, namespace=""), partial(self._on_child_anywhere, kind)
                )
                for kind, watch_spec in zip(CHILDREN, children, strict=True)
                # Resources of such a kind may be in another namespace than their CephCluster.
                if kind.cluster_namespace
            ),
            *(
                self._informer(
                    watch_spec, partial(self._wake_all_child_reconcilers, watch_spec.kind.name)
                )
                for watch_spec in _OBJECTS_OF_OBCS
            ),
        ]

    def _informer(
        self, watch_spec: WatchSpec, on_change: Callable[[ChangeType, Raw], None]
    ) -> Informer:
        return Informer(
            self.inputs.connection,
            watch_spec,
            on_change,
            _log_watch_error,
            self.inputs.resync_seconds,
        )

    def _on_cluster(self, change: ChangeType, raw: Raw) -> None:
        key, uid = key_of(raw), uid_of(raw)
        if change is ChangeType.DELETED:
            self._stop_managing(key, uid)
            self._release_orphans(key.namespace)
        elif change is ChangeType.ADDED:
            self._start_managing(key, raw)
        elif (managed := self.managed_clusters.get(key)) and managed.uid == uid:
            if managed.cancel_pass_if_outdated(raw):
                log.info("the CephCluster was edited: its run is cancelled", cluster=str(key))
            # Reset the backoff, because the change may have fixed the failure.
            self.worker.backoff.reset(key)
            self._wake_budget_loop(key)
            # An annotation can ask that each pass reads all resources, instead of a sample.
            if is_thorough(raw):
                self._wake_child_reconcilers(key.namespace)
        if change is not ChangeType.CHANGED:
            self._queue_other_clusters(key)
        if change is not ChangeType.DELETED:
            self.queue.add(key)

    def _start_managing(self, key: ClusterKey, raw: Raw) -> None:
        log.info("a CephCluster is in charge", cluster=str(key), uid=uid_of(raw))
        managed = self.inputs.make_managed_cluster(raw)
        self.budget_loops[key] = self.inputs.make_budget_loop(managed)
        self.budget_loops[key].start()
        with self._lock:
            replaced = self.managed_clusters.get(key)
            self.managed_clusters[key] = managed
        if replaced:
            replaced.stop("another CephCluster has its name")
            self.resource_threads.pop(replaced.uid).wake()
        monitor = Monitor(
            managed=managed,
            intervals=lambda: self._intervals(managed),
            queue_pass=self.queue.add_respecting_backoff,
            is_mon_check_paused=lambda: self._is_mon_check_paused(key),
            metrics=self.inputs.metrics,
            wake_resources=lambda: self._wake_child_reconcilers(key.namespace, frozenset()),
        )
        monitor.start()
        write_event = self.budget_loops[key].write_event
        resource_thread = ResourceThread(managed=managed, run_pass=self.inputs.run_resource_pass)
        snapshots = self.snapshots[key] = Snapshots(
            managed=managed,
            connection=self.inputs.connection,
            operator_namespace=self.inputs.operator_namespace,
        )
        snapshots.start()

        def on_readiness_change() -> None:
            resource_thread.wake(frozenset())  # it need read no OBC
            snapshots.wake()
            # The cluster's status says what it survives, from the pods that its last pass saw.
            self.queue.add_respecting_backoff(key, NODE_SECONDS)

        PodChecks(
            managed=managed,
            connection=self.inputs.connection,
            write_event=write_event,
            wake_resources=on_readiness_change,
        ).start()
        # A new Secret may be what a failed pass lacked, so the pause after it is cut short.
        SecretChecks(
            managed=managed, connection=self.inputs.connection, queue_pass=self.queue.add
        ).start(mapping_at(raw, "spec"))
        self.resource_threads[managed.uid] = resource_thread
        resource_thread.start()

    def _stop_managing(self, key: ClusterKey, uid: str) -> None:
        with self._lock:
            managed = self.managed_clusters.get(key)
            if managed is None or managed.uid != uid:
                return
            del self.managed_clusters[key]
        log.info("a CephCluster is gone", cluster=str(key), uid=uid)
        managed.stop("the CephCluster is gone")
        self.resource_threads.pop(uid).wake()
        del self.budget_loops[key], self.snapshots[key]
        self.queue.forget(key)
        self.worker.backoff.reset(key)
        self.inputs.metrics.forget(key)

    def _queue_other_clusters(self, key: ClusterKey) -> None:
        """Queue a reconcile pass for the other CephClusters in this cluster's namespace.

        They may have been blocked by this cluster, because a namespace allows only one
        CephCluster.
        """
        for other in tuple(self.managed_clusters):
            if other.namespace == key.namespace and other != key:
                self.queue.add(other)

    def _on_node(self, change: ChangeType, raw: Raw) -> None:
        if change is not ChangeType.CHANGED:
            # The Role of the discovery daemons names one ConfigMap for each node, so update it.
            self.discovery_role.update_requested.set()
        for key, managed in tuple(self.managed_clusters.items()):
            if change is ChangeType.CHANGED and raw.get("spec", {}).get("unschedulable"):
                # This cancels a step that restarts a pod on the node.
                managed.cancel_restart_on_node(raw["metadata"]["name"])
            self.queue.add_after(key, NODE_SECONDS)
            self._wake_budget_loop(key)

    def _wake_budget_loop(self, key: ClusterKey) -> None:
        if loop := self.budget_loops.get(key):
            loop.wake()

    def _on_drivers(self) -> None:
        for key in tuple(self.managed_clusters):
            self.queue.add_after(key, 0)

    def _on_discovery(self, change: ChangeType, raw: Raw) -> None:
        """Queue a reconcile pass for all clusters, because the disks of a node have changed.

        If a cluster's last pass failed, the cluster still waits for its full retry delay. A
        failing pass may itself change the disks, so it could otherwise trigger itself forever.
        """
        del change, raw
        for key in tuple(self.managed_clusters):
            self.queue.add_respecting_backoff(key, NODE_SECONDS)

    def _on_volume_claim(self, kind: Kind, change: ChangeType, raw: Raw) -> None:
        """Queue a pass for a deleted PVC at once: its daemon can be saved only while it runs."""
        if self.inputs.namespace_guard and change is not ChangeType.DELETED:
            self.inputs.namespace_guard.release_if_deleted(kind, raw)
        for key in tuple(self.managed_clusters):
            if change is not ChangeType.ADDED and key.namespace == key_of(raw).namespace:
                self.queue.add_after(key, NODE_SECONDS)

    def _on_settings(self, change: ChangeType, raw: Raw) -> None:
        if raw["metadata"]["name"] == SETTINGS and change is not ChangeType.DELETED:
            self.inputs.on_settings_change()

    def _on_owned(self, change: ChangeType, raw: Raw) -> None:
        """Queue a reconcile pass if an object that the operator owns was changed or deleted.

        A Deployment is an example of such an object. Added objects are ignored, because the
        operator has just created them itself.
        """
        if change is ChangeType.ADDED or object_changes.is_osd_status_map(raw):
            return
        owner = object_changes.owner_of(raw)
        if owner in self.managed_clusters and owner:
            self.queue.add_respecting_backoff(owner)
            # A PodDisruptionBudget or the Deployment of an OSD has changed.
            if raw["metadata"]["name"].startswith(WATCHED_NAME_PREFIXES):
                self._wake_budget_loop(owner)
        elif object_changes.is_owned_by(raw, affected_claims.UNRELATED_KINDS):
            # The owner, such as a CephBlockPool, affects no OBC, so the pass need not read any.
            self._wake_child_reconcilers(key_of(raw).namespace, frozenset())
        elif object_changes.is_owned_by(raw, _CHILD_KINDS):
            self._wake_child_reconcilers(key_of(raw).namespace)

    def _wake_child_reconcilers(self, namespace: str, only: affected_claims.Claims = None) -> None:
        """Start a pass over the child resources of the namespace's clusters.

        `only` limits the ObjectBucketClaims that the pass must read. None means all of them.
        """
        for key, managed in tuple(self.managed_clusters.items()):
            resource_thread = self.resource_threads.get(managed.uid)
            if resource_thread and key.namespace == namespace:
                resource_thread.wake(only)

    def _on_child(self, kind: str, change: ChangeType, raw: Raw) -> None:
        """Handle a change of a child resource, such as a pool.

        All child resources in the same namespace are reconciled. If their CephCluster is being
        deleted, it is reconciled too, because its deletion may be waiting for this child.
        """
        del change
        for key, managed in tuple(self.managed_clusters.items()):
            if key.namespace == key_of(raw).namespace and is_being_deleted(managed.source.latest):
                self.queue.add_respecting_backoff(key)
        self._wake_child_reconcilers(
            key_of(raw).namespace, affected_claims.claims_concerned(kind, raw)
        )
        if is_being_deleted(raw):
            self._release_orphans(key_of(raw).namespace)

    def _on_child_anywhere(self, kind: kinds.Kind, change: ChangeType, raw: Raw) -> None:
        """Handle a changed resource that can be in any namespace, such as a bucket claim.

        The watch returns only metadata, so we don't know the resource's CephCluster. Therefore
        every cluster reconciles its child resources.
        """
        self._wake_all_child_reconcilers(kind.name, change, raw)
        if change is not ChangeType.DELETED and is_being_deleted(raw):
            if self.inputs.namespace:  # the operator manages only this namespace
                namespaces = frozenset({self.inputs.namespace})
            else:
                namespaces = self.inputs.namespaces_with_pending_cleanup(kind)
            with ExitStack() as releases:  # runs every callback, even if one raises
                for namespace in namespaces:
                    releases.callback(self._release_orphans, namespace)

    def _wake_all_child_reconcilers(self, kind: str, change: ChangeType, raw: Raw) -> None:
        del change
        for resource_thread in tuple(self.resource_threads.values()):
            resource_thread.wake(affected_claims.claims_concerned(kind, raw))

    def _release_orphans(self, namespace: str) -> None:
        """Let Kubernetes finish deleting resources, such as pools, whose CephCluster is gone."""
        if not any(key.namespace == namespace for key in tuple(self.managed_clusters)):
            self.inputs.release_orphans(namespace)

    def _intervals(self, managed: ManagedCluster) -> Intervals:
        """Return the intervals of a cluster's health checks, from the last spec that was read.

        If this spec is invalid, the defaults are returned.
        """
        try:
            spec = parse_object(managed.source.latest, source=str(managed.key)).cluster.spec
        except SpecError:
            return intervals(HealthCheck(), self.inputs.environment)
        return intervals(spec.health_check, self.inputs.environment)

    def _is_mon_check_paused(self, key: ClusterKey) -> bool:
        """Return whether the health check must ignore missing mons.

        This is the case if the Deployment of a mon has the label do-not-reconcile.
        """
        labels = f"app=rook-ceph-mon,{DO_NOT_RECONCILE}"
        return bool(self.inputs.connection.list(DEPLOYMENT, key.namespace, labels=labels))


def _log_watch_error(kind: Kind, error: Exception) -> None:
    log.warning("the watch was cut off", kind=str(kind), why=str(error).partition("\n")[0])
