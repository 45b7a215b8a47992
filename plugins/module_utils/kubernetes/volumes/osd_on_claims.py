"""Builds the Deployment of an OSD on PVCs, as in Rook.

The code starts with the Deployment of an OSD on a local disk, and adapts it. The "bridge" is the
OSD's data folder, which all its containers mount. An init container copies the PVCs' device nodes
into it. A "portable" OSD may move to another node together with its volumes.

The functions in this file do no I/O.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ...shared import arguments
from ...shared.well_known import CONFIG_OVERRIDE
from .. import cluster as kubernetes_cluster
from ..pods import osd as kubernetes_osd
from ..pods import pod as kubernetes_pod
from . import osd_encryption as kubernetes_osd_encryption
from . import volume_claims as kubernetes_volume_claims

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

SETTINGS = f"{kubernetes_cluster.GROUP}/device-set"
"""This annotation stores the settings of the OSD's device set.

So the settings are still known after the device set is removed from the manifest.
"""

_DEVICE_FILES = {"data": "block", "metadata": "block.db", "wal": "block.wal"}
_COPY_SCRIPT = """set -eu
while [ $# != 0 ]; do cp --archive --remove-destination --verbose "$1" "$2"; shift 2; done
"""
_LOCAL_DISK_VOLUMES = ("devices", "run-udev", "activate-osd")
_PLACEMENT_FIELDS = ("affinity", "tolerations", "topologySpreadConstraints")


def deployment(
    cluster: Cluster, daemon: Mapping[str, Any], fsid: str, programs: Mapping[str, str]
) -> Object:
    """Return the Deployment of an OSD on PVCs.

    `daemon["claim"]` describes all PVCs of the OSD. Its keys include:

    - `volumes`: the name of each PVC by its role, such as `{"data": ..., "wal": ...}`
    - `key_store`: where the encryption key is kept; empty if the OSD is not encrypted
    - `restart_on`: the startup settings. If they change, the pod is replaced.
    - `scheduling`: the placement fields of the pod; `settings`: the settings of the device set

    `conf_map` names the ConfigMap with the OSD's ceph.conf. `programs` has the source code of the
    init containers' scripts. A portable OSD has no fixed node, so the name of its data PVC is
    passed in place of the node's name.
    """
    claim = daemon["claim"]
    data_pvc = claim["volumes"]["data"]
    osd = {
        **daemon,
        "path": f"/mnt/{data_pvc}",
        "encrypted": bool(claim.get("key_store")),
        "crush_location": claim["location"],
        "restart_on": claim["restart_on"],
        **({"conf_map": CONFIG_OVERRIDE} if claim["portable"] else {}),
    }
    node = data_pvc if claim["portable"] else claim["node"]
    built = kubernetes_osd.deployment(cluster, osd, fsid, node, programs)
    template = built["spec"]["template"]
    template["spec"] = _pod(cluster, template["spec"], claim, str(daemon["id"]))
    if claim.get("key_store"):
        program = programs[kubernetes_osd_encryption.PROGRAM]
        template["spec"] = _with_encryption(cluster, template["spec"], claim, program)
    for metadata in (built["metadata"], template["metadata"]):
        metadata["labels"].update(_labels(claim))
    built["metadata"]["annotations"].update(
        {
            SETTINGS: json.dumps(claim["settings"], sort_keys=True),
            kubernetes_cluster.HOST: claim["node"],
            **kubernetes_osd_encryption.annotation(claim),
        }
    )
    return built


def _labels(claim: Mapping[str, Any]) -> dict[str, str]:
    return {
        kubernetes_volume_claims.OF_OSD: claim["volumes"]["data"],
        kubernetes_volume_claims.SET: claim["device_set"],
        "portable": "true" if claim["portable"] else "false",
    }


def _pod(cluster: Cluster, pod: Object, claim: Mapping[str, Any], osd: str) -> Object:
    data_pvc = claim["volumes"]["data"]
    folder = f"/var/lib/ceph/osd/ceph-{osd}"
    bridge = {"name": f"{data_pvc}-bridge", "mountPath": folder, "subPath": f"ceph-{osd}"}
    dropped_fields = (*_PLACEMENT_FIELDS, *(["nodeSelector"] if claim["portable"] else []))
    resources = claim["settings"].get("resources") or {}
    init_containers = [device_mapper(cluster, claim, bridge), *pod["initContainers"]]
    daemon, *sidecars = [_with_bridge(container, bridge) for container in pod["containers"]]
    return {
        **{name: value for name, value in pod.items() if name not in dropped_fields},
        **claim["scheduling"],
        "initContainers": [
            {**_with_bridge(container, bridge), "resources": resources}
            for container in init_containers
        ],
        "containers": [{**_daemon_container(daemon, claim), "resources": resources}, *sidecars],
        "volumes": [
            *(volume for volume in pod["volumes"] if volume["name"] not in _LOCAL_DISK_VOLUMES),
            *map(kubernetes_volume_claims.volume, sorted(claim["volumes"].values())),
            kubernetes_pod.host_path(bridge["name"], f"{cluster.namespace_dir}/{data_pvc}"),
        ],
    }


def _with_encryption(
    cluster: Cluster, pod: Object, claim: Mapping[str, Any], program: str
) -> Object:
    """Add an init container that opens the encrypted volumes, and a sidecar that keeps them open.

    The init container runs right after the one that copies the device nodes (`mapper`).
    """
    mapper, *other_init_containers = pod["initContainers"]
    (folder,) = mapper["volumeMounts"]
    open_container = kubernetes_osd_encryption.container(cluster, "open", claim, folder, program)
    keep_open_container = kubernetes_osd_encryption.keep_open_container(
        cluster, claim["volumes"], folder
    )
    return {
        **pod,
        "initContainers": [
            mapper,
            {**open_container, "resources": mapper["resources"]},
            *other_init_containers,
        ],
        "containers": [*pod["containers"], keep_open_container],
        "volumes": [*pod["volumes"], kubernetes_osd_encryption.account_volume()],
    }


def device_mapper(cluster: Cluster, osd: Mapping[str, Any], bridge: Object) -> Object:
    """Return the init container that copies the device nodes into the OSD's folder.

    The container must not be privileged, because some container runtimes ignore
    `volumeDevices` for privileged containers.
    """
    built = kubernetes_pod.container(cluster, "blkdevmapper", [])
    claims = osd["volumes"]
    folder = bridge["mountPath"]
    suffix = kubernetes_osd_encryption.SUFFIX if osd.get("key_store") else ""
    pairs = (
        (f"/{name}", f"{folder}/{_DEVICE_FILES[role]}{suffix}") for role, name in claims.items()
    )
    return {
        **built,
        "command": ["sh", "-c", _COPY_SCRIPT, "blkdevmapper"],
        "args": [path for pair in sorted(pairs) for path in pair],
        "volumeDevices": kubernetes_volume_claims.devices(claims),
        "securityContext": {**built["securityContext"], "capabilities": {"add": ["MKNOD"]}},
    }


def _with_bridge(container: Object, bridge: Object) -> Object:
    remaining = (
        mount for mount in container["volumeMounts"] if mount["name"] not in _LOCAL_DISK_VOLUMES
    )
    return {**container, "volumeMounts": [*remaining, bridge]}


def _daemon_container(container: Object, claim: Mapping[str, Any]) -> Object:
    variables = {
        "ROOK_PVC_BACKED_OSD": "true",
        "ROOK_OSD_PVC_SIZE": claim["size"],
        "ROOK_TOPOLOGY_AFFINITY": claim["affinity"],
    }
    remaining = (variable for variable in container["env"] if variable["name"] not in variables)
    return {
        **container,
        "env": [*remaining, *({"name": name, "value": value} for name, value in variables.items())],
        "args": [
            *container["args"],
            *map(arguments.in_pod, claim["settings"].get("arguments", ())),
        ],
    }
