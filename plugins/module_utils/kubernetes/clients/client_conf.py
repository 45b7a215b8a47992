"""Writes the ceph.conf and the keyring for Ceph clients in the operator's pod.

Each cluster has its own ceph.conf. Its path is in the environment variable CEPH_CONF. The keyring
is in the same folder, which other users cannot read. Both files are rewritten when their content
changes.
"""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ...ceph import keyring
from ...common import managed_file
from ...shared.well_known import MON_ENDPOINTS, MON_SECRET, OPERATOR_CREDENTIALS
from .. import identity as kubernetes_identity

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..api import Api

_MON_SELECTOR = "app=rook-ceph-mon"
_CONF_VARIABLE = "CEPH_CONF"
_TOOLS_VARIABLE = "CEPH_ORCHESTRATOR_TOOLS_DIR"
"""The environment variable that says in which folder Rook's tools look for Ceph's config."""


def write(fsid: str, mon_host: str, user: str, key: str, namespace: str = "") -> str:
    """Write ceph.conf and the keyring. Return the path of ceph.conf.

    The path comes from the environment variable CEPH_CONF. If this variable, the fsid or the key is
    empty, write nothing and return "".

    Rook's tools also run Ceph commands in the operator's pod, but read a different folder. If
    `namespace` is given, that folder gets a copy of both files.
    """
    path = os.environ.get(_CONF_VARIABLE, "")
    if not path or not fsid or not key:
        return ""
    _write_conf_and_keyring(
        Path(path), Path(path).with_name("keyring"), (fsid, mon_host, user, key)
    )
    tools = os.environ.get(_TOOLS_VARIABLE, "")
    if tools and namespace:
        folder = Path(tools) / namespace
        keyring_path = folder / "client.admin.keyring"
        _write_conf_and_keyring(
            folder / f"{namespace}.config", keyring_path, (fsid, mon_host, user, key)
        )
    return path


def _write_conf_and_keyring(
    path: Path, keyring_path: Path, connection_settings: tuple[str, str, str, str]
) -> None:
    fsid, hosts, user, key = connection_settings
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    text = kubernetes_identity.render_conf(fsid, hosts, str(keyring_path))
    for target, content in ((keyring_path, keyring.render(user, key)), (path, text)):
        if managed_file.read(str(target)) != content:
            _write_private_file(target, content)


def _write_private_file(path: Path, content: str) -> None:
    """Replace the file atomically, with mode 0600.

    The mode matters because an existing folder may be readable by other users.
    """
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as stream:
        stream.write(content)
    temporary.replace(path)


@dataclass(frozen=True)
class Stored:
    """A replacement for `Api` that serves Kubernetes objects from a dictionary.

    If the caller already has the objects, this avoids the slow import of the Kubernetes client.
    """

    objects: Mapping[str, Any] = field(repr=False)

    def get(self, kind: str, name: str) -> dict[str, Any] | None:
        stored = self.objects.get(f"{kind}/{name}")
        return stored if isinstance(stored, dict) else None

    def list(self, kind: str, selector: str = "") -> list[dict[str, Any]]:
        """Return the stored objects of this kind. The caller has already filtered them."""
        del selector
        return list(self.objects.get(kind, ()))


def objects_for_client(api: Api | Stored) -> dict[str, Any]:
    """Return the Kubernetes objects that `load_and_write_conf` reads, for use in a `Stored`."""
    named = (
        ("Secret", MON_SECRET),
        ("Secret", OPERATOR_CREDENTIALS),
        ("ConfigMap", MON_ENDPOINTS),
    )
    objects = {f"{kind}/{name}": api.get(kind, name) for kind, name in named}
    return {**objects, "Deployment": api.list("Deployment", _MON_SELECTOR)}


def load_and_write_conf(
    api: Api | Stored,
) -> tuple[kubernetes_identity.Identity, kubernetes_identity.MonMap]:
    """Read the cluster's identity (fsid and keys) and its mon endpoints from Kubernetes.

    Also write a ceph.conf and a keyring, so that local Ceph clients can connect.
    """
    mon_secret = api.get("Secret", MON_SECRET)
    identity = kubernetes_identity.read_identity(mon_secret)
    if mon_secret and not identity.user_key:
        credentials = api.get("Secret", OPERATOR_CREDENTIALS)
        identity = kubernetes_identity.add_operator_credentials(identity, credentials)
    mons = read_mon_map(api)
    metadata = (mon_secret or {}).get("metadata") or {}
    namespace = str(metadata.get("namespace") or "")
    # The ConfigMap may be stale, for example after a restore, and correcting it needs a connection
    # to Ceph. So also try the addresses from the mons' Deployments.
    known_addresses = {mon.address for name, mon in mons.mons.items() if name not in mons.out}
    extra_addresses = (
        mon.addrs for mon in deployed_mons(api).mons.values() if mon.address not in known_addresses
    )
    all_addresses = (kubernetes_identity.mon_host(mons), *extra_addresses)
    hosts = ",".join(address for address in all_addresses if address)
    write(identity.fsid, hosts, identity.user, identity.user_key, namespace)
    return identity, mons


def read_mon_map(api: Api | Stored) -> kubernetes_identity.MonMap:
    """Read the list of mons from the mon endpoints ConfigMap.

    If the ConfigMap is missing, rebuild the list from the mons' Deployments.
    """
    stored = api.get("ConfigMap", MON_ENDPOINTS)
    if stored is not None:
        return kubernetes_identity.parse_mon_map(stored.get("data"))
    return deployed_mons(api)


def deployed_mons(api: Api | Stored) -> kubernetes_identity.MonMap:
    return kubernetes_identity.recover_mon_map(api.list("Deployment", _MON_SELECTOR))
