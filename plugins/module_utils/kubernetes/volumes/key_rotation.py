"""Builds the CronJob that rotates the key of an encrypted OSD, with Rook's name and labels.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from ..pods import pod as kubernetes_pod
from ..pods import scheduling as kubernetes_scheduling
from . import osd_encryption as kubernetes_osd_encryption
from . import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

APP = "rook-ceph-osd-key-rotation"
_MANIFEST_KEY = "keyrotation"  # selects these pods in `spec.labels` and `spec.annotations`
_ATTEMPTS = 3
_DEADLINE_SECONDS = 3600
"""The time limit of a Job that rotates an OSD's encryption key.

If the OSD is down, the Job could wait forever, and the next Job could never start.
"""


def cron_job(
    cluster: Cluster,
    request: Mapping[str, Any],
    claim: Mapping[str, Any],
    version: str,
    program: str,
) -> Object:
    """Return the key rotation CronJob for the OSD on a data PVC. The PVC owns the CronJob.

    - `request`: the OSD's `id` and `volumes`, and the CronJob's settings. Its `record` is a hash of
      these settings, which is stored in an annotation to detect changes.
    - `claim`: the data PVC
    - `version`: the `apiVersion` of CronJobs
    - `program`: the source of the Python script that rotates the key
    """
    labels = {
        **kubernetes_cluster.labels_or_annotations(cluster, "labels", _MANIFEST_KEY),
        "app": APP,
        "rook_cluster": cluster.namespace,
        kubernetes_volume_claims.OF_OSD: claim["metadata"]["name"],
    }
    pod_annotations = kubernetes_cluster.labels_or_annotations(
        cluster, "annotations", _MANIFEST_KEY
    )
    record_annotation = {kubernetes_cluster.RECORD: request["record"]}
    metadata = cluster.metadata(f"{APP}-{request['id']}", labels, record_annotation)
    pod = {
        "metadata": {"labels": labels, "annotations": pod_annotations},
        "spec": _pod(cluster, request, program),
    }
    limits = {"backoffLimit": _ATTEMPTS - 1, "activeDeadlineSeconds": _DEADLINE_SECONDS}
    return {
        "apiVersion": version,
        "kind": kubernetes_cluster.CRON_JOB,
        "metadata": {
            **metadata,
            "ownerReferences": [kubernetes_volume_claims.owner_reference(claim)],
        },
        "spec": {
            "schedule": request["schedule"],
            "concurrencyPolicy": "Forbid",
            "successfulJobsHistoryLimit": 1,
            "jobTemplate": {"metadata": {"labels": labels}, "spec": {**limits, "template": pod}},
        },
    }


def _pod(cluster: Cluster, request: Mapping[str, Any], program: str) -> Object:
    """Return the pod spec of the key rotation Job.

    The pod runs on the same node as the OSD. It uses the device nodes in the OSD's folder.
    """
    data_claim_name = request["volumes"]["data"]
    folder_mount = {"name": "bridge", "mountPath": "/var/lib/ceph/osd"}
    host_folder = f"{cluster.namespace_dir}/{data_claim_name}/ceph-{request['id']}"
    osd_selector = {"matchLabels": kubernetes_cluster.selector(cluster, "osd", str(request["id"]))}
    on_node_of_osd = [{"labelSelector": osd_selector, "topologyKey": cluster.hostname_label}]
    container = kubernetes_osd_encryption.container(
        cluster, "rotate", request, folder_mount, program
    )
    return {
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, "osd"),
        "affinity": {
            "podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": on_node_of_osd}
        },
        "tolerations": request["tolerations"],
        "restartPolicy": "Never",
        "serviceAccountName": "rook-ceph-osd",
        "containers": [{**container, "resources": kubernetes_osd_encryption.FOR_PROGRAM}],
        "volumes": [
            kubernetes_pod.host_path(folder_mount["name"], host_folder, "Directory"),
            kubernetes_osd_encryption.account_volume(),
        ],
    }


def report(live: Mapping[str, Any], jobs: Sequence[Mapping[str, Any]]) -> Object:
    """Report the state of a key rotation CronJob.

    `live` is the CronJob as the API server has it. If the most recent finished Job has failed, the
    field `failed_job` has that Job's name.
    """
    finished_jobs = []
    for job in jobs:
        metadata = job["metadata"]
        owners = metadata.get("ownerReferences") or ()
        if not any(owner["uid"] == live["metadata"]["uid"] for owner in owners):
            continue
        for condition in (job.get("status") or {}).get("conditions") or ():
            outcome = condition["type"]
            if outcome in ("Complete", "Failed") and condition["status"] == "True":
                finished_jobs.append((metadata["creationTimestamp"], outcome, metadata["name"]))
    __, newest_outcome, newest_job = max(finished_jobs, default=("", "", ""))
    return {
        "name": live["metadata"]["name"],
        "record": kubernetes_cluster.record(live),
        "failed_job": newest_job if newest_outcome == "Failed" else "",
    }
