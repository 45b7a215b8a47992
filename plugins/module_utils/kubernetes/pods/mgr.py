"""Builds the Deployment of a mgr, as in Rook, and the Services that route to the active mgr.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import daemon_types, kube_objects, stored
from .. import cluster as kubernetes_cluster
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

# Port numbers.
METRICS = 9283
DAEMON = 6800
SECURE_DASHBOARD = 8443
PLAIN_DASHBOARD = 7000
_FIRST_UNPRIVILEGED_PORT = 1024
_MGRS_FOR_A_STANDBY = 2
_DATA_VOLUME = "ceph-daemon-data"
DASHBOARD_SERVICE = "rook-ceph-mgr-dashboard"
METRICS_SERVICE = "rook-ceph-mgr"


def keyring_secret_name(mgr: str) -> str:
    return daemon_types.by_name("mgr").secret(mgr)


def deployment(
    cluster: Cluster, daemon: Mapping[str, Any], fsid: str, node: str, sidecar_source: str = ""
) -> Object:
    """Return the Deployment of a mgr.

    `sidecar_source` is the source code of the sidecar that labels the active mgr's pod.
    The pod is not pinned to `node`, because a mgr stores no data on its node. That name only goes
    into an annotation.

    `daemon["record"]` is the hash of the mgr's configuration. `cluster.section("mgr")` is
    `spec.mgr` of the CephCluster.
    """
    mgr = str(daemon["id"])
    data_dir = f"/var/lib/ceph/mgr/ceph-{mgr}"
    volume_mounts = [
        *kubernetes_pod.mounts(keyring_secret_name(mgr)),
        {"name": _DATA_VOLUME, "mountPath": data_dir},
    ]
    has_standby = cluster.count("mgr", 1) >= _MGRS_FOR_A_STANDBY
    host_network = cluster.section("mgr").get("hostNetwork")
    sidecars = []
    if has_standby and sidecar_source:
        sidecars.append(_watch_active_sidecar(cluster, mgr, fsid, volume_mounts, sidecar_source))
    pod: Object = {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(cluster, "mgr")),
        **kubernetes_pod.network(cluster, host_network),
        **kubernetes_scheduling.priority(cluster, "mgr"),
        "serviceAccountName": "rook-ceph-mgr",
        "initContainers": [
            kubernetes_pod.chown_container(
                cluster, volume_mounts, [data_dir], kubernetes_pod.resources(cluster, "mgr")
            )
        ],
        "containers": [
            _container(cluster, mgr, fsid, volume_mounts),
            *sidecars,
            *kubernetes_pod.log_collector(cluster, "mgr", mgr, volume_mounts),
        ],
        "volumes": [
            *kubernetes_pod.volumes(cluster, keyring_secret_name(mgr)),
            {"name": _DATA_VOLUME, "emptyDir": {}},
        ],
    }
    if cluster.operator.get("mgrModule"):
        _add_orch_module(cluster, pod)
    one_per_node = not cluster.section("mgr").get("allowMultiplePerNode")
    built = kubernetes_pod.deployment(
        cluster,
        "mgr",
        mgr,
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, "mgr", required=one_per_node),
        record=str(daemon.get("record") or ""),
        annotations={kubernetes_cluster.HOST: node},
        pod_annotations=_prometheus_annotations(cluster),
    )
    # Each pod starts with this label. The sidecar `watch-active` corrects it on the active mgr.
    role = {"mgr_role": "standby" if has_standby else "active"}
    built["spec"]["template"]["metadata"]["labels"].update(role)
    return built


_WRITE_MODULE = (
    'printf %s "$2" >"$1/module.py" && echo "from .module import Module" >"$1/__init__.py"'
)


def _add_orch_module(cluster: Cluster, pod: Object) -> None:
    """Give the mgr our module for `ceph orch`. An init container writes it among Ceph's modules."""
    folder = stored.ORCH_MODULE_FOLDER
    mount = {"name": "orch-module", "mountPath": folder}
    writer = {
        **kubernetes_pod.container(cluster, "write-orch-module", [mount]),
        "command": ["sh", "-c", _WRITE_MODULE, "sh", folder, cluster.operator["mgrModule"]],
        "resources": kubernetes_pod.resources(cluster, "mgr"),
    }
    pod["initContainers"].append(writer)
    pod["containers"][0]["volumeMounts"].append({**mount, "readOnly": True})
    # The dashboard's page on buckets calls radosgw-admin, which must find the mons.
    pod["containers"][0]["env"].append({"name": "CEPH_ARGS", "value": "-m $(ROOK_CEPH_MON_HOST)"})
    pod["volumes"].append({"name": mount["name"], "emptyDir": {}})


