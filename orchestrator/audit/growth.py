"""Predicts from two reports when a cluster and its fullest OSD will be full."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple

from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import OsdFill

HORIZON_YEARS = 100
_DAY = timedelta(days=1)


class Usage(NamedTuple):
    """The raw bytes of all OSDs at one time. `used_by_class` is empty before Ceph 14."""

    time: datetime
    size: int
    used: int
    used_by_class: Mapping[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class FillTrend:
    """When the cluster or an OSD reaches the full ratio. `days_left` is None if it never does."""

    name: str
    fill: float
    bytes_per_day: float
    days_left: float | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Growth:
    """`first_full_osd` differs from `fullest_osd` if another device class fills faster."""

    earlier: Usage
    today: Usage
    full_ratio: float
    cluster: FillTrend
    fullest_osd: FillTrend | None
    first_full_osd: FillTrend | None

    @property
    def days(self) -> float:
        return (self.today.time - self.earlier.time) / _DAY

    def full_at(self, trend: FillTrend) -> datetime | None:
        return None if trend.days_left is None else self.today.time + trend.days_left * _DAY


def predict(earlier: Usage, today: Usage, osds: Sequence[OsdFill], full_ratio: float) -> Growth:
    """Extend the growth between two reports in a straight line. `osds` has today's fills."""
    days = (today.time - earlier.time) / _DAY
    rate = (today.used - earlier.used) / days
    trends = list(_osd_trends(earlier, today, osds, full_ratio))
    filling = (trend for trend in trends if trend.days_left is not None)
    return Growth(
        earlier=earlier,
        today=today,
        full_ratio=full_ratio,
        cluster=_fill_trend("cluster", today.size, today.used, rate, full_ratio),
        fullest_osd=max(trends, key=lambda trend: trend.fill, default=None),
        first_full_osd=min(filling, key=lambda osd: (osd.days_left, -osd.fill), default=None),
    )


def _osd_trends(
    earlier: Usage, today: Usage, osds: Sequence[OsdFill], full_ratio: float
) -> Iterator[FillTrend]:
    """Yield each OSD's trend. It gets its present share of what its device class gains.

    Its own past growth would mislead, because PGs move between OSDs.
    """
    days = (today.time - earlier.time) / _DAY
    used = {osd.id: osd.now * osd.size for osd in osds if osd.now is not None and osd.size}
    measured = [osd for osd in osds if osd.id in used]
    has_classes = bool(earlier.used_by_class) and all(
        osd.device_class in today.used_by_class for osd in measured
    )
    # Without figures for each device class, all OSDs form one group.
    groups = grouped(measured, lambda osd: osd.device_class if has_classes else "")
    for name, group in groups.items():
        gain = today.used - earlier.used
        if has_classes:
            gain = today.used_by_class[name] - earlier.used_by_class.get(name, 0)
        used_by_group = sum(used[osd.id] for osd in group) or 1
        for osd in group:
            rate = gain / days * used[osd.id] / used_by_group
            yield _fill_trend(f"osd.{osd.id}", osd.size, used[osd.id], rate, full_ratio)


def _fill_trend(
    name: str, size: int, used: float, bytes_per_day: float, full_ratio: float
) -> FillTrend:
    free = size * full_ratio - used
    days_left = None
    if size and free <= 0:
        days_left = 0.0
    elif size and free < bytes_per_day * 365 * HORIZON_YEARS:
        days_left = free / bytes_per_day
    return FillTrend(
        name=name, fill=used / (size or 1), bytes_per_day=bytes_per_day, days_left=days_left
    )
