"""Builds the Job that creates an OSD on the PVCs of a device set.

The Job has the same name and labels as in Rook. Kubernetes chooses the node. The pod sees only
the volumes of these PVCs. The pod is privileged only if it must encrypt the volumes.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import kube_names
from ...shared.well_known import OSD_ENVIRONMENT
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from ..pods import osd as kubernetes_osd
from ..pods import pod as kubernetes_pod
from ..pods import scheduling as kubernetes_scheduling
from . import osd_encryption as kubernetes_osd_encryption
from . import osd_on_claims as kubernetes_osd_on_claims
from . import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

APP = "rook-ceph-osd-prepare"
RETRY_SECONDS = 300
"""Kubernetes deletes a finished Job after this time. A failed Job is then created again."""

_MANIFEST_KEY = "prepareosd"
"""The key for this Job in the CephCluster's labels, annotations, resources and priority classes."""


def name(claim: str) -> str:
    return kube_names.job_name(f"{APP}-{{}}", claim)


def job(
    cluster: Cluster, request: Mapping[str, Any], claim: Mapping[str, Any], fsid: str, program: str
) -> Object:
    """Return the Job that creates an OSD on the given data PVC.

    The PVC owns the Job. The uid of the PVC becomes the uuid of the OSD. `program` is the source of
    the script to run. `request` describes the OSD:

    - `volumes`: the name of each of its PVCs, by the PVC's role, such as `data`
    - `record`: a hash of its settings, which is stored in an annotation
    - `key_store`: where the Job stores the encryption key; empty if the OSD is not encrypted
    - `succession`: only if it replaces a destroyed OSD. It has that OSD's `id` and the `program`
      that takes the id. On the same PVCs, it also has the old `wiped_uuid` and the new `uuid`.
    """
    succession = request.get("succession") or {}
    claim_name = claim["metadata"]["name"]
    uuid = succession.get("uuid") or claim["metadata"]["uid"]
    labels = {
        **kubernetes_cluster.labels_or_annotations(cluster, "labels", _MANIFEST_KEY),
        "app": APP,
        "rook_cluster": cluster.namespace,
        kubernetes_volume_claims.OF_OSD: claim_name,
        kubernetes_volume_claims.SET: request["device_set"],
    }
    pod_annotations = kubernetes_cluster.labels_or_annotations(
        cluster, "annotations", _MANIFEST_KEY
    )
    annotations = {kubernetes_cluster.RECORD: request["record"]}
    annotations |= kubernetes_osd_encryption.annotation(request)
    metadata = cluster.metadata(name(claim_name), labels, annotations)
    osd_arguments = [
        f"--fsid={fsid}",
        f"--uuid={uuid}",
        f"--device-class={request['device_class']}",
    ]
    pod = _pod(cluster, request, program, osd_arguments)
    first_steps = [_succession_container(pod, succession)] if succession else []
    if request.get("key_store"):
        pod = _with_encryption(cluster, pod, request, program, osd_arguments)
    if first_steps:
        pod["initContainers"] = [*first_steps, *pod.get("initContainers", ())]
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            **metadata,
            "ownerReferences": [kubernetes_volume_claims.owner_reference(claim)],
        },
        "spec": {
            "backoffLimit": 0,
            "ttlSecondsAfterFinished": RETRY_SECONDS,
            "template": {
                "metadata": {"labels": labels, "annotations": pod_annotations},
                "spec": pod,
            },
        },
    }


def _pod(
    cluster: Cluster, request: Mapping[str, Any], program: str, osd_arguments: list[str]
) -> Object:
    admin_keyring_secret = kubernetes_identity.ADMIN_KEYRING
    claims = request["volumes"]
    conf_mount = kubernetes_pod.mounts()[0]
    conf_volume = kubernetes_pod.volumes(cluster)[0]
    mounts = [conf_mount, kubernetes_osd.admin_mount()]
    container = {
        **kubernetes_pod.container(cluster, "provision", mounts),
        "envFrom": [OSD_ENVIRONMENT],
        "command": ["python3", "-c", program],
        "args": [*osd_arguments, *(f"--{role}=/{claim}" for role, claim in sorted(claims.items()))],
        "volumeDevices": kubernetes_volume_claims.devices(claims),
        "resources": kubernetes_pod.resources(cluster, _MANIFEST_KEY) or request["resources"],
        "terminationMessagePolicy": "FallbackToLogsOnError",
    }
    return {
        **request["scheduling"],
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, _MANIFEST_KEY),
        "restartPolicy": "Never",
        "serviceAccountName": "rook-ceph-osd",
        "containers": [container],
        "volumes": [
            conf_volume,
            {"name": admin_keyring_secret, "secret": {"secretName": admin_keyring_secret}},
            *map(kubernetes_volume_claims.volume, sorted(claims.values())),
        ],
    }


def _succession_container(pod: Object, succession: Mapping[str, Any]) -> Object:
    """Return the init container that wipes the destroyed OSD, and gives its id to the new one."""
    (provision,) = pod["containers"]
    old_osd = [f"--id={succession['id']}", f"--wiped-uuid={succession.get('wiped_uuid', '')}"]
    return {
        **provision,
        "name": "succeed-destroyed-osd",
        "command": ["python3", "-c", succession["program"]],
        "args": [*provision["args"], *old_osd],
    }


def _with_encryption(
    cluster: Cluster,
    pod: Object,
    request: Mapping[str, Any],
    program: str,
    osd_arguments: list[str],
) -> Object:
    """Return the Job's pod spec, changed so that it creates an encrypted OSD.

    Encryption needs a privileged container. But `volumeDevices` does not always work in a
    privileged container. So an init container copies the device nodes into a shared folder.
    """
    (unencrypted_container,) = pod["containers"]
    folder = {"name": "bridge", "mountPath": "/mnt"}
    device_copier = kubernetes_osd_on_claims.device_mapper(cluster, request, folder)
    encrypting = kubernetes_osd_encryption.container(cluster, "prepare", request, folder, program)
    container = {
        **encrypting,
        **{field: unencrypted_container[field] for field in ("name", "envFrom", "resources")},
        "args": [*osd_arguments, *encrypting["args"]],
        "volumeMounts": [*unencrypted_container["volumeMounts"], *encrypting["volumeMounts"]],
    }
    folder_volume = {"name": folder["name"], "emptyDir": {"medium": "Memory"}}
    return {
        **pod,
        "initContainers": [
            {
                **device_copier,
                "volumeMounts": [folder],
                "resources": unencrypted_container["resources"],
            }
        ],
        "containers": [container],
        "volumes": [*pod["volumes"], folder_volume, kubernetes_osd_encryption.account_volume()],
    }
