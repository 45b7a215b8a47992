"""Finds fields of a CephNFS that have the right type, but cannot work."""

import ipaddress
import re
from collections.abc import Iterator

from orchestrator.kinds.nfs.spec import NfsSpec, VolumeSource
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding, Path

_VOLUME_SOURCE_TYPES = (
    "configMap",
    "emptyDir",
    "hostPath",
    "persistentVolumeClaim",
    "projected",
    "secret",
)
_HOST_NAME = re.compile(r"\*|(\*\.)?[A-Za-z][-A-Za-z0-9]*(\.[-A-Za-z0-9]+)*")
_SIDECAR_PATH = ("security", "sssd", "sidecar")


def _check_resources(spec: NfsSpec) -> Iterator[Finding]:
    path = ("server", "resources")
    return resource_rules.check_daemon_resources(path, DaemonType.NFS, spec.server.resources)


def _check_paths(spec: NfsSpec) -> Iterator[Finding]:
    for index, export in enumerate(spec.exports):
        for name, path in (("path", export.path), ("pseudoPath", export.pseudo_path)):
            if {".", ".."} & set(path.split("/")):
                yield Finding(
                    ("exports", index, name), "contains . or ..", "write the plain path", path
                )
        if export.pseudo_path in (earlier.pseudo_path for earlier in spec.exports[:index]):
            message = "belongs to an earlier export"
            remedy = "give each export its own pseudoPath"
            yield Finding(("exports", index, "pseudoPath"), message, remedy, export.pseudo_path)


def _check_clients(spec: NfsSpec) -> Iterator[Finding]:
    message = "is not an address, a network or a host name"
    remedy = "write one such as 192.0.2.7, 192.0.2.0/24 or *.example.com"
    for index, export in enumerate(spec.exports):
        for position, client in enumerate(export.clients):
            if not _is_network(client) and not _HOST_NAME.fullmatch(client):
                yield Finding(("exports", index, "clients", position), message, remedy, client)


def _is_network(text: str) -> bool:
    try:
        ipaddress.ip_network(text)
    except ValueError:
        return False
    return re.fullmatch(r"[0-9A-Fa-f.:]+(/\d+)?", text) is not None  # no netmask, no interface


def _check_security_types(spec: NfsSpec) -> Iterator[Finding]:
    if spec.security.kerberos:
        return
    for index, export in enumerate(spec.exports):
        for position, name in enumerate(export.security_types):
            if name.startswith("krb5"):
                path = ("exports", index, "securityTypes", position)
                yield Finding(path, "needs Kerberos", "add spec.security.kerberos", name)


def _check_sssd(spec: NfsSpec) -> Iterator[Finding]:
    sssd = spec.security.sssd
    if sssd and not sssd.sidecar:
        yield Finding(_SIDECAR_PATH, "is required", "add it with an image, or remove sssd")
    names = (
        [files.sub_path for files in sssd.sidecar.additional_files] if sssd and sssd.sidecar else []
    )
    for index, name in enumerate(names):
        path = (*_SIDECAR_PATH, "additionalFiles", index, "subPath")
        if name in names[:index]:
            yield Finding(path, "belongs to an earlier entry", "give each its own subPath", name)
        if ".." in name.split("/"):
            yield Finding(path, "contains ..", "write the plain path", name)


def _volume_sources(spec: NfsSpec) -> Iterator[tuple[Path, VolumeSource | None]]:
    if kerberos := spec.security.kerberos:
        yield ("security", "kerberos", "configFiles"), kerberos.config_files.volume_source
        yield ("security", "kerberos", "keytabFile"), kerberos.keytab_file.volume_source
    if spec.security.sssd and (sidecar := spec.security.sssd.sidecar):
        yield (*_SIDECAR_PATH, "sssdConfigFile"), sidecar.sssd_config_file.volume_source
        for index, files in enumerate(sidecar.additional_files):
            yield (*_SIDECAR_PATH, "additionalFiles", index), files.volume_source


def _check_volume_sources(spec: NfsSpec) -> Iterator[Finding]:
    for path, source in _volume_sources(spec):
        if source is not None and (
            len(source) != 1 or not set(source) <= set(_VOLUME_SOURCE_TYPES)
        ):
            remedy = f"write one of {', '.join(_VOLUME_SOURCE_TYPES)}"
            yield Finding((*path, "volumeSource"), "must name exactly one source", remedy)


ERROR_RULES: tuple[Rule[NfsSpec], ...] = (
    Rule(_check_resources, ("server.resources.**",)),
    Rule(_check_paths, ("exports.**",)),
    Rule(_check_clients, ("exports.**",)),
    Rule(_check_security_types, ("exports.**", "security.**")),
    Rule(_check_sssd, ("security.**",)),
    Rule(_check_volume_sources, ("security.**",)),
)
