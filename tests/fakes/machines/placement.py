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
ONE = 0x10000
# The uuid of a destroyed OSD.
DESTROYED = "00000000-0000-0000-0000-000000000000"
# Seconds until a down OSD is marked out, an outdated copy has caught up, and a new one is filled.
_OUT_AFTER, _CATCH_UP, _BACKFILL = 600, 8, 40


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
    """`out_from` is the reweight that it had when the mons marked it out by themselves."""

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
    """`copies` has for each PG the replicas or shards with its newest write.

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
        return tuple(
            (
                host,
                tuple(
                    (osd_id, osd.weight) for osd_id, osd in self.osds.items() if osd.host == host
                ),
            )
            for host in sorted(self.hosts)
        )

    def _raw(self) -> Places:
        """Return the OSDs of each PG as CRUSH chooses them, without upmaps."""
        lowered = sorted(
            (osd_id, osd.reweight) for osd_id, osd in self.osds.items() if osd.reweight < 1
        )
        return tuple(osds for pool in self.pools for osds in pool.places(self.tree, (*lowered,)))

    def changed(self) -> None:
        """Begin an epoch. The mons drop an upmap that is needless, or names a weightless OSD."""
        self.epoch += 1
        raw = self._raw()
        self.upmaps = {
            pg: osds
            for pg, osds in self.upmaps.items()
            if all(osd in self.osds for osd in osds if osd != HOLE)
            if self._is_ignored(osds)
            or (osds != raw[pg] and all(self.osds[osd].weight for osd in osds if osd != HOLE))
        }

    def _is_ignored(self, upmap: Collection[int]) -> bool:
        """Return whether an upmap names an OSD that is out. Ceph does not apply such an upmap."""
        return not all(self.osds[osd].reweight for osd in upmap if osd != HOLE)

    def sets(self) -> Iterator[tuple[list[Copy], list[Copy]]]:
        """Yield for each PG the copies that it should have (`up`), and those that serve it."""
        for pg, (raw, copies) in enumerate(zip(self._raw(), self.copies, strict=False)):
            pool, named = pool_of(pg), self.upmaps.get(pg, ())
            places = named if named and not self._is_ignored(named) else raw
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
        self.copies = [set(pool_of(pg).copies_on(osds)) for pg, osds in enumerate(self._raw())]

    def set_running(self, uuids: Collection[str], now: float) -> None:
        """Mark these OSDs up and all others down. One that the mons marked out comes in again."""
        for osd in self.osds.values():
            if osd.up != (osd.uuid in uuids):
                self.epoch += 1
                osd.up, osd.up_from, osd.down_at = not osd.up, self.epoch, now
                if osd.up and osd.out_from:
                    osd.reweight, osd.out_from = osd.out_from, 0.0
                    self.changed()

    def forget_data(self, osd: int) -> None:
        self.copies = [{copy for copy in copies if copy[0] != osd} for copies in self.copies]
        self._outdated = {(pg, copy) for pg, copy in self._outdated if copy[0] != osd}

    def pass_time(self, seconds: float, now: float) -> None:
        """Mark OSDs out that have been down for long, and let each PG be written and recover."""
        for osd in self.osds.values():
            is_late = not osd.up and now - osd.down_at >= _OUT_AFTER
            if is_late and osd.reweight and osd.host not in self.noout:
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
        is_held = "norebalance" in self.flags and len(acting) == pool.size
        can_recover = len(acting) >= pool.needed and not is_held
        for pair in ((pg, copy) for copy in up if copy not in copies and can_recover):
            self._copying[pair] = self._copying.get(pair, 0) + seconds
            if self._copying[pair] >= (_CATCH_UP if pair in self._outdated else _BACKFILL):
                del self._copying[pair]
                self._outdated.discard(pair)
                copies.add(pair[1])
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
    words = ["active" if len(acting) >= pool.min_size else "peered"]
    if len(acting) < pool.size:
        words += ["undersized", "degraded"]
    if set(up) != set(acting):
        words += ["remapped", "backfilling" if set(up) - set(acting) else "clean"]
    return "+".join(words if len(words) > 1 else [*words, "clean"])
