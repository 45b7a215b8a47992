"""Builds the Deployment, Service and ConfigMap of an NFS server, with Rook's names.

The functions in this file do no I/O.
"""

from __future__ import annotations

import hashlib
import re
from typing import TYPE_CHECKING, Any

from ...nfs import ganesha_conf
from ...shared import daemon_types, kube_objects
from ...shared.well_known import NFS_METRICS_PORT
from .. import cluster as kubernetes_cluster
from . import nfs_security as kubernetes_nfs_security
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

_LONGEST_HOSTNAME = 63
_NFS_PROGRAM = "100003"
_CONF_CONTAINER = "generate-minimal-ceph-conf"
_CEPH_MOUNT = {"name": "etc-ceph", "mountPath": "/etc/ceph"}
_KEYRING_MOUNT = {"name": "keyring", "mountPath": "/etc/ceph/keyring-store/", "readOnly": True}
_CONFIG_MOUNT = {"name": "ganesha-config", "mountPath": "/etc/ganesha"}
_DBUS_MOUNT = {"name": "run-dbus", "mountPath": "/run/dbus"}
_RUN_MOUNT = {"name": "run-ganesha", "mountPath": "/run/ganesha"}
_WRITE_CEPH_CONF = r"""set -eu
printf '[global]\nfsid = %s\nmon_host = %s\n\n[%s]\nkeyring = %s\n' \
  "$1" "$ROOK_CEPH_MON_HOST" "$2" "$3" >/etc/ceph/ceph.conf
"""
"""A separate ceph.conf for Ganesha, which does not accept Ceph options as arguments."""


def deployment(cluster: Cluster, daemon: Mapping[str, Any], fsid: str) -> Object:
    """Return the Deployment of an NFS server.

    The argument `cluster` must come from `Cluster.for_daemon(daemon)`. It then has the name and
    the pod settings of the CephNFS. `daemon["object"]["server"]` has the server's settings, and
    `daemon["record"]` is the hash of its configuration.
    """
    server_id = str(daemon["id"])
    server = daemon["object"]["server"]
    network = kubernetes_pod.network(cluster, server.get("host_network"))
    pod = {
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(cluster, "nfs")),
        **network,
        **kubernetes_scheduling.priority(cluster, "nfs"),
        # All servers have the same host name, so that they can share one Kerberos principal.
        "hostname": f"{cluster.namespace}-{cluster.name}"[:_LONGEST_HOSTNAME].rstrip("-"),
        "serviceAccountName": "rook-ceph-default",
        "initContainers": [_ceph_conf_container(cluster, server_id, fsid)],
        "containers": [_ganesha(cluster, server), _dbus(cluster, server)],
        "volumes": _volumes(server_id),
    }
    pod = kubernetes_nfs_security.add_kerberos_and_sssd(cluster, pod, server.get("security") or {})
    # The server reads these values only at its start. Their hash in the pod template restarts it.
    # `remount` changes if the server must restart, for example when its filesystem was re-created.
    read_at_start = f"{_config(daemon)}{server.get('principal') or ''}{server.get('remount', '')}"
    return kubernetes_pod.deployment(
        cluster,
        "nfs",
        server_id,
        pod=kubernetes_scheduling.add_anti_affinity(cluster, pod, "nfs", required=False),
        record=str(daemon.get("record") or ""),
        pod_annotations={"config-hash": hashlib.sha256(read_at_start.encode()).hexdigest()[:32]},
    )


def _config(daemon: Mapping[str, Any]) -> str:
    return ganesha_conf.render(str(daemon["id"]), int(daemon["object"]["server"]["port"]))


def configured_port(config_map: Mapping[str, Any]) -> int:
    """Return the port in a server's ganesha.conf, or 0 if it names none."""
    config = (config_map.get("data") or {}).get("config") or ""
    match = re.search(r"^[ \t]*NFS_Port = (\d{1,5});", config, re.MULTILINE)
    return int(match[1]) if match else 0


def probed_port(pod: Mapping[str, Any]) -> int:
    """Return the port on which the pod expects its server, or 0 if it names none."""
    ports = (port for container in pod["containers"] for port in container.get("ports") or ())
    return next((int(port["containerPort"]) for port in ports if port.get("name") == "nfs"), 0)


def _volumes(server_id: str) -> list[Object]:
    nfs_type = daemon_types.by_name("nfs")
    items = [{"key": "config", "path": "ganesha.conf"}]
    return [
        *(
            {"name": mount["name"], "emptyDir": {}}
            for mount in (_CEPH_MOUNT, _DBUS_MOUNT, _RUN_MOUNT)
        ),
        {"name": _KEYRING_MOUNT["name"], "secret": {"secretName": nfs_type.secret(server_id)}},
        {
            "name": _CONFIG_MOUNT["name"],
            "configMap": {"name": nfs_type.deployment(server_id), "items": items},
        },
    ]


