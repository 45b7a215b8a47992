"""Chooses the PGs that throttled rebalancing moves next. The cluster is not changed here."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from . import upmaps
from .maps import HOLE, pg_name

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    from .future import SimulatedMaps

    Seeds = Mapping[int, Collection[int]]


@dataclass(frozen=True)
class PgRemap:
    """The pending remap of one PG.

    - `osds`: its target OSDs, or None if removing our upmap is enough
    - `swaps`: the `pg-upmap-items` pairs to preserve, or None to leave them unchanged
    - `cost`: how many objects become misplaced
    - `urgent`: it gains a replica, or it is degraded and blocked by a full OSD
    - `possible`: all OSDs that would receive data are up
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
    """Lists the remaps that turn the `present` mapping of PGs into the final mapping `end`.

    Both mappings are simulations of the cluster's maps (`SimulatedMaps`). We hold a PG back, or
    move it, with a `pg-upmap` entry: "our upmap".

    By pool, `sent` has the numbers (seeds) of the PGs that have our upmap, and `refused` those
    whose upmap the mons rejected. The results are:

    - `waiting`: the remaps that are not started yet
    - `moving`: the number of PGs that we have remapped to their goal, and that still backfill
    - `bytes`, `recovered_bytes`: what remains to be written, and to be read for that
    """

    def __init__(
        self, present: SimulatedMaps, end: SimulatedMaps, sent: Seeds, refused: Seeds
    ) -> None:
        self.waiting: list[PgRemap] = []
        self.moving = self.bytes = self.recovered_bytes = self._misplaced = self._replicas = 0
        for pool in present.pools:
            self._add_pool(pool, present, end, sent.get(pool, ()), refused.get(pool, ()))

    def _add_pool(
        self,
        pool_id: int,
        present: SimulatedMaps,
        end: SimulatedMaps,
        sent: Collection[int],
        refused: Collection[int],
    ) -> None:
        pool = present.maps.pools[pool_id]
        swaps = upmaps.pg_upmap_items(present.maps.dump, pool_id)
        # Each PG's OSDs now, now without our upmap, and at the end without our upmap.
        mappings = (
            present.osds_by_pg(pool_id),
            present.osds_by_pg(pool_id, without=sent),
            end.osds_by_pg(pool_id, without=sent),
        )
        for seed, (pg, current, without_upmap, goal) in enumerate(zip(pool.pgs, *mappings)):
            self._replicas += pg.objects * pool.entry["size"]
            # A PG's report may be older than the OSD map, or list OSDs that do not have its objects
            # yet. So compare it with the current mapping, and count a peering or recovering PG as
            # fully misplaced.
            copies_in_transit = len(present.up_osds(pool.receiving_osds(pg.acting, current)))
            if any(word in pg.state for word in ("peering", "activating", "recover")):
                copies_in_transit = pool.entry["size"]
            self._misplaced += pg.objects * copies_in_transit
            must_not_move = seed in refused or _count_osds(goal) < _count_osds(current)
            arrivals = [] if must_not_move else pool.receiving_osds(current, goal)
            if copies_in_transit and not arrivals and seed in sent:
                self.moving += 1
            if arrivals or (copies_in_transit and seed in sent):
                self.bytes += (
                    pg.bytes * len(pool.receiving_osds(pg.acting, goal)) // pool.min_to_read
                )
                self.recovered_bytes += pg.bytes
            if arrivals:
                is_stuck = "degraded" in pg.state and "toofull" in pg.state
                needs_no_upmap = not pool.receiving_osds(without_upmap, goal)
                remap = PgRemap(
                    pool=pool_id,
                    seed=seed,
                    osds=None if needs_no_upmap else goal,
                    swaps=None if needs_no_upmap else _swaps_to_keep(swaps.get(seed, []), goal),
                    cost=pg.objects * len(arrivals),
                    urgent=is_stuck or len(present.up_osds(goal)) > len(present.up_osds(current)),
                    possible=present.up_osds(arrivals) == arrivals,
                )
                self.waiting.append(remap)

    def next_remaps(self, share: float) -> list[PgRemap]:
        """Choose the PGs to backfill next, so that at most `share` of the objects are misplaced.

        An urgent PG, such as one that gains a replica, is always chosen. A PG that exceeds the
        limit by itself is chosen only if nothing else is misplaced.
        """
        chosen = [remap for remap in self.waiting if remap.urgent]
        misplaced = self._misplaced + sum(remap.cost for remap in chosen)
        if not share:
            return chosen
        for remap in self.waiting:
            fits = not misplaced or misplaced + remap.cost <= share * self._replicas
            if fits and remap.possible and not remap.urgent:
                chosen.append(remap)
                misplaced += remap.cost
        return chosen


def _swaps_to_keep(swaps: upmaps.Pairs, goal: list[int]) -> upmaps.Pairs | None:
    """Return the `pg-upmap-items` pairs that do not change the goal, or None if that is all.

    Ceph applies these pairs after our upmap, so the others must be removed.
    """
    harmless = [swap for swap in swaps if upmaps.apply_swaps(goal, [swap]) == goal]
    return None if harmless == swaps else harmless


def _count_osds(osds: Sequence[int]) -> int:
    return len(osds) - osds.count(HOLE)


def pinning_upmaps(before: SimulatedMaps, after: SimulatedMaps) -> Iterator[PgRemap]:
    """Yield the upmaps that pin each PG to its current OSDs, unless it would gain a replica."""
    for pool_id, pool in before.maps.pools.items():
        for seed, (old, new) in enumerate(
            zip(before.osds_by_pg(pool_id), after.osds_by_pg(pool_id))
        ):
            gains_replica = len(after.up_osds(new)) > len(after.up_osds(old))
            if (
                pool.receiving_osds(old, new)
                and _count_osds(old) == pool.entry["size"]
                and not gains_replica
            ):
                yield PgRemap(pool_id, seed, old, swaps=None, cost=0, urgent=False, possible=True)
