"""Makes up the output of `ceph report` for a healthy cluster of any size."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

OSD_BYTES = 1 << 40
VERSION = "ceph version 20.2.5 (0123abc) tentacle (stable)"
_ONE = 0x10000
_TUNABLES = {
    "choose_local_tries": 0,
    "choose_local_fallback_tries": 0,
    "choose_total_tries": 50,
    **dict.fromkeys(("chooseleaf_descend_once", "chooseleaf_vary_r", "chooseleaf_stable"), 1),
    "straw_calc_version": 1,
    "allowed_bucket_algs": 54,
}
_TYPES = {"osd": 0, "host": 1, "rack": 3, "root": 11}
RULES = ("host", "osd", "rack")
"""The failure domain of each rule, in the order of their ids."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Shape:
    """The first three hosts have the mons. `pools` maps names to numbers of PGs."""

    hosts: int = 3
    osds_per_host: int = 2
    racks: int = 0
    pools: Mapping[str, int]
    fill: float = 0.001

    @property
    def osds(self) -> range:
        return range(self.hosts * self.osds_per_host)

    def host_of(self, osd: int) -> int:
        return osd // self.osds_per_host


def report(shape: Shape) -> Json:
    size, pgs = len(shape.osds) * OSD_BYTES, sum(shape.pools.values())
    raw = [int(size * shape.fill * own / pgs) for own in shape.pools.values()]
    mons = [{"rank": x, "name": "abc"[x], "addr": _address(x)} for x in range(min(3, shape.hosts))]
    return {
        "cluster_fingerprint": "made-up",
        "version": VERSION.split()[2],
        "commit": "0123abc",
        "health": {"status": "HEALTH_OK", "checks": {}, "mutes": []},
        "monmap": {"fsid": "f" * 32, "min_mon_release_name": "tentacle", "mons": mons},
        "quorum": [mon["rank"] for mon in mons],
        "osdmap": _osd_map(shape),
        "osd_metadata": [_metadata(osd, shape) for osd in shape.osds],
        "crushmap": _crush(shape),
        "fsmap": {"standbys": [], "filesystems": []},
        "osd_sum": {"kb": size >> 10, "kb_used": sum(raw) >> 10},
        "pool_stats": [_pool_stats(number, own) for number, own in enumerate(raw, 1)],
        "num_pg_by_state": [{"state": "active+clean", "num": pgs}],
        "servicemap": {"services": {}},
    }


def _address(host: int) -> str:
    return f"10.0.{host >> 8}.{host & 255}:6800/1"


def _metadata(osd: int, shape: Shape) -> Json:
    sizes = {"bluestore_bdev_size": str(OSD_BYTES), "mem_total_kb": str(64 << 20)}
    return {"id": osd, "hostname": f"h{shape.host_of(osd)}", "ceph_version": VERSION, **sizes}


def _pool_stats(number: int, raw: int) -> Json:
    stored = {"num_bytes": raw // 3, "num_omap_bytes": 0, "num_objects": raw >> 22}
    return {"poolid": number, "stat_sum": stored, "store_stats": {"allocated": raw}}


def _osd_map(shape: Shape) -> Json:
    osds = [
        {"osd": osd, "uuid": str(osd), "up": 1, "in": 1, "weight": 1, "state": ["exists", "up"]}
        | dict.fromkeys(("public_addr", "cluster_addr"), _address(shape.host_of(osd)))
        for osd in shape.osds
    ]
    pools = [
        {"pool": number, "pool_name": name, "type": 1, "size": 3, "min_size": 2, "crush_rule": 0}
        | {"pg_num": pgs, "pg_placement_num": pgs, "flags_names": "hashpspool"}
        for number, (name, pgs) in enumerate(shape.pools.items(), 1)
    ]
    return {
        "nearfull_ratio": 0.85,
        "backfillfull_ratio": 0.9,
        "full_ratio": 0.95,
        "require_osd_release": "tentacle",
        "osds": osds,
        "pools": pools,
        **{name: [] for name in ("flags_set", "pg_upmap", "pg_upmap_items", "pg_temp")},
        **{x: {} for x in ("crush_node_flags", "device_class_flags", "erasure_code_profiles")},
    }


def _crush(shape: Shape) -> Json:
    steps = (
        [{"op": "take", "item": -1, "item_name": "default"}, choice, {"op": "emit"}]
        for choice in ({"op": "chooseleaf_firstn", "num": 0, "type": kind} for kind in RULES)
    )
    return {
        "devices": [{"id": osd, "name": f"osd.{osd}", "class": "hdd"} for osd in shape.osds],
        "types": [{"type_id": number, "name": name} for name, number in _TYPES.items()],
        "buckets": list(_buckets(shape)),
        "rules": [
            {"rule_id": number, "rule_name": f"by_{RULES[number]}", "type": 1, "steps": own}
            for number, own in enumerate(steps)
        ],
        "tunables": _TUNABLES,
        "choose_args": {},
    }


def _buckets(shape: Shape) -> Iterator[Json]:
    each = shape.osds_per_host
    hosts = [
        _bucket(
            -2 - x,
            "host",
            f"h{x}",
            [{"id": osd, "weight": _ONE} for osd in shape.osds[x * each :][:each]],
        )
        for x in range(shape.hosts)
    ]
    racks = [
        _bucket(-2 - shape.hosts - x, "rack", f"r{x}", hosts[x :: shape.racks])
        for x in range(shape.racks)
    ]
    yield from (_bucket(-1, "root", "default", racks or hosts), *racks, *hosts)


def _bucket(number: int, kind: str, name: str, inside: Sequence[Json]) -> Json:
    items = [{"id": one["id"], "weight": one["weight"]} for one in inside]
    own = {"id": number, "name": name, "type_name": kind, "type_id": _TYPES[kind], "alg": "straw2"}
    return {**own, "weight": sum(item["weight"] for item in items), "items": items}
