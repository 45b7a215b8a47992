"""Reconciles a CephCluster in Kubernetes once, from the command line, without the operator.

A run takes the operator's Lease, so it never works at the same time as the operator. The
cluster's spec, status and identity are stored in the API server. Only Ansible's artifacts are
stored on the local machine.
"""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cache, partial

from orchestrator.ansible.arguments.variables import Variables
from orchestrator.ansible.kubernetes.visits import Visit
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.console.progress import ProgressView
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.manager import SETTINGS
from orchestrator.controller.next_pass import Ending, PassResult
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.operator import (
    AnsibleFor,
    Listeners,
    ManagedClusterFactory,
    Settings,
    client_profiles,
    event_writer,
    identity,
    object_passes,
)
from orchestrator.controller.passes import Passes
from orchestrator.controller.process.lease import NAME, Lease
from orchestrator.controller.resources import ceph_health
from orchestrator.controller.resources.object_passes import NEXT_PART_SECONDS, ObjectPasses
from orchestrator.controller.tokens import CanceledError, Token
from orchestrator.kinds.all_resources import secret_names
from orchestrator.kinds.states import Phase
from orchestrator.model import operator_settings
from orchestrator.model.daemons.upgrade import CORE, UpgradeBlocker
from orchestrator.model.manifest import parse_object
from orchestrator.model.names import ClusterKey
from orchestrator.model.objects import Children
from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import ObjectStep, Plan, Reason, Step
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile.converge import PAUSE_SECONDS
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import BusyError, StoreError, files
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.clusters import annotate, image_refusal, key_of, new_image
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    CONFIG_MAP,
    Connection,
    ForbiddenError,
    Object,
    connect,
)
from orchestrator.stores.kubernetes.objects import ChildResource
from orchestrator.workstation import left_out
from orchestrator.workstation.on_hosts import Interruption, Workstation, create_recorder


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterSelection:
    """Selects the CephCluster in Kubernetes that a command works on.

    - `manifest`: the CephCluster from the user's manifest
    - `children`: the manifest's other resources, such as CephBlockPools
    - `key`: the namespace and name of the CephCluster, if there is no manifest
    - `preview`: if True, use the manifest's spec without writing it to Kubernetes. If False,
      the manifest's spec must equal the spec in Kubernetes.

    If neither `manifest` nor `key` is given, Kubernetes must have exactly one CephCluster.
    """

    manifest: CephCluster | None = None
    children: Children = ()
    key: ClusterKey | None = None
    preview: bool = False

    def object(self, connection: Connection, namespace: str) -> Object:
        """Return the CephCluster from the API server.

        For a preview, its spec is replaced with the spec from the manifest. Raises StoreError or
        SpecError.
        """
        if self.manifest is None:
            return _find_cluster(connection, self.key, namespace)
        raw = _find_cluster(connection, self.manifest.key, namespace="")
        if self.preview:
            spec = self.manifest.spec.model_dump(mode="json", by_alias=True, exclude_unset=True)
            return {**raw, "spec": spec}
        stored = parse_object(raw, source=f"CephCluster {key_of(raw)}").cluster
        if stored.spec != self.manifest.spec:
            raise StoreError(
                f"the manifest and the CephCluster {self.manifest.key} of Kubernetes differ; "
                "kubectl apply it first, or leave -f out"
            )
        return raw


def _find_cluster(connection: Connection, key: ClusterKey | None, namespace: str) -> Object:
    """Return the CephCluster with the namespace and name in `key`.

    If `key` is None, exactly one CephCluster must exist, and it is returned. Raises StoreError
    if the search finds none or several.
    """
    if key is not None:
        cluster = connection.get(CEPH_CLUSTER, key.namespace, key.name)
        if cluster is None:
            raise StoreError(f"there is no CephCluster {key} in Kubernetes; kubectl apply it first")
        return cluster
    clusters = connection.list(CEPH_CLUSTER, namespace)
    if len(clusters) == 1:
        return clusters[0]
    names = ", ".join(sorted(str(key_of(cluster)) for cluster in clusters)) or "none"
    where = f"namespace {namespace}" if namespace else "Kubernetes"
    raise StoreError(f"CephClusters in {where}: {names}; name one with --namespace and --name")


