"""Chooses the PGs that a gentle move sends next. This file changes nothing."""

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
class Trip:
    """A PG that is not sent yet.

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
    """The way from the `present` places to those at the `end`."""

    def __init__(self, present: Future, end: Future, sent: Seeds, refused: Seeds) -> None:
        self.waiting: list[Trip] = []
        self.moving = self.bytes = self.recovered_bytes = self._misplaced = self._copies = 0
        for pool in present.pools:
            self._add(pool, present, end, sent.get(pool, ()), refused.get(pool, ()))

    def _add(
        self, number: int, now: Future, end: Future, sent: Collection[int], refused: Collection[int]
    ) -> None:
        pool, swaps = now.maps.pools[number], upmaps.pairs(now.maps.dump, number)
        places = (now.places(number), now.places(number, sent), end.places(number, sent))
        for seed, (group, here, home, goal) in enumerate(zip(pool.groups, *places)):
            self._copies += group.objects * pool.entry["size"]
            # The report may be older than the map, or name OSDs that still lack the objects.
            under_way = len(now.living(pool.arrivals(group.acting, here)))
            if any(word in group.state for word in ("peering", "activating", "recover")):
                under_way = pool.entry["size"]
            self._misplaced += group.objects * under_way
            stays = seed in refused or _count(goal) < _count(here)
            arrivals = [] if stays else pool.arrivals(here, goal)
            self.moving += bool(under_way and not arrivals) and seed in sent
            if arrivals or (under_way and seed in sent):
                self.bytes += group.bytes * len(pool.arrivals(group.acting, goal)) // pool.needed
                self.recovered_bytes += group.bytes
            if arrivals:
                kept = [x for x in swaps.get(seed, ()) if upmaps.swapped(goal, [x]) == goal]
                is_stuck = "degraded" in group.state and "toofull" in group.state
                is_home = not pool.arrivals(home, goal)
                trip = Trip(
                    pool=number,
                    seed=seed,
                    osds=None if is_home else goal,
                    swaps=None if is_home or kept == swaps.get(seed, []) else kept,
                    cost=group.objects * len(arrivals),
                    urgent=is_stuck or len(now.living(goal)) > len(now.living(here)),
                    possible=now.living(arrivals) == arrivals,
                )
                self.waiting.append(trip)

    def next_trips(self, share: float) -> list[Trip]:
        """A PG that gains a copy goes at any share. One larger than the share goes alone."""
        chosen = [trip for trip in self.waiting if trip.urgent]
        misplaced = self._misplaced + sum(trip.cost for trip in chosen)
        for trip in self.waiting if share else ():
            fits = not misplaced or misplaced + trip.cost <= share * self._copies
            if fits and trip.possible and not trip.urgent:
                chosen.append(trip)
                misplaced += trip.cost
        return chosen


def _count(places: Sequence[int]) -> int:
    return len(places) - places.count(HOLE)


def holds(before: Future, after: Future) -> Iterator[Trip]:
    """Yield the upmaps that keep each PG in its place, unless it would gain a copy."""
    for number, pool in before.maps.pools.items():
        for seed, (old, new) in enumerate(zip(before.places(number), after.places(number))):
            gains = len(after.living(new)) > len(after.living(old))
            if pool.arrivals(old, new) and _count(old) == pool.entry["size"] and not gains:
                yield Trip(number, seed, old, swaps=None, cost=0, urgent=False, possible=True)
