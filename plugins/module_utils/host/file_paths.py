"""Lists the paths to clean up when a cluster is removed from a host.

The data folders of daemons are not included.
"""

from __future__ import annotations

from pathlib import Path

from ..cluster import cluster
from ..common import layout

TOOLS = ("/usr/local/libexec/ceph-orchestrator",)
"""Folders with programs that the roles install."""

RECORDS = "/var/lib/ceph-orchestrator"
"""The folder for our own state files on a host."""
RECOVERY = Path(RECORDS, "recovery")
"""The state file of an unfinished recovery."""
SHUTDOWN = Path(RECORDS, "shutdown")
"""While this file exists, the units that it lists do not start."""
CEPHADM_STATE = Path(RECORDS, "cephadm-state")
POSTED = "posted"
KEYRINGS = (cluster.ADMIN_KEYRING, cluster.MON_KEYRING)


def crash_dumps() -> list[str]:
    """List the crash dumps on this host, including dumps already posted to the cluster.

    Posted dumps are in the folder `posted`. That folder belongs to Ceph and is not listed itself.
    """
    # Packaged daemons use /var/lib/ceph/crash, and containers use /var/lib/ceph/FSID/crash.
    folders = {layout.DATA / fsid / "crash" for fsid in ("", layout.container_cluster_fsid())}
    paths = (
        path for folder in folders for path in (*folder.glob("*"), *folder.glob(f"{POSTED}/*"))
    )
    return sorted(str(path) for path in paths if path.name != POSTED)
