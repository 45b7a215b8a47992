"""Deletes the RBD images in a pool, even while clients use them.

A snapshot that has a clone is not deleted, and neither is its image. Deleting them would destroy
the data of the clone, which may be in another pool.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...common import program
from ...common.managed_file import HostError
from . import pool_removal

if TYPE_CHECKING:
    from ...ceph.ceph_client import CephClient

_SECONDS = 60.0
_BLOCKED_SECONDS = 1200.0
"""How long the clients of a deleted image stay on the blocklist. Rook uses the same time."""


def start_for_pool(client: CephClient, pool: str) -> None:
    """Start to empty a pool: delete its RBD snapshots, and ask the mgr to delete its images."""
    namespace_paths = [f"{pool}/{namespace}" for namespace in pool_removal.namespaces(pool)]
    for namespace_path in (pool, *namespace_paths):
        start_for_namespace(client, namespace_path)


def start_for_namespace(client: CephClient, namespace_path: str) -> None:
    """Delete the RBD snapshots in one RADOS namespace, and ask the mgr to delete its images.

    Pass a namespace as `images/team-a`, or only the pool name for the default namespace. Raise
    HostError if mirroring is enabled there.
    """
    mirroring = pool_removal.run_rbd("mirror", "pool", "info", namespace_path)
    if mirroring.get("mode", "disabled") != "disabled":
        raise HostError(
            f"{namespace_path} is mirrored, and its copies would go too: end the mirroring first"
        )
    for name in pool_removal.run_rbd("ls", namespace_path):
        image = f"{namespace_path}/{name}"
        _blocklist_watchers(client, image)
        _delete_snapshots(image)
        program.run(["rbd", "trash", "mv", image], _SECONDS)
    for trashed in pool_removal.run_rbd("trash", "ls", namespace_path):
        spec = f"{namespace_path}/{trashed['id']}"
        client.command("rbd task add trash remove", target="mgr", image_id_spec=spec)


def _blocklist_watchers(client: CephClient, image: str) -> None:
    for watcher in pool_removal.run_rbd("status", image).get("watchers") or ():
        values = {"blocklistop": "add", "addr": watcher["address"], "expire": _BLOCKED_SECONDS}
        client.command("osd blocklist", **values)


def _delete_snapshots(image: str) -> None:
    for snapshot in pool_removal.run_rbd("snap", "ls", image):
        if str(snapshot.get("protected")) == "true":
            program.run(["rbd", "snap", "unprotect", f"{image}@{snapshot['name']}"], _SECONDS)
        program.run(["rbd", "snap", "rm", "--no-progress", f"{image}@{snapshot['name']}"], _SECONDS)
