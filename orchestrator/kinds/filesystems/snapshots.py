"""Turns the paths, schedules and retention in a CephFilesystem into the form that Ceph takes."""

import posixpath
import re
from datetime import UTC, date, datetime, time
from typing import Any

from orchestrator.kinds.filesystems.spec import FilesystemMirroring

_ANY_DAY = date(2024, 1, 1)
"""The date (a Monday) that we add if a start time has no date. Ceph requires a date."""


def normal_path(path: str) -> str:
    return posixpath.normpath(f"/{path.lstrip('/')}")


def schedules(section: FilesystemMirroring) -> list[dict[str, str]]:
    distinct = dict.fromkeys(
        (normal_path(schedule.path), schedule.interval, _start(schedule.start_time))
        for schedule in section.snapshot_schedules
        if schedule.interval
    )
    return [
        {"path": path, "interval": interval, "start": start} for path, interval, start in distinct
    ]


def retention(section: FilesystemMirroring) -> list[dict[str, Any]]:
    """Return one snapshot retention rule for each path and period.

    Paths without a snapshot schedule are left out, because Ceph has no retention for them.
    """
    paths = {schedule["path"] for schedule in schedules(section)}
    counts = {
        (normal_path(rule.path), period): count
        for rule in section.snapshot_retention
        for period, count in periods(rule.duration).items()
    }
    return [
        {"path": path, "period": period, "count": count}
        for (path, period), count in counts.items()
        if path in paths
    ]


def periods(duration: str) -> dict[str, int]:
    """Parse a snapshot retention such as `24h4w` into `{"h": 24, "w": 4}`.

    The numbers say how many snapshots to keep. The form `h 24` is accepted too.
    """
    text = "".join(reversed(duration.split()))  # turns `h 24` into `24h`
    return {period: int(count) for count, period in re.findall(r"(?<!\d)(\d+)(\D)", text)}


def _start(text: str) -> str:
    """Return a `startTime` as a date and a time. A time with a time zone is converted to UTC."""
    if not text:
        return ""
    try:
        moment = datetime.combine(_ANY_DAY, time.fromisoformat(text))
    except ValueError:
        moment = datetime.fromisoformat(text)
    return (moment.astimezone(UTC) if moment.tzinfo else moment).strftime("%Y-%m-%dT%H:%M:%S")
