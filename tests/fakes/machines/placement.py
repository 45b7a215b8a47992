"""Where the data of a simulated cluster is: the OSD map, and the copies of each PG.

A client writes to every active PG all the time. So an OSD that is down loses its newest copy at
once, and needs time to get it again. This file follows Ceph's rules, and knows nothing of ours.

A `Copy` is a pair of an OSD and a shard. HOLE is a shard without an OSD. A pool's `needed` is the
number of copies or shards that hold all data of a PG.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from tests.fakes.machines.crush import HOLE, PGS, Places, Tree
from tests.fakes.machines.pools import NO_SHARD, POOLS, REPLICATED, Copy, Pool

SIZE = REPLICATED.size
# A CRUSH weight of 1.0, in Ceph's fixed-point format.
WEIGHT_ONE = 0x10000
# The uuid of a destroyed OSD.
DESTROYED = "00000000-0000-0000-0000-000000000000"
_MARK_OUT_SECONDS = 600  # until an OSD that is down is marked out
_CATCH_UP_SECONDS = 8  # until an outdated copy is current again
_BACKFILL_SECONDS = 40  # until a new copy is filled


def pool_of(pg: int) -> Pool:
    """Return the pool of a PG. The PGs of all pools are numbered in one row."""
    return POOLS[pg // PGS]


def pg_name(pg: int) -> str:
    return f"{pool_of(pg).id}.{pg % PGS:x}"


def pg_number(name: str) -> int:
    pool, _, seed = name.partition(".")
    return (int(pool) - 1) * PGS + int(seed, 16)


@dataclass(slots=True)
class Osd:
    """An OSD in the map. `out_from` is its reweight from before the mons marked it out."""

    uuid: str
    host: str
    size: int
    weight: int
    reweight: float = 1.0
    up: bool = False
    up_from: int = 0
    down_at: float = 0.0
    out_from: float = 0.0


@dataclass(slots=True)
class Placement:
    """The OSD map, and the places of all data.

    `copies` has for each PG the replicas or shards with its newest write.

    `_copying` has the seconds that were spent on each copy under recovery. `_outdated` has the
    copies that missed writes. `noout` has the hosts with that flag.
    """

    pools: Sequence[Pool] = (REPLICATED,)
    osds: dict[int, Osd] = field(default_factory=dict)
    hosts: set[str] = field(default_factory=set)
    upmaps: dict[int, tuple[int, ...]] = field(default_factory=dict)
    flags: set[str] = field(default_factory=set)
    noout: set[str] = field(default_factory=set)
    epoch: int = 1
    copies: list[set[Copy]] = field(default_factory=list)
    _copying: dict[tuple[int, Copy], float] = field(default_factory=dict)
    _outdated: set[tuple[int, Copy]] = field(default_factory=set)

    @property
    def tree(self) -> Tree:
        return tuple((host, self._weights_on(host)) for host in sorted(self.hosts))

    def _weights_on(self, host: str) -> tuple[tuple[int, int], ...]:
        return tuple((osd_id, osd.weight) for osd_id, osd in self.osds.items() if osd.host == host)

    def _crush_places(self) -> Places:
        """Return the OSDs of each PG as CRUSH chooses them, without upmaps."""
        reweights = sorted(
            (osd_id, osd.reweight) for osd_id, osd in self.osds.items() if osd.reweight < 1
        )
        return tuple(osds for pool in self.pools for osds in pool.places(self.tree, (*reweights,)))

    def changed(self) -> None:
        """Begin an epoch. The mons drop an upmap that is needless, or names a weightless OSD."""
        self.epoch += 1
        raw = self._crush_places()
        self.upmaps = {
            pg: osds for pg, osds in self.upmaps.items() if self._is_upmap_kept(osds, raw[pg])
        }

    def _is_upmap_kept(self, upmap: tuple[int, ...], crush_choice: Sequence[int]) -> bool:
        osds = [osd for osd in upmap if osd != HOLE]
        if any(osd not in self.osds for osd in osds):
            return False
        if self._is_ignored(upmap):
            return True
        return upmap != crush_choice and all(self.osds[osd].weight for osd in osds)

    def _is_ignored(self, upmap: Collection[int]) -> bool:
        """Return whether an upmap names an OSD that is out. Ceph does not apply such an upmap."""
        return not all(self.osds[osd].reweight for osd in upmap if osd != HOLE)

    def sets(self) -> Iterator[tuple[list[Copy], list[Copy]]]:
        """Yield for each PG the copies that it should have (`up`), and those that serve it."""
        for pg, (raw, copies) in enumerate(zip(self._crush_places(), self.copies, strict=False)):
            pool = pool_of(pg)
            upmap = self.upmaps.get(pg, ())
            places = upmap if upmap and not self._is_ignored(upmap) else raw
            up = [copy for copy in pool.copies_on(places) if self.osds[copy[0]].up]
            yield up, pool.acting(up, [copy for copy in copies if self.osds[copy[0]].up])

    def active(self, without: Collection[int] = ()) -> set[int]:
        """Return the PGs that would be active if the OSDs in `without` stopped."""
        staying = {osd_id for osd_id, osd in self.osds.items() if osd.up and osd_id not in without}
        return {pg for pg, count in self._counts(staying) if count >= pool_of(pg).min_size}

    def spare_copies(self, without: Collection[int] = ()) -> dict[int, int]:
        """Return how many copies each PG can lose. Below 0, its data is gone."""
        counts = self._counts(self.osds.keys() - without)
        return {pg: count - pool_of(pg).needed for pg, count in counts}

    def _counts(self, osds: Collection[int]) -> Iterator[tuple[int, int]]:
        """Yield each PG with the number of its current copies on these OSDs."""
        for pg, copies in enumerate(self.copies):
            yield pg, pool_of(pg).count([copy for copy in copies if copy[0] in osds])

    def create_pools(self) -> None:
        self.copies = [
            set(pool_of(pg).copies_on(osds)) for pg, osds in enumerate(self._crush_places())
        ]

    def set_running(self, uuids: Collection[str], now: float) -> None:
        """Mark these OSDs up and all others down. One that the mons marked out comes in again."""
        for osd in self.osds.values():
            if osd.up != (osd.uuid in uuids):
                self.epoch += 1
                osd.up = not osd.up
                osd.up_from = self.epoch
                osd.down_at = now
                if osd.up and osd.out_from:
                    osd.reweight, osd.out_from = osd.out_from, 0.0
                    self.changed()

    def forget_data(self, osd: int) -> None:
        self.copies = [{copy for copy in copies if copy[0] != osd} for copies in self.copies]
        self._outdated = {(pg, copy) for pg, copy in self._outdated if copy[0] != osd}

    def pass_time(self, seconds: float, now: float) -> None:
        """Mark OSDs out that have been down for long, and let each PG be written and recover."""
        for osd in self.osds.values():
            is_down_too_long = not osd.up and now - osd.down_at >= _MARK_OUT_SECONDS
            if is_down_too_long and osd.reweight and osd.host not in self.noout:
                osd.reweight, osd.out_from = 0.0, osd.reweight
                self.changed()
        for pg, (up, acting) in enumerate(self.sets()):
            self._write_and_recover(pg, up, acting, seconds)

    def _write_and_recover(self, pg: int, up: list[Copy], acting: list[Copy], seconds: float):
        pool, copies = pool_of(pg), self.copies[pg]
        if len(acting) >= pool.min_size:
            missed = {copy for copy in copies if not self.osds[copy[0]].up}
            self._outdated |= {(pg, copy) for copy in missed}
            copies -= missed
        is_rebalancing_paused = "norebalance" in self.flags and len(acting) == pool.size
        can_recover = len(acting) >= pool.needed and not is_rebalancing_paused
        for copy in up:
            if copy in copies or not can_recover:
                continue
            pair = (pg, copy)
            self._copying[pair] = self._copying.get(pair, 0) + seconds
            duration = _CATCH_UP_SECONDS if pair in self._outdated else _BACKFILL_SECONDS
            if self._copying[pair] >= duration:
                del self._copying[pair]
                self._outdated.discard(pair)
                copies.add(copy)
        # Once all copies are in their places, the stray ones are deleted.
        if len(up) == pool.size and copies >= set(up):
            copies &= set(up)

    def reports(self) -> list[Mapping]:
        """Return what `ceph pg ls` lists."""
        return [
            {
                "pgid": pg_name(pg),
                "state": _state(pool_of(pg), up, acting),
                "up": pool_of(pg).listed(up),
                "acting": pool_of(pg).listed(acting),
                "avail_no_missing": [_copy_name(*copy) for copy in acting],
                "reported_epoch": self.epoch,
            }
            for pg, (up, acting) in enumerate(self.sets())
        ]


def _copy_name(osd: int, shard: int) -> str:
    return str(osd) if shard == NO_SHARD else f"{osd}({shard})"


def _state(pool: Pool, up: list[Copy], acting: list[Copy]) -> str:
    if len(acting) < pool.needed:
        return "down"
    states = ["active" if len(acting) >= pool.min_size else "peered"]
    if len(acting) < pool.size:
        states += ["undersized", "degraded"]
    if set(up) != set(acting):
        states += ["remapped", "backfilling" if set(up) - set(acting) else "clean"]
    return "+".join(states if len(states) > 1 else [*states, "clean"])
