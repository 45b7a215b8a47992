"""Keeps the disruption budgets and `noout` of one cluster true, whatever its passes are doing.

A pass may wait for hours, or not start because of a bad edit. Evictions wait for neither.
"""

import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

import structlog

from orchestrator.ansible.arguments import variables
from orchestrator.controller.announcements import Tell
from orchestrator.controller.logs import log
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.tokens import CanceledError
from orchestrator.model.facts import FactsQuery
from orchestrator.model.formats.raw import Raw, mapping_at, value_at
from orchestrator.model.names import Fsid
from orchestrator.model.plan import Plan, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import budgets, stop_consent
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
WATCHED = (PDB_STATE, "rook-ceph-osd", "rook-ceph-mon-pdb")
"""How the names of the budgets begin, and those of the OSDs' Deployments."""


@dataclass(slots=True, kw_only=True)
class BudgetLoop:
    """Feels Ceph's pulse, and takes a full look only after a change, a wake or a planned time."""

    managed: ManagedCluster
    tell: Tell
    clock: Callable[[], float] = time.monotonic
    _woken: threading.Event = field(default_factory=threading.Event)
    _lock: threading.Lock = field(default_factory=threading.Lock)
    _spec: CephClusterSpec | None = None
    _seen: object = None
    _due: float = 0.0

    def start(self) -> None:
        """Take the budgets out of the cluster's passes, which would write them from old facts."""
        world, on_step = self.managed.world, self.managed.world.on_step

        def before_step(plan: Plan, step: Step) -> None:
            nodes = frozenset(one.host for one in step.changes if one.stops and one.host)
            self.managed.restarting = self.managed.cancellation.token, nodes
            if any(name.startswith("osd.") for name in step.stops):
                self.follow()  # the budgets may still leave the last drained node free
            on_step(plan, step)

        world.memory.has_budget_loop, world.on_step = True, before_step
        name = f"budgets of {self.managed.key}"
        threading.Thread(target=self._loop, name=name, daemon=True).start()

    def wake(self) -> None:
        """Call this when the CephCluster, a node or one of the cluster's objects has changed."""
        self._woken.set()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            while not self.managed.stopped.is_set():
                try:
                    self.follow()
                except (CanceledError, StoreError, OSError) as error:
                    log.warning("the budgets could not be checked", why=str(error))
                except Exception:  # noqa: BLE001 - logged; the protection must go on
                    log.exception("the check of the budgets broke")
                else:
                    self._woken.wait(PULSE_SECONDS)
                    continue
                self.managed.stopped.wait(FAILURE_SECONDS)

    def follow(self) -> None:
        """Return when the budgets fit the cluster. Raises StoreError, OSError or CanceledError."""
        with self._lock:
            is_due = self._woken.is_set() or self.clock() >= self._due
            if is_due:
                self._woken.clear()
                self._due = 0.0  # an error leaves it due
                self._spec = self._read_spec()
            if self._spec is None:
                self._due = self._due or self.clock() + RESYNC_SECONDS
            elif (pulse := self.managed.child_runner.inner.pulse()) is not None:
                seen = _essence(pulse, self._spec)
                if is_due or seen != self._seen:
                    self._due = 0.0
                    self._due, self._seen = self.clock() + self._write(self._spec), seen

    def _read_spec(self) -> CephClusterSpec | None:
        """Return None if there is nothing to keep. An error in another field must not matter."""
        key, connection = self.managed.key, self.managed.source.connection
        raw = connection.get(CEPH_CLUSTER, key.namespace, key.name)
        if not raw or cluster_view(raw).skipped or value_at(raw, "spec", "external", "enable"):
            return None
        held = condition_times.find_condition(raw.get("status") or {}, DELETION_IS_BLOCKED)
        if cluster_view(raw).deleting and held.get("status") != "True":
            self._due = self.clock() + FAILURE_SECONDS  # the pass may still find it blocked
            return None
        spec = _own_fields(raw)
        is_wanted = spec.disruption_management.manage_pod_budgets
        if not (is_wanted or connection.get(CONFIG_MAP, key.namespace, PDB_STATE)):
            return None
        return spec if owns_ceph_cluster(connection, key.namespace, self.managed.uid) else None

    def _write(self, spec: CephClusterSpec) -> float:
        """Return the seconds until the next look."""
        child_runner = self.managed.child_runner
        facts = child_runner.facts(FactsQuery(only_claims=()))
        plan = budgets.plan(spec, facts)
        for step in plan.steps:
            log.info("the budgets change", why=step.changes[0].reason)
            outcome = child_runner.apply(variables.for_step(step, facts, step.fsid or Fsid("")))
            if not outcome.ok:
                why = "; ".join(map(str, outcome.failures))
                text = f"the disruption budgets are outdated: {why}"
                self.tell(self.managed.source.latest, WARNING, "ReconcileFailed", text, "budgets")
                raise StoreError(text)
        return plan.again or (RESYNC_SECONDS if facts.cluster else drains.UNKNOWN_SECONDS)


def _own_fields(raw: Raw) -> CephClusterSpec:
    interval = value_at(raw, "spec", "healthCheck", "daemonHealth", "osd", "interval")
    checks = {"healthCheck": {"daemonHealth": {"osd": {"interval": interval}}}} if interval else {}
    given = mapping_at(raw, "spec", "disruptionManagement")
    try:
        return CephClusterSpec.model_validate({"disruptionManagement": given, **checks})
    except ValueError:  # the pass reports it; until then the defaults protect
        wanted = {"managePodBudgets": bool(given.get("managePodBudgets"))}
        return CephClusterSpec.model_validate({"disruptionManagement": wanted})


def _essence(pulse: Mapping[str, Any], spec: CephClusterSpec) -> object:
    """Leave out what changes all the time, such as the number of PGs that are being scrubbed."""
    pgmap, pattern = pulse["pgmap"], spec.disruption_management.pg_healthy_regex
    data = stop_consent.have_all_copies(pgmap), stop_consent.are_pgs_healthy(pgmap, pattern)
    return pulse["osds"], pulse["hosts"], data
