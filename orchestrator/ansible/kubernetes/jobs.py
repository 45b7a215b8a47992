"""Builds the Job whose pod gives access to a node's disks.

The Job has the same names and labels as in Rook. The pod only sleeps. Ansible runs its
tasks in the pod as it would on a host. Afterwards the Job is deleted.

This module does no I/O.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from orchestrator.ansible.kubernetes import mon_folders
from orchestrator.ansible.kubernetes.inventory import CONTAINER
from orchestrator.model import ownership
from orchestrator.shared import kube_names
from orchestrator.shared.well_known import HOSTNAME_LABEL, OSD_ENVIRONMENT


@dataclass(frozen=True, slots=True, kw_only=True)
class JobType:
    """Describes one type of Job, such as the Job that prepares OSDs.

    - `name_template`: the name of the Job, with `{}` in place of the node name
    - `manifest_key`: the name of the Job in sections of the manifest such as `resources`
    - `tolerations_from`: the Job also gets the tolerations of these daemon types
    - `searches_mon_data`: if True, the first container searches the node for mon data
    """

    name_template: str
    labels: Mapping[str, str]
    manifest_key: str
    tolerations_from: tuple[str, ...]
    searches_mon_data: bool = False


_MONS_AND_OSDS = ("all", "mon", "arbiter", "osd")
"""The keys of `spec.placement` that apply to mons and OSDs.

`arbiter` is the key for the tiebreaker mon of a stretch cluster.
"""

PREPARE = JobType(
    name_template="rook-ceph-osd-prepare-{}",
    labels={"app": "rook-ceph-osd-prepare"},
    manifest_key="prepareosd",
    tolerations_from=("all", "osd"),
)
MON_SEARCH = replace(PREPARE, tolerations_from=_MONS_AND_OSDS, searches_mon_data=True)
"""The Job that checks whether a node holds mon data from another cluster.

It runs before a new cluster is created, on each node that is chosen for a mon. After the check,
the Job's pod is reused to scan the node's disks.
"""

CLEANUP = JobType(
    name_template="cluster-cleanup-job-{}",
    labels={"app": "rook-ceph-cleanup", "rook-ceph-cleanup": "true"},
    manifest_key="cleanup",
    tolerations_from=_MONS_AND_OSDS,
)
LAST_SCAN = replace(PREPARE, tolerations_from=(*CLEANUP.tolerations_from, CLEANUP.manifest_key))
"""The Job that scans a node's disks before the cleanup Job runs.

It has all tolerations of the cleanup Job, because both Jobs must reach the same nodes.
"""

APPS = ",".join(job_type.labels["app"] for job_type in (PREPARE, CLEANUP))
DEADLINE_SECONDS = 1800
"""The time after which Kubernetes ends the Job's pod.

This removes the pod even if the operator was killed.
"""

OVERWRITE_SECONDS = 30 * 24 * 3600
"""The time limit for a pod that overwrites whole disks. On a large disk, one pass takes days."""

SLEEP_SCRIPT = (
    "install -d -o ceph -g ceph -m 0770 /run/ceph; "
    "chown ceph:ceph /var/log/ceph /var/lib/ceph/crash; "
    "trap 'exit 0' TERM; sleep {} & wait"
)
"""The pod's shell script: it creates the directories that Ceph needs, and then sleeps.

