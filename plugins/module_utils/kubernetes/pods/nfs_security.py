"""Adds Kerberos and SSSD to the pod of an NFS server, with the same file paths as in Rook.

The functions in this file do no I/O.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from . import pod as kubernetes_pod

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..cluster import Cluster

    Object = dict[str, Any]

_KRB5_FOLDER = "/etc/krb5.conf.rook/"
_NSSWITCH = "passwd: files sss\ngroup: files sss\nnetgroup: sss\n"
_PIPES = "/var/lib/sss/pipes"
_STAGING = "/staging"
_WRITE_FILES = f"""set -eu
while [ $# -gt 0 ]; do printf '%b' "$2" >"{_STAGING}/$1"; shift 2; done
"""
"""A shell script that writes files. Its arguments are pairs of file name and file content."""


@dataclass
class _Additions:
    """The volumes, mounts and containers to add to the pod. `mounts` is for Ganesha's container."""

    volumes: list[Object] = field(default_factory=list)
    init: list[Object] = field(default_factory=list)
    sidecars: list[Object] = field(default_factory=list)
    mounts: list[Object] = field(default_factory=list)

    def mount(self, name: str, source: Mapping[str, Any], path: str, file: str = "") -> Object:
        """Add a volume to the pod. Return a mount for the whole volume or for one of its files.

        `source` is ignored if a volume with this name was added already.
        """
        if all(volume["name"] != name for volume in self.volumes):
            self.volumes.append({"name": name, **source})
        return {"name": name, "mountPath": path, **({"subPath": file} if file else {})}


def add_kerberos_and_sssd(cluster: Cluster, pod: Object, security: Mapping[str, Any]) -> Object:
    """Return the pod spec with Kerberos and SSSD added, as `spec.security` requests.

    Ganesha must be the first container of the pod.
    """
    additions = _Additions()
    if security.get("kerberos") is not None:
        _add_kerberos(additions, cluster, security["kerberos"])
    if sidecar := (security.get("sssd") or {}).get("sidecar"):
        _add_sssd(additions, cluster, sidecar)
    ganesha, *others = pod["containers"]
    ganesha_with_mounts = {**ganesha, "volumeMounts": [*ganesha["volumeMounts"], *additions.mounts]}
    return {
        **pod,
        "volumes": [*pod["volumes"], *additions.volumes],
        "initContainers": [*pod["initContainers"], *additions.init],
        "containers": [ganesha_with_mounts, *others, *additions.sidecars],
    }


def _source(section: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    return (section.get(name) or {}).get("volumeSource") or {}


def _add_kerberos(additions: _Additions, cluster: Cluster, kerberos: Mapping[str, Any]) -> None:
    files = {"krb5.conf": f"[logging]\ndefault = STDERR\n\nincludedir {_KRB5_FOLDER}\n"}
    if domain := kerberos.get("domainName"):
        files["idmapd.conf"] = f"[General]\nDomain = {domain}\n"
    _add_files(additions, cluster, "krb5-conf", files)
    folder = _source(kerberos, "configFiles") or {"emptyDir": {}}  # includedir needs a folder
    additions.mounts.append(additions.mount("krb5-conf-d", folder, _KRB5_FOLDER))
    if keytab := _source(kerberos, "keytabFile"):
        additions.mounts.append(
            additions.mount("krb5-keytab", keytab, "/etc/krb5.keytab", "krb5.keytab")
        )


def _add_files(
    additions: _Additions, cluster: Cluster, name: str, files: Mapping[str, str]
) -> None:
    """Add an init container that writes the given files, and mount the files in /etc."""
    volume = f"generated-{name}"
    container_name = f"generate-{name}"
    staging = additions.mount(volume, {"emptyDir": {}}, _STAGING)
    # Escape the line breaks. A changed argument restarts the pod only if the argument is a single
    # line (see renewal.py).
    script_arguments = (text.replace("\n", r"\n") for pair in files.items() for text in pair)
    additions.init.append(
        {
            **kubernetes_pod.container(cluster, container_name, [staging]),
            "command": ["sh", "-c", _WRITE_FILES, container_name, *script_arguments],
            "resources": kubernetes_pod.resources(cluster, "nfs"),
        }
    )
    additions.mounts += [additions.mount(volume, {}, f"/etc/{file}", file) for file in files]


def _add_sssd(additions: _Additions, cluster: Cluster, sidecar: Mapping[str, Any]) -> None:
    """Add the SSSD sidecar container to the pod.

    The sidecar and Ganesha share the Kerberos files, the SSSD sockets and the SSSD cache.
    """
    additions.mounts += [
        additions.mount("sssd-sockets", {"emptyDir": {}}, _PIPES),
        additions.mount("sssd-mmap-cache", {"emptyDir": {}}, "/var/lib/sss/mc"),
    ]
    common = {"image": sidecar["image"], "resources": sidecar.get("resources") or {}}
    level = [f"--debug-level={sidecar['debugLevel']}"] if sidecar.get("debugLevel") else []
    additions.sidecars.append(
        {
            **common,
            "name": "sssd",
            "command": ["sssd"],
            "args": ["--interactive", "--logger=stderr", *level],
            "volumeMounts": [*additions.mounts, *_sssd_files(additions, sidecar)],
        }
    )
    additions.init.append(
        {
            **common,
            "name": "copy-sssd-sockets",  # SSSD needs the folders that its image has there
            "command": ["cp", "--archive", f"{_PIPES}/.", _STAGING],
            "volumeMounts": [additions.mount("sssd-sockets", {}, _STAGING)],
        }
    )
    _add_files(additions, cluster, "nsswitch-conf", {"nsswitch.conf": _NSSWITCH})


def _sssd_files(additions: _Additions, sidecar: Mapping[str, Any]) -> list[Object]:
    conf = _source(sidecar, "sssdConfigFile")
    conf_mounts = (
        [additions.mount("sssd-conf", conf, "/etc/sssd/sssd.conf", "sssd.conf")] if conf else []
    )
    return conf_mounts + [
        additions.mount(
            f"sssd-additional-{index}",
            extra["volumeSource"],
            f"/etc/sssd/rook-additional/{extra['subPath']}",
        )
        for index, extra in enumerate(sidecar.get("additionalFiles") or ())
    ]
