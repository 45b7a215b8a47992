"""Computes the intervals between a cluster's health checks.

As in Rook, environment variables override the spec.

This module does no I/O.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from orchestrator.model.formats import durations
from orchestrator.model.spec.health import HealthCheck

STATUS_VARIABLE = "ROOK_CEPH_STATUS_CHECK_INTERVAL"
MON_VARIABLE = "ROOK_MON_HEALTHCHECK_INTERVAL"
STATUS_SECONDS, MON_SECONDS, OSD_SECONDS = 60.0, 45.0, 60.0
SHORTEST_SECONDS = 1.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Intervals:
    """The interval of each health check, in seconds. None means that the check is off."""

    status: float | None = STATUS_SECONDS
    mon: float | None = MON_SECONDS
    osd: float | None = OSD_SECONDS


def intervals(checks: HealthCheck, environment: Mapping[str, str]) -> Intervals:
    """Return the intervals between the health checks of one cluster."""
    daemons = checks.daemon_health
    status_texts = (environment.get(STATUS_VARIABLE, ""), daemons.status.interval)
    mon_texts = (environment.get(MON_VARIABLE, ""), daemons.mon.interval)
    status = mon = osd = None
    if not daemons.status.disabled:
        status = _first_positive_duration(status_texts, STATUS_SECONDS)
    if not daemons.mon.disabled:
        mon = _first_positive_duration(mon_texts, MON_SECONDS)
    if not daemons.osd.disabled:
        osd = _first_positive_duration((daemons.osd.interval,), OSD_SECONDS)
    return Intervals(status=status, mon=mon, osd=osd)


def _first_positive_duration(texts: tuple[str, ...], default: float) -> float:
    """Parse the durations and return the first positive one, in seconds.

    If none is positive, return the default, as Rook does.
    """
    for text in texts:
        seconds = float(durations.seconds(text))
        if seconds > 0:
            return max(SHORTEST_SECONDS, seconds)
    return default
