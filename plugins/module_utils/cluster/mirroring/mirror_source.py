"""Marks a peer's filesystem as the mirror target of a local filesystem.

After that, no other source filesystem can write to the target.

The mgr could set this mark too. But we would have to pass the peer's secret token as a
command argument, and Ceph would write the token to its audit log.

The mark is the extended attribute `ceph.mirror.info` on the target's root. Its value is the
source's identity: fsid and filesystem id. `access` has the peer's credentials and the name of its
filesystem.
"""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any

from ...common.managed_file import HostError
from . import mirror_access

if TYPE_CHECKING:
    from collections.abc import Mapping

_MARK = "ceph.mirror.info"


def filesystem_identity(fsid: str, filesystem_id: int) -> str:
    return f"cluster_id={fsid} fs_id={filesystem_id}"


def read_source(mount: Any) -> str:  # noqa: ANN401 - no types
    """Return the identity of the source that mirrors to the mounted filesystem `mount`, or ""."""
    try:
        return str(mount.getxattr("/", _MARK).decode())
    except mirror_access.import_binding("cephfs").NoData:
        return ""


def mark_as_target(filesystem: str, access: Mapping[str, str]) -> None:
    """Mark the peer's filesystem as the mirror target of `filesystem`, or raise HostError."""
    with mirror_access.connect_to_peer(access) as remote, mirror_access.connect_locally() as local:
        peer_fs_map = mirror_access.require_peer_filesystem(remote, access["filesystem"])
        peer_identity = filesystem_identity(remote.get_fsid(), peer_fs_map["id"])
        with mirror_access.mount_filesystem(local, filesystem) as local_fs:
            own_identity = filesystem_identity(local.get_fsid(), local_fs.get_fscid())
            if peer_identity == own_identity:
                raise HostError("the token is this filesystem's own. Use the peer's")
            if read_source(local_fs) == peer_identity:
                # The direction is being reversed: remove the peer's old mark from our filesystem.
                # The peer could not remove it itself if it had lost access to us.
                _refuse_if_peer_mirrors_to_us(peer_fs_map, filesystem)
                local_fs.removexattr("/", _MARK)
        with mirror_access.mount_filesystem(remote, access["filesystem"]) as peer_fs:
            source = read_source(peer_fs)
            if source not in ("", own_identity):
                raise HostError(
                    f"the peer is the copy of another filesystem ({source}). If that one sends no "
                    f"more, run `setfattr -x {_MARK}` on the root of the peer's filesystem"
                )
            if not source:
                peer_fs.setxattr("/", _MARK, own_identity.encode(), os.XATTR_CREATE)


def _refuse_if_peer_mirrors_to_us(peer: Mapping[str, Any], filesystem: str) -> None:
    targets = peer.get("mirror_info", {}).get("peers", {}).values()
    if any(target["remote"]["fs_name"] == filesystem for target in targets):
        raise HostError(
            "the peer still sends to this filesystem. Remove this one from its peers first"
        )


def remove_target_mark(own_identity: str, access: Mapping[str, str]) -> None:
    """Remove our mark from the peer's filesystem, so that it accepts another source.

    A mark that another source has set is not removed.
    """
    with mirror_access.connect_to_peer(access) as remote:
        mirror_access.require_peer_filesystem(remote, access["filesystem"])
        with mirror_access.mount_filesystem(remote, access["filesystem"]) as peer_fs:
            if read_source(peer_fs) == own_identity:
                peer_fs.removexattr("/", _MARK)
