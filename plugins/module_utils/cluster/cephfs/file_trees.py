"""Reads and creates directories in a filesystem. Run these functions with `CephClient.call`."""

from __future__ import annotations

import contextlib
import errno
import json
import stat
from collections import Counter
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

_PINS = {
    "export": "ceph.dir.pin",
    "distributed": "ceph.dir.pin.distributed",
    "random": "ceph.dir.pin.random",
}


def describe_filesystem(
    connection: Any,  # noqa: ANN401 - rados.Rados
    filesystem: str,
    paths: Collection[str] = (),
    groups: Collection[str] = (),
) -> dict[str, Any]:
    """Describe some directories and subvolume groups, and who uses the filesystem."""
    with _mounted(connection, filesystem) as tree:
        return {
            "directories": {path: tree.directory(path) for path in paths},
            "groups": {name: tree.group(name) for name in groups},
            "mounts": tree.mounts(),
            "sender": tree.sender(),
        }


def ensure_directory(
    connection: Any,  # noqa: ANN401 - rados.Rados
    filesystem: str,
    path: str,
    *,
    follow: bool,
) -> tuple[int, bool]:
    """Create a directory with its parents. Return its inode, and whether it is new.

    With `follow`, a symbolic link to a directory is also accepted.
    """
    with _mounted(connection, filesystem) as tree:
        return tree.ensure(path, follow=follow)


@contextlib.contextmanager
def _mounted(connection: Any, filesystem: str) -> Iterator[_Tree]:  # noqa: ANN401 - rados.Rados
    import cephfs  # noqa: PLC0415 - only in the child process

    libcephfs = cephfs.LibCephFS(rados_inst=connection)
    libcephfs.conf_set("client_permissions", "false")  # the operator does not run as root
    libcephfs.conf_set("client_mount_uid", "0")
    libcephfs.conf_set("client_mount_gid", "0")
    libcephfs.mount(filesystem_name=filesystem.encode())
    try:
        yield _Tree(libcephfs, filesystem)
    finally:
        libcephfs.shutdown()  # otherwise the MDS would keep the session for minutes


@contextlib.contextmanager
def _ignoring(*error_numbers: int) -> Iterator[None]:
    try:
        yield
    except Exception as error:  # the classes of libcephfs' errors differ between releases
        if abs(getattr(error, "errno", 0) or 0) not in error_numbers:
            raise


class _Tree:
    def __init__(self, libcephfs: Any, name: str) -> None:  # noqa: ANN401 - cephfs.LibCephFS
        self._libcephfs, self._name = libcephfs, name

    def ensure(self, path: str, *, follow: bool) -> tuple[int, bool]:
        if inode := self._inode(path, follow=follow):
            return inode, False
        with _ignoring(errno.EEXIST, errno.ENOTDIR):
            self._libcephfs.mkdirs(path.encode(), 0o755)
        if inode := self._inode(path, follow=follow):
            return inode, True
        raise NotADirectoryError(
            f"{path} of filesystem {self._name} must be a directory, but a file or link is in its "
            "place. Correct the path, or move the file"
        )

    def directory(self, path: str) -> dict[str, Any] | None:
        if not (inode := self._inode(path)):
            return None
        return {"inode": inode, "is_empty": self._xattr(path, "ceph.dir.entries") == "0"}

    def group(self, name: str) -> dict[str, Any] | None:
        """Return a subvolume group's quota, data pool and pins, or None if it is missing."""
        path = f"/volumes/{name}"
        if not self._inode(path):
            return None
        pins = {pin_type: self._xattr(path, attribute) for pin_type, attribute in _PINS.items()}
        return {
            "quota": int(self._xattr(path, "ceph.quota.max_bytes") or 0),
            "pool": self._xattr(path, "ceph.dir.layout.pool"),
            "pins": {pin_type: float(value) for pin_type, value in pins.items() if value},
        }

    def mounts(self) -> dict[str, int] | None:
        """Count the sessions of each user at rank 0, where every client opens one."""
        command = json.dumps({"prefix": "session ls", "format": "json"})
        code, output, __ = self._libcephfs.mds_command(f"{self._name}:0", command, b"")
        if code:
            return None
        users = (
            session.get("client_metadata", {}).get("entity_id")
            for session in json.loads(output)
            if session["state"] == "open"
        )
        return dict(Counter(f"client.{user}" for user in users if user))

    def sender(self) -> str:
        """Return the fsid of the cluster that mirrors to this filesystem, or ""."""
        # The attribute has the form `cluster_id=FSID fs_id=NUMBER`.
        return self._xattr("/", "ceph.mirror.info").partition(" ")[0].partition("=")[2]

    def _inode(self, path: str, *, follow: bool = True) -> int:
        """Return the inode of a directory, or 0 if there is no directory."""
        with _ignoring(errno.ENOENT, errno.ENOTDIR):
            entry = self._libcephfs.stat(path.encode(), follow_symlink=follow)
            return int(entry.st_ino) if stat.S_ISDIR(entry.st_mode) else 0
        return 0

    def _xattr(self, path: str, name: str) -> str:
        with _ignoring(errno.ENODATA, errno.EOPNOTSUPP):
            return str(self._libcephfs.getxattr(path.encode(), name).decode())
        return ""
