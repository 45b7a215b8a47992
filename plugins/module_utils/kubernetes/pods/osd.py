"""Builds an OSD's Deployment, as in Rook, and the ConfigMap that tells Rook about a node's OSDs.

`daemon` is the description of one OSD that the Ansible role passes. Its `record` is the hash of the
OSD's configuration. `cluster.section("storage")` is `spec.storage` of the CephCluster.
`arguments.in_pod` escapes a value, so that the kubelet does not expand `$(NAME)` in it.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ...shared import arguments, kube_names
from ...shared.well_known import CONFIG_OVERRIDE, OSD_ENVIRONMENT
from .. import cluster as kubernetes_cluster
from .. import identity as kubernetes_identity
from . import pod as kubernetes_pod
from . import scheduling as kubernetes_scheduling

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..cluster import Cluster

    Object = dict[str, Any]

# A flapping OSD exits with code 0. This script then sleeps, because the OSD would flap again after
# an immediate restart. The pod can still be stopped during the sleep.
_FLAPPING_SCRIPT = """stopped=
trap 'stopped=1; kill -TERM $!' TERM
ceph-osd "$@" &
wait $!; ended=$?
[ -z "$stopped" ] || { wait $!; exit; }
[ $ended != 0 ] || { sleep "$FLAPPING_SECONDS" & wait $!; }
exit $ended
"""


ACTIVATION = "activate"
"""The name of the init container that finds the OSD's disk.

Its termination message is a digest of the OSD's key.
"""

GROWTH = "expand-bluefs"
"""The name of the init container that expands an OSD after its devices have grown.

If the expansion fails, the container's termination message has the error.
"""

GROWTH_TOOL = "ceph-bluestore-tool"

_DATA_VOLUME = "activate-osd"
_DEVICES_VOLUME = "devices"
_UDEV_VOLUME = "run-udev"
_ADMIN_SECRET = kubernetes_identity.ADMIN_KEYRING


def deployment(
    cluster: Cluster,
    daemon: Mapping[str, Any],
    fsid: str,
    node: str,
    programs: Mapping[str, str],
) -> Object:
    """Return the Deployment of an OSD.

    `programs` maps the path of each init container script to its source code. `daemon["conf_map"]`
    names the ConfigMap with the OSD's ceph.conf.
    """
    osd = str(daemon["id"])
    uuid = str(daemon["osd_uuid"])
    data_dir = f"/var/lib/ceph/osd/ceph-{osd}"
    volume_mounts = [*kubernetes_pod.mounts(), *_mounts(data_dir)]
    resources = _resources(cluster, daemon, node)
    pod = {
        **kubernetes_scheduling.osd_placement(cluster),
        **kubernetes_pod.network(cluster),
        **kubernetes_scheduling.priority(cluster, "osd"),
        "serviceAccountName": "rook-ceph-osd",
        "nodeSelector": {cluster.hostname_label: node},
        "initContainers": [
            *(
                _init_container(cluster, daemon, step, volume_mounts, programs, node)
                for step in daemon["before_start"]
            ),
            {
                **_growth_container(cluster, volume_mounts, data_dir, programs),
                "resources": resources,
            },
            kubernetes_pod.chown_container(cluster, volume_mounts, [data_dir], resources),
        ],
        "containers": [
            _container(cluster, daemon, fsid, volume_mounts, node),
            *kubernetes_pod.log_collector(cluster, "osd", osd, volume_mounts),
        ],
        "volumes": [
            *kubernetes_pod.volumes(cluster, conf=daemon.get("conf_map") or CONFIG_OVERRIDE),
            {"name": _ADMIN_SECRET, "secret": {"secretName": _ADMIN_SECRET, "optional": True}},
            kubernetes_pod.host_path(_DEVICES_VOLUME, "/dev", "Directory"),
            kubernetes_pod.host_path(_UDEV_VOLUME, "/run/udev", "DirectoryOrCreate"),
            kubernetes_pod.host_path(_DATA_VOLUME, f"{cluster.namespace_dir}/{fsid}_{uuid}"),
        ],
    }
    return kubernetes_pod.deployment(
        cluster,
        "osd",
        osd,
        pod=pod,
        record=str(daemon.get("record") or ""),
        labels=_labels(cluster, daemon),
        pod_annotations=_restart_annotation(daemon),
    )


def _restart_annotation(daemon: Mapping[str, Any]) -> dict[str, str]:
    """Return an annotation with the settings that the OSD reads only at its start.

    If these settings change, the annotation changes too, and Kubernetes creates a new pod.
    """
    startup_settings = daemon.get("restart_on")
    return {kubernetes_cluster.RESTART_ON: str(startup_settings)} if startup_settings else {}


def _mounts(data_dir: str) -> list[Object]:
    return [
        {"name": _DEVICES_VOLUME, "mountPath": "/dev"},
        {"name": _UDEV_VOLUME, "mountPath": "/run/udev"},
        {"name": _DATA_VOLUME, "mountPath": data_dir},
    ]


def _labels(cluster: Cluster, daemon: Mapping[str, Any]) -> dict[str, str]:
    levels = parse_crush_location(daemon)
    store = cluster.section("storage", "store").get("type") or "bluestore"
    return {
        "failure-domain": levels.get("host", ""),
        "portable": "false",
        "device-class": _device_class(daemon),
        "device-type": _device_type(daemon),
        "osd-store": str(store),
        "encrypted": "true" if _is_encrypted(daemon) else "false",
        **{f"topology-location-{level}": name for level, name in levels.items()},
    }


def _device_type(daemon: Mapping[str, Any]) -> str:
    return str(daemon.get("device_type") or daemon.get("device_class") or "")


def _device_class(daemon: Mapping[str, Any]) -> str:
    """Return the OSD's device class. The default is the disk type, as in Ceph and Rook."""
    return str(daemon.get("device_class") or _device_type(daemon))


