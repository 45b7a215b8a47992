"""A namespace of a real API server with an operator. Only its hosts are simulated.

`ScriptedRunners` holds a fake Ansible runner (`ScriptedRunner`) for each CephCluster.
`SHORT_LEASE_TIMES` is a short timing of the Lease, in seconds. `eventually` repeats a call until
its result is true, and returns that result.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from orchestrator.controller import operator
from orchestrator.controller.manager import Manager
from orchestrator.controller.process.lease import Lease, LeaseTiming
from orchestrator.controller.process.metrics import Metrics
from orchestrator.kinds.table import KINDS
from orchestrator.stores import files
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    EVENT,
    ConflictError,
    Connection,
    Kind,
    Object,
    retry_on_conflict,
)
from tests.contract.paths import ROOT
from tests.fakes.operators import ScriptedRunner, ScriptedRunners
from tests.waiting import eventually

CRD = Kind("apiextensions.k8s.io/v1", "CustomResourceDefinition")
NAMESPACE = Kind("v1", "Namespace")
SHORT_LEASE_TIMES = LeaseTiming(duration=6, deadline=4, retry=1)
CLUSTER_SPEC = {
    "dataDirHostPath": "/var/lib/rook",
    "mon": {"count": 3},
    "mgr": {"count": 2},
    "storage": {"useAllNodes": True, "useAllDevices": True},
}


def install_crds(connection: Connection) -> None:
    """Install the CustomResourceDefinitions and wait until all are served."""
    for path in (ROOT / "deploy" / "crds").iterdir():
        create_or_get(connection, CRD, yaml.safe_load(path.read_text()))
    wanted = {Kind(kind.api_version, kind.name) for kind in KINDS}
    eventually(lambda: all(kind in connection.served(kind.api_version) for kind in wanted))


def create_or_get(connection: Connection, kind: Kind, body: dict[str, Any]) -> Object:
    """Create the object and return it. If it already exists, return the existing object."""
    try:
        return connection.create(kind, body)
    except ConflictError:
        meta = body["metadata"]
        return connection.get(kind, meta.get("namespace", ""), meta["name"]) or {}


@dataclass(slots=True)
class Site:
    """One test namespace, `rook-ceph-…`, with helper methods for tests."""

    connection: Connection
    namespace: str
    home: Path
    runners: ScriptedRunners = field(default_factory=ScriptedRunners)
    metrics: Metrics = field(default_factory=Metrics)
    environment: dict[str, str] = field(default_factory=dict)

    def create_namespace(self) -> "Site":
        """Create the namespace unless it exists, and return this site."""
        create_or_get(
            self.connection,
            NAMESPACE,
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}},
        )
        return self

    def settings(self, **overrides: Any) -> operator.Settings:
        """Return the operator's settings for this namespace, with `overrides` replacing fields."""
        values = {
            "home": files.Home(self.home),
            "operator_namespace": self.namespace,
            "namespace": self.namespace,
            "environment": self.environment,
            "times": SHORT_LEASE_TIMES,
            **overrides,
        }
        return operator.Settings(**values)

    def lease(self, identity: str) -> Lease:
        return Lease(self.connection, self.namespace, identity, times=SHORT_LEASE_TIMES)

    @contextmanager
    def running_operator(self, **overrides: Any) -> Iterator[Manager]:
        """Run a manager that holds the Lease during the block, and stop it afterwards."""
        lease = self.lease("the test")
        eventually(lease.confirm)
        inputs = operator.manager_inputs(
            self.settings(**overrides), self.connection, lease, self.metrics, self.runners
        )
        manager = Manager(inputs)
        manager.start()
        try:
            # Wait until the manager's watches have caught up with the API server.
            eventually(lambda: not manager.readiness_error())
            yield manager
        finally:
            assert manager.stop("the test ends")
            lease.release()

    def apply(self, name: str = "c1", namespace: str = "", **spec: Any) -> Object:
        """Create a CephCluster, or change fields of its spec."""
        target_namespace = namespace or self.namespace
        if self.connection.get(CEPH_CLUSTER, target_namespace, name):
            return self.connection.patch(CEPH_CLUSTER, target_namespace, name, {"spec": spec})
        body = {
            "apiVersion": CEPH_CLUSTER.api_version,
            "kind": CEPH_CLUSTER.name,
            "metadata": {"name": name, "namespace": target_namespace},
            "spec": {**CLUSTER_SPEC, **spec},
        }
        return self.connection.create(CEPH_CLUSTER, body)

    def label(self, name: str, **labels: str | None) -> None:
        """Set labels of a CephCluster. None removes a label."""
        meta = {"metadata": {"labels": labels}}
        self.connection.patch(CEPH_CLUSTER, self.namespace, name, meta)

    def write_status(self, **fields: Any) -> None:
        """Set fields of the status. Retry on conflict, as the health check writes at any time."""

        def write() -> Object:
            cluster = self.get()
            updated = cluster | {"status": cluster.get("status", {}) | fields}
            return self.connection.replace(CEPH_CLUSTER, updated, subresource="status")

        retry_on_conflict(write)

    def delete(self, name: str = "c1") -> None:
        self.connection.delete(CEPH_CLUSTER, self.namespace, name)

    def get(self, name: str = "c1", namespace: str = "") -> Object:
        """Return the CephCluster, or {} if it does not exist."""
        return self.connection.get(CEPH_CLUSTER, namespace or self.namespace, name) or {}

    def status(self, name: str = "c1", namespace: str = "") -> dict[str, Any]:
        return self.get(name, namespace).get("status") or {}

    def condition(self, kind: str, name: str = "c1") -> dict[str, Any]:
        """Return the CephCluster's condition of the type `kind`, or {}."""
        conditions = self.status(name).get("conditions") or ()
        return next((condition for condition in conditions if condition["type"] == kind), {})

    def is_ready(self, name: str = "c1", generation: int = 1, namespace: str = "") -> bool:
        """Return whether the status has the phase Ready for this generation of the spec."""
        status = self.status(name, namespace)
        return status.get("phase") == "Ready" and status["observedGeneration"] == generation

    def events(self, name: str = "c1") -> list[tuple[str, str, str]]:
        """Return the type, reason and message of each Event about the object `name`."""
        events = self.connection.list(EVENT, self.namespace)
        return [
            (event["type"], event["reason"], event["message"])
            for event in events
            if event["involvedObject"]["name"] == name
        ]

    def runner(self, name: str = "c1", namespace: str = "") -> ScriptedRunner:
        """Wait until the operator has created the runner of a CephCluster, and return it."""
        uid = self.get(name, namespace)["metadata"]["uid"]
        return eventually(lambda: self.runners.made.get(uid))  # type: ignore[return-value]

    def count_passes(self, result: str = "", name: str = "c1", namespace: str = "") -> int:
        """Return the number of reconciles that have ended with this result.

        An empty `result` counts all reconciles.
        """
        wanted = {"name": name, "namespace": namespace or self.namespace}
        if result:
            wanted["result"] = result
        total = 0.0
        for metric in self.metrics.registry.collect():
            for sample in metric.samples:
                is_counter = sample.name == "ceph_orchestrator_passes_total"
                if is_counter and wanted.items() <= sample.labels.items():
                    total += sample.value
        return int(total)
