"""Builds the Deployments of rbd-mirror and cephfs-mirror, as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import daemon_types, kube_objects
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

TYPES = ("rbd-mirror", "fs-mirror")


def deployment(cluster: Cluster, daemon: Mapping[str, Any], fsid: str) -> Object:
    """Return the Deployment of an rbd-mirror or cephfs-mirror daemon.

    All pods of the Deployment share one cephx key.

    The argument `cluster` must come from `Cluster.for_daemon(daemon)`. It then has the name and
    the pod settings of the daemon's custom resource, such as a CephRBDMirror.
    """
    kind, daemon_id = str(daemon["type"]), str(daemon["id"])
    keyring = daemon_types.by_name(kind).secret(daemon_id)
    mounted = kubernetes_pod.mounts(keyring)
    resources = kubernetes_pod.resources(cluster, kind)
    pod = {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(cluster, kind)),
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, kind),
        "serviceAccountName": "rook-ceph-default",
        "initContainers": [kubernetes_pod.chown_container(cluster, mounted, [], resources)],
        "containers": [
            {
                **kubernetes_pod.container(cluster, kind, mounted),
                "command": [daemon_types.by_name(kind).program],
                "args": _arguments(cluster, kind, daemon_id, fsid),
                "resources": resources,
            }
        ],
        "volumes": kubernetes_pod.volumes(cluster, keyring),
    }
    built = kubernetes_pod.deployment(
        cluster,
        kind,
        daemon_id,
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, kind, required=False),
        record=str(daemon.get("record") or ""),
    )
    built["spec"]["replicas"] = int((daemon.get("object") or {}).get("replicas") or 1)
    built["spec"]["strategy"] = {"type": "RollingUpdate"}
    # These pods have no probe. Without a minimum ready time, a pod that crashes at once would
    # replace a working pod.
    built["spec"]["minReadySeconds"] = 10
    return built


def _arguments(cluster: Cluster, kind: str, daemon_id: str, fsid: str) -> list[str]:
    return [
        f"--fsid={fsid}",
        f"--keyring={kubernetes_pod.KEYRING}",
        *kubernetes_pod.arguments(cluster),
        "--default-log-to-file=false",  # replicas on one node would write into the same file
        "--setuser=ceph",
        "--setgroup=ceph",
        "--foreground",
        f"--name={daemon_types.by_name(kind).entity(daemon_id)}",
    ]
