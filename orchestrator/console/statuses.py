"""Prints the cluster's status as a table, with kubectl's columns and more details from Ceph."""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

from rich import box
from rich.console import Group, RenderableType
from rich.table import Table
from rich.text import Text

from orchestrator.model.names import ClusterKey

HEALTH_STYLES = {"HEALTH_OK": "green", "HEALTH_WARN": "yellow", "HEALTH_ERR": "red"}
_TWO_HOURS = 7200


def status_table(key: ClusterKey, status: Mapping[str, Any]) -> RenderableType:
    """Return a table with one row for the cluster, followed by the details."""
    ceph = status.get("ceph") or {}
    table = Table(box=box.SIMPLE, header_style="bold", pad_edge=False)
    for name in ("NAMESPACE", "NAME", "PHASE", "MESSAGE", "HEALTH", "FSID"):
        table.add_column(name, overflow="fold")
    table.add_row(
        key.namespace,
        key.name,
        str(status.get("phase", "")),
        Text(str(status.get("message", ""))),
        _health(str(ceph.get("health", ""))),
        str(ceph.get("fsid", "")),
    )
    return Group(table, *_details(ceph, status))


def _health(health: str) -> Text:
    return Text(health, style=HEALTH_STYLES.get(health, ""))


def _details(ceph: Mapping[str, Any], status: Mapping[str, Any]) -> Iterator[RenderableType]:
    rows = [
        *_daemons(ceph, status),
        *_nfs_rows(status),
        *_services(status),
        *_capacity(ceph),
        *_health_check_rows(ceph),
        *_replication_rows(status),
        *_conditions(status),
    ]
    if rows:
        table = Table(box=None, show_header=False, pad_edge=False)
        table.add_column(style="bold")
        table.add_column(overflow="fold")
        for name, value in rows:
            table.add_row(name, Text(value))
        yield table


def _daemons(ceph: Mapping[str, Any], status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    missing = _missing_daemons(status)
    for kind, versions in (ceph.get("versions") or {}).items():
        if kind != "overall":
            parts = (
                f"{count} on {_version_number(version)}" for version, count in versions.items()
            )
            yield kind, "; ".join((", ".join(parts), *missing.get(kind, ())))


def _nfs_rows(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    if servers := status.get("nfs"):
        idle = [
            f"nfs.{server.get('name')} does not" for server in servers if not server.get("serving")
        ]
        yield "nfs", "; ".join((f"{len(servers) - len(idle)} of {len(servers)} serving", *idle))


def _missing_daemons(status: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return a message for each mon that is out of quorum, and for each unreachable mgr.

    The messages are grouped by daemon type. They are needed because `ceph versions` still counts
    these daemons, so the daemon counts look normal.
    """
    mons = (status.get("mon") or {}).get("outOfQuorum") or ()
    mgrs = (status.get("mgr") or {}).get("unreachable") or ()
    return {
        "mon": [
            f"mon.{one.get('name')} is out of quorum{_age_suffix(str(one.get('since')))}"
            for one in mons
        ],
        "mgr": [f"the host of mgr.{name} does not answer" for name in mgrs],
    }


def _version_number(version: str) -> str:
    words = version.split()
    return words[2] if words[:2] == ["ceph", "version"] and len(words) > 2 else version  # noqa: PLR2004


def _services(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Return the active mgr and the URLs of its services.

    If no mgr is active now, the last active mgr is returned.
    """
    mgr = status.get("mgr") or {}
    if mgr.get("active"):
        host = f" on {mgr['host']}" if mgr.get("host") else ""
        absent = "" if mgr.get("available") else ", and no mgr is active now"
        yield "active mgr", f"{mgr['active']}{host}{absent}"
    for name, url in (mgr.get("services") or {}).items():
        yield name, str(url)


def _capacity(ceph: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    capacity = ceph.get("capacity") or {}
    if capacity.get("bytesTotal"):
        used, total = (capacity.get(name, 0) / 1024**3 for name in ("bytesUsed", "bytesTotal"))
        yield "capacity", f"{used:.1f} of {total:.1f} GiB used"


def _health_check_rows(ceph: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for code, check in (ceph.get("details") or {}).items():
        yield code, str(check.get("message", ""))


def _replication_rows(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for entry in status.get("replication") or ():
        seconds = _seconds_since(entry.get("lastCopy", ""))
        age = "" if seconds is None else f", last copy {_duration(max(0, seconds))} ago"
        why = f": {entry['message']}" if entry.get("message") else ""
        yield "replication", f"{entry.get('subject')}: {entry.get('health')}{age}{why}"


def _conditions(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for one in status.get("conditions") or ():
        since = _age_suffix(str(one.get("lastTransitionTime", "")))
        yield f"{one.get('type')}={one.get('status')}", f"{one.get('message')}{since}"


def _age_suffix(stamp: str) -> str:
    seconds = _seconds_since(stamp)
    if seconds is None:
        return ""
    return f" (for {_duration(seconds)})" if seconds < _TWO_HOURS else f" (since {stamp})"


def _seconds_since(stamp: str) -> int | None:
    try:
        then = datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%SZ").replace(tzinfo=UTC)
    except ValueError:
        return None
    return int((datetime.now(UTC) - then).total_seconds())


def _duration(seconds: int) -> str:
    minutes = seconds // 60
    if seconds < _TWO_HOURS:
        return f"{minutes}m{seconds % 60:02}s"
    return f"{minutes // 60}h{minutes % 60:02}m"
