"""Derives the OSDs of each PG from `ceph report`, and from `pg ls` and `osd df` if available."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ..common import erasure_codes
from ..common.managed_file import HostError
from ..placement import maps
from ..placement.future import Future
from ..placement.maps import HOLE, Maps, Pg, Pool

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..placement.crush_map import CrushMap

    Json = Mapping[str, Any]

_MOST_PGS = 1_000_000


def read(answers: Json, crush: CrushMap) -> Maps:
    """Return the maps and the PGs' placement. Raise HostError if it cannot be determined."""
    report = answers["report"]
    dump, stats = report["osdmap"], {entry["poolid"]: entry for entry in report["pool_stats"]}
    if sum(entry["pg_num"] for entry in dump["pools"]) > _MOST_PGS:
        raise HostError(f"the cluster has more than {_MOST_PGS} PGs")
    pools = {
        pool["pool"]: Pool(
            pool, erasure_codes.of_pool(pool, dump).data, (), raw_bytes(stats.get(pool["pool"]))
        )
        for pool in dump["pools"]
    }
    bare = Maps(dump, crush, sorted({*crush.classes.values()} - {""}), pools, sizes(answers), {})
    if listed := maps.parse_pgs(answers.get("pg ls", "")):
        pgs = {number: list(_listed(pool, listed)) for number, pool in pools.items()}
    else:
        pgs = _computed(bare, report, stats)
    with_pgs = replace(
        bare, pools={pool_id: replace(pools[pool_id], pgs=pgs[pool_id]) for pool_id in pools}
    )
    return replace(with_pgs, used=measured(answers) or _estimated(with_pgs, report))


def raw_bytes(stats: Json | None) -> int:
    store = stats["store_stats"] if stats else {}
    return int(store.get("allocated", 0) + store.get("omap_allocated", 0))


def stored_bytes(stats: Json) -> int:
    return max(0, int(stats["stat_sum"]["num_bytes"] + stats["stat_sum"]["num_omap_bytes"]))


def sizes(answers: Json) -> dict[int, int]:
    """Return the size of each OSD in bytes. Like `osd df`, leave out the OSDs that are out."""
    if nodes := answers.get("osd df", {}).get("nodes"):
        return {node["id"]: node["kb"] << 10 for node in nodes if node["kb"]}
    report = answers["report"]
    inside = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["in"]}
    listed = (osd for osd in report.get("osd_metadata", ()) if osd["id"] in inside)
    return {osd["id"]: size for osd in listed if (size := int(osd.get("bluestore_bdev_size", 0)))}


def measured(answers: Json) -> dict[int, int]:
    nodes = answers.get("osd df", {}).get("nodes", ())
    return {node["id"]: node["kb_used"] << 10 for node in nodes if node["kb"]}


def _listed(pool: Pool, listed: Mapping[str, Pg]) -> Iterator[Pg]:
    names = (maps.pg_name(pool.entry["pool"], seed) for seed in range(pool.entry["pg_num"]))
    return (listed.get(name, maps.UNKNOWN) for name in names)


def _computed(bare: Maps, report: Json, stats: Mapping[int, Json]) -> dict[int, list[Pg]]:
    """Compute the PGs of each pool, for a report that comes without `pg ls`.

    Assume that each PG has an equal share of its pool's data, and that any PG may be recovering.
    """
    future, pgs = Future(bare), {}
    temporary = {entry["pgid"]: entry["osds"] for entry in bare.dump["pg_temp"]}
    state = "recovering" if recovering(report) else "active"
    for number, pool in bare.pools.items():
        size = stored_bytes(stats[number]) // pool.entry["pg_num"] if number in stats else 0
        up = [_alive(osds, pool, future) for osds in future.places(number)]
        acting = (temporary.get(maps.pg_name(number, seed)) for seed in range(len(up)))
        pgs[number] = [
            Pg(0, size, state, wanted, _alive(now, pool, future) if now else wanted)
            for wanted, now in zip(up, acting)
        ]
    if "num_pg_by_osd" in report:
        _compare(pgs, report)
    return pgs


def recovering(report: Json) -> int:
    return sum(entry["num"] for entry in report["num_pg_by_state"] if "recover" in entry["state"])


def _alive(osds: list[int], pool: Pool, future: Future) -> list[int]:
    if future.down.isdisjoint(osds):
        return osds
    shards = [HOLE if osd in future.down else osd for osd in osds]
    return shards if pool.data_chunks else future.up_osds(osds)


def _compare(pgs: Mapping[int, Sequence[Pg]], report: Json) -> None:
    """Raise HostError if the computed PGs do not match the report's count of PGs for each OSD."""
    ours = Counter(osd for pool in pgs.values() for pg in pool for osd in pg.acting)
    up = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["up"]}
    theirs = {entry["osd"]: entry["num_acting_pg"] for entry in report["num_pg_by_osd"]}
    if any(ours[osd] != theirs.get(osd, 0) for osd in up):
        raise HostError("the report was made while PGs changed their OSDs; make a new one")


def _estimated(maps: Maps, report: Json) -> dict[int, int]:
    """Estimate each OSD's used bytes. Usage outside pools, such as the DB, is spread evenly."""
    bytes_by_osd: dict[int, float] = dict.fromkeys(maps.sizes, 0.0)
    for pool in maps.pools.values():
        share = pool.pgs[0].bytes * pool.on_disk if pool.pgs else 0
        for osd, count in Counter(osd for pg in pool.pgs for osd in pg.acting).items():
            if osd in bytes_by_osd:
                bytes_by_osd[osd] += count * share
    rest = max(0, (report["osd_sum"]["kb_used"] << 10) - sum(bytes_by_osd.values())) / (
        len(bytes_by_osd) or 1
    )
    return {osd: int(size + rest) for osd, size in bytes_by_osd.items()}
