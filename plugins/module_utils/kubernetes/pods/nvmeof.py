"""Builds the ConfigMap, Service and Deployment of one NVMe-oF gateway, as in Rook.

`workload` describes the gateway: its `name`, its `settings` from the manifest, and `record`, a hash
of its configuration. `owner` is a copy of the `Cluster` that has the kind, name and pod settings of
the gateway's CephNVMeOFGateway, which owns the objects.

The functions in this file do no I/O.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...ceph import owned
from ...shared import kube_objects
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

KIND, COMPONENT = "CephNVMeOFGateway", "cephnvmeofgateways.ceph.rook.io"
KEY_MARK = "cephx-key-identifier"
"""A pod annotation that changes with the admin key, so that the pod restarts.

The restart is needed because the pod copies the key only when it starts.
"""

_TYPE = "nvmeof"
_ETC_CEPH_MOUNT = {"name": "ceph-conf-emptydir", "mountPath": "/etc/ceph"}
_KEYRING_MOUNT = {"name": "ceph-admin-keyring", "mountPath": "/run/admin", "readOnly": True}
_CONFIG_MOUNT = {"name": "gateway-config", "mountPath": "/config", "readOnly": True}
_PRIVILEGED = {"privileged": True, "capabilities": {"add": ["SYS_ADMIN"], "drop": ["NET_RAW"]}}
_PREPARE_SCRIPT = """set -eu
cd /etc/ceph
printf '[global]\\nmon_host = %s\\nkeyring = /etc/ceph/keyring\\n' "$ROOK_CEPH_MON_HOST" >ceph.conf
install -m 0440 /run/admin/keyring keyring
text=`cat /config/nvmeof.conf`
text=${text//@@POD_NAME@@/"$GATEWAY_NAME"}
text=${text//@@ANA_GROUP@@/"$ANA_GROUP"}
printf '%s\\n' "${text//@@POD_IP@@/"$ROOK_POD_IP"}" >nvmeof.conf
ceph --connect-timeout 15 nvme-gw create "$GATEWAY_NAME" "$POOL_NAME" "$ANA_GROUP" ||
  echo "Ceph did not register this gateway" >&2
"""
"""A script that writes the gateway's files and registers the gateway with the mons.

As in Rook, the gateway starts even if the registration fails. Older Ceph releases do not have
the command `nvme-gw`.
"""


def config_map_name(deployment: str) -> str:
    return f"{deployment}-config"


def admin_key_digest(admin_keyring: Mapping[str, Any] | None) -> str:
    return owned.digest(kubernetes_identity.secret_values(admin_keyring).get("keyring", ""))[-16:]


def objects(
    cluster: Cluster, workload: Mapping[str, Any], fsid: str, key_digest: str
) -> list[Object]:
    """Return the Kubernetes objects of an NVMe-oF gateway, in the order for writing them.

    The Deployment must be written last. When a later run sees the Deployment's annotation
    `record`, it assumes that all the other objects were written too. No ConfigMap is built if the
    user has named an existing one. `key_digest` is the result of `admin_key_digest`.
    """
    owner = cluster.for_daemon({**workload, "type": _TYPE})
    settings = workload["settings"]
    labels = kubernetes_cluster.labels(owner, _TYPE, f"{owner.name}-{settings['id']}")
    config = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": owner.metadata(config_map_name(workload["name"]), labels),
        "data": {"config": settings["config"]},
    }
    return [
        *([] if settings["config_map"] else [config]),
        _service(owner, workload, labels),
        _deployment(owner, workload, labels, _pod(owner, workload, fsid), key_digest),
    ]


def _service(owner: Cluster, workload: Mapping[str, Any], labels: Mapping[str, str]) -> Object:
    settings = workload["settings"]
    ports = [
        {"name": name, "port": port, "targetPort": port, "protocol": "TCP"}
        for name, port in _ports(settings)
    ]
    host_network_fields = kubernetes_pod.network(owner, settings["host_network"])
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": owner.metadata(workload["name"], labels),
        "spec": {
            "selector": labels,
            "ports": ports,
            **({"clusterIP": "None"} if host_network_fields else {}),
        },
    }


def _ports(settings: Mapping[str, Any]) -> list[tuple[str, int]]:
    names = ("io", "gateway", "monitor", "discovery")
    return [(name, int(settings["ports"][name])) for name in names]


def _deployment(
    owner: Cluster,
    workload: Mapping[str, Any],
    labels: Mapping[str, str],
    pod: Object,
    key_digest: str,
) -> Object:
    settings = workload["settings"]
    all_labels = {**kubernetes_cluster.labels_or_annotations(owner, "labels", _TYPE), **labels}
    user_annotations = kubernetes_cluster.labels_or_annotations(owner, "annotations", _TYPE)
    pod_annotations = {
        **user_annotations,
        "config-hash": owned.digest(settings["config"])[-16:],
        KEY_MARK: key_digest,
    }
    record = {kubernetes_cluster.RECORD: workload["record"]}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": owner.metadata(workload["name"], all_labels, {**user_annotations, **record}),
        "spec": {
            "replicas": 1,
            "revisionHistoryLimit": owner.revisions,
            # Two pods at the same time would use the same name in Ceph. With host networking, they
            # would also use the same ports.
            "strategy": {"type": "Recreate"},
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": all_labels, "annotations": pod_annotations},
                "spec": pod,
            },
        },
    }


def _pod(owner: Cluster, workload: Mapping[str, Any], fsid: str) -> Object:
    name = workload["name"]
    settings = workload["settings"]
    spread = {
        "maxSkew": 1,
        "topologyKey": owner.hostname_label,
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": {"app": kubernetes_cluster.app(_TYPE)}},
    }
    return {
        "topologySpreadConstraints": [spread],
        **kube_objects.add_fast_eviction(kubernetes_scheduling.placement(owner, _TYPE)),
        **kubernetes_scheduling.priority(owner, _TYPE),
        **kubernetes_pod.network(owner, settings["host_network"]),
        "hostname": name,
        "serviceAccountName": kubernetes_cluster.app(_TYPE),
        "initContainers": [_preparing_container(owner, name, settings)],
        "containers": [_gateway_container(owner, settings, fsid)],
        "volumes": _volumes(settings["config_map"] or config_map_name(name)),
    }


def _volumes(config_map: str) -> list[Object]:
    items = [{"key": "config", "path": "nvmeof.conf"}]
    return [
        {"name": _ETC_CEPH_MOUNT["name"], "emptyDir": {}},
        {
            "name": _KEYRING_MOUNT["name"],
            "secret": {"secretName": kubernetes_identity.ADMIN_KEYRING},
        },
        {"name": _CONFIG_MOUNT["name"], "configMap": {"name": config_map, "items": items}},
    ]


def _preparing_container(owner: Cluster, name: str, settings: Mapping[str, Any]) -> Object:
    variables = {
        "GATEWAY_NAME": name,
        "POOL_NAME": settings["pool"],
        "ANA_GROUP": settings["group"],
    }
    return {
        **kubernetes_pod.container(
            owner, "generate-ceph-conf", [_KEYRING_MOUNT, _ETC_CEPH_MOUNT, _CONFIG_MOUNT]
        ),
        "command": ["bash", "-c", _PREPARE_SCRIPT],
        "env": _environment(owner, variables),
        "resources": kubernetes_pod.resources(owner, _TYPE),
    }


def _gateway_container(owner: Cluster, settings: Mapping[str, Any], fsid: str) -> Object:
    flags = (
        f"--fsid={fsid} --keyring=/etc/ceph/keyring --mon-host=$(ROOK_CEPH_MON_HOST) "
        "--default-log-to-stderr=true --default-err-to-stderr=true --default-log-to-file=false"
    )
    return {
        "name": "nvmeof-gateway",
        "image": settings["image"],
        "imagePullPolicy": "IfNotPresent",
        "args": ["-c", "/etc/ceph/nvmeof.conf"],
        "env": _environment(owner, {"CEPH_ARGS": flags}),
        "ports": [
            {"name": name, "containerPort": port, "protocol": "TCP"}
            for name, port in _ports(settings)
        ],
        "volumeMounts": [_ETC_CEPH_MOUNT],
        "resources": kubernetes_pod.resources(owner, _TYPE),
        "securityContext": _PRIVILEGED,
        **_liveness_probe(settings),
    }


def _environment(owner: Cluster, variables: Mapping[str, str]) -> list[Object]:
    added = ({"name": name, "value": value} for name, value in variables.items())
    return [*kubernetes_pod.environment(owner), *added]


def _liveness_probe(settings: Mapping[str, Any]) -> Object:
    """Return the gateway's liveness probe, or {} if the manifest does not ask for a probe.

    There is no default probe, because the I/O port is closed until a listener is created.
    """
    configured_probe = settings["liveness_probe"]
    if configured_probe is None:
        return {}
    configured_handlers = {"exec", "grpc", "httpGet", "tcpSocket"} & set(configured_probe)
    handler = {} if configured_handlers else {"tcpSocket": {"port": int(settings["ports"]["io"])}}
    times = {"initialDelaySeconds": 10, "timeoutSeconds": 5, "failureThreshold": 10}
    return {"livenessProbe": {**handler, **times, **configured_probe}}
