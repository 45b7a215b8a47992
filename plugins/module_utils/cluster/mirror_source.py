"""Marks a peer's filesystem as the mirror target of a local filesystem.

After that, no other source filesystem can write to the target.

The mgr could set this mark too. But we would have to pass the peer's secret token as a
command argument, and Ceph would write the token to its audit log.
"""

from __future__ import annotations

import os
from contextlib import ExitStack
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child, redact
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

if TYPE_CHECKING:
    from collections.abc import Mapping

_MARK = "ceph.mirror.info"
_SECONDS = 60
_AS_ROOT = {"client_mount_uid": "0", "client_mount_gid": "0", "client_check_pool_perm": "false"}


def mark(filesystem: str, token: Mapping[str, str]) -> None:
    """Mark the peer's filesystem as the mirror target of `filesystem`.

    Raise HostError if that is not possible.
    """
    try:
        problem = child.call(partial(_mark_or_explain, filesystem, token), _SECONDS)
    except (TimeoutError, child.ChildGoneError):
        problem = f"the filesystem {token['filesystem']} of the peer, or this one, does not answer"
    if problem:
        raise HostError(redact.redact(problem))


def _mark_or_explain(filesystem: str, token: Mapping[str, str]) -> str:
    try:
        import cephfs  # noqa: PLC0415 - in the child alone
        import rados  # noqa: PLC0415
    except ImportError:
        return "Python's binding of libcephfs is missing: install the package python3-cephfs"
    access = {name: token[name] for name in ("mon_host", "key")}
    conf = os.environ.get("CEPH_CONF") or cluster.CONF
    try:
        with ExitStack() as stack:
            here = stack.enter_context(rados.Rados(name="client.admin", conffile=conf))
            there = stack.enter_context(rados.Rados(name=token["user"], conf=access))
            if there.get_fsid() != token["fsid"]:
                return "another cluster answers at the addresses in the token"
            ours = _Mounted(cephfs, here, filesystem, stack)
            return ours.become_source_of(_Mounted(cephfs, there, token["filesystem"], stack))
    except (rados.Error, cephfs.Error) as error:
        return f"the peer refuses the token ({error}). Copy it again from the peer"


class _Mounted:
    def __init__(self, cephfs: Any, connection: Any, name: str, stack: ExitStack) -> None:  # noqa: ANN401 - no types
        self._unmarked = cephfs.NoData
        self.files = cephfs.LibCephFS(rados_inst=connection)
        stack.callback(self.files.shutdown)
        for option, value in _AS_ROOT.items():
            self.files.conf_set(option, value)
        self.files.init()
        self.files.mount(filesystem_name=name.encode())
        self.identity = f"cluster_id={connection.get_fsid()} fs_id={self.files.get_fscid()}"

    @property
    def source(self) -> str:
        try:
            return str(self.files.getxattr("/", _MARK).decode())
        except self._unmarked:
            return ""

    def become_source_of(self, peer: _Mounted) -> str:
        """Mark the filesystem `peer` as the mirror target of this filesystem.

        Return "" on success. Otherwise return the reason for the failure.
        """
        if peer.identity == self.identity:
            return "the token is this filesystem's own. Use the peer's"
        if self.source == peer.identity:
            return "the peer still sends to this filesystem. Remove this one from its peers first"
        if peer.source not in ("", self.identity):
            return f"the peer is the copy of another filesystem ({peer.source})"
        if not peer.source:
            peer.files.setxattr("/", _MARK, self.identity.encode(), os.XATTR_CREATE)
        return ""