REQUESTED = "orchestrator.ceph.io/requested"
"""The CephCluster annotation that says when a user last ran a command such as an OSD drain.

Commands for OSDs and for hosts update it, so that the operator reconciles the cluster.
"""

RunnerFor = Callable[[Settings, Callable[[], bool], Visit], AnsibleFor]
"""The type of `operator.runner_for`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KubernetesWorkstation(Workstation):
    """Runs commands such as `run` and `plan` for one CephCluster in Kubernetes.

    - `managed`: the operator's state for this cluster
    - `passes`: reconciles the CephCluster itself
    - `object_passes`: reconciles its child resources, such as CephBlockPools
    - `dependencies` (inherited): Ansible, the stores and the clock
    """

    managed: ManagedCluster
    lease: Lease
    passes: Passes
    object_passes: ObjectPasses

    def plan(self) -> tuple[Plan, Outcome | None]:
        """Plan what the operator would do, and name the objects that it leaves out."""
        with self._without_paused_resources() as absent:
            plan, gathering = Workstation.plan(self)
        plan = left_out.with_resources_named(plan, absent)
        if self._is_paused():
            return left_out.as_paused(plan), gathering
        waits = tuple(self._health_wait(plan))
        if waits and plan.upgrade and plan.upgrade.current not in CORE:
            hold = UpgradeBlocker(code=waits[0].code, message=waits[0].message)
            upgrade = replace(plan.upgrade, blockers=(*plan.upgrade.blockers, hold))
            return replace(plan, upgrade=upgrade, blocked=(*plan.blocked, *waits)), gathering
        return replace(plan, notices=(*plan.notices, *waits)), gathering

    def dry_run(self) -> tuple[tuple[Step, Outcome], ...]:
        if self._is_paused():
            return ()
        with self._without_paused_resources():
            return Workstation.dry_run(self)

    def _is_paused(self) -> bool:
        """Return whether the CephCluster has the label. The planner reports a shutdown itself."""
        return cluster_view(self.managed.source.read() or {}).is_paused_by_label

    @contextmanager
    def _without_paused_resources(self) -> Iterator[list[ChildResource]]:
        """Give the planners the resources that the operator gives them, and yield the others."""
        list_children = self.dependencies.children
        stored = self.object_passes.objects.found(self.cluster)
        paused = {resource.child.key for resource in stored if left_out.is_paused(resource)}
        planned = {
            child.key: child for child in list_children(self.cluster) if child.key not in paused
        }
        self.dependencies.children = lambda _cluster: tuple(planned.values())
        try:
            yield [resource for resource in stored if resource.child.key not in planned]
        finally:
            self.dependencies.children = list_children

    def _health_wait(self, plan: Plan) -> Iterator[Reason]:
        """Say so if the operator holds the plan's changes of resources back."""
        status = self.managed.statuses.get(self.cluster.key)
        errors = () if ceph_health.is_unanswered(status) else ceph_health.blocking_errors(status)
        if errors and any(isinstance(step, ObjectStep) for step in plan.steps):
            yield Reason(code="ObjectNotReady", message=ceph_health.describe_errors(errors))

    def run(self, *, timeout_seconds: float, lock_seconds: float) -> Result:
        """Change the cluster to match its CephCluster, as the operator does."""
        del lock_seconds  # the Lease is renewed in fixed intervals
        passes = replace(self.passes, timeout_seconds=timeout_seconds)
        # `_reconcile_children` reconciles them later.
        self.dependencies.children = lambda _cluster: ()
        token = self.managed.cancellation.token
        with self.interruption.catch_signals(), _hold_lease(self.lease, token):
            self.recorder.begin(self.cluster)
            try:
                pass_result = passes.run(self.managed, token)
                unready = (
                    self._reconcile_children(timeout_seconds)
                    if pass_result.ending is Ending.CONVERGED
                    else ()
                )
            except CanceledError:
                outcome = Outcome(ok=False, run="", playbook="", canceled=True)
                return Result(plan=Plan(), outcome=outcome)
            result = _to_round_result(pass_result, self.cluster.key)
            blocked = (*result.plan.blocked, *unready)
            return self.recorder.end(replace(result, plan=replace(result.plan, blocked=blocked)))

    def _reconcile_children(self, timeout_seconds: float) -> tuple[Reason, ...]:
        """Reconcile the child resources, such as CephBlockPools.

        One pass restarts only one daemon of each resource, and new pods take time to become ready,
        so the pass is repeated. Returns a Reason for each resource that is still not ready.
        """
        deadline = time.monotonic() + timeout_seconds
        while True:
            # A pass returns the seconds until the next one. NEXT_PART_SECONDS means that it has
            # finished one stage of work, and that more follow.
            has_advanced = self.object_passes.run(self.managed) == NEXT_PART_SECONDS
            resources = self.object_passes.objects.found(self.cluster)
            is_progressing = any(resource.phase == Phase.PROGRESSING for resource in resources)
            is_worth_waiting = is_progressing and time.monotonic() < deadline
            if self.interruption.event.is_set() or not (has_advanced or is_worth_waiting):
                break
            self.interruption.sleep(PAUSE_SECONDS)
        return tuple(
            Reason(code="ObjectNotReady", message=f"{resource.child.key}: {resource.message}")
            for resource in resources
            if not resource.ready
        )

    def apply_unlocked(self, run_variables: Variables, *, check: bool = False) -> Outcome:
        """Run a playbook without taking the operator's Lease.

        If the playbook succeeds, update an annotation of the CephCluster. This makes the
        operator reconcile the cluster. In check mode, the annotation is not updated.
        """
        outcome = self.managed.child_runner.inner.apply(run_variables, check=check)
        if outcome.ok and not check:
            annotate(
                self.passes.connection,
                self.cluster.key,
                REQUESTED,
                self.dependencies.now().isoformat(),
            )
        return outcome


