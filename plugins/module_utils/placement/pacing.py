"""Chooses the PGs that throttled rebalancing moves next. This file changes nothing."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import upmaps
from .maps import HOLE, pg_name

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    from .future import Future

    Seeds = Mapping[int, Collection[int]]


@dataclass(frozen=True)
class PgRemap:
    """The pending remap of one PG.

    - `osds`: where it goes; None if it only needs to lose our upmap
    - `swaps`: those of its `pg-upmap-items` that can stay; None if all can
    - `cost`: how many objects become misplaced
    """

    pool: int
    seed: int
    osds: Sequence[int] | None
    swaps: upmaps.Pairs | None
    cost: int
    urgent: bool
    possible: bool

    @property
    def name(self) -> str:
        return pg_name(self.pool, self.seed)


class Pacing:
    """Finds the remaps that lead from the `present` mapping of PGs to that at the `end`."""

    def __init__(self, present: Future, end: Future, sent: Seeds, refused: Seeds) -> None:
        self.waiting: list[PgRemap] = []
        self.moving = self.bytes = self.recovered_bytes = self._misplaced = self._replicas = 0
        for pool in present.pools:
            self._add(pool, present, end, sent.get(pool, ()), refused.get(pool, ()))

    def _add(
        self, number: int, now: Future, end: Future, sent: Collection[int], refused: Collection[int]
    ) -> None:
        pool, swaps = now.maps.pools[number], upmaps.pg_upmap_items(now.maps.dump, number)
        places = (now.places(number), now.places(number, sent), end.places(number, sent))
        for seed, (pg, current, without_upmap, goal) in enumerate(zip(pool.pgs, *places)):
            self._replicas += pg.objects * pool.entry["size"]
            # The report may be older than the map, or name OSDs that still lack the objects.
            under_way = len(now.up_osds(pool.arrivals(pg.acting, current)))
            if any(word in pg.state for word in ("peering", "activating", "recover")):
                under_way = pool.entry["size"]
            self._misplaced += pg.objects * under_way
            stays = seed in refused or _count(goal) < _count(current)
            arrivals = [] if stays else pool.arrivals(current, goal)
            self.moving += bool(under_way and not arrivals) and seed in sent
            if arrivals or (under_way and seed in sent):
                self.bytes += pg.bytes * len(pool.arrivals(pg.acting, goal)) // pool.needed
                self.recovered_bytes += pg.bytes
            if arrivals:
                kept = [
                    swap for swap in swaps.get(seed, ()) if upmaps.swapped(goal, [swap]) == goal
                ]
                is_stuck = "degraded" in pg.state and "toofull" in pg.state
                needs_no_upmap = not pool.arrivals(without_upmap, goal)
                remap = PgRemap(
                    pool=number,
                    seed=seed,
                    osds=None if needs_no_upmap else goal,
                    swaps=None if needs_no_upmap or kept == swaps.get(seed, []) else kept,
                    cost=pg.objects * len(arrivals),
                    urgent=is_stuck or len(now.up_osds(goal)) > len(now.up_osds(current)),
                    possible=now.up_osds(arrivals) == arrivals,
                )
                self.waiting.append(remap)

    def next_remaps(self, share: float) -> list[PgRemap]:
        """Choose the PGs to backfill next, so that at most `share` of the objects are misplaced.

        A PG that gains a replica goes at any share. One larger than the share goes alone.
        """
        chosen = [remap for remap in self.waiting if remap.urgent]
        misplaced = self._misplaced + sum(remap.cost for remap in chosen)
        for remap in self.waiting if share else ():
            fits = not misplaced or misplaced + remap.cost <= share * self._replicas
            if fits and remap.possible and not remap.urgent:
                chosen.append(remap)
                misplaced += remap.cost
        return chosen


def _count(places: Sequence[int]) -> int:
    return len(places) - places.count(HOLE)


def pinning_upmaps(before: Future, after: Future) -> Iterator[PgRemap]:
    """Yield the upmaps that keep each PG in its place, unless it would gain a replica."""
    for number, pool in before.maps.pools.items():
        for seed, (old, new) in enumerate(zip(before.places(number), after.places(number))):
            gains = len(after.up_osds(new)) > len(after.up_osds(old))
            if pool.arrivals(old, new) and _count(old) == pool.entry["size"] and not gains:
                yield PgRemap(number, seed, old, swaps=None, cost=0, urgent=False, possible=True)
