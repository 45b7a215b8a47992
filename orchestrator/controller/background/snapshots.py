"""Refreshes the data that Ceph's mgr modules show, in a thread for each cluster.

That is the snapshot that `ceph orch` shows, and Rook's telemetry keys. No plan depends on either,
so no reconcile pass waits for them.
"""

import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import structlog

from orchestrator.addons import orch_backend
from orchestrator.ansible.arguments import variables
from orchestrator.controller.background import telemetry_keys
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.controller.tokens import CanceledError
from orchestrator.model.facts import FactsQuery
from orchestrator.model.formats.times import timestamp
from orchestrator.model.manifest import SpecError, parse_object
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Layout
from orchestrator.model.spec import CephCluster
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.clusters import is_being_deleted
from orchestrator.stores.kubernetes.connection import Connection

SHORTEST_PAUSE, LONGEST_PAUSE = 5.0, 300.0


@dataclass(slots=True, kw_only=True)
class Snapshots:
    """Describes one CephCluster in the mons' store. `layout` is from its last plan."""

    managed: ManagedCluster
    connection: Connection
    operator_namespace: str
    layout: Layout = field(default_factory=Layout)
    _woken: threading.Event = field(default_factory=threading.Event)
    _written_keys: Mapping[str, str] = field(default_factory=dict)

    def start(self) -> None:
        name = f"snapshots of {self.managed.key}"
        threading.Thread(target=self._loop, name=name, daemon=True).start()

    def wake(self) -> None:
        self._woken.set()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            idle = 0.0
            while not self.managed.stopped.wait(SHORTEST_PAUSE):
                idle += SHORTEST_PAUSE
                if self._woken.is_set() or idle >= LONGEST_PAUSE:
                    self._woken.clear()
                    idle = 0.0
                    self._update_and_log_errors()

    def _update_and_log_errors(self) -> None:
        try:
            self.update()
        except (CanceledError, SpecError):
            pass  # the reconcile pass reports an invalid spec
        except (StoreError, OSError) as error:
            log.warning("`ceph orch` and the telemetry keys are outdated", why=str(error))
        except Exception:  # noqa: BLE001 - logged; the loop must go on
            log.exception("the snapshot of the cluster broke")

    def update(self) -> None:
        """Write the snapshot if `ceph orch` is on, and the telemetry keys if they have changed."""
        raw = self.managed.source.latest
        if (
            not self.layout.admin_host
            or is_being_deleted(raw)
            or cluster_view(raw).do_not_reconcile
        ):
            return
        cluster = parse_object(raw, source=f"CephCluster {self.managed.key}").cluster
        keys = telemetry_keys.read(self.connection, cluster, self.operator_namespace)
        changed_keys = {} if keys == self._written_keys else keys
        records = self._snapshot(cluster)
        if records or changed_keys:
            playbook_variables = variables.for_admin_host(
                self.layout, "snapshot.yml", snapshot_records=records, snapshot_keys=changed_keys
            )
            if self.managed.child_runner.apply(playbook_variables).ok:
                self._written_keys = keys

    def _snapshot(self, cluster: CephCluster) -> dict[str, Any]:
        if not orch_backend.is_requested(cluster.annotations):
            return {}
        # The empty `only_claims` skips all ObjectBucketClaims.
        facts = self.managed.child_runner.facts(FactsQuery(only_claims=()))
        if not orch_backend.is_on(facts):
            return {}
        resources = children.list_valid_resources(self.connection, cluster, with_tenants=False)
        objects = Objects(cluster=cluster, children=resources)
        return orch_backend.snapshot(objects, facts, timestamp(self.managed.dependencies.now()))
