"""Writes the Kubernetes objects that let Prometheus scrape an external cluster's mgrs.

- a Service without pods
- an Endpoints object with the mgr addresses from the manifest
- a ServiceMonitor, if its CRD is installed

Names and fields are the same as in Rook.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.model import ownership
from orchestrator.model.facts import Cluster
from orchestrator.model.spec import CephCluster
from orchestrator.shared import kube_objects
from orchestrator.stores.kubernetes.clusters import metadata, uid_of
from orchestrator.stores.kubernetes.connection import (
    SERVICE,
    SERVICE_MONITOR,
    Connection,
    Kind,
    Object,
)

ENDPOINTS = Kind("v1", "Endpoints")

SERVICE_NAME = "rook-ceph-mgr-external"
MONITOR_NAME = "rook-ceph-mgr"
PORT_NAME = "http-external-metrics"


@dataclass(frozen=True, slots=True)
class Metrics:
    """Manages the Service, Endpoints and ServiceMonitor for an external cluster's metrics.

    `raw` is the CephCluster object, which owns them.
    """

    connection: Connection
    raw: Mapping[str, Any]

    def ensure(self, cluster: CephCluster, ceph_state: Cluster) -> bool:
        """Create or update the Service, Endpoints and ServiceMonitor for the mgrs' metrics.

        They are deleted if the manifest disables metrics. Returns False if metrics are enabled but
        the ServiceMonitor CRD is not installed.
        """
        served = SERVICE_MONITOR in self.connection.served(SERVICE_MONITOR.api_version)
        monitoring = cluster.spec.monitoring
        wanted = monitoring.enabled and not monitoring.metrics_disabled
        has_endpoints = wanted and bool(monitoring.external_mgr_endpoints)
        self._ensure_object(SERVICE, service(cluster), present=wanted)
        mgr_endpoints = endpoints(cluster, ceph_state.mgr.address)
        self._ensure_object(ENDPOINTS, mgr_endpoints, present=has_endpoints)
        if served:
            self._ensure_object(SERVICE_MONITOR, service_monitor(cluster), present=wanted)
        return served or not wanted

    def _ensure_object(self, kind: Kind, body: Object, *, present: bool) -> None:
        """Create or update a Kubernetes object, or delete it if `present` is False.

        It is deleted only if this CephCluster owns it.
        """
        meta = metadata(self.raw)
        namespace, name = str(meta["namespace"]), body["metadata"]["name"]
        body["metadata"]["ownerReferences"] = [ownership.reference(meta)]
        live = self.connection.get(kind, namespace, name)
        if not present:
            if live and is_ours(live, uid_of(self.raw)):
                self.connection.delete(kind, namespace, name)
        elif live is None:
            full_body = {"apiVersion": kind.api_version, "kind": kind.name, **body}
            full_body["metadata"]["namespace"] = namespace
            self.connection.create(kind, full_body)
        elif not has_wanted_values(live, body):
            self.connection.patch(kind, namespace, name, body)


def is_ours(live: Mapping[str, Any], uid: str) -> bool:
    owners = metadata(live).get("ownerReferences") or ()
    return any(owner.get("uid") == uid for owner in owners)


def has_wanted_values(live: Any, wanted: Any) -> bool:  # noqa: ANN401 - JSON
    """Return whether the existing object has all the desired values. It may have more fields."""
    if isinstance(wanted, Mapping):
        fields = live if isinstance(live, Mapping) else {}
        return all(has_wanted_values(fields.get(key), value) for key, value in wanted.items())
    if isinstance(wanted, list):
        has_same_length = isinstance(live, list) and len(live) == len(wanted)
        return has_same_length and all(
            has_wanted_values(live_item, wanted_item)
            for live_item, wanted_item in zip(live, wanted, strict=True)
        )
    return bool(live == wanted)


def _labels(cluster: CephCluster) -> dict[str, str]:
    return {"app": MONITOR_NAME, "rook_cluster": cluster.key.namespace}


def service(cluster: CephCluster) -> Object:
    """Make the Service. It has no selector, so that Kubernetes doesn't overwrite our Endpoints."""
    port = cluster.spec.monitoring.external_mgr_prometheus_port
    service_port = {"name": PORT_NAME, "port": port, "targetPort": port, "protocol": "TCP"}
    return {
        "metadata": {"name": SERVICE_NAME, "labels": _labels(cluster)},
        "spec": {"type": "ClusterIP", "ports": [service_port]},
    }


def endpoints(cluster: CephCluster, active_mgr_ip: str) -> Object:
    """Make the Endpoints from the addresses in the manifest. The active mgr comes first.

    If the manifest does not list the active mgr, its address replaces the first one.
    """
    monitoring = cluster.spec.monitoring
    listed = list(monitoring.external_mgr_endpoints)
    ips = [endpoint.ip for endpoint in listed]
    if listed and active_mgr_ip and active_mgr_ip not in ips:
        listed[0] = listed[0].model_copy(update={"ip": active_mgr_ip})
    elif active_mgr_ip in ips:
        active_index = ips.index(active_mgr_ip)
        listed = [listed[active_index], *listed[:active_index], *listed[active_index + 1 :]]
    addresses = [endpoint.model_dump(by_alias=True, exclude_defaults=True) for endpoint in listed]
    port = {"name": PORT_NAME, "port": monitoring.external_mgr_prometheus_port, "protocol": "TCP"}
    return {
        "metadata": {"name": SERVICE_NAME, "labels": _labels(cluster)},
        "subsets": [{"addresses": addresses, "ports": [port]}],
    }


def service_monitor(cluster: CephCluster) -> Object:
    """Build the ServiceMonitor. It is named rook-ceph-mgr, as for a managed cluster."""
    user_labels = dict(cluster.spec.labels.get("monitoring") or {})
    interval = cluster.spec.monitoring.interval
    endpoint = kube_objects.metrics_endpoint(
        cluster.key.namespace, PORT_NAME, interval, user_labels
    )
    labels = {"rook_cluster": cluster.key.namespace, "team": "rook", **user_labels}
    return {
        "metadata": {"name": MONITOR_NAME, "labels": labels},
        "spec": {
            "namespaceSelector": {"matchNames": [cluster.key.namespace]},
            "selector": {"matchLabels": _labels(cluster)},
            "endpoints": [endpoint],
        },
    }
