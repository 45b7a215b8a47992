"""Builds the CronJob that removes old crash reports, as in Rook.

The functions in this file do no I/O. `record` is the hash of the settings that we applied; an
annotation of the CronJob stores it. `_SECTION` is the key under which the CephCluster's `labels`,
`annotations`, `resources` and priority classes have the crash collector's settings.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from .. import report as kubernetes_report
from ..updates import drift as kubernetes_drift
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling
from . import services as kubernetes_services

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

NAME = "pruner"
OBJECT = "rook-ceph-crashcollector-pruner"

_USER = kubernetes_services.USERS[kubernetes_services.CRASH]
_SECTION = kubernetes_services.SECTIONS[kubernetes_services.CRASH]
_MIDNIGHT = "0 0 * * *"
_LATE_SECONDS = 60
"""A Job that cannot start within this time is skipped. The next Job does its work."""


def cron_job(cluster: Cluster, version: str, record: str = "") -> Object:
    """Return the CronJob that removes old crash reports. `version` is the API version to use."""
    user_labels = kubernetes_cluster.labels_or_annotations(cluster, "labels", _SECTION)
    labels = {**user_labels, "app": OBJECT, "rook_cluster": cluster.namespace}
    user_annotations = kubernetes_cluster.labels_or_annotations(cluster, "annotations", _SECTION)
    pod_metadata = {
        "labels": labels,
        **({"annotations": user_annotations} if user_annotations else {}),
    }
    annotations = {**user_annotations, kubernetes_cluster.RECORD: record}
    return {
        "apiVersion": version,
        "kind": kubernetes_cluster.CRON_JOB,
        "metadata": cluster.metadata(OBJECT, labels, annotations),
        "spec": {
            "schedule": _MIDNIGHT,
            "startingDeadlineSeconds": _LATE_SECONDS,
            "jobTemplate": {
                "spec": {"template": {"metadata": pod_metadata, "spec": _pod(cluster)}}
            },
        },
    }


def _pod(cluster: Cluster) -> Object:
    """Return the CronJob's pod spec. The pod only talks to Ceph, so it has no hostPath volumes."""
    keyring = kubernetes_identity.keyring_name(_USER)
    volumes = [
        volume for volume in kubernetes_pod.volumes(cluster, keyring) if "hostPath" not in volume
    ]
    names = {volume["name"] for volume in volumes}
    mounted = [mount for mount in kubernetes_pod.mounts(keyring) if mount["name"] in names]
    return {
        "restartPolicy": "Never",
        **kubernetes_services.tolerations(cluster, kubernetes_services.CRASH),
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, _SECTION),
        "serviceAccountName": "rook-ceph-default",
        "containers": [_container(cluster, mounted)],
        "volumes": volumes,
    }


def _container(cluster: Cluster, volume_mounts: list[Object]) -> Object:
    built = kubernetes_pod.container(cluster, "ceph-crash-pruner", volume_mounts)
    arguments = f"-m $(ROOK_CEPH_MON_HOST) -k {kubernetes_pod.KEYRING}"
    days = int(cluster.section("crashCollector").get("daysToRetain") or 0)
    return {
        **built,
        "env": [*built["env"], {"name": "CEPH_ARGS", "value": arguments}],
        "command": ["ceph", "-n", _USER, "crash", "prune"],
        "args": [str(days)],
        "resources": kubernetes_pod.resources(cluster, _SECTION),
    }


def report_state(cluster: Cluster, live: Mapping[str, Any] | None) -> Object:
    """Report the state of the CronJob. `live` is the existing CronJob."""
    record = kubernetes_cluster.record(live)
    do_not_reconcile = kubernetes_cluster.has_do_not_reconcile(live)
    drifted = (
        _drift_messages(cluster, live, record) if live and record and not do_not_reconcile else []
    )
    return kubernetes_report.service_facts(NAME, live, drifted)


def _drift_messages(cluster: Cluster, live: Mapping[str, Any], record: str) -> list[str]:
    """Report how the existing CronJob differs from the manifest. Return [] if it matches."""
    differing = kubernetes_drift.paths_to_update(
        live, cron_job(cluster, str(live["apiVersion"]), record)
    )
    if not differing:
        return []
    paths = kubernetes_drift.summarize_paths(differing)
    return [f"{kubernetes_cluster.CRON_JOB} {OBJECT} differs: {paths}"]