def _is_encrypted(daemon: Mapping[str, Any]) -> bool:
    return str(daemon.get("encrypted")).lower() == "true"


def parse_crush_location(daemon: Mapping[str, Any]) -> dict[str, str]:
    """Split a CRUSH location, such as `root=default host=node-1`, into its levels."""
    text = str(daemon.get("crush_location") or "").replace(",", " ").replace(";", " ")
    return dict(word.split("=", 1) for word in text.split() if "=" in word)


def _init_container(  # noqa: PLR0913, PLR0917 - what an init container is made of
    cluster: Cluster,
    daemon: Mapping[str, Any],
    step: Mapping[str, Any],
    volume_mounts: Sequence[Object],
    programs: Mapping[str, str],
    node: str,
) -> Object:
    """Return the init container for one entry of `daemon["before_start"]`.

    The first entry activates the OSD. If the entry's program is one of our scripts in `programs`,
    the container gets its source code as an argument of `python3 -c`.
    """
    argv = [str(word) for word in step["argv"]]
    script_source = programs.get(argv[0])
    command = ["python3", "-c", script_source] if script_source else argv[:1]
    return {
        **_privileged_container(cluster, ACTIVATION, [*volume_mounts, admin_mount()]),
        "envFrom": [OSD_ENVIRONMENT],
        "command": command,
        "args": argv[1:],
        "resources": _resources(cluster, daemon, node),
    }


def admin_mount() -> Object:
    """Return the volume mount of the admin keyring for the init container `activate`.

    That container needs the keyring to fetch the OSD's current key from Ceph. The copy on
    the OSD's disk may be outdated.
    """
    return {"name": _ADMIN_SECRET, "mountPath": "/etc/ceph/admin-keyring-store/", "readOnly": True}


def _growth_container(
    cluster: Cluster, volume_mounts: Sequence[Object], data_dir: str, programs: Mapping[str, str]
) -> Object:
    """Return the init container that expands the OSD after its devices have grown.

    The container runs our script `ceph-osd-grow`. The script calls ceph-bluestore-tool only
    if that is safe, because the tool could destroy data in the added space.
    """
    script_source = next(
        (source for path, source in programs.items() if path.endswith("/ceph-osd-grow")), ""
    )
    return {
        **_privileged_container(cluster, GROWTH, volume_mounts),
        "command": ["python3", "-c", script_source] if script_source else [GROWTH_TOOL],
        "args": ["bluefs-bdev-expand", "--path", data_dir],
    }


def _privileged_container(cluster: Cluster, name: str, volume_mounts: Sequence[Object]) -> Object:
    built = kubernetes_pod.container(cluster, name, volume_mounts)
    return {**built, "securityContext": {"privileged": True, "runAsUser": 0}}


def _resources(cluster: Cluster, daemon: Mapping[str, Any], node: str) -> Object:
    """Return an OSD's resource requests and limits from the manifest.

    The base values come from the entry for the OSD's device class, such as
    `resources.osd-ssd`, or else from `resources.osd`. If the manifest also sets values for
    the OSD's node, they override the base values, as in Rook.
    """
    class_key = f"osd-{daemon.get('device_class') or ''}"
    base = kubernetes_pod.resources(cluster, class_key, "osd")
    node_values = _node_resources(cluster, node)
    merged = {
        part: {**(base.get(part) or {}), **(node_values.get(part) or {})}
        for part in ("limits", "requests")
    }
    return {**base, **node_values, **{part: amount for part, amount in merged.items() if amount}}


def _node_resources(cluster: Cluster, node: str) -> Object:
    """Return the node's resource requests and limits from the manifest's `storage.nodes`.

    An exact match of the node's name is preferred. Otherwise upper and lower case and the
    DNS domain are ignored, so `Node1` matches `node1.example.com`.
    """
    storage = cluster.section("storage")
    listed = [] if storage.get("useAllNodes") else storage.get("nodes") or []
    names = [(str(entry.get("name") or ""), entry) for entry in listed]
    exact_matches = [entry for name, entry in names if name == node]
    loose_matches = [
        entry for name, entry in names if _short_hostname(name) == _short_hostname(node)
    ]
    matches = exact_matches or loose_matches
    return dict(matches[0].get("resources") or {}) if matches else {}


