"""Fills an API server with the objects of a large cluster. There are no kubelets, so no pod runs.

The Deployments are built by the product's own code. The pods are made from their templates, with
the status that a kubelet would write.
"""

import json
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.ansible import content
from orchestrator.ansible.kubernetes import disk_notes, nodes
from orchestrator.ansible.kubernetes.api import Api
from orchestrator.ansible.kubernetes.disks import Disks
from orchestrator.shared.well_known import DETECT_VERSION
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    DEPLOYMENT,
    NODE,
    POD,
    ConflictError,
    Connection,
    Kind,
    Object,
)

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
IMAGE = "quay.io/ceph/ceph:v20.2.4"
SPEC = {
    "cephVersion": {"image": IMAGE},
    "dataDirHostPath": "/var/lib/rook",
    "mon": {"count": 3},
    "storage": {"useAllNodes": True, "useAllDevices": True},
    # These nodes exist only as objects, so Kubernetes never removes their taints.
    "placement": {"all": {"tolerations": [{"operator": "Exists"}]}},
}
_ACTIVATE, _GROW = "/usr/libexec/ceph-osd-activate", "/usr/libexec/ceph-osd-grow"
_STARTED = "2026-01-01T00:00:00Z"
_WRITERS = 4


@dataclass(frozen=True)
class LargeNamespace:
    """The namespace of the CephCluster `cluster`, which need not be stored in the API server."""

    connection: Connection
    cluster: Object
    osds_per_node: int = 20

    @property
    def name(self) -> str:
        return str(self.cluster["metadata"]["namespace"])

    def add_nodes(self, numbers: Iterable[int]) -> None:
        """Create Nodes with their OSDs, crash collectors, exporters and cached disk scans."""
        detected = {"image": IMAGE, "stdout": "ceph version 20.2.4 (x) tentacle", "programs": ""}
        with suppress(ConflictError):
            for account in ("rook-ceph-osd", "rook-ceph-default", "default"):
                self._create(Kind("v1", "ServiceAccount"), {"metadata": {"name": account}})
            self._create(CONFIG_MAP, {"metadata": {"name": DETECT_VERSION}, "data": detected})
            programs = content.module_util("kubernetes.pods.programs")
            for body in programs.config_maps(
                self._parsed_cluster, self._programs.values()
            ).values():
                self._create(CONFIG_MAP, body)
        with ThreadPoolExecutor(_WRITERS) as pool:
            list(pool.map(self._add_node, numbers))

    def osd_ids(self, node_number: int) -> range:
        return range(node_number * self.osds_per_node, (node_number + 1) * self.osds_per_node)

    def osd_deployment(self, osd: int) -> Object:
        """Return an OSD's Deployment as the module `ceph_kubernetes_daemon` writes it."""
        node = node_name(osd // self.osds_per_node)
        builder = content.module_util("kubernetes.desired").Daemons(
            cluster=self._parsed_cluster,
            fsid=FSID,
            node=node,
            conf={"osd": {"crush_location": f"root=default host={node}"}},
            programs=self._programs,
        )
        description = {
            "type": "osd",
            "id": str(osd),
            "record": "r1",
            "about": {"uuid": osd_uuid(osd), "path": _disk(osd)["by_id"], "device_class": "hdd"},
            "before_start": [{"argv": [_ACTIVATE, f"--id={osd}", f"--uuid={osd_uuid(osd)}"]}],
        }
        return _with_last_applied(builder.deployment(description))

    def _add_node(self, number: int) -> None:
        name, services = node_name(number), content.module_util("kubernetes.pods.services")
        (node,) = nodes.read([self.connection.create(NODE, _node(number))])
        helpers = (
            _with_last_applied(services.deployment(self._parsed_cluster, service, name, "r1"))
            for service in services.NAMES
        )
        for deployment in (*map(self.osd_deployment, self.osd_ids(number)), *helpers):
            self._create(DEPLOYMENT, deployment)
            pod = self._create(POD, _pod(deployment, name))
            self.connection.replace(POD, pod | {"status": _running(pod)}, subresource="status")
        disks = Disks(lambda: Api(self.connection, self.name), lambda: self.cluster, lambda: False)
        state = disk_notes.node_states([node], SPEC, {})[node.member.name]
        disks.cache_scan(
            node.member.name, state, {"devices": list(map(_disk, self.osd_ids(number)))}
        )

    def _create(self, kind: Kind, body: Object) -> Object:
        metadata = {**body["metadata"], "namespace": self.name}
        return self.connection.create(kind, {**body, "metadata": metadata})

    @cached_property
    def _parsed_cluster(self) -> Any:  # noqa: ANN401 - a class of the collection
        return content.module_util("kubernetes.cluster").parse(self.cluster)

    @cached_property
    def _programs(self) -> dict[str, str]:
        folder = content.root() / "roles" / "osd" / "files"
        return {
            _ACTIVATE: (folder / "ceph_osd_activate.py").read_text(),
            _GROW: (folder / "ceph_osd_grow.py").read_text(),
        }


def node_name(number: int) -> str:
    return f"store-{number:04}"


def osd_uuid(osd: int) -> str:
    return f"00000000-0000-4000-8000-{osd:012}"


def _with_last_applied(deployment: Object) -> Object:
    return dict(content.module_util("kubernetes.updates.drift").with_last_applied(deployment))


def _disk(osd: int) -> Object:
    return {
        "name": f"sd{osd}",
        "path": f"/dev/sd{osd}",
        "by_id": f"/dev/disk/by-id/wwn-0x{osd:016x}",
        "type": "disk",
        "size": 4 * 10**12,
        "osd": {"id": osd, "uuid": osd_uuid(osd), "fsid": FSID},
    }


def _node(number: int) -> Object:
    room = {"cpu": "64", "memory": "256Gi", "pods": "110"}
    return {
        "metadata": {
            "name": node_name(number),
            "labels": {"kubernetes.io/hostname": node_name(number)},
        },
        "status": {
            "addresses": [
                {"type": "InternalIP", "address": f"10.0.{number // 250}.{number % 250}"}
            ],
            "conditions": [{"type": "Ready", "status": "True"}],
            "capacity": room,
            "allocatable": room,
        },
    }


def _pod(deployment: Object, node: str) -> Object:
    template = json.loads(json.dumps(deployment["spec"]["template"]))
    return {
        "metadata": {**template["metadata"], "name": f"{deployment['metadata']['name']}-1"},
        "spec": {**template["spec"], "nodeName": node},
    }


def _running(pod: Object) -> Object:
    """Return the status of a pod whose init containers have ended, and whose containers run."""

    def statuses(field: str, state: Object) -> list[Object]:
        common = {"image": IMAGE, "imageID": f"{IMAGE}@sha256:{'0' * 64}", "restartCount": 0}
        return [
            {"name": container["name"], "ready": True, "state": state, **common}
            for container in pod["spec"][field]
        ]

    ended = {"exitCode": 0, "reason": "Completed", "startedAt": _STARTED, "finishedAt": _STARTED}
    return {
        **pod["status"],
        "phase": "Running",
        "conditions": [
            {"type": name, "status": "True", "lastTransitionTime": _STARTED}
            for name in ("Initialized", "Ready", "ContainersReady", "PodScheduled")
        ],
        "initContainerStatuses": statuses("initContainers", {"terminated": ended}),
        "containerStatuses": statuses("containers", {"running": {"startedAt": _STARTED}}),
    }
