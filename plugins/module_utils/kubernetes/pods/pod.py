"""Builds the parts that the pods of all Ceph daemons share, as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

import hashlib
import json
from typing import TYPE_CHECKING, Any

from ...shared import kube_names
from ...shared.well_known import CONFIG_OVERRIDE, LOG_PERIODS
from .. import cluster as kubernetes_cluster
from ..updates import drift as kubernetes_drift
from ..updates import quantities as kubernetes_quantities
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

KEYRING = "/etc/ceph/keyring-store/keyring"
_MEGABYTE = 1000**2
_KEYRING_STORE = "/etc/ceph/keyring-store/"
CONF_MAP_OF_NODE = "rook-config-override-{}"
MON_HOST_SECRET = "rook-ceph-config"  # noqa: S105 - a name, no secret

_ARGUMENTS = (
    "--default-log-to-stderr=true",
    "--default-err-to-stderr=true",
    "--default-mon-cluster-log-to-stderr=true",
    "--default-log-stderr-prefix=debug ",
    "--default-mon-cluster-log-to-file=false",
    "--mon-host=$(ROOK_CEPH_MON_HOST)",
    "--mon-initial-members=$(ROOK_CEPH_MON_INITIAL_MEMBERS)",
)

_ADMIN_SOCKET_CLIENT = (
    "import json,socket,sys\n"
    "s=socket.socket(socket.AF_UNIX);s.settimeout(4);s.connect(sys.argv[1])\n"
    "s.sendall(json.dumps({'prefix':sys.argv[2]}).encode()+b'\\0')\n"
    "sys.exit(not int.from_bytes(s.recv(4),'big'))\n"
)
"""This program does the same as `ceph --admin-daemon SOCKET status`, but needs far less CPU time.
"""


_OLD_LOG_FILES = 7
_ROTATION_SCRIPT = """set -eu
log=/var/log/ceph/ceph-$1.log; conf=/tmp/$1.conf
printf '%s {\n%s\nrotate %s\nmaxsize %s\n' "$log" "$2" "$3" "$4" >"$conf"
printf 'su ceph ceph\ncompress\nmissingok\nnotifempty\nnodateext\n' >>"$conf"
printf "postrotate\npython3 -S -c '%s' '%s' 'log reopen'\nendscript\n}\n" "$5" "$6" >>"$conf"
trap 'exit 0' TERM
while :; do
  logrotate --state "/var/log/ceph/.logrotate-$1" "$conf" || true
  sleep 900 & wait $!
done
"""
"""A script that rotates a daemon's log, and then tells the daemon to open a new log file.

The script uses the admin socket, because a signal cannot reach a process in another container.
"""


def conf_map_name(node: str, existing_names: Collection[str]) -> str:
    """Return the name of the ConfigMap that has the ceph.conf for a node's OSDs.

    Use the node-specific ConfigMap if it exists, or else the cluster-wide
    `rook-config-override`. `existing_names` lists the names of the existing ConfigMaps.
    """
    node_map = kube_names.object_name(CONF_MAP_OF_NODE, node)
    return node_map if node_map in existing_names else CONFIG_OVERRIDE


def mounted_conf_map_name(pod: Mapping[str, Any]) -> str:
    """Return the name of the ConfigMap with the pod's ceph.conf, or "" if there is none."""
    for volume in pod.get("volumes") or ():
        if volume.get("name") == CONFIG_OVERRIDE:
            sources = (volume.get("projected") or {}).get("sources") or [volume]
            maps = [source["configMap"] for source in sources if source.get("configMap")]
            return str(maps[0]["name"]) if maps else ""
    return ""


def volumes(cluster: Cluster, keyring: str = "", conf: str = CONFIG_OVERRIDE) -> list[Object]:
    """Return a daemon's volumes, as in Rook: ceph.conf, keyring, sockets, logs and crash reports.

    The parameter `conf` names the ConfigMap that contains ceph.conf.
    """
    pod_volumes = [
        {
            "name": CONFIG_OVERRIDE,
            "projected": {
                "defaultMode": 0o444,
                "sources": [
                    {
                        "configMap": {
                            "name": conf,
                            "items": [{"key": "config", "path": "ceph.conf", "mode": 0o444}],
                        }
                    }
                ],
            },
        },
        host_path("ceph-daemons-sock-dir", f"{cluster.data_dir}/exporter"),
        host_path("rook-ceph-log", f"{cluster.namespace_dir}/log"),
        host_path("rook-ceph-crash", f"{cluster.namespace_dir}/crash"),
    ]
    if keyring:
        pod_volumes.append({"name": keyring, "secret": {"secretName": keyring}})
    return pod_volumes


