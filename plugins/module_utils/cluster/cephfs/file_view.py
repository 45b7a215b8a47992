"""Gathers facts about the NFS exports and subvolume groups that we manage.

Ceph is not queried if we manage none. All exports are read over one connection, and each filesystem
is mounted once. We do not query the mgr, because it lists exports from its cache, even after their
pool was deleted.
"""

from __future__ import annotations

import time
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from ...common import program
from ...common.managed_file import HostError
from ...nfs import exports, ganesha_conf, rados_objects
from .. import managed_resources
from . import file_trees

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from ...ceph.ceph_client import CephClient

_SECONDS_IN_OUTAGE = 3.0
"""The timeout while PGs are inactive. Reads may then hang, and must not delay the repair."""
_SECONDS_FOR_WATCHERS = 3.0


def query(client: CephClient, answers: Mapping[str, Any], seconds: float) -> dict[str, Any]:
    """Return the section `files`. `answers` has the results of earlier queries."""
    try:
        return _FactGatherer(client, answers, seconds).section()
    except (KeyError, TypeError, AttributeError):
        return {}  # an earlier answer is missing or malformed; its own section reports that


class _FactGatherer:
    def __init__(self, client: CephClient, answers: Mapping[str, Any], seconds: float) -> None:
        self._client, self._answers = client, answers
        # These config-key entries mark what we manage. Their keys look like `CephNFS/<name>`.
        self._records = managed_resources.parse_records(answers["made objects"])
        is_outage = "PG_AVAILABILITY" in answers["status"]["health"]["checks"]
        self._deadline = time.monotonic() + (_SECONDS_IN_OUTAGE if is_outage else seconds)

    def section(self) -> dict[str, Any]:
        """Return the facts: `nfs` by NFS cluster, and `trees` (directories) by filesystem.

        Errors are in `nfs_error` and `tree_errors`. Empty parts are left out.
        """
        section: dict[str, Any] = {"nfs": {}, "trees": {}, "tree_errors": {}}
        try:
            section["nfs"] = self._nfs_clusters()
        except CephError as error:
            section["nfs_error"] = error.message
        needed = set(_needed_directories(section["nfs"]))
        for filesystem in self._answers["fs dump"]["filesystems"]:
            name = filesystem["mdsmap"]["fs_name"]
            paths = sorted(path for filesystem_name, path in needed if filesystem_name == name)
            groups = self._managed_names(f"CephFilesystemSubVolumeGroup/{name}/")
            if not (paths or groups or "mirror_info" in filesystem):
                continue
            if not _is_active(filesystem["mdsmap"]):
                section["tree_errors"][name] = "it lacks an active MDS"
                continue
            try:
                read = partial(
                    file_trees.describe_filesystem, filesystem=name, paths=paths, groups=groups
                )
                section["trees"][name] = self._call(read)
            except CephError as error:
                section["tree_errors"][name] = error.message
        self._add_watchers(section["nfs"])
        return {name: part for name, part in section.items() if part}

    def _add_watchers(self, clusters: Mapping[str, dict[str, Any]]) -> None:
        """Count who watches each list of exports. A count that fails or is late stays unknown.

        `clusters` is empty unless the pool has just answered. Python's binding of librados cannot
        list watchers, so this runs `rados`.
        """
        deadline = min(self._deadline, time.monotonic() + _SECONDS_FOR_WATCHERS)
        for name, cluster in clusters.items():
            seconds = deadline - time.monotonic()
            if seconds <= 0:
                return
            place = ["--pool", ganesha_conf.POOL, "--namespace", name]
            argv = ["rados", *place, "listwatchers", ganesha_conf.index_object_name(name)]
            with suppress(HostError):
                cluster["watchers"] = program.run(argv, seconds).count("watcher=")

    def _nfs_clusters(self) -> dict[str, Any]:
        names = self._managed_names("CephNFS/")
        pools = (pool["pool_name"] for pool in self._answers["osd dump"]["pools"])
        if not names or ganesha_conf.POOL not in pools:
            return {}
        users = self._answers["auth ls"]
        return dict(self._call(partial(_read_nfs_clusters, names=names, users=users)))

    def _managed_names(self, prefix: str) -> list[str]:
        return [key.removeprefix(prefix) for key in self._records if key.startswith(prefix)]

    def _call(self, read: Callable[[Any], Any]) -> Any:  # noqa: ANN401 - what `read` returns
        return self._client.call(read, seconds=max(1, round(self._deadline - time.monotonic())))


def _is_active(mdsmap: Mapping[str, Any]) -> bool:
    """Return whether each rank of the filesystem has an MDS that serves and is not laggy."""
    serving_count = sum(
        mds["state"] in ("up:active", "up:stopping") and "laggy_since" not in mds
        for mds in mdsmap["info"].values()
    )
    return serving_count >= max(1, len(mdsmap["in"]))


def _read_nfs_clusters(
    connection: Any,  # noqa: ANN401 - rados.Rados
    names: Sequence[str],
    users: Mapping[str, Any],
) -> dict[str, Any]:
    clusters = {}
    for name in names:
        objects = rados_objects.Namespace(connection, name, check=True)
        # `blocks` has the text of each export. `is_whole` is false if a RADOS object is missing.
        blocks, is_whole = objects.export_blocks()
        clusters[name] = {
            "exports": exports.describe(exports.parse(blocks, users)),
            "servers": sorted(objects.servers()),
            "is_whole": is_whole,
        }
    return clusters


def _needed_directories(clusters: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the filesystem and the path of each exported directory and each mount point.

    An export whose pseudo path lies below that of another export (`parent`) needs a directory in
    the parent's filesystem as its mount point.
    """
    for cluster in clusters.values():
        exports_by_path = cluster["exports"]
        for export in exports_by_path.values():
            yield export["filesystem"], export["path"]
            if export["parent"]:
                yield exports_by_path[export["parent"]]["filesystem"], export["mount_point"]
