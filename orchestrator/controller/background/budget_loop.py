"""Keeps the PodDisruptionBudgets and `noout` of one cluster up to date, in a separate thread.

This cannot be part of the reconcile pass. A pass may wait for hours, or not start because the spec
is invalid, and Kubernetes keeps evicting pods in the meantime.
"""

import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

import structlog

from orchestrator.ansible.arguments import variables
from orchestrator.controller.announcements import EventWriter
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.tokens import CanceledError
from orchestrator.model.facts import FactsQuery
from orchestrator.model.formats.raw import Raw, mapping_at, value_at
from orchestrator.model.names import Fsid
from orchestrator.model.plan import Plan, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import budgets, ok_to_stop
from orchestrator.planning.osds import drains
from orchestrator.shared.well_known import PDB_STATE
from orchestrator.status import condition_times
from orchestrator.status.condition_times import DELETION_IS_BLOCKED
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER, CONFIG_MAP
from orchestrator.stores.kubernetes.events import WARNING
from orchestrator.stores.kubernetes.identities import owns_ceph_cluster

PULSE_SECONDS = 2.0
FAILURE_SECONDS = 10.0
_AT_ONCE = 0.0  # a time that has always passed
WATCHED_NAME_PREFIXES = (PDB_STATE, "rook-ceph-osd", "rook-ceph-mon-pdb")
"""The prefixes of the names of the budgets and of the OSDs' Deployments."""