On a bare host, the Ceph packages create these directories.
"""


_DATA_VOLUME = "rook-data"  # the name of the volume for the node's dataDirHostPath

Object = dict[str, Any]


def job(cluster: Mapping[str, Any], node: str, job_type: JobType = PREPARE) -> Object:
    """Build a Job whose pod lets Ansible work on the disks of one node.

    `cluster` is the CephCluster object. The caller must add the operator's settings to it, under
    the key `operator`.
    """
    metadata = cluster["metadata"]
    spec = cluster.get("spec") or {}
    required_labels = {**job_type.labels, "rook_cluster": metadata["namespace"]}
    labels = {**_metadata_from_spec(spec, "labels", job_type), **required_labels}
    annotations = _metadata_from_spec(spec, "annotations", job_type)
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": kube_names.job_name(job_type.name_template, node),
            "namespace": metadata["namespace"],
            "labels": labels,
            "ownerReferences": [ownership.reference(metadata)] if "uid" in metadata else [],
        },
        "spec": {
            "backoffLimit": 0,
            "activeDeadlineSeconds": _deadline_seconds(spec, job_type),
            "ttlSecondsAfterFinished": 60,
            "template": {
                "metadata": {
                    "labels": labels,
                    **({"annotations": annotations} if annotations else {}),
                },
                "spec": {
                    **_pod(metadata, spec, job_type, privileged=_needs_privileges(cluster)),
                    "nodeSelector": {_hostname_label(cluster): node},
                },
            },
        },
    }


def _deadline_seconds(spec: Mapping[str, Any], job_type: JobType) -> int:
    sanitize = (spec.get("cleanupPolicy") or {}).get("sanitizeDisks") or {}
    overwrites = job_type is CLEANUP and sanitize.get("method") == "complete"
    return OVERWRITE_SECONDS if overwrites else DEADLINE_SECONDS


def _metadata_from_spec(spec: Mapping[str, Any], section: str, job_type: JobType) -> dict[str, str]:
    by_key = spec.get(section) or {}
    return {**(by_key.get("all") or {}), **(by_key.get(job_type.manifest_key) or {})}


def _hostname_label(cluster: Mapping[str, Any]) -> str:
    return str((cluster.get("operator") or {}).get("hostnameLabel") or HOSTNAME_LABEL)


def _needs_privileges(cluster: Mapping[str, Any]) -> bool:
    return bool((cluster.get("operator") or {}).get("privileged"))


def _pod(
    metadata: Mapping[str, Any], spec: Mapping[str, Any], job_type: JobType, *, privileged: bool
) -> Object:
    """Build the Job's pod spec. `privileged` only affects the init container.

    `metadata` and `spec` are those of the CephCluster. `mon_folders.PLACE` is the path in the
    containers at which the node's dataDirHostPath is mounted.
    """
    host_data_dir = data_dir(spec)
    cluster_dir = f"{host_data_dir}/{metadata['namespace']}"
    network = spec.get("network") or {}
    uses_host_network = network.get("provider") == "host" or bool(network.get("hostNetwork"))
    priority_classes = spec.get("priorityClassNames") or {}
    priority = priority_classes.get(job_type.manifest_key) or priority_classes.get("all")
    volumes = {  # the path in the container: (the volume's name, the path on the node)
        "/dev": ("devices", "/dev"),
        "/run/udev": ("udev", "/run/udev"),
        "/var/lib/ceph-orchestrator": ("records", f"{cluster_dir}/orchestrator"),
        "/var/log/ceph": ("rook-ceph-log", f"{cluster_dir}/log"),
        "/var/lib/ceph/crash": ("rook-ceph-crash", f"{cluster_dir}/crash"),
        mon_folders.PLACE: (_DATA_VOLUME, host_data_dir),
    }
    optional: Object = {}
    if priority:
        optional["priorityClassName"] = priority
    if uses_host_network:
        optional |= {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}
    if job_type.searches_mon_data:
        optional["initContainers"] = [_mon_search_container(spec, job_type, privileged=privileged)]
    return {
        "restartPolicy": "Never",
        "terminationGracePeriodSeconds": 5,
        "serviceAccountName": "rook-ceph-osd",
        "tolerations": tolerations(spec, job_type),
        **optional,
        "containers": [
            {
                "name": CONTAINER,
                **_image(spec),
                **({"envFrom": [OSD_ENVIRONMENT]} if job_type is not CLEANUP else {}),
                "command": ["sh", "-c", SLEEP_SCRIPT.format(_deadline_seconds(spec, job_type))],
                "securityContext": {"privileged": True, "runAsUser": 0},
                "resources": _resources(spec, job_type),
                "volumeMounts": [
                    {"name": volume, "mountPath": path} for path, (volume, _) in volumes.items()
                ],
            }
        ],
        "volumes": [
            {"name": volume, "hostPath": {"path": path, "type": "DirectoryOrCreate"}}
            for volume, path in volumes.values()
        ],
    }


def data_dir(spec: Mapping[str, Any]) -> str:
    """Return the directory on the nodes that holds the cluster's data (`dataDirHostPath`)."""
    return str(spec.get("dataDirHostPath") or "/var/lib/rook").rstrip("/")


def _image(spec: Mapping[str, Any]) -> Object:
    version = spec.get("cephVersion") or {}
    return {
        "image": str(version.get("image") or ""),
        "imagePullPolicy": version.get("imagePullPolicy") or "IfNotPresent",
    }


def _resources(spec: Mapping[str, Any], job_type: JobType) -> Object:
    return (spec.get("resources") or {}).get(job_type.manifest_key) or {}


def _mon_search_container(
    spec: Mapping[str, Any], job_type: JobType, *, privileged: bool
) -> Object:
    """Build the init container that searches the node for mon data, on a read-only mount."""
    return {
        "name": mon_folders.STEP,
        **_image(spec),
        "command": ["sh", "-c", mon_folders.SCRIPT],
        "securityContext": {"runAsUser": 0, **({"privileged": True} if privileged else {})},
        "resources": _resources(spec, job_type),
        "volumeMounts": [{"name": _DATA_VOLUME, "mountPath": mon_folders.PLACE, "readOnly": True}],
    }


def tolerations(spec: Mapping[str, Any], job_type: JobType) -> list[Object]:
    """Return the Job's tolerations.

    The Job must be able to run on the same nodes as the daemons it works on, such as OSDs.
    So it also gets their tolerations.
    """
    placement = spec.get("placement") or {}
    device_sets = (spec.get("storage") or {}).get("storageClassDeviceSets") or ()
    placements = (
        *(placement.get(kind) for kind in (*job_type.tolerations_from, job_type.manifest_key)),
        *(device_set.get("placement") for device_set in device_sets),
    )
    return [
        dict(toleration)
        for placement_of_type in placements
        for toleration in (placement_of_type or {}).get("tolerations") or ()
    ]
