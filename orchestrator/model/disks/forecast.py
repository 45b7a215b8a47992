"""The predicted effect of a map change, or of losing OSDs, on the placement of data.

The forecast is computed with CRUSH on a host, in `module_utils/placement`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.names import OsdId
from orchestrator.shared.wording import format_duration

Edit = Mapping[str, Any]
"""A change of Ceph's maps, such as `{"key": "the drain", "osd": 3, "reweight": 0}`.

Edits with the same `key` form a group, and are evaluated together. The option `question` of the
module ceph_host_info describes all fields.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdFill:
    """An OSD's utilization (0 to 1) `now` and `after` the change; None if it is out or absent.

    `place` lists its CRUSH buckets from the root down, such as `rack r1`.
    """

    id: OsdId
    place: tuple[str, ...] = ()
    device_class: str = ""
    size: int = 0
    now: float | None = None
    after: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolForecast:
    """How much data of one pool would move, and its free capacity before and afterwards.

    `moved_bytes` counts each copy. `recovered_bytes` counts an object once, as Ceph does.
    """

    name: str
    pgs: int = 0
    moved_pgs: int = 0
    moved_bytes: int = 0
    recovered_bytes: int = 0
    room_before: int = 0
    room_after: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Healing:
    """The predicted recovery after lost OSDs are marked out.

    `held_by` says why Ceph would not recover by itself. `short_pgs` counts, by pool, the PGs that
    would still lack replicas. `unknown` says why no prediction was possible.
    """

    unknown: str = ""
    held_by: str = ""
    short_pgs: Mapping[str, int] = field(default_factory=dict)
    overfull: tuple[OsdId, ...] = ()
    moved_bytes: int = 0
    recovered_bytes: int = 0
    fullest: OsdFill | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Damage:
    """What the loss of an OSD or a bucket does to the PGs of each pool.

    `may_stop` and `may_lose` list the pools for which an outage or data loss cannot be ruled out.
    If `doubt` is set, harm cannot be ruled out for any pool, and `doubt` says why.
    """

    name: str = ""
    inactive_pgs: Mapping[str, int] = field(default_factory=dict)
    lost_pgs: Mapping[str, int] = field(default_factory=dict)
    lost_bytes: int = 0
    recovering_pgs: int = 0
    may_stop: tuple[str, ...] = ()
    may_lose: tuple[str, ...] = ()
    doubt: str = ""
    healing: Healing | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Forecast:
    """The result of one forecast query.

    - `harms`: why a group of edits should not be applied, by the key of the group
    - `no_upmaps`: why the backfill cannot be throttled with upmap entries
    - `error`, `transient`: why there is no answer, and whether waiting helps
    - `estimate`: why the places of the PGs, and so all figures, are only an estimate
    - `asked`: the edits for which the forecast was computed
    - `pace`: the cluster's recovery rate in bytes per second; 0 if unknown
    - `flags`: cluster flags that stop data movement, such as `nobackfill`
    """

    pools: tuple[PoolForecast, ...] = ()
    osds: tuple[OsdFill, ...] = ()
    losses: tuple[Damage, ...] = ()
    harms: Mapping[str, str] = field(default_factory=dict)
    no_upmaps: str = ""
    error: str = ""
    transient: bool = False
    estimate: str = ""
    asked: tuple[Edit, ...] = ()
    pace: float = 0
    flags: tuple[str, ...] = ()

    def answers(self, edits: Sequence[Edit]) -> bool:
        """Return whether this forecast covers all of these edits."""
        return all(edit in self.asked for edit in edits)

    def blocker(self, key: str) -> str:
        """Return why the group of edits with this key must not be applied now, or ""."""
        if self.transient and any(edit["key"] == key for edit in self.asked):
            return f"it is not known yet whether there is capacity for the data ({self.error})"
        return self.harms.get(key, "")

    @property
    def fullest(self) -> OsdFill | None:
        staying = (osd for osd in self.osds if osd.after is not None)
        return max(staying, key=lambda osd: osd.after or 0, default=None)


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """The progress of a throttled backfill.

    - `osds`: the OSDs that are being filled or drained
    - `unborn`: new OSDs that are out, or have not started
    - `waiting_pgs`: PGs whose backfill has not been started. `stuck_pgs` of them need an OSD that
      is down.
    - `most_bytes`: the highest value that `bytes_left` has had
    - `is_time`: whether the time of day is within the hours in which backfill may start
    - `maintenances`: the hosts whose OSDs may stop at any moment; the backfill pauses for them
    - `due`: whether the module ceph_move has work to do, such as starting the `next_pgs`
    """

    osds: tuple[OsdId, ...] = ()
    unborn: tuple[OsdId, ...] = ()
    waiting_pgs: int = 0
    stuck_pgs: int = 0
    moving_pgs: int = 0
    next_pgs: int = 0
    bytes_left: int = 0
    most_bytes: int = 0
    recovered_bytes: int = 0
    is_time: bool = True
    maintenances: tuple[str, ...] = ()
    due: bool = False
    error: str = ""
    transient: bool = False


def time_text(recovered_bytes: int, pace: float) -> str:
    """Describe how long the recovery of these bytes takes at `pace` bytes per second."""
    return f"about {format_duration(recovered_bytes / pace)}" if pace else "not known yet"
