"""Makes manifests and simulated hosts for tests. A test gives only the fields that it needs."""

from typing import Any

from orchestrator.model.manifest import parse_object
from orchestrator.model.spec import CephCluster
from tests.fakes.machines import Disk, Machine, Machines

ALL_DISKS = {"useAllNodes": True, "useAllDevices": True}


def make_ceph_cluster(**spec: Any) -> CephCluster:
    """Return a parsed CephCluster that uses all disks, with these fields of the spec."""
    values = {"dataDirHostPath": "/var/lib/rook", "storage": ALL_DISKS, **spec}
    manifest = {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": "test", "namespace": "rook-ceph"},
        "spec": values,
    }
    return parse_object(manifest, source="test").cluster


def simulated_hosts(hosts: int = 3, disks: int = 1) -> Machines:
    """Return simulated hosts store-1, store-2 and so on, with blank disks sda, sdb and so on."""
    machines = {
        f"store-{number}": Machine(
            name=f"store-{number}",
            address=f"10.0.0.{number}",
            disks=[Disk(f"sd{chr(97 + index)}") for index in range(disks)],
        )
        for number in range(1, hosts + 1)
    }
    return Machines(machines=machines)