@dataclass(slots=True, kw_only=True)
class BudgetLoop:
    """Polls a cheap summary of Ceph (`pulse`), and rewrites the budgets when needed.

    It gathers the full facts only if the summary has changed, `wake` was called, or the next
    scheduled check is due.
    """

    managed: ManagedCluster
    write_event: EventWriter
    clock: Callable[[], float] = time.monotonic
    _woken: threading.Event = field(default_factory=threading.Event)
    _lock: threading.Lock = field(default_factory=threading.Lock)
    _spec: CephClusterSpec | None = None
    _last_summary: object = None
    _next_check: float = _AT_ONCE

    def start(self) -> None:
        """Start the thread. Reconcile passes then skip the budgets: their facts may be stale.

        Also add a hook before each step of a pass. It records the nodes on which the step stops
        daemons, and updates the budgets before OSDs stop.
        """
        dependencies = self.managed.dependencies
        on_step = dependencies.on_step

        def before_step(plan: Plan, step: Step) -> None:
            nodes = frozenset(
                change.host for change in step.changes if change.stops and change.host
            )
            # If one of these nodes is cordoned during the step, this token cancels the pass.
            self.managed.restarting = self.managed.cancellation.token, nodes
            if any(name.startswith("osd.") for name in step.stops):
                # The budgets may still allow evictions on the last drained node.
                self.update_budgets()
            on_step(plan, step)

        dependencies.memory.has_budget_loop = True
        dependencies.on_step = before_step
        name = f"budgets of {self.managed.key}"
        threading.Thread(target=self._loop, name=name, daemon=True).start()

    def wake(self) -> None:
        """Call this when the CephCluster, a node or one of the cluster's objects has changed."""
        self._woken.set()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            while not self.managed.stopped.is_set():
                try:
                    self.update_budgets()
                except (CanceledError, StoreError, OSError) as error:
                    log.warning("the budgets could not be checked", why=str(error))
                except Exception:  # noqa: BLE001 - logged; the protection must go on
                    log.exception("the check of the budgets broke")
                else:
                    self._woken.wait(PULSE_SECONDS)
                    continue
                self.managed.stopped.wait(FAILURE_SECONDS)

    def update_budgets(self) -> None:
        """Update the budgets if needed. Raises StoreError, OSError or CanceledError."""
        with self._lock:
            is_due = self._woken.is_set() or self.clock() >= self._next_check
            if is_due:
                self._woken.clear()
                self._next_check = _AT_ONCE  # after an error, the next call tries again
                self._spec = self._read_spec()
            if self._spec is None:  # this cluster needs no budgets
                if self._next_check == _AT_ONCE:
                    self._next_check = self.clock() + RESYNC_SECONDS
                return
            pulse = self.managed.child_runner.inner.pulse()  # asks the mons for the summary
            if pulse is None:
                return
            summary = _summarize_pulse(pulse, self._spec)
            if is_due or summary != self._last_summary:
                self._next_check = _AT_ONCE  # if the write fails, the next call tries again
                began = self.clock()
                self._next_check = began + self._write(self._spec)
                self._last_summary = summary

    def _read_spec(self) -> CephClusterSpec | None:
        """Return the settings for budgets, or None if this cluster needs no budgets.

        An error in another field of the spec must not matter. A cluster is skipped if it has
        Rook's do-not-reconcile label. If the user has switched the budgets off, the settings are
        still returned as long as the budgets' ConfigMap (`PDB_STATE`) exists.
        """
        key = self.managed.key
        connection = self.managed.source.connection
        raw = connection.get(CEPH_CLUSTER, key.namespace, key.name)
        if (
            not raw
            or cluster_view(raw).do_not_reconcile
            or value_at(raw, "spec", "external", "enable")
        ):
            return None
        deletion_blocked = condition_times.find_condition(
            raw.get("status") or {}, DELETION_IS_BLOCKED
        )
        if cluster_view(raw).deleting and deletion_blocked.get("status") != "True":
            self._next_check = self.clock() + FAILURE_SECONDS  # the deletion may yet be blocked
            return None
        spec = _budget_settings(raw)
        is_wanted = spec.disruption_management.manage_pod_budgets
        if not (is_wanted or connection.get(CONFIG_MAP, key.namespace, PDB_STATE)):
            return None
        if not owns_ceph_cluster(connection, key.namespace, self.managed.uid):
            # A new cluster owns nothing yet, and no watch tells when it does.
            self._next_check = self.clock() + FAILURE_SECONDS
            return None
        return spec

    def _write(self, spec: CephClusterSpec) -> float:
        """Gather facts and write the budgets. Return the seconds until the next check."""
        child_runner = self.managed.child_runner  # it gathers facts and runs playbooks
        facts = child_runner.facts(FactsQuery(only_claims=()))  # skip all ObjectBucketClaims
        plan = budgets.plan(spec, facts)
        for step in plan.steps:
            log.info("the budgets change", why=step.changes[0].reason)
            outcome = child_runner.apply(variables.for_step(step, facts, step.fsid or Fsid("")))
            if not outcome.ok:
                # The budgets belong to no node, so the name of Ansible's host would mislead.
                why = "; ".join(failure.message for failure in outcome.failures)
                text = f"the disruption budgets are outdated: {why}"
                self.write_event(
                    self.managed.source.latest, WARNING, "ReconcileFailed", text, "budgets"
                )
                raise StoreError(text)
        # `facts.cluster` is None if the mons did not answer.
        return plan.replan_seconds or (RESYNC_SECONDS if facts.cluster else drains.UNKNOWN_SECONDS)


def _budget_settings(raw: Raw) -> CephClusterSpec:
    """Parse only `disruptionManagement` and the OSDs' health check interval of a CephCluster."""
    interval = value_at(raw, "spec", "healthCheck", "daemonHealth", "osd", "interval")
    checks = {"healthCheck": {"daemonHealth": {"osd": {"interval": interval}}}} if interval else {}
    disruption_settings = mapping_at(raw, "spec", "disruptionManagement")
    try:
        return CephClusterSpec.model_validate(
            {"disruptionManagement": disruption_settings, **checks}
        )
    except ValueError:  # the pass reports the error; until it is fixed, use the defaults
        fallback_settings = {"managePodBudgets": bool(disruption_settings.get("managePodBudgets"))}
        return CephClusterSpec.model_validate({"disruptionManagement": fallback_settings})


def _summarize_pulse(pulse: Mapping[str, Any], spec: CephClusterSpec) -> object:
    """Return the parts of Ceph's summary (`pulse`) that matter for the budgets.

    It leaves out what changes all the time, such as the number of PGs that are being scrubbed.
    """
    pgmap = pulse["pgmap"]
    pattern = spec.disruption_management.pg_healthy_regex
    pg_health = ok_to_stop.have_all_copies(pgmap), ok_to_stop.are_pgs_healthy(pgmap, pattern)
    return pulse["osds"], pulse["hosts"], pg_health