def host_path(name: str, path: str, kind: str = "DirectoryOrCreate") -> Object:
    return {"name": name, "hostPath": {"path": path, "type": kind}}


def mounts(keyring: str = "") -> list[Object]:
    volume_mounts: list[Object] = [
        {"name": CONFIG_OVERRIDE, "mountPath": "/etc/ceph", "readOnly": True},
        {"name": "ceph-daemons-sock-dir", "mountPath": "/run/ceph"},
        {"name": "rook-ceph-log", "mountPath": "/var/log/ceph"},
        {"name": "rook-ceph-crash", "mountPath": "/var/lib/ceph/crash"},
    ]
    if keyring:
        volume_mounts.append({"name": keyring, "mountPath": _KEYRING_STORE, "readOnly": True})
    return volume_mounts


def environment(cluster: Cluster) -> list[Object]:
    """Return the variables that tell a daemon where it runs and where the mons are."""
    fields = {
        "POD_NAME": "metadata.name",
        "POD_NAMESPACE": "metadata.namespace",
        "NODE_NAME": "spec.nodeName",
        "ROOK_POD_IP": "status.podIP",
    }
    limits = {
        "POD_MEMORY_LIMIT": "limits.memory",
        "POD_MEMORY_REQUEST": "requests.memory",
        "POD_CPU_LIMIT": "limits.cpu",
        "POD_CPU_REQUEST": "requests.cpu",
    }
    secrets = {
        "ROOK_CEPH_MON_HOST": "mon_host",
        "ROOK_CEPH_MON_INITIAL_MEMBERS": "mon_initial_members",
    }
    return [
        {"name": "CONTAINER_IMAGE", "value": cluster.image},
        *({"name": name, "valueFrom": _field(path)} for name, path in fields.items()),
        *({"name": name, "valueFrom": _resource(path)} for name, path in limits.items()),
        {"name": "CEPH_USE_RANDOM_NONCE", "value": "true"},
        *({"name": name, "valueFrom": _mon_host(key)} for name, key in secrets.items()),
    ]


def arguments(cluster: Cluster) -> list[str]:
    """Return the arguments that all daemons have.

    The daemons write log files only if the manifest enables logCollector.
    """
    to_file = "true" if _has_log_collector(cluster) else "false"
    return [*_ARGUMENTS, f"--default-log-to-file={to_file}"]


def _has_log_collector(cluster: Cluster) -> bool:
    return bool(cluster.section("logCollector").get("enabled"))


def log_collector(
    cluster: Cluster, kind: str, daemon_id: str, volume_mounts: Sequence[Object]
) -> list[Object]:
    """Return a list with the container that rotates a daemon's log.

    Return [] if the manifest does not enable logCollector.
    """
    if not _has_log_collector(cluster):
        return []
    name = f"{kind}.{daemon_id}"
    socket = f"/run/ceph/ceph-{name}.asok"
    script_values = (
        name,
        *_logrotate_settings(cluster),
        _ADMIN_SOCKET_CLIENT.replace("'", '"'),
        socket,
    )
    return [
        {
            **container(cluster, "log-collector", volume_mounts),
            "command": ["sh", "-c", _ROTATION_SCRIPT, "log-collector", *map(str, script_values)],
            "resources": resources(cluster, "logcollector"),
        }
    ]


