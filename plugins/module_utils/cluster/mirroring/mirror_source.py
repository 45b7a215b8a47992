"""Marks a peer's filesystem as the mirror target of a local filesystem.

After that, no other source filesystem can write to the target.

The mgr could set this mark too. But we would have to pass the peer's secret token as a
command argument, and Ceph would write the token to its audit log.
"""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any

from ...common.managed_file import HostError
from . import mirror_access

if TYPE_CHECKING:
    from collections.abc import Mapping

_MARK = "ceph.mirror.info"


def identity(fsid: str, filesystem_id: int) -> str:
    return f"cluster_id={fsid} fs_id={filesystem_id}"


def source_of(files: Any) -> str:  # noqa: ANN401 - no types
    """Return the identity of the source that mirrors to the mounted filesystem `files`, or ""."""
    try:
        return str(files.getxattr("/", _MARK).decode())
    except mirror_access.binding("cephfs").NoData:
        return ""


def mark(filesystem: str, access: Mapping[str, str]) -> None:
    """Mark the peer's filesystem as the mirror target of `filesystem`, or raise HostError."""
    with mirror_access.peer_cluster(access) as remote, mirror_access.own_cluster() as local:
        listed = mirror_access.peer_filesystem(remote, access["filesystem"])
        peer = identity(remote.get_fsid(), listed["id"])
        with mirror_access.mounted(local, filesystem) as files:
            own_identity = identity(local.get_fsid(), files.get_fscid())
            if peer == own_identity:
                raise HostError("the token is this filesystem's own. Use the peer's")
            if source_of(files) == peer:
                _refuse_if_peer_mirrors_to_us(listed, filesystem)
                files.removexattr("/", _MARK)  # the peer was locked out, and could not do that
        with mirror_access.mounted(remote, access["filesystem"]) as files:
            source = source_of(files)
            if source not in ("", own_identity):
                raise HostError(
                    f"the peer is the copy of another filesystem ({source}). If that one sends no "
                    f"more, run `setfattr -x {_MARK}` on the root of the peer's filesystem"
                )
            if not source:
                files.setxattr("/", _MARK, own_identity.encode(), os.XATTR_CREATE)


def _refuse_if_peer_mirrors_to_us(peer: Mapping[str, Any], filesystem: str) -> None:
    targets = peer.get("mirror_info", {}).get("peers", {}).values()
    if any(target["remote"]["fs_name"] == filesystem for target in targets):
        raise HostError(
            "the peer still sends to this filesystem. Remove this one from its peers first"
        )


def unmark(own_identity: str, access: Mapping[str, str]) -> None:
    """Remove our mark from the peer's filesystem, so that it accepts another source.

    A mark that another source has set is not removed.
    """
    with mirror_access.peer_cluster(access) as remote:
        mirror_access.peer_filesystem(remote, access["filesystem"])
        with mirror_access.mounted(remote, access["filesystem"]) as files:
            if source_of(files) == own_identity:
                files.removexattr("/", _MARK)
