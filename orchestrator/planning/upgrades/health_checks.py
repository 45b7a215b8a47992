"""Decides which of Ceph's health checks stop an upgrade.

An upgrade does not start while Ceph reports HEALTH_ERR. A running upgrade stops only for
checks that make the next restart dangerous, such as MON_DOWN. It ignores other errors.
They may come from the mix of old and new daemons, and disappear when the upgrade ends.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, DaemonType
from orchestrator.model.formats.raw import mapping_at, value_at
from orchestrator.model.spec import CephClusterSpec

OF_CLUSTER = frozenset(
    {"MON_DISK_CRIT", "MON_DOWN", "OBJECT_UNFOUND", "OSD_FULL", "PG_AVAILABILITY", "PG_DAMAGED"}
)
OF_FILESYSTEMS = frozenset({"FS_DEGRADED", "FS_WITH_FAILED_MDS", "MDS_ALL_DOWN", "MDS_DAMAGE"})
"""The health checks that stop only the upgrade of MDS daemons."""

_MDS_MAP_CHECKS = frozenset({"MDS_ALL_DOWN", "MDS_INSUFFICIENT_STANDBY", "MDS_UP_LESS_THAN_MAX"})
"""The checks named `MDS_*` that the mons derive from the map. All others come from an MDS."""

REMEDY = "repair that, accept it with `ceph health mute CODE`, or set spec.skipUpgradeChecks"
REMEDY_WITHOUT_SKIPPING = "repair that, or accept it with `ceph health mute CODE`"


def reason_not_to_start(spec: CephClusterSpec, cluster: Cluster) -> str:
    """Return a message if Ceph's health does not allow an upgrade to start, else "".

    The message lists each unmuted health check with the severity HEALTH_ERR.
    """
    status = value_at(cluster.status, "health", "status")
    if spec.skip_upgrade_checks or status in {"HEALTH_OK", "HEALTH_WARN"}:
        return ""
    errors = [text for _, severity, text in _unmuted(cluster) if severity == "HEALTH_ERR"]
    details = f": {', '.join(errors)}" if errors else ""
    return f"its health is {status or 'not known'}{details}"


def checks_blocking_restart(spec: CephClusterSpec, cluster: Cluster, kind: DaemonType) -> list[str]:
    """Return the health checks that block the upgrade of the next daemon of this type.

    Each item has the check's code and Ceph's summary, such as `MON_DOWN (1/3 mons down)`.
    """
    if are_accepted(spec):
        return []
    if not mapping_at(cluster.status, "health"):
        return ["nothing about its health"]
    codes = OF_CLUSTER | OF_FILESYSTEMS if kind is DaemonType.MDS else OF_CLUSTER
    return [text for code, _, text in _unmuted(cluster) if code in codes]


def are_accepted(spec: CephClusterSpec) -> bool:
    """Return whether the manifest lets a running upgrade go on despite all health checks."""
    return spec.skip_upgrade_checks or spec.continue_upgrade_after_checks_even_if_not_healthy


def mds_warnings(cluster: Cluster) -> list[str]:
    """Describe the unmuted checks that MDS daemons report, such as MDS_CLIENT_RECALL."""
    checks = _unmuted(cluster)
    return [
        text for code, _, text in checks if code.startswith("MDS_") and code not in _MDS_MAP_CHECKS
    ]


def error_codes(cluster: Cluster) -> set[str]:
    """Return the codes of the unmuted checks with the severity HEALTH_ERR."""
    return {code for code, severity, _ in _unmuted(cluster) if severity == "HEALTH_ERR"}


def _unmuted(cluster: Cluster) -> Iterator[tuple[str, str, str]]:
    """Yield the code, the severity and a description of each check that is not muted."""
    checks = mapping_at(cluster.status, "health", "checks")
    for code in sorted(checks):
        check = mapping_at(checks, code)
        summary = value_at(check, "summary", "message")
        if not check.get("muted"):
            yield code, str(check.get("severity")), f"{code} ({summary})" if summary else code
