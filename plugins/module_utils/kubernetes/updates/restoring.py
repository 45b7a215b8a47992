"""Decides what can be repaired without giving a daemon another version of Ceph.

A daemon that waits for its turn in an upgrade must keep its pod template. The facts and the repair
both ask here, so that no repair is planned which would then not be made.

The functions in this file do no I/O.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from ..pods import pod as kubernetes_pod
from . import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = Mapping[str, Any]


def lost_replicas(deployment: Object) -> int:
    """Return the replicas that we last wrote if somebody has lowered them, or else 0.

    The result is also 0 if the pod template was edited, because new pods might run any image.
    """
    applied = kubernetes_drift.last_applied(deployment) or {}
    replicas = int((applied.get("spec") or {}).get("replicas") or 0)
    if deployment["spec"].get("replicas", 1) >= replicas:
        return 0
    edited = kubernetes_drift.edited_paths(deployment)
    return 0 if any(path.startswith(".spec.template") for path in edited) else replicas


def pods_fit_cluster(cluster: Cluster, kind: str, deployment: Object) -> bool:
    """Return whether the pods have all settings of the CephCluster, apart from its image.

    Only then do the Services that are built from it lead to ports on which the pods listen.
    """
    status = deployment.get("status") or {}
    if (status.get("replicas") or 0) != (status.get("updatedReplicas") or 0):
        return False  # pods with earlier settings are left
    annotations = deployment["metadata"].get("annotations") or {}
    applied_hash = str(annotations.get(kubernetes_cluster.SETTINGS) or "")
    return any(
        kubernetes_pod.settings_hash(_with_image(cluster, image), kind, applied_hash)
        == applied_hash
        for image in _applied_images(deployment)
    )


def _applied_images(deployment: Object) -> set[str]:
    """Return all images of the pod. An NFS server may have others besides that of Ceph."""
    pod = (kubernetes_drift.last_applied(deployment) or deployment)["spec"]["template"]["spec"]
    containers = (*(pod.get("initContainers") or ()), *(pod.get("containers") or ()))
    return {str(container.get("image") or "") for container in containers}


def _with_image(cluster: Cluster, image: str) -> Cluster:
    version = {**cluster.section("cephVersion"), "image": image}
    return replace(cluster, spec={**cluster.spec, "cephVersion": version})
