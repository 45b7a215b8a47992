"""Builds the Deployment of Ceph's COSI driver, as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import kube_objects
from .. import cluster as kubernetes_cluster
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

KIND, COMPONENT = "CephCOSIDriver", "ceph-cosi-driver"
_SIDECAR = "objectstorage-provisioner-sidecar"


def objects(cluster: Cluster, workload: Mapping[str, Any]) -> list[Object]:
    """Return a list with the driver's Deployment.

    `workload` has its `name`, its images in `settings`, and a hash of the settings in `record`.
    """
    # A copy of `cluster` with the name, uid and pod settings of the CephCOSIDriver.
    owner = cluster.for_daemon({**workload, "type": "cosi"})
    labels = {
        "app": owner.name,
        "rook_cluster": owner.namespace,
        **{f"app.kubernetes.io/{name}": COMPONENT for name in ("name", "component", "part-of")},
    }
    annotations = {kubernetes_cluster.RECORD: workload["record"]}
    deployment = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": owner.metadata(workload["name"], labels, annotations),
        "spec": {
            "replicas": 1,
            "revisionHistoryLimit": cluster.revisions,
            "minReadySeconds": 30,
            "strategy": {"type": "Recreate"},
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"name": COMPONENT, "labels": labels},
                "spec": _pod(owner, workload["settings"]),
            },
        },
    }
    return [deployment]


def _pod(owner: Cluster, settings: Mapping[str, Any]) -> Object:
    driver = _container(COMPONENT, settings["image"], "--driver-prefix=rook-ceph")
    return {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(owner, "cosi")),
        "serviceAccountName": "objectstorage-provisioner",
        "containers": [
            {**driver, "resources": dict(owner.section("resources", "cosi"))},
            _container(_SIDECAR, settings["sidecar_image"], "--v=5"),
        ],
        "volumes": [{"name": "socket", "emptyDir": {}}],
    }


def _container(name: str, image: str, argument: str) -> Object:
    namespace = {"fieldRef": {"fieldPath": "metadata.namespace"}}
    return {
        "name": name,
        "image": image,
        "args": [argument],
        "env": [{"name": "POD_NAMESPACE", "valueFrom": namespace}],
        "volumeMounts": [{"name": "socket", "mountPath": "/var/lib/cosi"}],
    }
