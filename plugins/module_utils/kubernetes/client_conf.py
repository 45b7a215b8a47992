"""Writes the ceph.conf with which Ceph's clients in the operator's pod reach a cluster.

Each cluster has its own file, and the environment variable CEPH_CONF names it. The file and its
keyring are in a folder that nobody else can read. They are written again when their content
changes.
"""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    identity as kubernetes_identity,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.api import Api

_VARIABLE = "CEPH_CONF"
_TOOLS = "CEPH_ORCHESTRATOR_TOOLS_DIR"
"""The folder in which Rook's tools look for the configuration, if they are used."""


def write(fsid: str, hosts: str, user: str, key: str, namespace: str = "") -> str:
    """Write ceph.conf to the path in CEPH_CONF, and the keyring to the same folder.

    The result is the path, or "" if nothing was written. With the cluster's `namespace`, both files
    are also written to the place where Rook's tools expect them. These tools run Ceph's commands in
    the operator's pod.
    """
    path = os.environ.get(_VARIABLE, "")
    if not path or not (fsid and key):
        return ""
    _written(Path(path), Path(path).with_name("keyring"), (fsid, hosts, user, key))
    tools = os.environ.get(_TOOLS, "")
    if tools and namespace:
        folder = Path(tools) / namespace
        keys = folder / "client.admin.keyring"
        _written(folder / f"{namespace}.config", keys, (fsid, hosts, user, key))
    return path


def _written(path: Path, keys: Path, told: tuple[str, str, str, str]) -> None:
    fsid, hosts, user, key = told
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    text = kubernetes_identity.conf(fsid, hosts, str(keys))
    for target, content in ((keys, keyring.render(user, key)), (path, text)):
        if managed_file.read(str(target)) != content:
            _put(target, content)


def _put(path: Path, content: str) -> None:
    """Replace the file in one step.

    Only the file's owner may read it, because an older folder may be open to others.
    """
    fresh = path.with_name(f".{path.name}.{os.getpid()}")
    descriptor = os.open(fresh, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as stream:
        stream.write(content)
    fresh.replace(path)


@dataclass(frozen=True)
class Stored:
    """Gives objects that the caller has already read, and can be used in place of `Api`.

    The Kubernetes client, which is slow to load, is then not needed.
    """

    objects: Mapping[str, Any] = field(repr=False)

    def get(self, kind: str, name: str) -> dict[str, Any] | None:
        found = self.objects.get(f"{kind}/{name}")
        return found if isinstance(found, dict) else None

    def list(self, kind: str, selector: str = "") -> list[dict[str, Any]]:
        """Give an empty list, because the caller has read only single objects."""
        del kind, selector
        return []


def from_secrets(
    api: Api | Stored,
) -> tuple[kubernetes_identity.Identity, kubernetes_identity.MonMap]:
    """Read the cluster's identity and the map of its mons.

    Also write the ceph.conf with which clients find these mons.
    """
    stored = api.get("Secret", kubernetes_identity.MON)
    found = kubernetes_identity.read_identity(stored)
    if stored and not found.user_key:
        given = api.get("Secret", kubernetes_identity.CREDENTIALS)
        found = kubernetes_identity.with_credentials(found, given)
    mons = mon_map(api)
    namespace = str(((stored or {}).get("metadata") or {}).get("namespace") or "")
    hosts = kubernetes_identity.mon_host(mons)
    write(found.fsid, hosts, found.user, found.user_key, namespace)
    return found, mons


def mon_map(api: Api | Stored) -> kubernetes_identity.MonMap:
    """Read the map of the mons. If it is lost, read their Deployments instead."""
    stored = api.get("ConfigMap", kubernetes_identity.ENDPOINTS)
    if stored is not None:
        return kubernetes_identity.read_map(stored.get("data"))
    return kubernetes_identity.recovered(api.list("Deployment", "app=rook-ceph-mon"))
