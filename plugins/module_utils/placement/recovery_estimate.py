"""Estimates, without CRUSH, how full the fullest OSD can get in the recovery from a loss.

A loss is the failure of OSDs or CRUSH buckets. A large cluster has too many possible losses to
simulate each. This estimate says which ones are worth it.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import islice, product
from typing import TYPE_CHECKING

from ..common.crush_rules import named_steps

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from .forecast import OsdsByPg
    from .maps import Maps

_WATCHED_OSDS = 24
"""Only this many of the fullest OSDs are considered, both near the lost item and in the cluster."""

_DEVIATIONS = 3
"""The safety margin on the data that an OSD is expected to receive, in standard deviations."""


@dataclass
class _PoolGroup:
    """Pools whose rules use the same OSDs.

    The counters have, for each OSD, the sum of its PGs' sizes and the sum of their squares.
    """

    bytes: Counter[int] = field(default_factory=Counter)
    squared_bytes: Counter[int] = field(default_factory=Counter)
    largest_pg: int = 0


class RecoveryEstimate:
    """Estimates the highest OSD utilization after a loss.

    `osds_by_pg` is indexed by pool. `fills` has the utilization of each OSD that is in,
    once the PGs are on those OSDs.
    """

    def __init__(self, maps: Maps, osds_by_pg: OsdsByPg, fills: Mapping[int, float]) -> None:
        self._maps, self._fills = maps, fills
        self._groups: dict[frozenset[int], _PoolGroup] = defaultdict(_PoolGroup)
        self._weights_cache: dict[
            tuple[frozenset[int], int | None], tuple[dict[int, int], int]
        ] = {}
        for number, pool in maps.pools.items():
            steps = named_steps(maps.crush.rules[pool.entry["crush_rule"]])
            roots = (step["item"] for step in steps if step["op"] == "take")
            usable = frozenset(osd for root in roots for osd in maps.crush.osds_in(root))
            group = self._groups[usable]
            for pg, osds in zip(pool.pgs, osds_by_pg[number]):
                size = int(pg.bytes * pool.raw_per_stored_byte)  # on each of its OSDs
                group.largest_pg = max(group.largest_pg, size)
                for osd in osds:
                    group.bytes[osd] += size
                    group.squared_bytes[osd] += size * size

    def peak(self, items: Collection[int]) -> float:
        """Return a generous estimate of the highest utilization after the loss of CRUSH items.

        Each lost PG is assumed to go to a random OSD, in proportion to the CRUSH weights. An OSD
        gains its expected share, plus a margin of at least the size of the largest PG.
        """
        crush = self._maps.crush
        lost = {osd for item in items for osd in crush.osds_in(item)}
        expected: dict[int, float] = defaultdict(float)
        variance: dict[int, float] = defaultdict(float)
        largest_pg: dict[int, int] = defaultdict(int)
        for item, (usable, group) in product(items, self._groups.items()):
            lost_bytes = sum(group.bytes[osd] for osd in crush.osds_in(item))
            squared_bytes = sum(group.squared_bytes[osd] for osd in crush.osds_in(item))
            if not lost_bytes:
                continue
            ancestors = [bucket["id"] for bucket in crush.above(item)]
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
        """Map each watched OSD to the share of the lost data that it can expect.

        Some rules keep the data in the surrounding bucket, and others spread it. To cover both, the
        OSDs in the nearest ancestor with survivors get the share that they would have if all data
        stayed there. The others get their share of all `usable` OSDs, those that the rule can use.
        """
        cluster_shares = self._shares_in(usable, bucket=None, lost=lost)
        for bucket in ancestors:
            if nearby_shares := self._shares_in(usable, bucket, lost):
                return {**cluster_shares, **nearby_shares}
        return cluster_shares

    def _shares_in(
        self, usable: frozenset[int], bucket: int | None, lost: Collection[int]
    ) -> dict[int, float]:
        """Map the fullest surviving OSDs of a bucket to their share of its remaining weight."""
        weights, total_weight = self._weights_in(usable, bucket)
        total_weight -= sum(weights.get(osd, 0) for osd in lost)
        survivors = islice((osd for osd in weights if osd not in lost), _WATCHED_OSDS)
        return {osd: weights[osd] / total_weight for osd in survivors if total_weight > 0}

    def _weights_in(self, usable: frozenset[int], bucket: int | None) -> tuple[dict[int, int], int]:
        """Return the weights of the usable OSDs in a bucket or in all, and the sum of these.

        The fullest OSD comes first.
        """
        if (usable, bucket) not in self._weights_cache:
            crush = self._maps.crush
            inside = usable if bucket is None else usable.intersection(crush.osds_in(bucket))
            osds = sorted(inside & self._fills.keys(), key=self._fills.__getitem__, reverse=True)
            weights = {osd: crush.weights[osd] for osd in osds}
            self._weights_cache[usable, bucket] = weights, sum(weights.values())
        return self._weights_cache[usable, bucket]
