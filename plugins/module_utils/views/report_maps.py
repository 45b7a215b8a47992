"""Derives the OSDs of each PG from `ceph report`, and from `pg ls` and `osd df` if available.

`answers` has the output of these commands, under the keys `report`, `pg ls` and `osd df`. A pool's
`entry` is its entry in the OSD map. `<< 10` converts Ceph's KiB to bytes.
"""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ..common import erasure_codes
from ..common.managed_file import HostError
from ..placement import maps
from ..placement.crush_map import WEIGHT_ONE
from ..placement.future import SimulatedMaps
from ..placement.maps import HOLE, Maps, Pg, Pool

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ..placement.crush_map import CrushMap

    Json = Mapping[str, Any]

_MOST_PGS = 1_000_000
# A CRUSH weight of 1.0 normally stands for 1 TiB. Ceph stores that weight as the integer
# `WEIGHT_ONE`.
_USUAL_BYTES_PER_WEIGHT = (1 << 40) / WEIGHT_ONE
_SIZE_TOLERANCE = 0.05
_MAX_AMPLIFICATION = 2
"""The pools are assumed to use at most this many times the size of their data with its replicas.

Whatever the OSDs use beyond that is counted as outside the pools.
"""


def read(answers: Json, crush: CrushMap) -> Maps:
    """Return the maps and the PGs' placement. Raise HostError if it cannot be determined."""
    report = answers["report"]
    dump = report["osdmap"]
    stats = {entry["poolid"]: entry for entry in report["pool_stats"]}
    if sum(entry["pg_num"] for entry in dump["pools"]) > _MOST_PGS:
        raise HostError(f"the cluster has more than {_MOST_PGS} PGs")
    raw_bytes_by_pool = _raw_bytes_by_pool(report)
    pools = {
        pool["pool"]: Pool(
            entry=pool,
            data_chunks=erasure_codes.code_of_pool(pool, dump).data,
            pgs=(),
            raw_bytes=raw_bytes_by_pool[pool["pool"]],
        )
        for pool in dump["pools"]
    }
    classes = sorted({name for name in crush.classes.values() if name != ""})
    maps_without_pgs = Maps(dump, crush, classes, pools, sizes(answers, crush), used={})
    if listed := maps.parse_pgs(answers.get("pg ls", "")):
        pgs = {number: list(_pgs_from_listing(pool, listed)) for number, pool in pools.items()}
    else:
        pgs = _compute_pgs(maps_without_pgs, report, stats)
    with_pgs = replace(
        maps_without_pgs,
        pools={pool_id: replace(pools[pool_id], pgs=pgs[pool_id]) for pool_id in pools},
    )
    return replace(
        with_pgs, used=measured_used_bytes(answers) or _estimate_used_bytes(with_pgs, report)
    )


def raw_bytes(report: Json) -> int:
    """Return the raw bytes that all pools use."""
    return sum(_raw_bytes_by_pool(report).values())


def _raw_bytes_by_pool(report: Json) -> Counter[int]:
    """Return the raw bytes of each pool.

    OSDs that were created before Ceph 14, or with FileStore, do not count by pool. The used bytes
    of all OSDs are then divided in proportion to what the pools store.
    """
    total = report["osd_sum"]
    stats = {pool["poolid"]: pool for pool in report["pool_stats"]}
    store_stats = {number: stats[number].get("store_stats") for number in stats}
    if all(store_stats.values()) and total.get("num_per_pool_osds") == total.get("num_osds"):
        return Counter(
            {
                number: store.get("allocated", 0) + store.get("omap_allocated", 0)
                for number, store in store_stats.items()
            }
        )
    replicated_bytes = {
        pool["pool"]: stored_bytes(stats[pool["pool"]])
        * pool["size"]
        // (erasure_codes.code_of_pool(pool, report["osdmap"]).data or 1)
        for pool in report["osdmap"]["pools"]
        if pool["pool"] in stats
    }
    used = (total.get("kb_used_data") or total["kb_used"]) << 10
    all_replicated_bytes = sum(replicated_bytes.values())
    bytes_in_pools = min(used, _MAX_AMPLIFICATION * all_replicated_bytes)
    return Counter(
        {
            number: bytes_in_pools * size // (all_replicated_bytes or 1)
            for number, size in replicated_bytes.items()
        }
    )


