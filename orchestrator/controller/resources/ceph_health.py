"""Decides whether Ceph is healthy enough for changes to pools and other child resources."""

from collections.abc import Mapping, Sequence
from typing import Any

from orchestrator.shared.wording import join_limited

USABLE = frozenset({"HEALTH_OK", "HEALTH_WARN"})
HARMLESS = frozenset(
    {
        "MGR_MODULE_ERROR",
        "AUTH_INSECURE_SERVICE_KEY_TYPE",
        "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE",
        "AUTH_INSECURE_SERVICE_TICKETS",
    }
)
"""Ceph health checks that do not delay the creation of pools.

Normally, pools and other child resources wait while Ceph reports HEALTH_ERR. The checks
in this list are an exception, as in Rook.
"""

OF_FILESYSTEMS = ("MDS_", "FS_")
"""The prefixes of health checks that concern only one filesystem, such as MDS_ALL_DOWN.

Pools and other child resources are still reconciled while these checks fail.
"""


def is_ceph_usable(cluster_status: Mapping[str, Any]) -> bool:
    """Return whether Ceph is healthy enough to create pools and other child resources.

    `cluster_status` is the status of the CephCluster.
    """
    ceph = cluster_status.get("ceph") or {}
    if ceph.get("health") == "HEALTH_ERR":
        return bool(_errors(ceph)) and not blocking_errors(cluster_status)
    return ceph.get("health") in USABLE


def blocking_errors(cluster_status: Mapping[str, Any]) -> list[str]:
    """Return the health checks, such as OSD_FULL, because of which no resource is changed."""
    return [
        code
        for code in _errors(cluster_status.get("ceph") or {})
        if not (code in HARMLESS or code.startswith(OF_FILESYSTEMS))
    ]


def describe_errors(errors: Sequence[str]) -> str:
    return (
        "pools and other resources are neither changed nor repaired while Ceph reports HEALTH_ERR "
        f"for {join_limited(errors)}"
    )


def _errors(ceph: Mapping[str, Any]) -> list[str]:
    checks = (ceph.get("details") or {}).items()
    return sorted(code for code, check in checks if check.get("severity") != "HEALTH_WARN")


def is_unanswered(cluster_status: Mapping[str, Any]) -> bool:
    """Return whether the last health check got no answer from the mons."""
    return "error" in ((cluster_status.get("ceph") or {}).get("details") or {})
