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
class Outlook:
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
    cluster: Outlook
    fullest_osd: Outlook | None
    first_full_osd: Outlook | None

    @property
    def days(self) -> float:
        return (self.today.time - self.earlier.time) / _DAY

    def full_at(self, outlook: Outlook) -> datetime | None:
        return None if outlook.days_left is None else self.today.time + outlook.days_left * _DAY


def predict(earlier: Usage, today: Usage, osds: Sequence[OsdFill], full_ratio: float) -> Growth:
    """Extend the growth between two reports in a straight line. `osds` has today's fills."""
    days = (today.time - earlier.time) / _DAY
    rate = (today.used - earlier.used) / days
    outlooks = list(_osd_outlooks(earlier, today, osds, full_ratio))
    filling = (outlook for outlook in outlooks if outlook.days_left is not None)
    return Growth(
        earlier=earlier,
        today=today,
        full_ratio=full_ratio,
        cluster=_outlook("cluster", today.size, today.used, rate, full_ratio),
        fullest_osd=max(outlooks, key=lambda outlook: outlook.fill, default=None),
        first_full_osd=min(filling, key=lambda osd: (osd.days_left, -osd.fill), default=None),
    )


def _osd_outlooks(
    earlier: Usage, today: Usage, osds: Sequence[OsdFill], full_ratio: float
) -> Iterator[Outlook]:
    """Yield each OSD's outlook. It gets its present share of what its device class gains.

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
            yield _outlook(f"osd.{osd.id}", osd.size, used[osd.id], rate, full_ratio)


def _outlook(name: str, size: int, used: float, bytes_per_day: float, full_ratio: float) -> Outlook:
    free = size * full_ratio - used
    days_left = None
    if size and free <= 0:
        days_left = 0.0
    elif size and free < bytes_per_day * 365 * HORIZON_YEARS:
        days_left = free / bytes_per_day
    return Outlook(
        name=name, fill=used / (size or 1), bytes_per_day=bytes_per_day, days_left=days_left
    )
