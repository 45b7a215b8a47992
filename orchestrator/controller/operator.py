"""Builds and connects the components of the Kubernetes operator, and runs the operator."""

import hashlib
import os
import socket
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import cache, partial
from pathlib import Path

import structlog

from orchestrator import status
from orchestrator.ansible.kubernetes import ClusterRunner, backups
from orchestrator.ansible.kubernetes.visits import Visit
from orchestrator.ansible.run import Callbacks, OnProgress
from orchestrator.controller.announcements import EventWriter, announce_plan
from orchestrator.controller.background.backups import Backups
from orchestrator.controller.background.budget_loop import BudgetLoop
from orchestrator.controller.guard import (
    CancelableStatusSink,
    ChildRunner,
    ClusterAnsible,
    GuardedRunner,
)
from orchestrator.controller.informers import RESYNC_SECONDS
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.manager import Manager, ManagerInputs
from orchestrator.controller.namespace_guard import NamespaceGuard
from orchestrator.controller.passes import Passes
from orchestrator.controller.process import logs, server
from orchestrator.controller.process.leadership import Leadership
from orchestrator.controller.process.lease import Lease, LeaseTiming
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.process.server import Pages
from orchestrator.controller.process.signals import Signals
from orchestrator.controller.resources import tenant_reads
from orchestrator.controller.resources.object_passes import ObjectPasses
from orchestrator.controller.tokens import CanceledError, Cancellation
from orchestrator.model import operator_settings
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.model.owner import Owner
from orchestrator.model.plan import DecommissionStep, Plan, PvcStep, Step
from orchestrator.reconcile.one_round import Dependencies
from orchestrator.status import condition_times
from orchestrator.stores import StoreError, files
from orchestrator.stores.kubernetes.client_profiles import ClientProfiles
from orchestrator.stores.kubernetes.clusters import OneCluster, key_of, uid_of
from orchestrator.stores.kubernetes.connection import Connection, connect
from orchestrator.stores.kubernetes.events import Events
from orchestrator.stores.kubernetes.identities import IdentityObjects
from orchestrator.stores.kubernetes.objects import Objects
from orchestrator.stores.kubernetes.statuses import StatusSubresource

IN_A_POD = "POD_NAME"
"""An environment variable that is set only if the operator runs in the pod of its Deployment.

In that case, the operator also takes settings from a ConfigMap.
"""

AnsibleFor = Callable[[OneCluster, Callbacks], ClusterAnsible]
"""A factory that creates the Ansible runner for one CephCluster."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The operator's settings from the command line and the environment.

    - `namespace`: manage only the CephClusters in this namespace; empty means all
    - `listen`: the host and port of the HTTP server; None means no server
    """

    home: files.Home
    operator_namespace: str
    kubeconfig: Path | None = None
    namespace: str = ""
    listen: tuple[str, int] | None = None
    level: str = "INFO"
    resync_seconds: int = RESYNC_SECONDS
    times: LeaseTiming = field(default_factory=LeaseTiming)
    environment: Mapping[str, str] = field(default_factory=lambda: dict(os.environ))


def identity(environment: Mapping[str, str]) -> str:
    """Return this operator's holder identity for the Lease.

    This is the pod name. Outside a pod, it is the host name with a random suffix.
    """
    return environment.get("POD_NAME") or f"{socket.gethostname()}_{uuid.uuid4()}"


def runner_for(
    settings: Settings, alone: Callable[[], bool] = lambda: True, visit: Visit | None = None
) -> AnsibleFor:
    """Return a factory that creates the Ansible runner for a CephCluster.

    The last two arguments are for a user's command that runs playbooks in place of the operator.
    `alone()` returns False if an operator manages the cluster, whose cached disk scans are then
    used. `visit` holds the Jobs and ConfigMaps of a command that runs without the Lease.
    """

    def make_runner(source: OneCluster, callbacks: Callbacks) -> ClusterAnsible:
        return ClusterRunner(
            cluster=lambda: source.as_planned(source.latest),
            connection=source.connection,
            kubeconfig=settings.kubeconfig,
            artifacts=settings.home.runs(source.key),
            on_progress=callbacks.on_progress,
            canceled=callbacks.canceled,
            alone=alone,
            visit=visit,
            on_detection=callbacks.on_detection,
            settings=operator_settings.read(settings.environment),
            operator_namespace=settings.operator_namespace,
        )

    return make_runner


