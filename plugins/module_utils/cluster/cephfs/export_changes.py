"""Creates, updates and removes the exports of one NFS cluster through the mgr.

The changes are ordered so that a failure does not remove a working export. An export's "root" is
the CephFS directory that it serves. We store the root's inode to notice when it is recreated.

An export is known in two places, which can disagree: in the RADOS pool that the NFS servers read
(`_in_pool`), and in the mgr's cache (`_in_mgr`). Both are indexed by pseudo path.

A "record" is our entry in the mons' config-key store, by `<kind>/<name>`. An export's `NFS_EXPORT`
record marks it as managed by us, and reads `<hash of its settings>-<pool id>`. Its `ROOT` record
has the ids of its filesystem, its root inode and the export itself.
"""

from __future__ import annotations

import errno
import json
import time
import uuid
from contextlib import suppress
from functools import partial
from operator import methodcaller
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from ...common.failure import ANY_ERROR, Failure, describe
from ...nfs import exports, ganesha_conf, rados_objects
from ...shared.nfs_root import ROOT, Root
from ...shared.stored import NFS_EXPORT, TAKEN_PREFIX
from .. import managed_resources
from . import file_trees

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient

    Export = Mapping[str, Any]

REMOUNT = "NfsRemount"
_LOAD_SECONDS = 30.0
_PAUSE_SECONDS = 1.0
_MGR_INDEX_LIMIT_BYTES = 8192
"""`ceph nfs export rm` reads this many bytes of the list of exports, and writes back no more."""


