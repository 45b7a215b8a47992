"""Identifies a file, so that the planner can see that several hosts share the very same file."""

from __future__ import annotations

import os
from pathlib import Path

from ..shared.well_known import PROXMOX
from . import addresses, mounts

_OF_PROXMOX = Path("/etc/pve")
_OVER_NETWORK = frozenset(
    {"9p", "ceph", "cifs", "gfs2", "lustre", "nfs", "nfs4", "ocfs2", "smb3", "virtiofs"}
    | {"fuse.ceph-fuse", "fuse.glusterfs", "fuse.sshfs"}
)


def mark(path: Path) -> str:
    """Return an id that is equal on all hosts that share the file, or "" for a local file.

    A missing file has the mark of its folder. In /etc/pve the mark is PROXMOX: all nodes of a
    Proxmox cluster have that folder, also those that no inventory names.
    """
    real = Path(os.path.realpath(path))
    if real.is_relative_to(_OF_PROXMOX):
        return PROXMOX
    try:
        above = [mount for mount in mounts.observe() if real.is_relative_to(mount.folder)]
        state = (real if real.exists() else real.parent).stat()
    except OSError:
        return ""
    mount = max(reversed(above), key=lambda candidate: len(candidate.folder), default=None)
    if mount and mount.kind in _OVER_NETWORK:  # hosts may know the server under different names
        return f"{mount.kind}:{state.st_ino}"
    if mount and mount.folder != "/":  # containers of one machine may have mounted one folder
        return f"{addresses.boot_id()}:{state.st_dev}:{state.st_ino}"
    return ""
