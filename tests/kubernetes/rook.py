"""Rewrites the objects of a cluster so that they look as if Rook had created them.

The sidecar `watch-active` is not rewritten, because Rook's program for this sidecar
exists only in Rook's image.

`live` is an object as the API server returns it. `_mon`, `_mgr` and `_osd` edit the pod spec of
their daemon in place.
"""

import copy
from collections.abc import Callable, Mapping
from typing import Any

Object = dict[str, Any]

OUR_PREFIX = "orchestrator.ceph.io/"
SERVER_SIDE = (
    "creationTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "uid",
)
NOTE = {"banzaicloud.com/last-applied": "UEsDBBQACAAIAAAAAAAAAAAAAAAAAAAAAAAIAAAAb3JpZ2luYWw="}
KEY_VERSION = "cephx-key-identifier"
VERSIONS = {"rook-version": "v1.20.1", "ceph-version": "20.2.4-0"}
LOGGING = [
    "--default-log-to-stderr=true",
    "--default-err-to-stderr=true",
    "--default-mon-cluster-log-to-stderr=true",
    "--default-log-stderr-prefix=debug ",
    "--default-log-to-file=false",
    "--default-mon-cluster-log-to-file=false",
]


def flags(fsid: str, daemon: str) -> list[str]:
    """Return the arguments that Rook passes to both mons and mgrs."""
    return [
        f"--fsid={fsid}",
        "--keyring=/etc/ceph/keyring-store/keyring",
        *LOGGING,
        "--mon-host=$(ROOK_CEPH_MON_HOST)",
        "--mon-initial-members=$(ROOK_CEPH_MON_INITIAL_MEMBERS)",
        f"--id={daemon}",
        "--setuser=ceph",
        "--setgroup=ceph",
    ]


def without_managed_fields(live: Mapping[str, Any]) -> Object:
    """Return a copy without the fields and annotations set by the server or this operator."""
    copied = {key: copy.deepcopy(value) for key, value in live.items() if key != "status"}
    metadata = {k: v for k, v in copied["metadata"].items() if k not in SERVER_SIDE}
    annotations = metadata.get("annotations") or {}
    metadata["annotations"] = {k: v for k, v in annotations.items() if not k.startswith(OUR_PREFIX)}
    return {**copied, "metadata": metadata}


def as_rook_deployment(
    live: Mapping[str, Any], fsid: str, key_versions: Mapping[str, str]
) -> Object:
    """Return a daemon's Deployment as Rook writes it.

    `key_versions` has the resourceVersion of each Secret.
    """
    rewritten = without_managed_fields(live)
    labels = rewritten["metadata"]["labels"]
    kind = labels["app"].removeprefix("rook-ceph-")
    labels |= VERSIONS
    rewritten["metadata"]["annotations"] |= NOTE
    template = rewritten["spec"]["template"]
    annotations = template["metadata"].get("annotations") or {}
    template["metadata"]["annotations"] = {
        key: value for key, value in annotations.items() if not key.startswith(OUR_PREFIX)
    }
    pod = template["spec"]
    pod["securityContext"] = {}
    if kind in ("mon", "mgr", "mds", "rgw"):
        template["metadata"]["annotations"][KEY_VERSION] = key_versions[keyring_secret(rewritten)]
    if kind != "osd":  # Debian's OSDs look for object classes below the folder that they start in
        for container in pod["containers"]:
            container["workingDir"] = "/var/log/ceph"
    if kind in BUILDERS:
        BUILDERS[kind](pod, fsid, labels["ceph_daemon_id"])
        _probed(pod, kind, labels["ceph_daemon_id"])
    return rewritten


def keyring_secret(live: Mapping[str, Any]) -> str:
    """Return the name of the Secret with the key of a mon, mgr, MDS or gateway."""
    name = live["metadata"]["name"]
    return "rook-ceph-mons-keyring" if name.startswith("rook-ceph-mon-") else f"{name}-keyring"