def serve(settings: Settings, ansible_for: AnsibleFor) -> None:
    """Run the operator until SIGTERM."""
    logs.set_up(settings.level)
    connection = connect(settings.kubeconfig)
    signals = Signals()
    metrics = Metrics()
    lease = Lease(
        connection,
        settings.operator_namespace,
        identity(settings.environment),
        times=settings.times,
    )
    inputs = manager_inputs(settings, connection, lease, metrics, ansible_for)
    if IN_A_POD in settings.environment:
        inputs = replace(inputs, on_settings_change=lambda: _restart_operator(signals))
    leadership = Leadership(
        lease=lease, make_manager=lambda: Manager(inputs), signals=signals, metrics=metrics
    )
    pages = Pages(
        metrics=metrics.text, alive=leadership.liveness_error, ready=leadership.readiness_error
    )
    for warning in operator_settings.invalid_value_warnings(settings.environment):
        log.warning(warning)
    log.info("the operator begins", identity=lease.identity, namespace=settings.namespace or "*")
    with signals.catch_signals():
        if settings.listen is None:
            leadership.serve()
        else:
            with server.serve_in_background(settings.listen, pages):
                leadership.serve()


def _restart_operator(signals: Signals) -> None:
    """End the operator, so that Kubernetes restarts its container with the new settings."""
    log.info("the operator's settings were changed: it starts again with the new ones")
    signals.end()


def manager_inputs(
    settings: Settings,
    connection: Connection,
    lease: Lease,
    metrics: Metrics,
    ansible_for: AnsibleFor,
) -> ManagerInputs:
    """Build the dependencies of the controller's Manager, such as its reconcilers."""
    clusters = ManagedClusterFactory(
        settings=settings,
        connection=connection,
        lease=lease,
        listeners=log_and_metrics(metrics),
        ansible_for=ansible_for,
    )
    csi_profiles = client_profiles(settings, connection)
    child_passes = object_passes(connection, csi_profiles, settings.environment)
    return ManagerInputs(
        connection=connection,
        metrics=metrics,
        make_managed_cluster=clusters.create,
        run_cluster_pass=Passes(
            connection=connection, write_event=event_writer(connection), profiles=csi_profiles
        ).run,
        run_resource_pass=replace(child_passes, list_timeout=tenant_reads.TIMEOUT_SECONDS).run,
        make_budget_loop=lambda managed: BudgetLoop(
            managed=managed, write_event=event_writer(connection)
        ),
        release_orphans=child_passes.objects.release_orphans,
        namespaces_with_pending_cleanup=child_passes.objects.namespaces_with_pending_cleanup,
        environment=settings.environment,
        namespace=settings.namespace,
        operator_namespace=settings.operator_namespace,
        resync_seconds=settings.resync_seconds,
        namespace_guard=NamespaceGuard(connection),
        backups=Backups(
            environment=settings.environment,
            take_backup=partial(backups.call_backup_program, settings.kubeconfig),
            write_event=event_writer(connection),
            metrics=metrics,
        ),
    )


def client_profiles(settings: Settings, connection: Connection) -> ClientProfiles:
    """Create the object that writes the ClientProfile resources for the CSI drivers.

    The ClientProfiles are written to the namespace $POD_NAMESPACE. The Ansible roles use the
    same namespace.
    """
    return ClientProfiles(
        connection=connection, operator_namespace=settings.environment.get("POD_NAMESPACE", "")
    )


def object_passes(
    connection: Connection, profiles: ClientProfiles, environment: Mapping[str, str] | None = None
) -> ObjectPasses:
    """Create the reconciler for CephBlockPools and the other child resources of a CephCluster."""
    return ObjectPasses(
        objects=Objects(
            connection=connection,
            now=_now,
            profiles=profiles,
            settings=operator_settings.read(environment or {}),
            warn=_warn_once,
        ),
        write_event=event_writer(connection),
    )


@cache
def _warn_once(text: str) -> None:
    log.warning(text)


@cache  # shared by all callers, because it remembers the last text of each Event
def event_writer(connection: Connection) -> EventWriter:
    """Return a function that writes Kubernetes Events.

    If an Event cannot be written, the function only logs a warning, so the reconcile pass
    continues.
    """
    events = Events(connection, _now)

    def write_event(raw: Raw, kind: str, reason: str, message: str, topic: str = "") -> None:
        try:
            events.write(raw, kind, reason, message, topic)
        except StoreError as error:
            log.warning("the event could not be written", reason=reason, why=str(error))
        except Exception:  # noqa: BLE001 - logged; no pass ends because of an Event
            log.exception("the event could not be written", reason=reason)

    return write_event


@dataclass(frozen=True, slots=True, kw_only=True)
class Listeners:
    """Callbacks that report the progress of a reconcile pass."""

    on_step: Callable[[Plan, Step], None]
    on_outcome: Callable[[ClusterKey, Outcome], None]
    on_progress: OnProgress = lambda _progress: None
    on_work: Callable[[ClusterKey], None] = lambda _key: None


