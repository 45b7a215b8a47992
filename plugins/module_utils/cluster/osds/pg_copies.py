"""Works out which placement groups (PGs) would not be active if some OSDs stopped.

The rule is the one that OSDs follow when they peer. A PG is active with `min_size` copies, or
shards if it is erasure-coded; LRC and SHEC may need more. In a stretched pool, these must also be
in enough sites.

This file does no I/O.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING, Any

from ...common import erasure_codes

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from . import failure_domains

_NO_ITEM = 2**31 - 1
"""What Ceph's maps have in place of a missing OSD or bucket."""

_MAY_LACK_OBJECTS = frozenset(("degraded", "recovering", "recovery_wait"))


class StopRisk(Enum):
    """Why a PG blocks stopping an OSD. In a message, the value follows the names of the PGs."""

    UNKNOWN = "of unknown state"
    NO_POOL = "without a pool"
    INACTIVE = "already inactive"
    TOO_FEW_COPIES = "would become inactive"
    TOO_FEW_SITES = "would become inactive without a replica in each site"
    OLD_REPORT = "not reported since an OSD restarted"


@dataclass(frozen=True)
class _PlacementGroup:
    """A PG's last report, from `epoch`. `copies` are the OSDs that have all its objects."""

    pool: int
    states: frozenset[str]
    copies: tuple[int, ...]
    epoch: int


def boot_epochs(osd_map: Mapping[str, Any]) -> dict[int, int]:
    """Map each OSD that is up to the epoch in which it came up."""
    return {osd["osd"]: osd["up_from"] for osd in osd_map["osds"] if osd["up"]}


class PgCopies:
    """Tracks which OSDs have a copy of each PG. It covers only the PGs passed to `add`."""

    def __init__(self, osd_map: Mapping[str, Any], crush: failure_domains.Crush) -> None:
        self.up_since = boot_epochs(osd_map)
        self._pools = {pool["pool"]: pool for pool in osd_map["pools"]}
        self._codes = {
            pool["pool"]: erasure_codes.code_of_pool(pool, osd_map) for pool in osd_map["pools"]
        }
        self._crush = crush
        self._pgs_by_osd: dict[int, dict[str, _PlacementGroup]] = defaultdict(dict)

    def add(self, reports: Iterable[Mapping[str, Any]]) -> None:
        """Add PGs, as `ceph pg ls` lists them."""
        for report in reports:
            pg = _parse(report)
            for osd in self.up_since.keys() & report["acting"]:
                self._pgs_by_osd[osd][report["pgid"]] = pg

    def failure_domain(self, osd: int) -> frozenset[int]:
        """Return the OSDs that may fail together with `osd`, by the rules of its pools."""
        pools = {pg.pool for pg in self._pgs_by_osd[osd].values()} & self._pools.keys()
        return self._crush.domain(osd, {self._pools[pool]["crush_rule"] for pool in pools})

    def stop_risks(self, osd: int, stopping: Collection[int]) -> dict[str, StopRisk]:
        """Return the PGs that make it unsafe to stop `osd` together with the OSDs in `stopping`."""
        stopped = {osd, *stopping}
        risks = {}
        for pgid, pg in self._pgs_by_osd[osd].items():
            if risk := self._stop_risk(pg, stopped):
                risks[pgid] = risk
        return risks

    def _stop_risk(self, pg: _PlacementGroup, stopped: Collection[int]) -> StopRisk | None:
        if pg.pool not in self._pools:
            return StopRisk.NO_POOL
        if pg.states & {"stale", "unknown"}:
            return StopRisk.UNKNOWN
        if "active" not in pg.states:
            return StopRisk.INACTIVE
        pool = self._pools[pg.pool]
        remaining_copies = [osd for osd in pg.copies if osd in self.up_since and osd not in stopped]
        # A report can be seconds old. An OSD that has restarted since may have missed writes.
        current_copies = [osd for osd in remaining_copies if self.up_since[osd] <= pg.epoch]
        if self._shortage(pool, current_copies):
            return self._shortage(pool, remaining_copies) or StopRisk.OLD_REPORT
        return None

    def _shortage(self, pool: Mapping[str, Any], copies: Collection[int]) -> StopRisk | None:
        """Return why a PG of the pool would be inactive with only these `copies`, or None."""
        shards_to_decode = self._codes[pool["pool"]].shards_to_peer
        if len(copies) < max(pool["min_size"], shards_to_decode):
            return StopRisk.TOO_FEW_COPIES
        if pool.get("peering_crush_bucket_count") and not self._spans_sites(pool, copies):
            return StopRisk.TOO_FEW_SITES
        return None

    def _spans_sites(self, pool: Mapping[str, Any], copies: Collection[int]) -> bool:
        """Return whether the copies are in enough sites for a stretched pool to peer.

        In degraded stretch mode, Ceph lowers the count and makes the surviving site mandatory.
        """
        site_of = self._crush.sites(pool["crush_rule"], pool["peering_crush_bucket_barrier"])
        sites = {site_of[osd] for osd in copies if osd in site_of}
        mandatory_site = pool["peering_crush_bucket_mandatory_member"]
        has_mandatory_site = mandatory_site == _NO_ITEM or mandatory_site in sites
        return len(sites) >= pool["peering_crush_bucket_count"] and has_mandatory_site


def _parse(report: Mapping[str, Any]) -> _PlacementGroup:
    states = frozenset(report["state"].split("+"))
    copies = report["acting"]
    if states & _MAY_LACK_OBJECTS:
        complete = set(report["avail_no_missing"])  # "7" for a copy, "7(2)" for the third shard
        copies = [
            osd
            for shard, osd in enumerate(copies)
            if str(osd) in complete or f"{osd}({shard})" in complete
        ]
    return _PlacementGroup(
        pool=int(report["pgid"].partition(".")[0]),
        states=states,
        copies=tuple(copies),
        epoch=int(report["reported_epoch"]),
    )