def _short_hostname(name: str) -> str:
    return name.lower().partition(".")[0]


def _container(
    cluster: Cluster,
    daemon: Mapping[str, Any],
    fsid: str,
    volume_mounts: Sequence[Object],
    node: str,
) -> Object:
    osd = str(daemon["id"])
    built = _privileged_container(cluster, "osd", volume_mounts)
    return {
        **built,
        "env": [
            *built["env"],
            *_rook_env(daemon, node),
            *_custom_env(daemon),
            *_flapping_pause_env(cluster),
        ],
        "envFrom": [OSD_ENVIRONMENT],
        **_command(cluster),
        "args": [
            "--foreground",
            f"--id={osd}",
            f"--fsid={fsid}",
            "--setuser=ceph",
            "--setgroup=ceph",
            arguments.in_pod(f"--crush-location={daemon.get('crush_location') or ''}"),
            *kubernetes_pod.arguments(cluster),
            "--ms-learn-addr-from-peer=false",
        ],
        "resources": _resources(cluster, daemon, node),
        **kubernetes_pod.probes(cluster, "osd", osd),
    }


def _command(cluster: Cluster) -> Object:
    flapping = ["sh", "-c", _FLAPPING_SCRIPT, "ceph-osd"]
    return {"command": flapping if _flapping_pause_env(cluster) else ["ceph-osd"]}


def _flapping_pause_env(cluster: Cluster) -> list[Object]:
    hours = int(cluster.section("storage").get("flappingRestartIntervalHours") or 0)
    return [{"name": "FLAPPING_SECONDS", "value": str(3600 * hours)}] if hours > 0 else []


def _rook_env(daemon: Mapping[str, Any], node: str) -> list[Object]:
    """Return the ROOK_* environment variables that Rook needs to identify and activate the OSD.

    Do not add ROOK_PVC_BACKED_OSD: with any value, Rook would look for the OSD on a PVC.
    """
    values = {
        "ROOK_NODE_NAME": node,
        "ROOK_OSD_ID": daemon["id"],
        "ROOK_OSD_UUID": daemon["osd_uuid"],
        "ROOK_BLOCK_PATH": daemon.get("path") or "",
        "ROOK_METADATA_DEVICE": daemon.get("metadata_device") or "",
        "ROOK_WAL_DEVICE": daemon.get("wal_device") or "",
        "ROOK_CV_MODE": daemon.get("mode") or "raw",
        "ROOK_OSD_DEVICE_CLASS": _device_class(daemon),
        "ROOK_OSD_PVC_SIZE": "",
        "ROOK_LV_BACKED_PV": "false",
        "ROOK_TOPOLOGY_AFFINITY": "",
        "ROOK_OSD_CRUSH_DEVICE_CLASS": _device_class(daemon),
    }
    return [{"name": name, "value": arguments.in_pod(str(value))} for name, value in values.items()]


def _custom_env(daemon: Mapping[str, Any]) -> list[Object]:
    variables = daemon.get("environment") or {}
    return [
        {"name": str(name), "value": arguments.in_pod(str(value))}
        for name, value in sorted(variables.items())
    ]


def status_map(
    cluster: Cluster, node: str, osds: Sequence[Mapping[str, Any]], message: str = ""
) -> Object:
    """Return the ConfigMap that tells Rook's tools which OSDs were prepared on a node."""
    name = kube_names.object_name("rook-ceph-osd-{}-status", node)
    listed = [_status_entry(osd, node) for osd in osds]
    status = {
        "osds": listed,
        "status": "completed",
        "pvc-backed-osd": False,
        "message": message,
    }
    labels = {"app": "rook-ceph-osd", "status": "provisioning", "node": node}
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": cluster.metadata(name, labels),
        "data": {"status": json.dumps(status)},
    }


def _status_entry(daemon: Mapping[str, Any], node: str) -> Object:
    return {
        "id": int(daemon["id"]),
        "cluster": "ceph",
        "uuid": str(daemon["osd_uuid"]),
        "device-part-uuid": "",
        "device-class": str(daemon.get("device_class") or ""),
        "lv-path": str(daemon.get("path") or ""),
        "metadata-path": str(daemon.get("metadata_device") or ""),
        "wal-path": str(daemon.get("wal_device") or ""),
        "skip-lv-release": True,
        "location": str(daemon.get("crush_location") or ""),
        "lv-backed-pv": False,
        "lv-mode": str(daemon.get("mode") or "raw"),
        "store": "bluestore",
        "topologyAffinity": "",
        "encrypted": _is_encrypted(daemon),
        "exportService": False,
        "nodeName": node,
        "pvcName": "",
        "device-type": _device_type(daemon),
    }