def _mon(pod: Object, fsid: str, mon: str) -> None:
    (container,) = pod["containers"]
    address = next(
        argument for argument in container["args"] if argument.startswith("--public-addr=")
    )
    mkfs_container = pod["initContainers"][1]
    mkfs_container |= {"command": ["ceph-mon"], "args": [*flags(fsid, mon), address, "--mkfs"]}
    del mkfs_container["terminationMessagePolicy"]
    container["args"] = [
        *flags(fsid, mon),
        "--foreground",
        address,
        f"--setuser-match-path=/var/lib/ceph/mon/ceph-{mon}/store.db",
        "--public-bind-addr=$(ROOK_POD_IP)",
    ]


def _mgr(pod: Object, fsid: str, mgr: str) -> None:
    container = next(candidate for candidate in pod["containers"] if candidate["name"] == "mgr")
    ids = ["--client-mount-uid=0", "--client-mount-gid=0"]
    address = "--public-addr=$(ROOK_POD_IP)"
    container["args"] = [*flags(fsid, mgr), *ids, "--foreground", address]
    words = "--mon-host $(ROOK_CEPH_MON_HOST) --keyring /etc/ceph/keyring-store/keyring"
    container["env"] += [
        {"name": "ROOK_OPERATOR_NAMESPACE", "value": "rook-ceph"},
        {"name": "CEPH_ARGS", "value": words},
    ]
    pod["tolerations"] = [unreachable()]


def _osd(pod: Object, fsid: str, osd: str) -> None:
    (container,) = pod["containers"]
    location = next(
        argument for argument in container["args"] if argument.startswith("--crush-location=")
    )
    container["args"] = [
        *("--foreground", "--id", osd, "--fsid", fsid, "--setuser", "ceph", "--setgroup", "ceph"),
        location,
        *LOGGING,
        "--ms-learn-addr-from-peer=false",
    ]
    mons = {"name": "CEPH_ARGS", "value": "-m $(ROOK_CEPH_MON_HOST)"}
    container["env"] += [mons, {"name": "TINI_SUBREAPER", "value": ""}]
    activate = next(
        candidate for candidate in pod["initContainers"] if candidate["name"] == "activate"
    )
    script = 'ceph-volume raw activate --device "$ROOK_BLOCK_PATH" --no-systemd --no-tmpfs'
    rook_variables = [
        variable for variable in container["env"] if variable["name"].startswith("ROOK_")
    ]
    loops = {"name": "CEPH_VOLUME_ALLOW_LOOP_DEVICES", "value": "1"}
    activate |= {
        "command": ["/bin/bash", "-c", script],
        "args": [],
        "env": [*rook_variables, mons, loops],
    }


BUILDERS: Mapping[str, Callable[[Object, str, str], None]] = {"mon": _mon, "mgr": _mgr, "osd": _osd}


def unreachable() -> Object:
    """Return Rook's toleration, which evicts a pod 5 seconds after its node is unreachable."""
    return {
        "key": "node.kubernetes.io/unreachable",
        "operator": "Exists",
        "effect": "NoExecute",
        "tolerationSeconds": 5,
    }


def _probed(pod: Object, kind: str, daemon: str) -> None:
    """Set the daemon's probes to ask its admin socket, as Rook's probes do."""
    container = next(candidate for candidate in pod["containers"] if candidate["name"] == kind)
    command = "mon_status" if kind == "mon" else "status"
    script = f"ceph --admin-daemon /run/ceph/ceph-{kind}.{daemon}.asok {command} > /dev/null"
    for name in ("livenessProbe", "startupProbe"):
        container[name]["exec"] = {"command": ["env", "-i", "sh", "-c", script]}
        container[name]["timeoutSeconds"] = 15  # the machine is shared


def as_rook_endpoints(live: Mapping[str, Any]) -> Object:
    """Return the ConfigMap of mon endpoints without labels and with the mons reversed."""
    config_map = without_labels(live)
    config_map["data"]["data"] = ",".join(reversed(config_map["data"]["data"].split(",")))
    return config_map


def without_labels(live: Mapping[str, Any]) -> Object:
    """Return a copy without labels, because Rook's Secrets and ConfigMaps have no labels."""
    copied = without_managed_fields(live)
    copied["metadata"].pop("labels", None)
    return copied
