"""Detects whether several hosts share one file, for example over NFS."""

from __future__ import annotations

import os
from pathlib import Path

from ..shared.well_known import PROXMOX
from . import addresses, mounts

_PROXMOX_FOLDER = Path("/etc/pve")
_NETWORK_FILESYSTEMS = frozenset(
    {"9p", "ceph", "cifs", "gfs2", "lustre", "nfs", "nfs4", "ocfs2", "smb3", "virtiofs"}
    | {"fuse.ceph-fuse", "fuse.glusterfs", "fuse.sshfs"}
)


def shared_file_id(path: Path) -> str:
    """Return an id that is equal on all hosts that share the file, or "" for a local file.

    A missing file gets the id of its folder. A file in /etc/pve gets the id PROXMOX, because all
    nodes of a Proxmox cluster share that folder, even nodes that are not in the inventory.
    """
    real = Path(os.path.realpath(path))
    if real.is_relative_to(_PROXMOX_FOLDER):
        return PROXMOX
    try:
        enclosing_mounts = [
            mount for mount in mounts.observe() if real.is_relative_to(mount.folder)
        ]
        status = (real if real.exists() else real.parent).stat()
    except OSError:
        return ""
    # The innermost mount counts, and among equal folders the one that was mounted last.
    mount = max(
        reversed(enclosing_mounts), key=lambda candidate: len(candidate.folder), default=None
    )
    if mount and mount.kind in _NETWORK_FILESYSTEMS:
        # The server's name is left out, because hosts may know it under different names.
        return f"{mount.kind}:{status.st_ino}"
    if mount and mount.folder != "/":  # containers of one machine may have mounted one folder
        return f"{addresses.boot_id()}:{status.st_dev}:{status.st_ino}"
    return ""
