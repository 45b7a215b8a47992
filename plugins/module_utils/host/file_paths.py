"""Lists what the roles leave on a host besides the daemons' data. Removal needs this list."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster

TOOLS = ("/usr/local/libexec/ceph-orchestrator",)
"""Folders with programs that the roles install."""

RECORDS = "/var/lib/ceph-orchestrator"
CRASHES = Path("/var/lib/ceph/crash")
POSTED = "posted"
KEYRINGS = (cluster.ADMIN_KEYRING, cluster.MON_KEYRING)


def crash_dumps() -> list[str]:
    """List the reports of crashed daemons, including those that were already sent.

    Sent reports are in the folder `posted`. The folder itself is not listed, because it is Ceph's.
    """
    found = [*CRASHES.glob("*"), *(CRASHES / POSTED).glob("*")]
    return sorted(str(path) for path in found if path != CRASHES / POSTED)