def build_kubernetes_workstation(
    settings: Settings,
    selection: ClusterSelection,
    view: ProgressView,
    runner_for: RunnerFor,
    on_job: Callable[[str], None] = lambda _name: None,
) -> KubernetesWorkstation:
    """Build the Workstation that runs CLI commands for a CephCluster in Kubernetes."""
    connection = connect(settings.kubeconfig)
    selected = selection.object(connection, settings.namespace)
    settings = _with_stored_settings(settings, connection)
    operator_config = operator_settings.read(settings.environment)
    raw = operator_config.applied(selected)  # the operator's settings may enforce the host network
    cluster = parse_object(raw, source=f"CephCluster {key_of(raw)}").cluster
    interruption = Interruption()
    recorder = create_recorder(
        cluster, settings.home, view, lambda: managed.dependencies.cache.facts.get(cluster.key)
    )
    lease = Lease(
        connection,
        settings.operator_namespace,
        identity({}),  # not the pod's name: the command may run in the operator's pod
        times=settings.times,
    )
    lease_was_free = _is_free(lease)
    # While the command does not hold the Lease, it is only a "visit". A visit uses its own Job
    # names and keeps its ConfigMaps in memory, so that it does not disturb a running operator.
    visit = Visit(is_active=lambda: not lease.is_held, on_job_start=on_job)
    clusters = ManagedClusterFactory(
        settings=settings,
        connection=connection,
        lease=lease,
        listeners=Listeners(
            on_step=recorder.on_step, on_outcome=_ignore_outcome, on_progress=recorder.on_progress
        ),
        ansible_for=runner_for(settings, lambda: lease_was_free or lease.is_held, visit),
    )
    csi_profiles = client_profiles(settings, connection)
    managed = clusters.create(raw)
    if refusal := image_refusal(raw):  # plan as the operator does, with the image that runs
        managed.source.unchecked_image = new_image(raw)
        managed.dependencies.memory.image_error = Reason(code="ImageUnusable", message=refusal)
        as_planned = managed.source.as_planned(raw)
        cluster = parse_object(as_planned, source=f"CephCluster {key_of(raw)}").cluster
    token = Token(interruption.event)
    managed.cancellation.token = token
    managed.child_runner.cancellation.token = token
    managed.dependencies.children = partial(
        children.list_valid_resources, connection, settings=operator_config
    )
    if selection.preview:
        managed.dependencies.specs = files.OneSpec(cluster)
        managed.dependencies.children = _merged_children_lister(
            managed.dependencies.children, selection.children
        )
    managed.child_runner.inner.use_secrets(secret_names(managed.dependencies.children(cluster)))
    # Without Events, because `--check` writes nothing.
    managed.dependencies.on_step = recorder.on_step
    managed.dependencies.on_result = view.on_result
    managed.dependencies.on_wait = view.on_wait
    resource_passes = object_passes(connection, csi_profiles, settings.environment)
    return KubernetesWorkstation(
        cluster=cluster,
        home=settings.home,
        dependencies=managed.dependencies,
        interruption=interruption,
        recorder=recorder,
        managed=managed,
        lease=lease,
        passes=Passes(
            connection=connection, write_event=event_writer(connection), profiles=csi_profiles
        ),
        object_passes=replace(
            resource_passes,
            objects=replace(resource_passes.objects, warn=_warn_once),
            progress_view=view,
        ),
    )


