"""The settings, measured rate and progress of a throttled backfill (a "move").

Annotations on the CephCluster limit the share of objects that may be misplaced at once, and the
hours in which backfill may start.
"""

import difflib
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.model.disks.forecast import Move, time_text
from orchestrator.model.facts import Cluster
from orchestrator.model.formats import hours
from orchestrator.model.formats.raw import value_at
from orchestrator.model.stored_requests.requests import StoredMove
from orchestrator.shared.wording import format_bytes, join_limited, pluralize

SHARE, HOURS = "ceph-orchestrator/move-share", "ceph-orchestrator/move-hours"
STATUS_FIELD = "recoveryBytesPerSecond"
_DEFAULT_SHARE = "5%"  # as Ceph's target_max_misplaced_ratio
_PERCENT = re.compile(r"(100|[0-9]{1,2}(?:\.[0-9]{1,3})?) ?%")
_DAILY = re.compile(r"[0-9:]{5}-[0-9:]{5}( \S+)?")  # the form that the module on the host reads
_WEIGHT_OF_LATEST_RATE = 0.2
_MIN_MEANINGFUL_RATE = 1 << 16
"""Lower rates are ignored: new pools and restarts recover just a few tiny objects."""
_MAX_PLAUSIBLE_RATE = 1 << 60


@dataclass(frozen=True, slots=True)
class Pace:
    """The share of objects that may be misplaced, and the hours in which backfill may start."""

    share: float = 1.0
    hours: str = ""

    @property
    def part_of_day(self) -> float:
        """The share of a day, above 0 and at most 1, in which backfill may start."""
        try:
            return hours.parse(self.hours).part_of_day
        except hours.HoursError:
            return 1.0

    def __str__(self) -> str:
        text = f"{self.share * 100:g}% of the objects at a time"
        return f"{text}, {self.hours}" if self.hours else text


def wanted_pace(annotations: Mapping[str, str]) -> Pace | None:
    """Return the pace that the annotations ask for, or None if they do not throttle backfill."""
    if not annotations.keys() & {SHARE, HOURS}:
        return None
    span = annotations.get(HOURS, "").removesuffix(" UTC")
    return Pace(_parse_share(annotations.get(SHARE, _DEFAULT_SHARE)), span)


def _parse_share(text: str) -> float:
    """Convert a text such as `5%` to 0.05. Return 0 if it is invalid."""
    return float(match[1]) / 100 if (match := _PERCENT.fullmatch(text)) else 0.0


def mistakes(annotations: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield the name of each wrong annotation, what is wrong, and the remedy."""
    for name, value in annotations.items():
        if name == SHARE and not _parse_share(value):
            yield (
                name,
                "must be a share above 0 and at most 100, with the sign %",
                'write it as "5%"',
            )
        elif name == HOURS:
            try:
                hours.parse(value)
            except hours.HoursError as error:
                yield name, str(error), error.remedy
                continue
            if not _DAILY.fullmatch(value):
                yield name, "must be two times of day", 'write it as "22:00-06:00", without days'
        elif name != SHARE:
            for suggestion in difflib.get_close_matches(name, (SHARE, HOURS), n=1, cutoff=0.9):
                yield name, "is not known", f"write {suggestion}"


def stored_move(cluster: Cluster) -> StoredMove:
    """Return what the mons store about the backfill that is under way, or else the defaults."""
    return cluster.requests.move or StoredMove()


def stored_pace(cluster: Cluster) -> Pace:
    """Return the pace of the backfill that is under way, as the mons store it."""
    return Pace(stored_move(cluster).share, stored_move(cluster).hours)


def requested_state(cluster: Cluster) -> str:
    """Return "pause" or "undo" if the admin has requested that, or else ""."""
    return request.state if (request := cluster.requests.move_request) else ""


def average_recovery_rate(cluster: Cluster | None, status: Mapping[str, Any]) -> int:
    """Return the moving average of the recovery rate in bytes per second, or 0 if unknown.

    `status` is the CephCluster's last status, which has the previous average. `cluster.status` is
    the output of `ceph status`, which has the current rate.
    """
    now = value_at(cluster.status if cluster else None, "pgmap", "recovering_bytes_per_sec")
    before = value_at(status, "overview", STATUS_FIELD)
    rates = [
        rate
        for rate in (before, now)
        if isinstance(rate, int) and _MIN_MEANINGFUL_RATE < rate < _MAX_PLAUSIBLE_RATE
    ]
    if not rates:
        return 0
    oldest, latest = rates[0], rates[-1]  # the same rate, if only one is valid
    return round(oldest + (latest - oldest) * _WEIGHT_OF_LATEST_RATE)


def blocking_flags(cluster: Cluster) -> tuple[str, ...]:
    """Return the flags that stop data movement and are set for the whole cluster (the key "")."""
    blocking = ("nobackfill", "norebalance", "norecover")
    return tuple(flag for flag in cluster.osd_flags.get("", ()) if flag in blocking)


def progress_text(move: Move, cluster: Cluster, rate: float) -> str:
    """Describe the progress of a throttled backfill in one line. `rate` is in bytes per second.

    `move.osds` are being filled or drained. `move.unborn` are new OSDs that are out or have not
    started. `move.most_bytes` is the highest number of bytes that remained to be moved.
    """
    if move.error:
        return f"{'it waits' if move.transient else 'it cannot go on'}: {move.error}"
    names = join_limited([f"osd.{osd}" for osd in move.osds])
    pgs_left = move.waiting_pgs + move.moving_pgs
    if not pgs_left:
        if requested_state(cluster) == "undo" and move.osds:
            return f"taken back for {names}; `orchestrator move resume` begins again"
        new_osds = join_limited([f"osd.{osd}" for osd in move.unborn]) or "new OSDs"
        return "all PGs have arrived" if move.osds else f"it waits for {new_osds} to be up and in"
    time = time_text(move.recovered_bytes, rate * stored_pace(cluster).part_of_day)
    done = f"{1 - move.bytes_left / (move.most_bytes or 1):.0%} done"
    subject = f"for {names}" if names else "PGs return to the OSDs that CRUSH chooses"
    parts = [
        f"{subject}: {'going back' if requested_state(cluster) == 'undo' else done}",
        f"{pluralize(pgs_left, 'PG')} with {format_bytes(move.bytes_left)} left",
        f"{move.moving_pgs} under way",
    ]
    if move.stuck_pgs:
        parts.append(f"{move.stuck_pgs} wait for an OSD that is down")
    if requested_state(cluster) == "pause":
        parts.append("paused until `orchestrator move resume`")
    else:
        parts.append(f"time left {time}")
    if not move.is_time:  # outside the allowed hours
        parts.append(f"resting until {stored_pace(cluster).hours}")
    parts += [f"resting for the maintenance of {host}" for host in move.maintenances]
    return ", ".join(parts)
