"""Builds the ServiceMonitors that let Prometheus scrape a cluster's metrics, as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..shared import kube_objects
from . import cluster as kubernetes_cluster
from . import report as kubernetes_report
from .pods import services as kubernetes_services
from .updates import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from .cluster import Cluster

    Object = dict[str, Any]

NAME = "monitors"
KIND = "ServiceMonitor"
VERSION = "monitoring.coreos.com/v1"
PLURAL = "servicemonitors"
MGR = kubernetes_cluster.app("mgr")
EXPORTER = kubernetes_services.APPS["exporter"]
PORTS = {MGR: "http-metrics", EXPORTER: kubernetes_services.PORT_NAME}
"""Maps each Service to the name of its metrics port."""


def monitors(cluster: Cluster, record: str = "") -> list[Object]:
    """Return one ServiceMonitor for the mgrs and one for the metrics exporters.

    `record` is the hash of the applied settings. Its annotation marks an object as ours.
    """
    return [_monitor(cluster, name, port, record) for name, port in PORTS.items()]


def _monitor(cluster: Cluster, name: str, port: str, record: str) -> Object:
    user_labels = cluster.section("labels").get("monitoring") or {}
    interval = cluster.section("monitoring").get("interval")
    endpoint = kube_objects.metrics_endpoint(cluster.namespace, port, interval, user_labels)
    labels = {"app": name, "rook_cluster": cluster.namespace}
    return {
        "apiVersion": VERSION,
        "kind": KIND,
        "metadata": cluster.metadata(
            name, {"team": "rook", **user_labels}, {kubernetes_cluster.RECORD: record}
        ),
        "spec": {
            "namespaceSelector": {"matchNames": [cluster.namespace]},
            "selector": {"matchLabels": labels},
            "endpoints": [endpoint],
        },
    }


def report_state(cluster: Cluster, live: Sequence[Mapping[str, Any]] | None) -> Object:
    """Report the state of the ServiceMonitors.

    `live` lists the existing ServiceMonitors. It is None if the ServiceMonitor CRD is not
    installed in Kubernetes.
    """
    existing = {monitor["metadata"]["name"]: monitor for monitor in live or ()}
    mgr_monitor = existing.get(MGR)
    record = kubernetes_cluster.record(mgr_monitor)
    drifted = _drift_messages(cluster, existing, record) if record else []
    return kubernetes_report.service_facts(NAME, mgr_monitor, drifted, installed=live is not None)


def _drift_messages(
    cluster: Cluster, existing: Mapping[str, Mapping[str, Any]], record: str
) -> list[str]:
    """List the ServiceMonitors that are missing or do not match the manifest."""
    messages = []
    for wanted in monitors(cluster, record):
        name = wanted["metadata"]["name"]
        live = existing.get(name)
        if live is None:
            messages.append(f"{KIND} {name}: missing")
        elif kubernetes_cluster.has_do_not_reconcile(live):
            continue
        elif differing := kubernetes_drift.paths_to_update(live, wanted):
            messages.append(f"{KIND} {name} differs: {kubernetes_drift.summarize_paths(differing)}")
    return messages
