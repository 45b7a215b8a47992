"""Defines the stored state of throttled rebalancing, which is called a "move".

Each change is written to the config-key store before it is applied to the cluster.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

if TYPE_CHECKING:
    from collections.abc import Iterable


@dataclass
class MoveState:
    """The stored state of a move. The names of its fields are the stored keys.

    Sets of numbers are stored as bitmaps (`to_bitmap`), to keep the entry small.

    - `share`: the largest fraction of objects that may be misplaced
    - `hours`: the daily time window in which data may move
    - `known`: a bitmap of the OSDs that are not new, or whose target weights are stored
    - `weights`: by OSD id, the CRUSH weights that new OSDs will get
    - `replaced`: the ids of replaced OSDs, which will be marked in again
    - `entering`: the OSDs that are being given their weight, each with the kind of weight:
      `{"7": "weight"}` for the CRUSH weight of a new OSD, `{"3": "reweight"}` for a replaced one
    - `entered`: the same for the OSDs that have been given it
    - `has_flag`: whether the move has set `norebalance`
    - `sent`: by pool id, a bitmap of the PGs for which the move has sent a `pg-upmap` entry
    - `refused`: by pool id, a bitmap of the PGs whose entry the mons rejected
    - `options`: the former value of each Ceph option that the move has set, or None if it was unset
    - `most_bytes`: the highest number of bytes that remained to be moved at any time of the move
    """

    share: float = 1.0
    hours: str = ""
    known: str = "0"
    weights: dict[str, float] = field(default_factory=dict)
    replaced: list[int] = field(default_factory=list)
    entering: dict[str, str] = field(default_factory=dict)
    entered: dict[str, str] = field(default_factory=dict)
    has_flag: bool = False
    sent: dict[str, str] = field(default_factory=dict)
    refused: dict[str, str] = field(default_factory=dict)
    options: dict[str, str | None] = field(default_factory=dict)
    most_bytes: int = 0


def to_bitmap(numbers: Iterable[int]) -> str:
    """Encode a set of numbers as a bitmap in hex."""
    return f"{sum(1 << number for number in set(numbers)):x}"


def from_bitmap(text: str) -> set[int]:
    bits = f"{int(text, 16):b}"
    return {number for number, bit in enumerate(reversed(bits)) if bit == "1"}


def is_in_time_window(hours: str, now: datetime) -> bool:
    """Return whether `now` is in the daily time window.

    `hours` is empty, or such as `22:00-06:00 Europe/Berlin`.
    """
    span, __, zone = hours.partition(" ")
    start, __, end = span.partition("-")
    clock = f"{now.astimezone(ZoneInfo(zone) if zone else timezone.utc):%H:%M}"
    if start < end:
        return start <= clock < end
    return clock >= start or clock < end  # the window spans midnight, or `hours` is empty
