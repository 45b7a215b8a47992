"""Reads the OSD map, the CRUSH map and the current location of each placement group (PG)."""

from __future__ import annotations

import errno
import json
import re
from collections import Counter
from dataclasses import dataclass, replace
from functools import cached_property
from operator import itemgetter
from typing import TYPE_CHECKING, Any, NamedTuple

from ..ceph.ceph_client import CephError
from ..common import erasure_codes
from .crush_map import CrushMap

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

    Json = Mapping[str, Any]

HOLE = 2**31 - 1
"""Ceph's placeholder in a PG's list of OSDs for a shard that has no OSD."""

_COLUMNS = ("PG", "OBJECTS", "BYTES", "OMAP_BYTES*", "STATE", "UP", "ACTING")
_PRIMARY_SUFFIX = re.compile(r"p-?\d+")


class Pg(NamedTuple):
    """A PG as it last reported. Its data is on `acting`, and Ceph wants it on `up`."""

    objects: int
    bytes: int
    state: str
    up: Sequence[int]
    acting: Sequence[int]


UNKNOWN = Pg(objects=0, bytes=0, state="unknown", up=(), acting=())


@dataclass(frozen=True)
class Pool:
    """A pool with its entry in the OSD map. `data_chunks` is k, or 0 if it is replicated.

    `pgs` is indexed by PG number ("seed"). `raw_bytes` is the space that the pool uses on all OSDs
    together, or 0 if that is not known.
    """

    entry: Json
    data_chunks: int
    pgs: Sequence[Pg]
    raw_bytes: int = 0

    @property
    def name(self) -> str:
        return str(self.entry["pool_name"])

    @property
    def min_to_read(self) -> int:
        """The number of replicas or shards that are needed to read the data."""
        return self.data_chunks or 1

    @cached_property
    def raw_per_stored_byte(self) -> float:
        """The raw bytes that one stored byte uses on each OSD, after padding and compression."""
        stored = sum(pg.bytes * (len(pg.acting) - pg.acting.count(HOLE)) for pg in self.pgs)
        return self.raw_bytes / stored if self.raw_bytes and stored else 1 / self.min_to_read

    def split(self, pg_num: int) -> Pool:
        """Return the pool with at least `pg_num` PGs. New PGs are still on their parents' OSDs."""
        parents = [parent_seed(seed, len(self.pgs)) for seed in range(max(pg_num, len(self.pgs)))]
        piece_counts = Counter(parents)
        pgs = [
            self.pgs[seed]._replace(bytes=self.pgs[seed].bytes // piece_counts[seed])
            for seed in parents
        ]
        return replace(self, entry={**self.entry, "pg_num": len(pgs)}, pgs=pgs)

    def receiving_osds(self, before: Sequence[int], after: Sequence[int]) -> list[int]:
        """List the OSDs that receive data when a PG moves from `before` to `after`.

        For an erasure-coded pool the position matters too, because each position has a different
        shard.
        """
        if self.data_chunks and before:
            return [new for old, new in zip(before, after) if new not in (old, HOLE)]
        return [osd for osd in after if osd not in before and osd != HOLE]


@dataclass(frozen=True)
class Maps:
    """The OSD map, the CRUSH map, the PGs, and the capacity of the OSDs.

    `dump` is the output of `ceph osd dump`, and `class_order` that of `ceph osd crush class ls`.
    `sizes` and `used` are in bytes. They lack the OSDs that are out or have not reported.
    """

    dump: Json
    crush: CrushMap
    class_order: Sequence[str]
    pools: Mapping[int, Pool]
    sizes: Mapping[int, int]
    used: Mapping[int, int]

    @cached_property
    def osds(self) -> dict[int, Json]:
        return {osd["osd"]: osd for osd in self.dump["osds"]}

    def with_ratios(self, ratios: Json) -> Maps:
        """Return these maps with other full ratios, such as `backfillfull_ratio`."""
        return replace(self, dump={**self.dump, **ratios})


def read(client: CephClient) -> Maps:
    """Read the maps from the cluster. Raise CephError if the mgr cannot report the PGs now."""
    if not client.command("mgr stat")["available"]:
        raise CephError(errno.EAGAIN, "no mgr is active")
    dump = client.command("osd dump")
    df = client.command("df")
    crush = CrushMap(client.read_bytes("osd getcrushmap"))
    pgs = parse_pgs(client.read_bytes("pg ls", target="mgr").decode())
    nodes = [node for node in client.command("osd df", target="mgr")["nodes"] if node["kb"]]
    # A pool's `bytes_used` is only used if every OSD reports its usage for each pool.
    all_osds_report_per_pool = df["stats"]["num_per_pool_osds"] == df["stats"]["num_osds"]
    raw_bytes_by_pool = {pool["id"]: pool["stats"]["bytes_used"] for pool in df["pools"]}
    pools = {}
    for entry in dump["pools"]:
        pool_id = entry["pool"]
        pool_pgs = [pgs.get(pg_name(pool_id, seed), UNKNOWN) for seed in range(entry["pg_num"])]
        if raw_bytes_by_pool.get(pool_id) and any(pg.state == UNKNOWN.state for pg in pool_pgs):
            raise CephError(errno.EAGAIN, f"PGs of pool {entry['pool_name']} have not reported")
        data_chunks = erasure_codes.code_of_pool(entry, dump).data
        raw_bytes = raw_bytes_by_pool.get(pool_id, 0) if all_osds_report_per_pool else 0
        pools[pool_id] = Pool(entry, data_chunks, pool_pgs, raw_bytes)
    return Maps(
        dump=dump,
        crush=crush,
        class_order=client.command("osd crush class ls"),
        pools=pools,
        sizes={node["id"]: node["kb"] << 10 for node in nodes},
        used={node["id"]: node["kb_used"] << 10 for node in nodes},
    )


def parent_seed(seed: int, pgp_num: int) -> int:
    """Return the PG number (seed) that CRUSH uses to place a PG.

    While pgp_num is below pg_num, a PG has the same OSDs as the PG that it was split from.
    This is Ceph's `ceph_stable_mod`.
    """
    mask = (1 << (pgp_num - 1).bit_length()) - 1
    return seed & mask if seed & mask < pgp_num else seed & (mask >> 1)


def pg_name(pool: int, seed: int) -> str:
    return f"{pool}.{seed:x}"


def parse_pgs(table: str) -> dict[str, Pg]:
    """Parse the plain output of `ceph pg ls`. The JSON output would be ten times as long."""
    heading, *lines = table.splitlines() or [""]
    lines = [line for line in lines if line[:1].isdigit()]
    if not lines:
        return {}
    columns = [heading.split().index(name) for name in _COLUMNS]
    pick_columns = itemgetter(*columns)
    max_splits = max(columns) + 1
    rows = (pick_columns(line.split(maxsplit=max_splits)) for line in lines)
    names, objects, data, omap, states, up, acting = zip(*rows)
    sizes = (
        max(0, int(data_bytes) + int(omap_bytes)) for data_bytes, omap_bytes in zip(data, omap)
    )
    pgs = map(Pg, map(int, objects), sizes, states, _parse_osd_lists(up), _parse_osd_lists(acting))
    return dict(zip(names, pgs))


def _parse_osd_lists(texts: Iterable[str]) -> list[list[int]]:
    """Parse texts such as `[1,NONE,3]p1` into lists of OSD ids. `NONE` becomes HOLE."""
    json_lists = _PRIMARY_SUFFIX.sub("", ",".join(texts)).replace("NONE", str(HOLE))
    return list(json.loads(f"[{json_lists}]"))
