"""Creates the Driver resources of ceph-csi-operator, and checks whether their pods are ready."""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.stores.kubernetes.client_profiles import CEPH_CONNECTION, CLIENT_PROFILE
from orchestrator.stores.kubernetes.connection import DEPLOYMENT, Connection, Kind

DRIVER = Kind(CLIENT_PROFILE.api_version, "Driver")
DAEMON_SET = Kind("apps/v1", "DaemonSet")
_SPEC = {
    "enableMetadata": True,
    "fsGroupPolicy": "File",
    "cephFsClientType": "kernel",
    "nodePlugin": {"priorityClassName": "system-node-critical"},
    "controllerPlugin": {"priorityClassName": "system-cluster-critical"},
}
"""The settings that Rook's installation gives its drivers."""


@dataclass(frozen=True, slots=True)
class Drivers:
    """The CSI drivers in the operator's namespace. The methods raise StoreError."""

    connection: Connection
    operator_namespace: str

    def are_kinds_served(self) -> bool:
        """Return whether the CRDs of the CSI operator are installed.

        This uses API discovery, because a watch of the CRDs would need more permissions.
        """
        return {CEPH_CONNECTION, CLIENT_PROFILE} <= set(self.connection.served(DRIVER.api_version))

    def names(self) -> list[str]:
        listed = self.connection.list(DRIVER, self.operator_namespace)
        return sorted(text_at(driver, "metadata", "name") for driver in listed)

    def create_missing(self, present: list[str]) -> list[str]:
        """Create the Drivers for RBD and CephFS that are not `present`, and return their names.

        The operator does this because no installer can apply a Driver together with its CRD. An
        existing Driver is never changed.
        """
        created = []
        for ending in ("rbd.csi.ceph.com", "cephfs.csi.ceph.com"):
            if not any(name.endswith(ending) for name in present):
                head = {"apiVersion": DRIVER.api_version, "kind": DRIVER.name}
                metadata = {
                    "name": f"{self.operator_namespace}.{ending}",
                    "namespace": self.operator_namespace,
                }
                self.connection.create(DRIVER, {**head, "metadata": metadata, "spec": _SPEC})
                created.append(metadata["name"])
        return created

    def problems(self, name: str) -> Iterator[str]:
        """Yield a message for each of a driver's two workloads that is missing or not ready."""
        for kind, part, ready_count_field in (
            (DEPLOYMENT, "ctrlplugin", "availableReplicas"),
            (DAEMON_SET, "nodeplugin", "numberAvailable"),
        ):
            workload = self.connection.get(kind, self.operator_namespace, f"{name}-{part}")
            if not mapping_at(workload, "status").get(ready_count_field):
                state = "has no ready pod" if workload else "is missing"
                yield f"{kind.name} {name}-{part} {state}"

    def has_connection_to(self, cluster_namespace: str) -> bool:
        """Return whether the drivers can find the mons of a cluster."""
        kinds = (CEPH_CONNECTION, CLIENT_PROFILE)
        return all(
            self.connection.get(kind, self.operator_namespace, cluster_namespace) for kind in kinds
        )
