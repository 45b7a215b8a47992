"""Builds the Deployment of an MDS, as in Rook. Kubernetes chooses its node.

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

_DATA_VOLUME = "ceph-daemon-data"


def deployment(cluster: Cluster, daemon: Mapping[str, Any], fsid: str) -> Object:
    """Return the Deployment of an MDS.

    The MDS daemons of a filesystem prefer different nodes, so that a standby survives a node
    failure.

    The argument `cluster` must come from `Cluster.for_daemon(daemon)`. It then has the name and
    the pod settings of the CephFilesystem.
    """
    mds_id = str(daemon["id"])
    keyring = daemon_types.by_name("mds").secret(mds_id)
    data_dir = f"/var/lib/ceph/mds/ceph-{mds_id}"
    volume_mounts = [*kubernetes_pod.mounts(keyring), {"name": _DATA_VOLUME, "mountPath": data_dir}]
    resources = kubernetes_pod.resources(cluster, "mds")
    pod = {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(cluster, "mds")),
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, "mds"),
        "serviceAccountName": "rook-ceph-default",
        "initContainers": [
            kubernetes_pod.chown_container(cluster, volume_mounts, [data_dir], resources)
        ],
        "containers": [
            _container(cluster, mds_id, fsid, volume_mounts),
            *kubernetes_pod.log_collector(cluster, "mds", mds_id, volume_mounts),
        ],
        "volumes": [
            *kubernetes_pod.volumes(cluster, keyring),
            {"name": _DATA_VOLUME, "emptyDir": {}},
        ],
    }
    return kubernetes_pod.deployment(
        cluster,
        "mds",
        mds_id,
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, "mds", required=False),
        record=str(daemon.get("record") or ""),
    )


def _container(cluster: Cluster, mds_id: str, fsid: str, volume_mounts: list[Object]) -> Object:
    address = [] if cluster.host_network else ["--public-addr=$(ROOK_POD_IP)"]
    return {
        **kubernetes_pod.container(cluster, "mds", volume_mounts),
        "command": ["ceph-mds"],
        "args": [
            f"--fsid={fsid}",
            f"--keyring={kubernetes_pod.KEYRING}",
            *kubernetes_pod.arguments(cluster),
            f"--id={mds_id}",
            "--setuser=ceph",
            "--setgroup=ceph",
            "--foreground",
            *address,
        ],
        "resources": kubernetes_pod.resources(cluster, "mds"),
        **kubernetes_pod.probes(cluster, "mds", mds_id),
    }