def stored_bytes(stats: Json) -> int:
    return max(0, int(stats["stat_sum"]["num_bytes"] + stats["stat_sum"].get("num_omap_bytes", 0)))


def sizes(answers: Json, crush: CrushMap) -> dict[int, int]:
    """Return the size of each OSD in bytes. Like `osd df`, leave out the OSDs that are out."""
    if nodes := answers.get("osd df", {}).get("nodes"):
        return {node["id"]: node["kb"] << 10 for node in nodes if node["kb"]}
    report = answers["report"]
    in_osds = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["in"]}
    known_sizes: dict[int, int] = {}
    for metadata in report.get("osd_metadata", ()):
        if metadata["id"] in in_osds and (size := _size_of_devices(metadata)):
            known_sizes[metadata["id"]] = size
    weights = {
        osd: crush.weights[osd] for osd in in_osds - known_sizes.keys() if crush.weights.get(osd)
    }
    bytes_per_weight = _bytes_per_weight(report, known_sizes, weights)
    return {
        **known_sizes,
        **{osd: int(weight * bytes_per_weight) for osd, weight in weights.items()},
    }


def _size_of_devices(metadata: Json) -> int:
    """Return an OSD's size as Ceph counts it, with its DB device, or 0 if that is not known."""
    size = int(metadata.get("bluestore_bdev_size", 0))
    has_db = size and metadata.get("bluefs_dedicated_db") == "1"
    return size + (int(metadata.get("bluefs_db_size", 0)) if has_db else 0)


def _bytes_per_weight(
    report: Json, known_sizes: Mapping[int, int], weights: Mapping[int, int]
) -> float:
    """Return the bytes that a unit of CRUSH weight stands for, on the OSDs of unknown size.

    Ceph's weights are sizes in TiB. If the cluster's capacity contradicts that, they are scaled.
    """
    up = {osd["osd"] for osd in report["osdmap"]["osds"] if osd["up"]}
    capacity = report["osd_sum"]["kb"] << 10

    def scale_if_reported_by(osds: Collection[int]) -> float:
        weight = sum(weights[osd] for osd in osds if osd in weights)
        unexplained = capacity - sum(known_sizes[osd] for osd in osds if osd in known_sizes)
        return unexplained / weight / _USUAL_BYTES_PER_WEIGHT if weight and unexplained > 0 else 1

    # OSDs that are down may or may not be a part of the capacity. Try both, and take the scale that
    # is closer to 1.
    scales = scale_if_reported_by({*known_sizes, *weights}), scale_if_reported_by(up)
    scale = min(scales, key=lambda scale: abs(math.log(scale)))
    return _USUAL_BYTES_PER_WEIGHT * (1 if abs(scale - 1) < _SIZE_TOLERANCE else scale)


def measured_used_bytes(answers: Json) -> dict[int, int]:
    """Return the used bytes of each OSD from `osd df`, or {} if that output is missing."""
    nodes = answers.get("osd df", {}).get("nodes", ())
    return {node["id"]: node["kb_used"] << 10 for node in nodes if node["kb"]}


def _pgs_from_listing(pool: Pool, listed: Mapping[str, Pg]) -> Iterator[Pg]:
    names = (maps.pg_name(pool.entry["pool"], seed) for seed in range(pool.entry["pg_num"]))
    return (listed.get(name, maps.UNKNOWN) for name in names)


def _compute_pgs(
    maps_without_pgs: Maps, report: Json, stats: Mapping[int, Json]
) -> dict[int, list[Pg]]:
    """Compute the PGs of each pool, for a report that comes without `pg ls`.

    Assume that each PG has an equal share of its pool's data, and that any PG may be recovering.
    """
    simulation = SimulatedMaps(maps_without_pgs)
    pgs: dict[int, list[Pg]] = {}
    pg_temp = {entry["pgid"]: entry["osds"] for entry in maps_without_pgs.dump["pg_temp"]}
    state = "recovering" if recovering_pg_count(report) else "active"
    for number, pool in maps_without_pgs.pools.items():
        size = stored_bytes(stats[number]) // pool.entry["pg_num"] if number in stats else 0
        up = [_without_down_osds(osds, pool, simulation) for osds in simulation.osds_by_pg(number)]
        pgs[number] = []
        for seed, up_osds in enumerate(up):
            temp_osds = pg_temp.get(maps.pg_name(number, seed))
            acting = _without_down_osds(temp_osds, pool, simulation) if temp_osds else up_osds
            pgs[number].append(Pg(objects=0, bytes=size, state=state, up=up_osds, acting=acting))
    return pgs