def _prometheus_annotations(cluster: Cluster) -> dict[str, str]:
    """Return the annotations that tell Prometheus to scrape the mgr.

    Return {} if the user has set any annotations for mgrs in the manifest.
    """
    if kubernetes_cluster.labels_or_annotations(cluster, "annotations", "mgr"):
        return {}
    return {"prometheus.io/scrape": "true", "prometheus.io/port": str(METRICS)}


def _container(cluster: Cluster, mgr: str, fsid: str, volume_mounts: list[Object]) -> Object:
    # The port of the metrics is always the default here, because another would replace the pod.
    ports = [("mgr", DAEMON), ("http-metrics", METRICS), ("dashboard", dashboard_port(cluster))]
    return {
        **kubernetes_pod.container(cluster, "mgr", volume_mounts),
        "command": ["ceph-mgr"],
        "args": [
            f"--fsid={fsid}",
            f"--keyring={kubernetes_pod.KEYRING}",
            *kubernetes_pod.arguments(cluster),
            f"--id={mgr}",
            "--setuser=ceph",
            "--setgroup=ceph",
            "--client-mount-uid=0",
            "--client-mount-gid=0",
            "--foreground",
        ],
        "ports": [{"name": name, "containerPort": port, "protocol": "TCP"} for name, port in ports],
        "resources": kubernetes_pod.resources(cluster, "mgr"),
        **kubernetes_pod.probes(cluster, "mgr", mgr),
    }


def _watch_active_sidecar(
    cluster: Cluster, mgr: str, fsid: str, volume_mounts: list[Object], program: str
) -> Object:
    return {
        **kubernetes_pod.container(cluster, "watch-active", volume_mounts),
        "command": ["python3", "-c", program],
        "args": [f"--id={mgr}", f"--fsid={fsid}", f"--keyring={kubernetes_pod.KEYRING}"],
        "resources": kubernetes_pod.resources(cluster, "mgr-sidecar"),
    }


def dashboard_port(cluster: Cluster) -> int:
    """Return the port on which the dashboard listens in its pod.

    If the manifest sets port 1024 or higher, return that port. Otherwise, return the default
    port. For example, with the privileged port 443 in the manifest, the Service listens on 443
    and forwards to the default port.
    """
    dashboard = cluster.section("dashboard")
    default = SECURE_DASHBOARD if dashboard.get("ssl") else PLAIN_DASHBOARD
    port = int(dashboard.get("port") or 0)
    return port if port >= _FIRST_UNPRIVILEGED_PORT else default


def metrics_service(cluster: Cluster, target: int) -> Object:
    """Return the Service for the metrics. Its clients keep their port if the mgrs get another."""
    return _service(cluster, METRICS_SERVICE, "http-metrics", METRICS, target)


def services(cluster: Cluster, metrics_port: int = METRICS) -> list[Object]:
    """Return the Services for the mgr's metrics and, if it is enabled, for the dashboard."""
    dashboard = dashboard_service(cluster)
    return [metrics_service(cluster, metrics_port), *([dashboard] if dashboard else [])]


def dashboard_service(cluster: Cluster) -> Object | None:
    dashboard = cluster.section("dashboard")
    if not dashboard.get("enabled"):
        return None
    pod_port = dashboard_port(cluster)
    name = "https-dashboard" if dashboard.get("ssl") else "http-dashboard"
    service_port = int(dashboard.get("port") or pod_port)
    return _service(cluster, DASHBOARD_SERVICE, name, service_port, pod_port)


def unwanted_services(cluster: Cluster) -> list[str]:
    enabled = cluster.section("dashboard").get("enabled")
    return [] if enabled else [DASHBOARD_SERVICE]


def _service(cluster: Cluster, name: str, port_name: str, port: int, target: int) -> Object:
    labels = {"app": kubernetes_cluster.app("mgr"), "rook_cluster": cluster.namespace}
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": cluster.metadata(name, labels),
        "spec": {
            "type": "ClusterIP",
            "selector": {**labels, "mgr_role": "active"},
            "ports": [{"name": port_name, "port": port, "targetPort": target, "protocol": "TCP"}],
        },
    }