@dataclass(frozen=True, slots=True, kw_only=True)
class ManagedClusterFactory:
    """Creates a ManagedCluster for each CephCluster."""

    settings: Settings
    connection: Connection
    lease: Lease
    listeners: Listeners
    ansible_for: AnsibleFor

    def create(self, raw: Raw) -> ManagedCluster:
        """Build all that the operator needs to reconcile the CephCluster `raw`.

        `GuardedRunner` wraps the runner with checks that the pass is not canceled and that we hold
        the Lease.
        """
        key, uid = key_of(raw), uid_of(raw)
        apply_operator_settings = operator_settings.read(self.settings.environment).applied
        source = OneCluster(
            self.connection, key, uid, latest=dict(raw), with_settings=apply_operator_settings
        )
        statuses = StatusSubresource(self.connection, uid)
        cancellation = Cancellation()
        callbacks = Callbacks(
            on_progress=self.listeners.on_progress,
            canceled=cancellation.canceled,
            on_detection=lambda: _report_version_detection(statuses, key),
        )
        ansible = self.ansible_for(source, callbacks)
        write_event = event_writer(self.connection)

        def on_step(plan: Plan, step: Step) -> None:
            announce_plan(write_event, source.latest, plan)  # the end of the pass may be hours away
            self.listeners.on_step(plan, step)
            self.listeners.on_work(key)

        dependencies = Dependencies(
            specs=source,
            statuses=CancelableStatusSink(inner=statuses, canceled=cancellation.canceled),
            identities=IdentityObjects(self.connection),
            ansible=GuardedRunner(
                inner=ansible,
                check_canceled=cancellation.check,
                confirm_lease=self._confirm_lease,
                on_outcome=lambda outcome: self.listeners.on_outcome(key, outcome),
            ),
            now=_now,
            owner=_lock_owner(uid),
            on_step=on_step,
            pause=cancellation.sleep,
            at_work=ansible.at_work,
            ask_start_blockers=ansible.start_blockers,
            keeps_records=True,
        )
        return ManagedCluster(
            source=source,
            statuses=statuses,
            dependencies=dependencies,
            cancellation=cancellation,
            child_runner=ChildRunner(
                namespace=key.namespace,
                inner=ansible,
                confirm_lease=self._confirm_lease,
                on_outcome=lambda outcome: self.listeners.on_outcome(key, outcome),
            ),
            health=ansible.health,
        )

    def _confirm_lease(self) -> None:
        """Check before each change that we still hold the Lease.

        Raises CanceledError if we do not.
        """
        if not self.lease.confirm():
            raise CanceledError("the Lease is not held")


def _report_version_detection(statuses: StatusSubresource, key: ClusterKey) -> None:
    condition = status.detecting_version_condition()
    statuses.change(
        key, lambda before: {**before, **condition_times.status_fields(condition, before, _now())}
    )


def log_and_metrics(metrics: Metrics) -> Listeners:
    """Return Listeners that report the progress of a reconcile pass in logs and metrics."""

    def on_outcome(key: ClusterKey, outcome: Outcome) -> None:
        phase = outcome.playbook.removesuffix(".yml")
        metrics.phase_seconds.labels(key.namespace, key.name, phase).observe(outcome.seconds)
        if not outcome.ok and not outcome.canceled:
            metrics.failures.labels(key.namespace, key.name, phase).inc()
        log.info(
            "run ended",
            run=outcome.run,
            phase=phase,
            ok=outcome.ok,
            canceled=outcome.canceled,
            changed=outcome.changed,
            seconds=round(outcome.seconds, 3),
            failures=[str(failure) for failure in outcome.failures],
            failed_tasks=[failure.task for failure in outcome.failures],
        )

    def on_work(key: ClusterKey) -> None:
        metrics.ready.labels(key.namespace, key.name).set(0)  # the pass may last for hours

    return Listeners(on_step=_log_step_start, on_outcome=on_outcome, on_work=on_work)


_STEP_NAMES: Mapping[type[Step], str] = {PvcStep: "claim", DecommissionStep: "retirement"}
"""The values of `step` in the log that are not the name of the step's class."""


def _log_step_start(plan: Plan, step: Step) -> None:
    name = _STEP_NAMES.get(type(step)) or type(step).__name__.removesuffix("Step").lower()
    structlog.contextvars.bind_contextvars(step=name)
    log.info("step begins", changes=len(step.changes), steps_left=len(plan.steps))


def _lock_owner(uid: str) -> Owner:
    """Return the identity under which this operator locks the cluster.

    All operator pods use the same identity for one cluster. This is safe, because the
    Lease lets only one pod work at a time.
    """
    return Owner(name="operator", id=hashlib.sha256(uid.encode()).hexdigest()[:16])


def _now() -> datetime:
    return datetime.now(UTC)