def recovering_pg_count(report: Json) -> int:
    return sum(entry["num"] for entry in report["num_pg_by_state"] if "recover" in entry["state"])


def _without_down_osds(osds: list[int], pool: Pool, simulation: SimulatedMaps) -> list[int]:
    """Drop the OSDs that are down from a PG's list. An erasure-coded pool gets holes there."""
    if simulation.down.isdisjoint(osds):
        return osds
    shards = [HOLE if osd in simulation.down else osd for osd in osds]
    return shards if pool.data_chunks else simulation.up_osds(osds)


def pg_count_mismatch(cluster_maps: Maps, report: Json) -> str:
    """Say how the computed PGs differ from the report's count of PGs for each OSD, if they do."""
    pgs = (pg for pool in cluster_maps.pools.values() for pg in pool.pgs)
    computed = Counter(osd for pg in pgs for osd in pg.acting)
    reported = {entry["osd"]: entry["num_acting_pg"] for entry in report["num_pg_by_osd"]}
    up = (number for number, osd in cluster_maps.osds.items() if osd["up"])
    differing = [osd for osd in up if computed[osd] != reported.get(osd, 0)]
    if not differing:
        return ""
    osd = differing[0]
    counts = f"{reported.get(osd, 0)} on osd.{osd}, and its maps give {computed[osd]}"
    return f"the places of the PGs are an estimate (the report counts {counts}); make a new report"


def _estimate_used_bytes(cluster_maps: Maps, report: Json) -> dict[int, int]:
    """Estimate each OSD's used bytes from its PGs, and fit them to the sum of its device class."""
    pg_bytes: dict[int, float] = dict.fromkeys(cluster_maps.sizes, 0.0)
    for pool in cluster_maps.pools.values():
        # All PGs of a pool count as equal.
        bytes_per_replica = pool.pgs[0].bytes * pool.raw_per_stored_byte if pool.pgs else 0
        for osd, count in Counter(osd for pg in pool.pgs for osd in pg.acting).items():
            if osd in pg_bytes:
                pg_bytes[osd] += count * bytes_per_replica
    totals = report.get("osd_sum_by_class", {})
    osds_by_class: dict[str, list[int]] = defaultdict(list)
    has_all_classes = all(
        cluster_maps.crush.classes.get(osd) in totals for osd in cluster_maps.sizes
    )
    for osd in cluster_maps.sizes:
        if cluster_maps.osds[osd]["up"]:
            osds_by_class[cluster_maps.crush.classes[osd] if has_all_classes else ""].append(osd)
    for device_class, osds in osds_by_class.items():
        total = totals.get(device_class, report["osd_sum"])
        used = sum(cluster_maps.sizes[osd] for osd in osds) * total["kb_used"] / (total["kb"] or 1)
        pg_bytes.update(
            _scaled_to_total({osd: pg_bytes[osd] for osd in osds}, used, cluster_maps.sizes)
        )
    return {osd: int(size) for osd, size in pg_bytes.items()}


def _scaled_to_total(
    pg_bytes: Mapping[int, float], used: float, sizes: Mapping[int, int]
) -> dict[int, float]:
    """Make the OSDs' bytes add up to `used`. Bytes outside pools are spread by the OSDs' sizes."""
    in_pools = sum(pg_bytes.values())
    capacity = sum(sizes[osd] for osd in pg_bytes)
    if in_pools > used:
        return {osd: size * used / in_pools for osd, size in pg_bytes.items()}
    return {osd: size + (used - in_pools) * sizes[osd] / capacity for osd, size in pg_bytes.items()}
