"""Predicts how much data would move after edits of the CRUSH or OSD map, and finds harmful edits.

An edit is harmful if PGs would lose replicas, or an OSD would become too full. A "seed" is a PG's
number within its pool. An edit is a dict such as `{"osd": 3, "reweight": 0}`; the option `question`
of the module ceph_host_info lists the fields.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from itertools import chain
from typing import TYPE_CHECKING, Any

from .future import SimulatedMaps
from .maps import HOLE

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

    from .maps import Maps, Pool

    Json = Mapping[str, Any]
    OsdsByPg = Mapping[int, Sequence[Sequence[int]]]
    Seeds = Mapping[int, Collection[int]]


class Fill:
    """How full each OSD will be once the PGs have moved to the OSDs in `osds_by_pg`.

    `sizes` has each OSD's capacity in bytes. The result, `shares`, has the used fraction of it.
    """

    def __init__(self, maps: Maps, sizes: Mapping[int, int], osds_by_pg: OsdsByPg) -> None:
        self._maps, self._sizes, self._osds_by_pg = maps, sizes, osds_by_pg
        self._used = {osd: float(maps.used.get(osd, 0)) for osd, size in sizes.items() if size}
        for pool_id, pool in maps.pools.items():
            for pg, osds in zip(pool.pgs, osds_by_pg[pool_id]):
                if osds != pg.acting:
                    # Move the PG's bytes from its present OSDs to its future ones.
                    raw_bytes = pg.bytes * pool.raw_per_stored_byte
                    self._add(osds, raw_bytes)
                    self._add((osd for osd in pg.acting if osd in maps.used), -raw_bytes)
        self.shares = {osd: max(0.0, used / sizes[osd]) for osd, used in self._used.items()}

    def _add(self, osds: Iterable[int], size: float) -> None:
        for osd in osds:
            if osd in self._used:
                self._used[osd] += size

    def excess_over(self, limit: float) -> float:
        """Sum up by how much the OSDs' used fractions exceed the limit."""
        return sum(max(0.0, share - limit) for share in self.shares.values())

    def free_capacity(self, pool: int) -> int:
        """Return how many bytes clients can add to the pool until its first OSD is full."""
        osds_by_pg = self._osds_by_pg[pool]
        limit = self._maps.dump["full_ratio"]
        free_bytes_per_pg = (
            (limit - self.shares[osd]) * self._sizes[osd] / pg_count
            for osd, pg_count in Counter(chain.from_iterable(osds_by_pg)).items()
            if osd in self.shares
        )
        data_chunks = self._maps.pools[pool].min_to_read  # k if the pool is erasure-coded, else 1
        return max(0, int(min(free_bytes_per_pg, default=0) * len(osds_by_pg) * data_chunks))


