"""Estimates, without CRUSH, how full the fullest OSD can get in the recovery from a loss.

A large cluster has too many losses to simulate each. This estimate says which ones are worth it.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import islice
from typing import TYPE_CHECKING

from ..common.crush_rules import named_steps

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from .forecast import Places
    from .maps import Maps

_WATCHED_OSDS = 24
"""How many of the fullest OSDs are considered, in the lost part's bucket and in the cluster."""

_DEVIATIONS = 3


@dataclass
class _PoolGroup:
    """Pools whose rules use the same OSDs. Each Counter has a sum over the PGs of each OSD."""

    bytes: Counter[int] = field(default_factory=Counter)
    squared_bytes: Counter[int] = field(default_factory=Counter)
    largest_pg: int = 0


class RecoveryEstimate:
    """`fills` has the utilization of each OSD that is in, once the PGs are on their `places`."""

    def __init__(self, maps: Maps, places: Places, fills: Mapping[int, float]) -> None:
        self._maps, self._fills = maps, fills
        self._groups: dict[frozenset[int], _PoolGroup] = defaultdict(_PoolGroup)
        self._members: dict[tuple[frozenset[int], int | None], tuple[list[int], int]] = {}
        for number, pool in maps.pools.items():
            steps = named_steps(maps.crush.rules[pool.entry["crush_rule"]])
            roots = (step["item"] for step in steps if step["op"] == "take")
            usable = frozenset(osd for root in roots for osd in maps.crush.osds_in(root))
            group = self._groups[usable]
            for pg, osds in zip(pool.pgs, places[number]):
                size = int(pg.bytes * pool.on_disk)
                group.largest_pg = max(group.largest_pg, size)
                for osd in osds:
                    group.bytes[osd] += size
                    group.squared_bytes[osd] += size * size

    def peak(self, item: int) -> float:
        """Return a generous estimate of the highest utilization after the loss of a CRUSH item.

        Some rules keep the data in the surrounding bucket, and others spread it. Both are assumed.
        """
        lost = set(self._maps.crush.osds_in(item))
        ancestors = [bucket["id"] for bucket in self._maps.crush.above(item)]
        expected: dict[int, float] = defaultdict(float)
        variance: dict[int, float] = defaultdict(float)
        largest_pg: dict[int, int] = defaultdict(int)
        for usable, group in self._groups.items():
            lost_bytes = sum(group.bytes[osd] for osd in lost)
            squared_bytes = sum(group.squared_bytes[osd] for osd in lost)
            if not lost_bytes:
                continue
            for osd, share in self._shares(usable, ancestors, lost).items():
                expected[osd] += share * lost_bytes
                variance[osd] += share * squared_bytes
                largest_pg[osd] = max(largest_pg[osd], group.largest_pg)
        gains = {
            osd: expected[osd] + max(largest_pg[osd], _DEVIATIONS * math.sqrt(variance[osd]))
            for osd in expected
        }
        peaks = (self._fills[osd] + gain / self._maps.sizes[osd] for osd, gain in gains.items())
        return max(peaks, default=0.0)

    def _shares(
        self, usable: frozenset[int], ancestors: Sequence[int], lost: Collection[int]
    ) -> dict[int, float]:
        """Map each watched OSD to the share of the lost data that it can expect."""
        nearby = (self._shares_in(usable, bucket, lost) for bucket in ancestors)
        return {**self._shares_in(usable, None, lost), **next(filter(None, nearby), {})}

    def _shares_in(
        self, usable: frozenset[int], bucket: int | None, lost: Collection[int]
    ) -> dict[int, float]:
        weights = self._maps.crush.weights
        fullest_first, weight = self._members_of(usable, bucket)
        weight -= sum(weights[osd] for osd in lost if osd in usable and osd in self._fills)
        survivors = islice((osd for osd in fullest_first if osd not in lost), _WATCHED_OSDS)
        return {osd: weights[osd] / weight for osd in survivors if weight > 0}

    def _members_of(self, usable: frozenset[int], bucket: int | None) -> tuple[list[int], int]:
        """Return the usable OSDs of a bucket or of all, the fullest first, and their weight."""
        if (usable, bucket) not in self._members:
            crush = self._maps.crush
            inside = usable if bucket is None else usable.intersection(crush.osds_in(bucket))
            osds = sorted(inside & self._fills.keys(), key=self._fills.__getitem__, reverse=True)
            self._members[usable, bucket] = osds, sum(crush.weights[osd] for osd in osds)
        return self._members[usable, bucket]