def _logrotate_settings(cluster: Cluster) -> tuple[str, int, str]:
    """Return logrotate's settings: the period, the number of old files and the largest size.

    For logrotate, M means 1024 * 1024 bytes.
    """
    settings = cluster.section("logCollector")
    period = str(settings.get("periodicity") or "")
    size = kubernetes_drift.quantity(settings.get("maxLogSize") or "500M")
    megabytes = max(1, int((size or 0) // _MEGABYTE))
    return LOG_PERIODS.get(period, period), _OLD_LOG_FILES, f"{megabytes}M"


def _field(path: str) -> Object:
    return {"fieldRef": {"apiVersion": "v1", "fieldPath": path}}


def _resource(path: str) -> Object:
    return {"resourceFieldRef": {"resource": path, "divisor": "0"}}


def _mon_host(key: str) -> Object:
    return {"secretKeyRef": {"name": MON_HOST_SECRET, "key": key}}


def chown_container(
    cluster: Cluster,
    volume_mounts: Sequence[Object],
    paths: Sequence[str],
    daemon_resources: Object | None = None,
) -> Object:
    """Return the init container that runs `chown ceph:ceph` on the daemon's folders.

    `daemon_resources` has the daemon's resource requests and limits. The init container gets
    them too, because a ResourceQuota rejects a pod if any container lacks them.
    """
    return {
        **container(cluster, "chown-container-data-dir", volume_mounts),
        **({"resources": daemon_resources} if daemon_resources else {}),
        "command": ["chown"],
        "args": [
            "--verbose",
            "--recursive",
            "ceph:ceph",
            "/var/log/ceph",
            "/var/lib/ceph/crash",
            "/run/ceph",
            *paths,
        ],
    }


def container(cluster: Cluster, name: str, volume_mounts: Sequence[Object]) -> Object:
    """Return a container with Ceph's image. The caller adds the command."""
    policy = cluster.section("cephVersion").get("imagePullPolicy") or "IfNotPresent"
    return {
        "name": name,
        "image": cluster.image,
        "imagePullPolicy": policy,
        "env": environment(cluster),
        "volumeMounts": list(volume_mounts),
        "securityContext": {"privileged": False, "runAsUser": 0},
    }


def resources(cluster: Cluster, *keys: str) -> Object:
    """Return resource requests and limits from the manifest's `spec.resources`.

    `keys` names the entries to try, in order. Return the first non-empty entry, or {}.
    """
    by_key = cluster.section("resources")
    return next((dict(by_key[key]) for key in keys if by_key.get(key)), {})


def probes(cluster: Cluster, kind: str, daemon_id: str) -> Object:
    """Return the liveness and startup probes, unless the manifest turns them off."""
    command = "mon_status" if kind == "mon" else "status"
    socket = f"/run/ceph/ceph-{kind}.{daemon_id}.asok"
    handler = {"exec": {"command": ["python3", "-S", "-c", _ADMIN_SOCKET_CLIENT, socket, command]}}
    tries = 720 if kind == "osd" else 6
    default_timings = {
        "livenessProbe": {"initialDelaySeconds": 10, "timeoutSeconds": 5},
        "startupProbe": {
            "initialDelaySeconds": 10,
            "periodSeconds": 10,
            "timeoutSeconds": 5,
            "failureThreshold": tries,
        },
    }
    enabled_probes = {}
    for name, timings in default_timings.items():
        settings = cluster.section("healthCheck", name).get(kind) or {}
        if not settings.get("disabled"):
            enabled_probes[name] = merge_probe({**handler, **timings}, settings.get("probe") or {})
    return enabled_probes


def merge_probe(default: Object, override: Mapping[str, Any]) -> Object:
    """Return the default probe with the manifest's settings applied.

    Kubernetes allows only one handler in a probe. So if the manifest sets `httpGet`,
    `tcpSocket` or `grpc`, the default handler `exec` is removed.
    """
    probe = dict(default)
    if {"httpGet", "tcpSocket", "grpc"} & set(override):
        probe.pop("exec", None)
    return {**probe, **override}


def network(cluster: Cluster, host_network: Any = None) -> Object:  # noqa: ANN401 - from the manifest
    """Return the pod spec fields for host networking, or {} for the pod network.

    `host_network` is the hostNetwork setting of one daemon type. If it is not None, it
    overrides the cluster-wide setting.
    """
    if host_network is None:
        host_network = cluster.host_network
    if not host_network:
        return {}
    return {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}


def settings_hash(cluster: Cluster, kind: str, existing: str = "") -> str:
    """Return a hash of all manifest settings that affect the pods of this daemon type.

    A Deployment with a different hash is outdated.

    Older operator releases computed the hash differently: they did not convert `1024Mi` to `1Gi`.
    This difference alone must not restart a pod. So if the Deployment's hash (`existing`) is
    correct by the old method, we return it unchanged.
    """
    settings = pod_settings(cluster, kind)
    hash_by_old_method = _hash(settings)
    if existing == hash_by_old_method:
        return existing
    return _hash(kubernetes_quantities.normalize_resources(settings))


def _hash(settings: Object) -> str:
    text = json.dumps(settings, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def pod_settings(cluster: Cluster, kind: str) -> Object:
    """Return the manifest settings that affect the pods of this daemon type, for hashing."""
    network_section = cluster.section("network")
    shared = {
        "image": [cluster.image, cluster.section("cephVersion").get("imagePullPolicy")],
        "data": cluster.data_dir,
        "network": [network(cluster), cluster.msgr2_only, network_section.get("dualStack")],
        **_log_settings(cluster),
    }
    if (
        kind in kubernetes_cluster.TYPES_OF_RESOURCES
    ):  # MDS and RGW pod settings are in the `record` hash
        budgets = cluster.section("disruptionManagement").get("managePodBudgets")
        return {**shared, "budgets": bool(budgets)}
    return {
        **shared,
        "placement": kubernetes_scheduling.placement(cluster, kind),
        "priority": kubernetes_scheduling.priority(cluster, kind),
        "probes": probes(cluster, kind, daemon_id=""),
        "labels": kubernetes_cluster.labels_or_annotations(cluster, "labels", kind),
        "annotations": kubernetes_cluster.labels_or_annotations(cluster, "annotations", kind),
        "resources": {
            key: value
            for key, value in cluster.section("resources").items()
            if key.split("-")[0] == kind
        },
        "own": _type_specific_settings(cluster, kind),
    }


def _log_settings(cluster: Cluster) -> Object:
    if not _has_log_collector(cluster):
        return {}
    return {"log": [*_logrotate_settings(cluster), resources(cluster, "logcollector")]}


def _type_specific_settings(cluster: Cluster, kind: str) -> Object:
    section = cluster.section(kind)
    settings: Object = {"shared": bool(section.get("allowMultiplePerNode"))}
    hours = cluster.section("storage").get("flappingRestartIntervalHours")
    if kind == "osd" and hours:
        settings["flapping"] = hours
    if kind == "mon" and section.get("stretchCluster"):
        settings["arbiter"] = dict(cluster.section("placement", "arbiter"))
    if kind == "mgr":
        settings["several"] = cluster.count("mgr", 1) > 1
        settings["network"] = section.get("hostNetwork")
        settings["dashboard"] = dict(cluster.section("dashboard"))
        if cluster.operator.get("mgrModule"):
            settings["orch-backend"] = True
    return settings


def deployment(  # noqa: PLR0913 - one keyword for each part of a Deployment
    cluster: Cluster,
    kind: str,
    daemon_id: str,
    *,
    pod: Object,
    record: str,
    labels: Mapping[str, str] | None = None,
    annotations: Mapping[str, str] | None = None,
    pod_annotations: Mapping[str, str] | None = None,
) -> Object:
    """Return the Deployment of one daemon for the given pod.

    Two annotations show later whether it is outdated: `record`, the caller's hash of the
    daemon's own settings, and a hash of the manifest's pod settings.
    """
    our_labels = {**kubernetes_cluster.labels(cluster, kind, daemon_id), **(labels or {})}
    user_labels = kubernetes_cluster.labels_or_annotations(cluster, "labels", kind)
    user_annotations = kubernetes_cluster.labels_or_annotations(cluster, "annotations", kind)
    deployment_annotations = {
        **user_annotations,
        **(annotations or {}),
        kubernetes_cluster.RECORD: record,
        kubernetes_cluster.SETTINGS: settings_hash(cluster, kind),
    }
    template_annotations = {**user_annotations, **(pod_annotations or {})}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": cluster.metadata(
            kubernetes_cluster.deployment_name(kind, daemon_id),
            {**user_labels, **our_labels},
            deployment_annotations,
        ),
        "spec": {
            "replicas": 1,
            "revisionHistoryLimit": cluster.revisions,
            "strategy": {"type": "Recreate"},
            "selector": {"matchLabels": kubernetes_cluster.selector(cluster, kind, daemon_id)},
            "template": {
                "metadata": {
                    "labels": {**user_labels, **our_labels},
                    **({"annotations": template_annotations} if template_annotations else {}),
                },
                "spec": {"restartPolicy": "Always", **pod},
            },
        },
    }
