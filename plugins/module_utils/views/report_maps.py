"""Works out where the PGs are from `ceph report`, with `pg ls` and `osd df` if they are known."""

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
    """Raise HostError if the places cannot be known."""
    report = answers["report"]
    dump, stats = report["osdmap"], {one["poolid"]: one for one in report["pool_stats"]}
    if sum(entry["pg_num"] for entry in dump["pools"]) > _MOST_PGS:
        raise HostError(f"the cluster has more than {_MOST_PGS} PGs")
    pools = {
        x["pool"]: Pool(x, erasure_codes.of_pool(x, dump).data, (), raw_bytes(stats.get(x["pool"])))
        for x in dump["pools"]
    }
    bare = Maps(dump, crush, sorted({*crush.classes.values()} - {""}), pools, sizes(answers), {})
    if listed := maps.parse_pgs(answers.get("pg ls", "")):
        pgs = {number: list(_listed(pool, listed)) for number, pool in pools.items()}
    else:
        pgs = _computed(bare, report, stats)
    found = replace(bare, pools={x: replace(pools[x], pgs=pgs[x]) for x in pools})
    return replace(found, used=measured(answers) or _estimated(found, report))


def raw_bytes(stats: Json | None) -> int:
    store = stats["store_stats"] if stats else {}
    return int(store.get("allocated", 0) + store.get("omap_allocated", 0))


def stored_bytes(stats: Json) -> int:
    return max(0, int(stats["stat_sum"]["num_bytes"] + stats["stat_sum"]["num_omap_bytes"]))


def sizes(answers: Json) -> dict[int, int]:
    """As `osd df`, leave out the OSDs that are out."""
    if nodes := answers.get("osd df", {}).get("nodes"):
        return {node["id"]: node["kb"] << 10 for node in nodes if node["kb"]}
    report = answers["report"]
    inside = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["in"]}
    listed = (one for one in report.get("osd_metadata", ()) if one["id"] in inside)
    return {x["id"]: size for x in listed if (size := int(x.get("bluestore_bdev_size", 0)))}


def measured(answers: Json) -> dict[int, int]:
    nodes = answers.get("osd df", {}).get("nodes", ())
    return {node["id"]: node["kb_used"] << 10 for node in nodes if node["kb"]}


def _listed(pool: Pool, listed: Mapping[str, Pg]) -> Iterator[Pg]:
    names = (maps.pg_name(pool.entry["pool"], seed) for seed in range(pool.entry["pg_num"]))
    return (listed.get(name, maps.UNKNOWN) for name in names)


def _computed(bare: Maps, report: Json, stats: Mapping[int, Json]) -> dict[int, list[Pg]]:
    """Each PG of a pool gets the same share of its data. Any of them may be one that recovers."""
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
    return sum(one["num"] for one in report["num_pg_by_state"] if "recover" in one["state"])


def _alive(osds: list[int], pool: Pool, future: Future) -> list[int]:
    if future.down.isdisjoint(osds):
        return osds
    shards = [HOLE if osd in future.down else osd for osd in osds]
    return shards if pool.data_chunks else future.up_osds(osds)


def _compare(pgs: Mapping[int, Sequence[Pg]], report: Json) -> None:
    """The report counts the PGs of each OSD. Places with other counts cannot be trusted."""
    ours = Counter(osd for pool in pgs.values() for pg in pool for osd in pg.acting)
    up = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["up"]}
    theirs = {one["osd"]: one["num_acting_pg"] for one in report["num_pg_by_osd"]}
    if any(ours[osd] != theirs.get(osd, 0) for osd in up):
        raise HostError("the report was made while PGs changed their OSDs; make a new one")


def _estimated(found: Maps, report: Json) -> dict[int, int]:
    """What the pools do not explain, such as the databases, is spread evenly."""
    held: dict[int, float] = dict.fromkeys(found.sizes, 0.0)
    for pool in found.pools.values():
        share = pool.pgs[0].bytes * pool.on_disk if pool.pgs else 0
        for osd, count in Counter(x for pg in pool.pgs for x in pg.acting).items():
            if osd in held:
                held[osd] += count * share
    rest = max(0, (report["osd_sum"]["kb_used"] << 10) - sum(held.values())) / (len(held) or 1)
    return {osd: int(size + rest) for osd, size in held.items()}
