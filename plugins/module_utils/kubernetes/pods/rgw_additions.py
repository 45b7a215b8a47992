"""Adds the optional parts to an RGW pod: extra files, extra volumes and the ops log."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from . import pod as kubernetes_pod

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

_FILES_DIR = "/etc/vault/rgw"
_LOG_DIR = "/run/rgw"
_SYSTEM_BUNDLES = (
    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
    "/etc/ssl/certs/ca-certificates.crt",
)
_COPY_SCRIPT = f"""install -o ceph -g ceph -m 0400 -t {_FILES_DIR} /given/* || exit
cat {" ".join(_SYSTEM_BUNDLES)} /given/cabundle > {_FILES_DIR}/authorities 2>/dev/null || true"""
"""Copies the files of Secrets from /given, and joins the system's CA bundle with the user's.

The copy is needed because Ceph refuses a token that others can read, and the files of a mounted
Secret belong to root.
"""
_MAKE_PIPE = f"rm -f {_LOG_DIR}/ops-log; mkfifo -m 0666 {_LOG_DIR}/ops-log"
_PRINT_SCRIPT = f"trap 'sleep 5; exit' TERM; cat <> {_LOG_DIR}/ops-log & wait"
"""The sidecar's script, which prints the ops log from a named pipe.

A regular file would fill the node's disk. On SIGTERM the script waits five seconds, so that the
stopping gateway can write its last lines.
"""
_SOURCES = {
    "secret": ("Secret", "secretName"),
    "configMap": ("ConfigMap", "name"),
    "persistentVolumeClaim": ("PersistentVolumeClaim", "claimName"),
}
"""Maps a volume type to the kind of object that it refers to, and the field with its name."""


def add(cluster: Cluster, pod: Object, gateway: Mapping[str, Any]) -> None:
    """Change `pod` in place: add the gateway's variables, volumes, secret files and ops log."""
    pod["containers"][0]["env"] += [
        {"name": name, "value": value} for name, value in gateway.get("environment", {}).items()
    ]
    for number, (path, source) in enumerate(sorted(gateway.get("mounts", {}).items())):
        _mount(pod, f"additional-{number}", path, source)
    if files := gateway.get("given_files"):
        _add_files(cluster, pod, files)
    if sidecar_fields := gateway.get("ops_log"):
        pipe = _mount(pod, "ops-log", _LOG_DIR, {"emptyDir": {}})
        pod["initContainers"].append(_shell_container(cluster, "make-ops-log", _MAKE_PIPE, pipe))
        pod["containers"].append(
            {**_shell_container(cluster, "ops-log", _PRINT_SCRIPT, pipe), **sidecar_fields}
        )


def _mount(pod: Object, name: str, path: str, source: Mapping[str, Any]) -> Object:
    """Add a volume to the pod and mount it in the gateway's container. Return the mount."""
    mount = {"name": name, "mountPath": path}
    pod["volumes"].append({**source, "name": name})
    pod["containers"][0]["volumeMounts"].append(mount)
    return mount


def _shell_container(cluster: Cluster, name: str, script: str, *mounts: Object) -> Object:
    return {
        **kubernetes_pod.container(cluster, name, mounts),
        "command": ["bash", "-c", script],
        "resources": kubernetes_pod.resources(cluster, "rgw"),
    }


def _add_files(cluster: Cluster, pod: Object, files: Mapping[str, Any]) -> None:
    """Give the gateway files from Secrets, such as a Vault token or a CA bundle.

    `files` maps each file name to the name and key of its Secret. An init container copies the
    files into a volume in memory, so that they belong to the user `ceph`.
    """
    sources = [
        {"secret": {"name": source["name"], "items": [{"key": source["key"], "path": name}]}}
        for name, source in sorted(files.items())
    ]
    pod["volumes"].append({"name": "given", "projected": {"sources": sources}})
    secrets_mount = {"name": "given", "mountPath": "/given"}
    copies_mount = _mount(pod, "given-copies", _FILES_DIR, {"emptyDir": {"medium": "Memory"}})
    pod["initContainers"].append(
        _shell_container(cluster, "copy-given-files", _COPY_SCRIPT, secrets_mount, copies_mount)
    )
    if "cabundle" in files:  # Ceph 20 reads the variable, and older releases the system's bundle
        main = pod["containers"][0]
        main["env"].append({"name": "CURL_CA_BUNDLE", "value": f"{_FILES_DIR}/cabundle"})
        main["volumeMounts"] += [
            {**copies_mount, "mountPath": path, "subPath": "authorities"}
            for path in _SYSTEM_BUNDLES
        ]


def needed_objects(daemon: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield kind and name of each object that the extra volumes need before the pod can start.

    `daemon["object"]["gateway"]` has the same settings as the parameter `gateway` of `add`.
    """
    gateway = (daemon.get("object") or {}).get("gateway", {})
    for volume in gateway.get("mounts", {}).values():
        for source in (volume, *(volume.get("projected") or {}).get("sources", ())):
            for field, (kind, name_field) in _SOURCES.items():
                reference = source.get(field)
                if reference and not reference.get("optional"):
                    yield kind, str(reference.get(name_field) or reference.get("name"))