class Forecast:
    """Compares the final data placement with and without the edits.

    Both sides assume that backfill in progress has finished. `sent` lists, by pool, the PGs that
    throttled rebalancing has already remapped.
    """

    def __init__(self, maps: Maps, edits: Sequence[Json], sent: Seeds | None = None) -> None:
        maps = _with_split_pools(maps, edits)
        self._maps = maps
        self._future = SimulatedMaps(maps, edits)
        current: OsdsByPg = {pool: [pg.up for pg in maps.pools[pool].pgs] for pool in maps.pools}
        self.osds_by_pg = current
        if edits:
            self.osds_by_pg = {
                pool: self._future.osds_by_pg(pool, (sent or {}).get(pool, ()))
                for pool in maps.pools
            }
        self._before = Fill(maps, maps.sizes, current)
        self._after = Fill(maps, self._future.sizes, self.osds_by_pg)
        self._receivers: set[int] = set()
        self._pools = [self._compare(pool_id, pool) for pool_id, pool in maps.pools.items()]

    def _compare(self, pool_id: int, pool: Pool) -> dict[str, Any]:
        """Return one pool's figures. `short_pgs` counts the PGs that find too few OSDs.

        `lost_places` is the number of replicas that the edits lose, or negative if they gain some.
        `moved_bytes` must be written, and `recovered_bytes` read for that. `room_before` and
        `room_after` are the pool's free capacity.
        """
        size = self._future.pools[pool_id]["size"]
        moved_pgs = copied_bytes = read_bytes = undersized_pgs = lost_replicas = 0
        for pg, osds in zip(pool.pgs, self.osds_by_pg[pool_id]):
            # HOLE is Ceph's placeholder for a shard that has no OSD.
            if osds == pg.up and size == len(osds) and HOLE not in osds:
                continue
            missing = size - len(osds) + osds.count(HOLE)
            if missing > 0:
                undersized_pgs += 1
            copies_before = len(pg.up) - pg.up.count(HOLE)
            missing_before = pool.entry["size"] - copies_before
            missing_after = size - len(self._future.up_osds(osds))
            lost_replicas += missing_after - missing_before
            # The arrivals are the OSDs that receive a replica or shard of this PG.
            if arrivals := self._future.up_osds(pool.receiving_osds(pg.up, osds)):
                moved_pgs += 1
                read_bytes += pg.bytes
                copied_bytes += pg.bytes * len(arrivals) // pool.min_to_read
                self._receivers.update(arrivals)
        before, after = self._before.free_capacity(pool_id), self._after.free_capacity(pool_id)
        return {
            "name": pool.name,
            "pgs": len(pool.pgs),
            "moved_pgs": moved_pgs,
            "moved_bytes": copied_bytes,
            "recovered_bytes": read_bytes,
            "short_pgs": undersized_pgs,
            "lost_places": lost_replicas,
            "room_before": before,
            # The missing replicas will need their capacity again.
            "room_after": min(before, after) if undersized_pgs else after,
        }

    def overfull(self) -> list[int]:
        """List the OSDs that receive data and would reach `backfillfull`, the fullest first."""
        shares = self._after.shares
        limit = self._maps.dump["backfillfull_ratio"]
        overfull = (osd for osd in self._receivers if shares.get(osd, 0) >= limit)
        return sorted(overfull, key=shares.__getitem__, reverse=True)

    def harms(self) -> Iterator[str]:
        """Yield a message for each problem that the edits would cause or make worse."""
        for pool in self._pools:
            if pool["short_pgs"] and pool["lost_places"] > 0:
                pgs = f"{pool['short_pgs']} of the {pool['pgs']} PGs of pool {pool['name']}"
                yield f"{pgs} would find too few OSDs"
        limit = self._maps.dump["backfillfull_ratio"]
        excess_before = self._before.excess_over(limit)
        excess_after = self._after.excess_over(limit)
        overfull = self.overfull()
        if overfull and excess_after > excess_before and not self._restores_replicas():
            osd = overfull[0]
            share = self._after.shares[osd]
            yield f"osd.{osd} would be {share:.0%} full, and Ceph stops moving data at {limit:.0%}"

    def _restores_replicas(self) -> bool:
        """Return whether the edits restore missing replicas, and only new OSDs get too full.

        That is not harmful: a new disk helps even if it is too small for all missing replicas.
        """
        are_new = self._maps.sizes.keys().isdisjoint(self.overfull())
        return are_new and sum(pool["lost_places"] for pool in self._pools) < 0

    def figures(self) -> dict[str, Any]:
        return {"pools": self._pools, "osds": list(self._osds())}

    def _osds(self) -> Iterator[dict[str, Any]]:
        """Yield each OSD's CRUSH location (`place`), and its utilization `now` and `after`."""
        crush, maps = self._future.crush, self._maps
        for osd in sorted(self._future.reweights.keys() & crush.parents.keys()):
            is_in = self._future.reweights[osd] and osd in self._after.shares
            yield {
                "id": osd,
                "place": [
                    f"{bucket['type_name']} {bucket['name']}" for bucket in crush.above(osd)[::-1]
                ],
                "device_class": crush.classes.get(osd, ""),
                "size": self._future.sizes.get(osd, 0),
                "now": round(maps.used[osd] / maps.sizes[osd], 4) if osd in maps.sizes else None,
                "after": round(self._after.shares[osd], 4) if is_in else None,
            }


def _with_split_pools(maps: Maps, edits: Sequence[Json]) -> Maps:
    """Split the PGs of each pool whose `pg_num` is raised. As in Ceph, that moves no data yet."""
    wanted = {edit["pool"]: edit["pg_num"] for edit in edits if "pg_num" in edit}
    pools = {
        pool_id: pool.split(wanted[pool.name]) if pool.name in wanted else pool
        for pool_id, pool in maps.pools.items()
    }
    return replace(maps, pools=pools) if wanted else maps


def answer(
    maps: Maps, edits: Sequence[Json], begun: Sequence[Json] = (), sent: Seeds | None = None
) -> dict[str, Any]:
    """Return the forecast's figures, and a message for each group of harmful edits.

    Edits are grouped by their `key`. If all edits together are harmful, the groups are tested one
    after another, each on top of those accepted so far. So a drain without enough capacity does not
    block adding a disk. A harmful group is accepted only if it is `forced`.

    `begun` has the edits that a running throttled rebalancing has yet to apply. They are left out
    when the groups are tested one after another. For `sent`, see `Forecast`.
    """
    forecast = Forecast(maps, [*begun, *edits], sent)
    if not any(forecast.harms()):
        return {**forecast.figures(), "harms": {}}
    harms = {}
    keys = dict.fromkeys(edit["key"] for edit in edits)
    accepted: list[Json] = []
    for key in keys:
        key_edits = [edit for edit in edits if edit["key"] == key]
        # With a single group and nothing begun, the first forecast is the trial already.
        needs_trial = len(keys) > 1 or bool(begun)
        trial = Forecast(maps, [*accepted, *key_edits], sent) if needs_trial else forecast
        harms[key] = next(trial.harms(), "")
        if not harms[key] or key_edits[0].get("forced"):
            accepted += key_edits
            forecast = trial
    return {**forecast.figures(), "harms": {key: harm for key, harm in harms.items() if harm}}