@cache
def _warn_once(text: str) -> None:
    """Warn on standard error. The operator's log would land in a command's JSON."""
    echo(escaping.lines([f"Warning: {text}"]), err=True)


def _merged_children_lister(
    list_stored: Callable[[CephCluster], Children], manifest_children: Children
) -> Callable[[CephCluster], Children]:
    """Return a function that lists the child resources from both Kubernetes and the manifest.

    If a resource is in both, it gets the manifest's spec and keeps its status, as with
    `kubectl apply`. It also keeps its `context`, which is data that was read from other Kubernetes
    objects, such as the StorageClass of an ObjectBucketClaim.
    """

    def list_children(cluster: CephCluster) -> Children:
        by_key = {child.key: child for child in list_stored(cluster)}
        for child in manifest_children:
            stored = by_key.get(child.key, child)
            stored_fields = {"context": stored.context, "uid": stored.uid} if stored.context else {}
            by_key[child.key] = replace(child, cephx_status=stored.cephx_status, **stored_fields)
        return tuple(by_key.values())

    return list_children


def _to_round_result(pass_result: PassResult, key: ClusterKey) -> Result:
    """Convert the operator's PassResult to the command line's Result.

    A reconcile pass can stop before its real work begins. The Result then has the reason in
    `plan.blocked`.
    """
    if pass_result.result is not None:
        return pass_result.result
    if pass_result.ending is Ending.GONE:
        return Result(plan=Plan())
    text = pass_result.text or f"{key} is {pass_result.ending}"
    return Result(plan=Plan(blocked=(Reason(code="NotReconciled", message=text),)))


def _ignore_outcome(key: ClusterKey, outcome: Outcome) -> None:
    """Do nothing at the end of a run, because the progress view shows how the run ended."""
    del key, outcome


@contextmanager
def _hold_lease(lease: Lease, token: Token) -> Iterator[None]:
    """Hold the operator's Lease inside a `with` statement.

    Raises StoreError if another process holds the Lease. If the Lease is lost later, the
    run is cancelled.
    """
    if not lease.confirm():
        raise BusyError(
            f"{lease.holder() or 'nobody'} holds the Lease {lease.namespace}/{NAME} and works on "
            "the CephClusters; stop that operator first, or let it do the work"
        )
    ended = threading.Event()

    def renew() -> None:
        while not ended.wait(lease.times.retry):
            lease.confirm()
            if not lease.is_held:
                token.cancel("the Lease was lost")

    renewing = threading.Thread(target=renew, name="lease", daemon=True)
    renewing.start()
    try:
        yield
    finally:
        ended.set()
        renewing.join(lease.times.retry + 1)
        lease.release()


def _is_free(lease: Lease) -> bool:
    """Return whether no operator holds the Lease. False if we may not read it."""
    try:
        return not lease.holder()
    except ForbiddenError:
        return False


def _with_stored_settings(settings: Settings, connection: Connection) -> Settings:
    """Add the operator's settings, so that a command plans as the operator does."""
    stored = stored_settings(connection, settings.operator_namespace)
    return replace(settings, environment={**stored, **settings.environment})


def stored_settings(connection: Connection, operator_namespace: str) -> dict[str, str]:
    """Return the settings in the operator's ConfigMap, or {} if we may not read it."""
    try:
        stored = connection.get(CONFIG_MAP, operator_namespace, SETTINGS) or {}
    except ForbiddenError:
        return {}
    data = stored.get("data") or {}
    return {name: data[name] for name in operator_settings.IN_CONFIG_MAP if name in data}
