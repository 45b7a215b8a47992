"""Gives the report of an old Ceph release the fields of a new one, as far as it has their facts."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from typing import Any

Json = dict[str, Any]

OLDEST = 10
"""Older reports have neither filesystems nor the names of flags as we know them."""

CURRENT_FORMAT = 16

_BACKFILL_FULL_RATIO = 0.85  # before Ceph 12, an option of the OSDs with this default


def converted(report: Mapping[str, Any]) -> Json:
    """Return the report in the format of Ceph 16."""
    pg_map = report.get("pgmap", {})  # before Ceph 13, the statistics are in this section
    statistics = _statistics_of_pgs(pg_map) if "pg_stats" in pg_map else pg_map
    return {
        **statistics,
        **report,
        "health": _health(report["health"]),
        "osdmap": _osd_map(report["osdmap"], report["crushmap"]["rules"], pg_map),
        "fsmap": {"standbys": [], "filesystems": [], **report["fsmap"]},
        "servicemap": _service_map(report.get("servicemap", {})),
    }


def _statistics_of_pgs(pg_map: Json) -> Json:
    """Sum up the single PGs that Ceph 11 and older list."""
    pgs = pg_map["pg_stats"]
    sums_by_pool: dict[int, Counter[str]] = defaultdict(Counter)
    for pg in pgs:
        sums_by_pool[int(pg["pgid"].partition(".")[0])].update(pg["stat_sum"])
    pgs_by_state = Counter(pg["state"] for pg in pgs)
    pgs_by_osd = Counter(osd for pg in pgs for osd in pg["acting"])
    return {
        "osd_sum": pg_map["osd_stats_sum"],
        "pool_stats": [{"poolid": pool, "stat_sum": sums} for pool, sums in sums_by_pool.items()],
        "num_pg_by_state": [{"state": state, "num": num} for state, num in pgs_by_state.items()],
        "num_pg_by_osd": [{"osd": osd, "num_acting_pg": num} for osd, num in pgs_by_osd.items()],
    }


def _health(health: Json) -> Json:
    """Return the health with checks. Before Ceph 12 it has messages without codes."""
    if "checks" in health:
        return health
    checks = {
        f"MESSAGE_{number}": {"severity": line["severity"], "summary": {"message": line["summary"]}}
        for number, line in enumerate(health["summary"], 1)
    }
    return {"status": health["overall_status"], "checks": checks}


def _osd_map(osd_map: Json, rules: list[Json], pg_map: Json) -> Json:
    defaults: Json = {
        "flags_set": [flag for flag in osd_map.get("flags", "").split(",") if flag],
        "full_ratio": pg_map.get("full_ratio"),
        "nearfull_ratio": pg_map.get("near_full_ratio"),
        "backfillfull_ratio": _BACKFILL_FULL_RATIO,
        "require_osd_release": "",
        "pg_upmap": [],
        "pg_upmap_items": [],
        "crush_node_flags": {},
        "device_class_flags": {},
    }
    pools = [{**pool, "crush_rule": _rule_id(pool, rules)} for pool in osd_map["pools"]]
    return {**defaults, **osd_map, "pools": pools}


def _rule_id(pool: Json, rules: list[Json]) -> int:
    """Return the id of a pool's rule. Before Ceph 12, a pool names a set of rules instead."""
    if "crush_rule" in pool:
        return int(pool["crush_rule"])
    for rule in rules:
        fits_size = rule["min_size"] <= pool["size"] <= rule["max_size"]
        if (rule["ruleset"], rule["type"]) == (pool["crush_ruleset"], pool["type"]) and fits_size:
            return int(rule["rule_id"])
    raise LookupError(f"no CRUSH rule fits the pool {pool['pool_name']}")


def _service_map(service_map: Json) -> Json:
    """Give each RGW an id that begins with its zone, whose RGWs stand in for each other."""
    services = service_map.get("services", {})
    gateways = {}
    for name, gateway in services.get("rgw", {}).get("daemons", {}).items():
        if name != "summary":
            zone = gateway["metadata"].get("zone_name", "default")
            gateways[name] = {
                **gateway,
                "metadata": {"id": f"{zone}.{name}", **gateway["metadata"]},
            }
    return {**service_map, "services": {**services, "rgw": {"daemons": gateways}}}