def own_image(pod: Mapping[str, Any]) -> str:
    """Return the image in which the pod runs Ganesha, or "" if that is the image of Ceph."""
    containers = (*(pod.get("initContainers") or ()), *(pod.get("containers") or ()))
    images = {container.get("name"): str(container.get("image") or "") for container in containers}
    server = images.get(kubernetes_cluster.container_name("nfs"), "")
    return "" if server == images.get(_CONF_CONTAINER, server) else server


def _ceph_conf_container(cluster: Cluster, server_id: str, fsid: str) -> Object:
    name = _CONF_CONTAINER
    entity = daemon_types.by_name("nfs").entity(server_id)
    return {
        **kubernetes_pod.container(cluster, name, [_CEPH_MOUNT]),
        "command": ["sh", "-c", _WRITE_CEPH_CONF, name, fsid, entity, kubernetes_pod.KEYRING],
        "resources": kubernetes_pod.resources(cluster, "nfs"),
    }


def _container(cluster: Cluster, server: Mapping[str, Any], name: str, *mounts: Object) -> Object:
    """Return a container that uses the NFS server's image. The default is the Ceph image."""
    default_container = kubernetes_pod.container(cluster, name, mounts)
    policy = "IfNotPresent" if server.get("image") else default_container["imagePullPolicy"]
    return {
        **default_container,
        "image": server.get("image") or default_container["image"],
        "imagePullPolicy": server.get("image_pull_policy") or policy,
        "resources": kubernetes_pod.resources(cluster, "nfs"),
    }


def _ganesha(cluster: Cluster, server: Mapping[str, Any]) -> Object:
    name = kubernetes_cluster.container_name("nfs")
    port = int(server["port"])
    pid_file = f"{_RUN_MOUNT['mountPath']}/ganesha.pid"
    # After a power cut, an MDS refuses the first mount. So once the port is open, the startup
    # probe sends SIGHUP, which makes the server try the mount again.
    startup_check = {
        "command": ["bash", "-c", f": </dev/tcp/127.0.0.1/{port} && kill -HUP $(<{pid_file})"]
    }
    return {
        **_container(
            cluster,
            server,
            name,
            _CEPH_MOUNT,
            _KEYRING_MOUNT,
            _CONFIG_MOUNT,
            _DBUS_MOUNT,
            _RUN_MOUNT,
        ),
        "command": ["ganesha.nfsd"],
        "args": ["-F", "-L", "STDERR", "-p", pid_file, "-N", str(server["log_level"])],
        # With host networking, this makes the scheduler avoid nodes where the port is in use.
        "ports": [{"name": "nfs", "containerPort": port}],
        "startupProbe": {
            "exec": startup_check,
            "periodSeconds": 2,
            "timeoutSeconds": 5,
            "failureThreshold": 300,
        },
        **_liveness_probe(cluster, port),
    }


def _liveness_probe(cluster: Cluster, port: int) -> Object:
    wanted = cluster.section("healthCheck", "livenessProbe").get("nfs") or {}
    address = "127.0.0.1.{}.{}".format(*divmod(port, 256))  # RPC writes a port as two bytes
    default_probe = {
        "exec": {"command": ["rpcinfo", "-a", address, "-T", "tcp", _NFS_PROGRAM, "4"]},
        "initialDelaySeconds": 10,
        "timeoutSeconds": 5,
        "failureThreshold": 10,
    }
    probe = kubernetes_pod.merge_probe(default_probe, wanted.get("probe") or {})
    return {} if wanted.get("disabled") else {"livenessProbe": probe}


def _dbus(cluster: Cluster, server: Mapping[str, Any]) -> Object:
    """Return the D-Bus container, which passes admin commands to Ganesha.

    The uid of the D-Bus user differs between images, so we cannot set it in the pod spec.
    Instead, the container starts as root, and D-Bus switches to that user itself.
    """
    return {
        **_container(cluster, server, "dbus-daemon", _DBUS_MOUNT),
        "command": ["dbus-daemon"],
        "args": ["--nofork", "--system", "--nopidfile"],
    }


def supporting_objects(cluster: Cluster, daemon: Mapping[str, Any]) -> list[Object]:
    """Return the server's Service, and the ConfigMap with its ganesha.conf."""
    server_id = str(daemon["id"])
    server = daemon["object"]["server"]
    name = kubernetes_cluster.deployment_name("nfs", server_id)
    labels = kubernetes_cluster.labels(cluster, "nfs", server_id)
    ports = {"nfs": int(server["port"]), "nfs-metrics": NFS_METRICS_PORT}
    host_network_fields = kubernetes_pod.network(cluster, server.get("host_network"))
    service = {
        "type": "ClusterIP",
        **({"clusterIP": "None"} if host_network_fields else {}),
        "selector": kubernetes_cluster.selector(cluster, "nfs", server_id),
        "ports": [
            {"name": port_name, "port": port, "targetPort": port, "protocol": "TCP"}
            for port_name, port in ports.items()
        ],
    }
    parts: dict[str, Object] = {
        "Service": {"spec": service},
        "ConfigMap": {"data": {"config": _config(daemon)}},
    }
    return [
        {"apiVersion": "v1", "kind": kind, "metadata": cluster.metadata(name, labels), **part}
        for kind, part in parts.items()
    ]