class Exports:
    """The exports of one NFS cluster. `change_log` lists what was changed."""

    def __init__(self, client: CephClient, cluster: str, *, check: bool) -> None:
        self._client = client
        self._cluster = cluster
        self._check = check
        pools = {pool["poolname"]: pool["poolnum"] for pool in client.command("osd lspools")}
        self._pool_id = int(pools.get(ganesha_conf.POOL, 0))
        fs_maps = client.command("fs dump")["filesystems"]
        self._filesystem_ids = {
            filesystem["mdsmap"]["fs_name"]: int(filesystem["id"]) for filesystem in fs_maps
        }
        self._records = managed_resources.parse_records(managed_resources.dump_records(client))
        self._in_pool = self._read_pool()
        self._in_mgr = self._list_exports_in_mgr()
        self._last_id = max(self._ids(), default=0)
        self._has_replaced_export = False
        self._awaits_restart = False
        self.change_log: list[str] = []

    def reconcile(self, requested: Sequence[Export]) -> Iterator[Failure]:
        """Create, update and remove the given exports. Yield a failure for each that fails."""
        wanted = [export for export in requested if export["state"] == "present"]
        wanted.sort(key=lambda export: export["pseudo_path"])  # parents before nested exports
        unwanted = [export for export in requested if export["state"] == "absent"]
        failures = dict(self._apply_to_each(self._ensure, wanted))
        if unexported_paths := [path for path in failures if path not in self._in_mgr]:
            reason = f"it stays until {unexported_paths[0]} is exported, which may be its successor"
            failures.update((export["pseudo_path"], reason) for export in unwanted)
        else:
            failures.update(self._apply_to_each(self._remove, unwanted))
        # A refused export is tried in every pass, so only a change that was made costs a restart.
        if self.change_log and any(export.get("lost_watch") for export in requested):
            self._request_restart()
        if not self._check and not self._awaits_restart:
            written = [export for export in wanted if export["pseudo_path"] not in failures]
            failures.update(self._wait_for_servers(written))
        return (
            Failure(f"export {path} of {self._cluster}", reason)
            for path, reason in failures.items()
        )

    def _apply_to_each(
        self, change: Callable[[Export], None], requested: Sequence[Export]
    ) -> Iterator[tuple[str, str]]:
        for export in requested:
            try:
                change(export)
            except ANY_ERROR as error:  # noqa: PERF203 - the others go on
                yield export["pseudo_path"], describe(error)

    def _ensure(self, export: Export) -> None:
        """Create or update one export and its directories, and record that we manage it.

        The export is updated in place if it still serves the same directory. Otherwise it is
        recreated.
        """
        path = export["pseudo_path"]
        wanted = exports.to_apply_format(export)
        export_in_pool = self._in_pool.get(path)
        differing = exports.differences(export_in_pool, wanted) if export_in_pool else []
        name = f"{self._cluster}{path}"
        owner_mark = managed_resources.OwnerMark(
            self._client, NFS_EXPORT, name, self._pool_id, check=self._check
        )
        # This raises if somebody else created the export and we would change it.
        owner_mark.claim(
            exists=bool(export_in_pool), differences=[] if export["take_over"] else differing
        )
        can_update = bool(
            export_in_pool
            and path in self._in_mgr
            and not exports.changes_directory(export_in_pool, wanted)
        )
        old_root = self._recorded_root(path)
        root = self._ensure_root(export, follow=can_update)
        self._ensure_mount_points(path, {**self._in_mgr, path: wanted})
        is_same_root = (
            old_root is None
            or self._check
            or (old_root.filesystem_id, old_root.inode) == (root.filesystem_id, root.inode)
        )
        if old_root and is_same_root:
            root = old_root
        is_filesystem_recreated = (
            old_root is not None and old_root.filesystem_id != root.filesystem_id
        )
        if can_update and (is_filesystem_recreated or export["new_filesystem"]):
            self._request_restart()  # nothing else ends the servers' mount of the former filesystem
            is_same_root = True
        # `has_caps` and `has_key` say whether the export's Ceph user has enough caps, and the key
        # that the export names.
        if export_in_pool and not export_in_pool["has_caps"]:
            can_update = False  # the mgr sets the caps only for a new export
            self._request_restart()  # a server's session keeps the caps with which it began
        if not (can_update and is_same_root and self._in_pool[path]["has_key"]):
            self._create({**wanted, "export_id": self._free_id(root.export_id)})
        elif differing:
            # The mgr's `sectype` is reset, unless the wanted export has one.
            self._apply({**self._in_mgr[path], "sectype": None, **wanted})
        root = root._replace(export_id=int(self._in_mgr[path]["export_id"]))
        self._store_record(ROOT, name, root.format())
        owner_mark.write(export["record"])  # the hash of the export's settings

    def _create(self, document: Export) -> None:
        """Create an export.

        An existing export with the same pseudo path is deleted first. It is restored if Ceph
        rejects the new export.
        """
        replaced_export = self._in_mgr.get(document["pseudo"])
        if any(path.startswith(f"{document['pseudo']}/") for path in self._in_pool):
            self._request_restart()  # in a running server, a new export hides those below it
        if replaced_export:
            self._delete(document["pseudo"])
            self._has_replaced_export = True
        # If the Ceph user lacks caps, the first attempt updates them, but may fail. Then try again.
        if not self._in_pool.get(document["pseudo"], {}).get("has_caps", True):
            with suppress(CephError):  # the mgr treats "updated caps" as an error
                self._apply(document)
                return
            self._in_pool = self._read_pool()  # other exports may share the user
        try:
            self._apply(document)
        except CephError as error:
            if replaced_export and error.is_refusal:
                fsal = {
                    name: value
                    for name, value in replaced_export["fsal"].items()
                    if name != "user_id"
                }
                self._apply({**replaced_export, "fsal": fsal})
            raise

    def _free_id(self, former_id: int) -> int:
        """Return the id for a new export: `former_id` if that is free, or else a new id.

        A running server continues to map a used id to its old directory. If an export was removed
        by hand, reusing its former id makes it work again for clients that still have it mounted.
        """
        if former_id and former_id not in self._ids():
            self._last_id = max(self._last_id, former_id)
            return former_id
        self._last_id += 1
        return self._last_id

    def _ids(self) -> set[int]:
        return {int(export["export_id"]) for export in self._in_mgr.values()}

    def _remove(self, export: Export) -> None:
        """Delete an export if we created it, and stop managing it in any case."""
        path = export["pseudo_path"]
        record = self._records.get(f"{NFS_EXPORT}/{self._cluster}{path}", "")
        # A record ends with the id of the pool.
        is_managed = record.rpartition("-")[2] == str(self._pool_id)
        was_adopted = record.startswith(TAKEN_PREFIX)
        if is_managed and not was_adopted and path in self._in_mgr:
            self._delete(path)
        if not self._check:
            for kind in (ROOT, NFS_EXPORT):
                managed_resources.delete_record(self._client, kind, f"{self._cluster}{path}")

    # Directories

    def _recorded_root(self, path: str) -> Root | None:
        return Root.parse(self._records.get(f"{ROOT}/{self._cluster}{path}"))

    def _ensure_root(self, export: Export, *, follow: bool) -> Root:
        """Create the export's directory if it is missing. The result has no export id yet (0)."""
        inode, is_new = self._ensure_directory(export["filesystem"], export["path"], follow=follow)
        return Root(self._filesystem_ids.get(export["filesystem"], 0), inode, 0, int(is_new))

    def _ensure_mount_points(self, changed_path: str, future_exports: Mapping[str, Export]) -> None:
        """Create the directories on which nested exports are mounted.

        `future_exports` has all exports as they will be after the change of `changed_path`.
        """
        for path in future_exports:
            if not f"{path}/".startswith(f"{changed_path}/"):
                continue
            parent, directory = exports.mount_point(path, future_exports)
            if parent and future_exports[parent]["fsal"].get("fs_name") in self._filesystem_ids:
                self._ensure_directory(future_exports[parent]["fsal"]["fs_name"], directory)

    def _ensure_directory(
        self, filesystem: str, path: str, *, follow: bool = False
    ) -> tuple[int, bool]:
        """Create a directory if it is missing. Return its inode, and whether it is new.

        With `follow`, a symbolic link to a directory is also accepted.
        """
        if self._check:
            return 0, False  # the filesystem may not exist yet
        if filesystem not in self._filesystem_ids:
            raise CephError(errno.ENOENT, f"there is no filesystem {filesystem}")
        inode, is_new = self._client.call(
            partial(file_trees.ensure_directory, filesystem=filesystem, path=path, follow=follow)
        )
        if is_new:
            self.change_log.append(f"create directory {path} of filesystem {filesystem}")
        return inode, is_new

    # Servers

    def _request_restart(self) -> None:
        """Store a new random value, which makes the orchestrator restart the NFS servers."""
        self._store_record(REMOUNT, self._cluster, uuid.uuid4().hex)
        self._awaits_restart = True

    def _wait_for_servers(self, written: Sequence[Export]) -> Iterator[tuple[str, str]]:
        """Make the servers reload, and return the path and the reason of each export that fails.

        `export["servers"]` is the number of running servers that must mount its filesystem.
        """
        waiting = [export for export in written if export["servers"]]
        if self._has_replaced_export:
            # A server that reads a removal and a creation together refuses the new export.
            time.sleep(_PAUSE_SECONDS)
        if waiting or self._has_replaced_export:
            self._with_objects(methodcaller("reload"))
        deadline = time.monotonic() + _LOAD_SECONDS
        while (waiting := self._exports_not_loaded(waiting)) and time.monotonic() < deadline:
            time.sleep(_PAUSE_SECONDS)
        reason = (
            "a running server has not mounted its filesystem. The server's log says why. If an MDS "
            "has evicted the server, restart the server"
        )
        return ((export["pseudo_path"], reason) for export in waiting)

    def _exports_not_loaded(self, waiting: Sequence[Export]) -> list[Export]:
        """Return the exports whose Ceph user has fewer CephFS mounts than there are servers."""
        exports_in_pool = self._read_pool() if waiting else {}
        unloaded: list[Export] = []
        for name in sorted({export["filesystem"] for export in waiting}):
            read = partial(file_trees.describe_filesystem, filesystem=name)
            mounts = self._client.call(read)["mounts"]
            for export in waiting:
                if export["filesystem"] != name:
                    continue
                user = exports_in_pool.get(export["pseudo_path"], {}).get("user")
                if mounts is not None and mounts.get(user, 0) < export["servers"]:
                    unloaded.append(export)
        return unloaded

    # Ceph

    def _read_pool(self) -> dict[str, Export]:
        blocks = self._with_objects(methodcaller("export_blocks"))[0] if self._pool_id else []
        return exports.parse(blocks, self._client.command("auth ls"))

    def _list_exports_in_mgr(self) -> dict[str, Export]:
        try:
            listed = self._client.command(
                "nfs export ls", target="mgr", cluster_id=self._cluster, detailed=True
            )
        except CephError as error:
            if error.errno != errno.ENOENT or (self._pool_id and not self._check):
                raise
            return {}  # the NFS cluster is not prepared yet, or its pool is gone
        return {
            export["pseudo"]: exports.listing_to_apply_format(export) for export in listed or ()
        }

    def _apply(self, document: Export) -> None:
        self._send("nfs export apply", document["pseudo"], inbuf=json.dumps(document).encode())
        self._in_mgr[document["pseudo"]] = document

    def _delete(self, path: str) -> None:
        remaining = {other: export for other, export in self._in_mgr.items() if other != path}
        self._ensure_mount_points(path, remaining)
        # `index` is the complete list of exports. If it is too long, the mgr cuts it off during the
        # removal, so it is restored afterwards.
        index = self._with_objects(methodcaller("prepare_removal", self._in_mgr[path]["export_id"]))
        self._send("nfs export rm", path, pseudo_path=path)
        self._in_mgr = remaining
        if len(index) > _MGR_INDEX_LIMIT_BYTES:
            self._with_objects(methodcaller("mend_index", index))

    def _send(self, prefix: str, path: str, **arguments: Any) -> None:  # noqa: ANN401 - each command has its own
        if not self._check:
            self._client.command(prefix, target="mgr", cluster_id=self._cluster, **arguments)
        self.change_log.append(f"{prefix} {self._cluster} {path}")

    def _store_record(self, kind: str, name: str, text: str) -> None:
        if not self._check and self._records.get(f"{kind}/{name}") != text:
            managed_resources.write_record(self._client, kind, name, text)

    def _with_objects(self, work: Callable[[rados_objects.Namespace], Any]) -> Any:  # noqa: ANN401 - what `work` returns
        """Run `work` on this NFS cluster's RADOS objects, in a child process."""
        return self._client.call(
            partial(rados_objects.run_in_namespace, work, self._cluster, check=self._check)
        )
