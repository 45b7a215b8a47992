"""Predicts which PGs become inactive or lose data if OSDs fail, and whether Ceph would recover.

A "loss" is the failure of a set of OSDs, and "healing" is the recovery from it. A "level" is `osd`
or a CRUSH bucket type. A PG is identified by its pool's id and its number ("seed") in the pool.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from functools import cached_property
from itertools import chain, islice
from typing import TYPE_CHECKING, Any

from ..common import erasure_codes
from ..common.managed_file import HostError
from .forecast import Forecast
from .maps import HOLE, UNKNOWN
from .recovery_estimate import RecoveryEstimate

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    from .maps import Maps, Pool

    Json = Mapping[str, Any]

OPTIONS = {
    "mon_osd_down_out_interval": "600",
    "mon_osd_down_out_subtree_limit": "rack",
    "mon_osd_min_in_ratio": "0.75",
}
"""The options that decide whether the mons mark a dead OSD out, with Ceph's defaults."""

_BUDGET = 1_200_000
"""How much work all recovery forecasts of one query may take, as a number of PGs to map."""

_BUDGET_TO_FIND_THE_WORST = 300_000
"""After this much work on one level, only losses that may overfill an OSD are forecast."""

_NEGLIGIBLE_COST = 50_000
"""Up to this much work, recoveries are forecast even if the estimate calls them harmless."""

_COST_OF_REMAPPED_REPLICA = 2
_NOT_FORECAST = (
    "the cluster is too large to try each loss that may overfill an OSD; use `what-if --lose`"
)


class Losses:
    """Simulates failures against the current replicas, so a degraded PG tolerates fewer."""

    def __init__(self, maps: Maps, options: Mapping[str, str]) -> None:
        self._maps, self._options = maps, options
        # HOLE, Ceph's placeholder for a shard that has no OSD, counts as an OSD that is down.
        self._down = {HOLE, *(number for number, osd in maps.osds.items() if not osd["up"])}
        self._pgs_on: dict[int, list[tuple[int, int]]] = defaultdict(list)
        self._below_safe_count: list[tuple[int, int]] = []
        self._degraded: set[tuple[int, int]] = set()
        # How many more replicas each PG can lose before `_damage` has to examine it.
        self._spare_replicas: dict[tuple[int, int], int] = {}
        self._codes = {
            pool: erasure_codes.code_of_pool(maps.pools[pool].entry, maps.dump)
            for pool in maps.pools
        }
        # For each stretch pool, the site (such as the datacenter bucket) of each OSD.
        self._sites = {
            number: maps.crush.domains(pool.entry["peering_crush_bucket_barrier"])
            for number, pool in maps.pools.items()
            if pool.entry.get("peering_crush_bucket_count")
        }
        for number, pool in maps.pools.items():
            self._index_pgs(number, pool)

    def _index_pgs(self, number: int, pool: Pool) -> None:
        """Note the OSDs of each PG of a pool, and how many replicas the PG can spare."""
        # With this many replicas or shards, whichever they are, a PG has enough to be active.
        safe_count = max(pool.entry["min_size"], self._codes[number].shards_to_peer)
        for seed, pg in enumerate(pool.pgs):
            pg_id = (number, seed)
            for osd in pg.acting:
                self._pgs_on[osd].append(pg_id)
            replicas = len(set(pg.acting) - self._down)
            if replicas < pool.entry["size"]:
                self._degraded.add(pg_id)
            if replicas < safe_count:
                self._below_safe_count.append(pg_id)
            is_settled = pg.state != UNKNOWN.state and "recover" not in pg.state
            depends_on_count_alone = is_settled and number not in self._sites
            self._spare_replicas[pg_id] = replicas - safe_count if depends_on_count_alone else 0

    def answer(self, question: Json) -> dict[str, Any]:
        """Answer the option `question` of the module ceph_host_info, with `lose` or `each`."""
        if "lose" in question:
            return self.together(question["lose"])
        return self.each(
            question["each"],
            question.get("groups", {}),
            question.get("healings"),
            only_overfull=bool(question.get("only_overfull")),
        )

    def together(self, names: Sequence[str]) -> dict[str, Any]:
        """Simulate that the named OSDs and CRUSH buckets all fail at the same time."""
        osds = self._osds_in(self._items_named(names))
        healing, figures = self._forecast_recovery(osds)
        return {**figures, "losses": [{"name": "", **self._damage(osds), "healing": healing}]}

    def each(
        self,
        levels: Collection[str],
        groups: Mapping[str, Mapping[str, Sequence[str]]],
        limit: int | None = None,
        *,
        only_overfull: bool = False,
    ) -> dict[str, Any]:
        """Simulate the failure of each OSD or bucket of the given types, one at a time.

        `groups` has, by type and name, the items that fail together in place of one bucket: a
        machine can have OSDs in several buckets.

        Recovery (`healing`) is forecast for each loss that may overfill an OSD. Without
        `only_overfull`, it is also forecast for each that may be the worst of its type. `limit` is
        the maximum number of forecasts for each type. Each type gets an equal share of the budget
        that the earlier ones have left, and at least one forecast.
        """
        crush = self._maps.crush
        losses: list[dict[str, Any]] = []
        budget = _BUDGET
        for done_levels, level in enumerate(levels):
            items_by_name = {
                name: [item]
                for name, item in crush.ids.items()
                if "~" not in name  # skip the shadow buckets of device classes
                and level == (crush.buckets[item]["type_name"] if item < 0 else "osd")
            }
            for name, members in groups.get(level, {}).items():
                items_by_name[name] = self._items_named(members)
            loss_by_name = {
                name: {"name": name, **self._damage(self._osds_in(items))}
                for name, items in items_by_name.items()
            }
            if limit != 0:
                level_budget = budget // (len(levels) - done_levels)
                healings = self._forecast_recoveries(
                    items_by_name, level_budget, only_overfull=only_overfull
                )
                for name, healing, cost in islice(healings, limit):
                    loss_by_name[name]["healing"] = healing
                    budget -= cost
            losses += loss_by_name.values()
        return {"losses": losses}

    def _items_named(self, names: Sequence[str]) -> list[int]:
        ids = self._maps.crush.ids
        return [ids[name] for name in names if name in ids]

    def _osds_in(self, items: Collection[int]) -> set[int]:
        return {osd for item in items for osd in self._maps.crush.osds_in(item)}

    def _forecast_recoveries(
        self, items_by_name: Mapping[str, Collection[int]], budget: int, *, only_overfull: bool
    ) -> Iterator[tuple[str, dict[str, Any], int]]:
        """Yield name, recovery and cost of each loss that matters, the most dangerous first.

        A cheap estimate of the highest OSD utilization after each loss (`peaks`) gives the order.
        A loss matters if its peak reaches `backfillfull`, or, without `only_overfull`, the highest
        utilization forecast so far (`fullest`). While the work is negligible, all are forecast.
        """
        if isinstance(self._estimate, HostError):
            yield from ((name, {"unknown": str(self._estimate)}, 0) for name in items_by_name)
            return
        peaks = {name: self._estimate.peak(items) for name, items in items_by_name.items()}
        backfillfull = self._maps.dump["backfillfull_ratio"]
        fullest = 0.0
        spent = 0
        for name in sorted(peaks, key=peaks.__getitem__, reverse=True):
            osds = self._osds_in(items_by_name[name])
            is_first = spent == 0
            cost = self._cost(osds)
            spent += cost
            may_overfill = peaks[name] >= backfillfull
            may_be_worst = not only_overfull and peaks[name] >= fullest
            if not (may_overfill or may_be_worst or spent <= _NEGLIGIBLE_COST):
                return
            allowed = budget if may_overfill else min(budget, _BUDGET_TO_FIND_THE_WORST)
            if is_first or spent <= allowed:
                healing = self._forecast_recovery(osds)[0]
                fullest = max(fullest, (healing.get("fullest") or {}).get("after", 0.0))
                yield name, healing, cost
            elif may_overfill:
                yield name, {"unknown": _NOT_FORECAST}, 0
            else:
                return

    def _cost(self, osds: Collection[int]) -> int:
        """Return the work for the forecast of one recovery, as a number of PGs to map."""
        pools = self._maps.pools.values()
        start_cost = self._maps.crush.start_cost
        hit_pgs = self._degraded.union(*(self._pgs_on[osd] for osd in osds))
        remapped_replicas = sum(self._maps.pools[pool].entry["size"] for pool, __ in hit_pgs)
        every_pg = sum(len(pool.pgs) + start_cost for pool in pools)
        return 1 + every_pg + _COST_OF_REMAPPED_REPLICA * remapped_replicas

    @cached_property
    def _estimate(self) -> RecoveryEstimate | HostError:
        """The estimator that ranks the losses, or the error if CRUSH cannot be simulated."""
        try:
            forecast = self._forecast_without(lost=())
        except HostError as error:
            return error
        osds = forecast.figures()["osds"]
        fills = {osd["id"]: osd["after"] for osd in osds if osd["after"] is not None}
        sized = {osd: fill for osd, fill in fills.items() if osd in self._maps.sizes}
        return RecoveryEstimate(self._maps, forecast.osds_by_pg, sized)

    def _forecast_without(self, lost: Collection[int]) -> Forecast:
        """Forecast the placement once these OSDs, and all that are down, are marked out."""
        unavailable = self._maps.osds.keys() & {*lost, *self._down}
        return Forecast(self._maps, [{"osd": osd, "reweight": 0} for osd in unavailable])

    def _damage(self, osds: set[int]) -> dict[str, Any]:
        """Count, by pool, the PGs that become inactive or lose data if these OSDs fail.

        `may_stop` and `may_lose` name the pools for which that cannot be determined.
        `recovering_pgs` counts the examined PGs that are in recovery already.
        """
        unavailable = osds | self._down
        inactive: Counter[str] = Counter()
        lost: Counter[str] = Counter()
        may_stop, may_lose = set(), set()
        lost_bytes = recovering = 0
        surviving_sites = {
            pool: {site_of[osd] for osd in site_of.keys() - unavailable}
            for pool, site_of in self._sites.items()
        }
        lost_replicas = Counter(chain.from_iterable(self._pgs_on[osd] for osd in osds))
        endangered = (pg for pg, count in lost_replicas.items() if count > self._spare_replicas[pg])
        for number, seed in {*self._below_safe_count, *endangered}:
            pool, code = self._maps.pools[number], self._codes[number]
            pg = pool.pgs[seed]
            if pg.state == UNKNOWN.state:  # as after a split, or a change of the mgr
                may_stop.add(pool.name)
                may_lose.add(pool.name)
                continue
            shards = [shard for shard, osd in enumerate(pg.acting) if osd not in unavailable]
            surviving_osds = [pg.acting[shard] for shard in shards]
            if "recover" in pg.state:
                recovering += 1
            is_active: bool | None = False
            if self._is_active(pool, surviving_osds, surviving_sites.get(number)):
                is_active = code.can_peer(shards)  # None if that cannot be determined
            if is_active is None:
                may_stop.add(pool.name)
            elif not is_active:
                inactive[pool.name] += 1
            is_readable = code.is_readable(shards) if pg.acting else None
            if is_readable is None:
                may_lose.add(pool.name)
            elif not is_readable:
                lost[pool.name] += 1
                lost_bytes += pg.bytes
        return {
            "inactive_pgs": dict(inactive),
            "lost_pgs": dict(lost),
            "lost_bytes": lost_bytes,
            "recovering_pgs": recovering,
            "may_stop": sorted(may_stop),
            "may_lose": sorted(may_lose),
        }

    def _is_active(
        self, pool: Pool, surviving_osds: Sequence[int], sites: Collection[int] | None
    ) -> bool:
        """Return whether a PG keeps `min_size` OSDs and, in a stretch pool, spans enough sites.

        `sites` are those that still have an OSD up, or None if this is not a stretch pool.
        """
        enough = bool(len(surviving_osds) >= pool.entry["min_size"])
        if sites is None:
            return enough
        if len(sites) == 1 and self._maps.dump["stretch_mode"]["stretch_mode_enabled"]:
            return bool(surviving_osds)  # the mons lower min_size when a whole site has gone
        spanned = {self._sites[pool.entry["pool"]].get(osd) for osd in surviving_osds}
        return enough and len(spanned) >= pool.entry["peering_crush_bucket_count"]

    def _forecast_recovery(self, osds: set[int]) -> tuple[dict[str, Any], dict[str, Any]]:
        """Forecast the backfill after these OSDs are marked out. Only this step runs CRUSH.

        Return its summary, and the figures of all pools and OSDs. In the summary, `held_by` says
        why Ceph would not start to recover, and `short_pgs` counts the PGs that find too few OSDs.
        `after` is an OSD's utilization afterwards, or None if it is out or its size is unknown.
        """
        try:
            forecast = self._forecast_without(osds)
        except HostError as error:
            return {"unknown": str(error)}, {}
        figures = forecast.figures()
        remaining_osds = (osd for osd in figures["osds"] if osd["after"] is not None)
        return {
            "held_by": next(self._recovery_blockers(osds), ""),
            "short_pgs": {
                pool["name"]: pool["short_pgs"] for pool in figures["pools"] if pool["short_pgs"]
            },
            "overfull": forecast.overfull(),
            "moved_bytes": sum(pool["moved_bytes"] for pool in figures["pools"]),
            "recovered_bytes": sum(pool["recovered_bytes"] for pool in figures["pools"]),
            "fullest": max(remaining_osds, key=lambda osd: osd["after"], default=None),
        }, figures

    def _recovery_blockers(self, lost: set[int]) -> Iterator[str]:
        """Yield the reasons why Ceph would not mark the lost OSDs out, or would not backfill."""
        dump, crush = self._maps.dump, self._maps.crush
        interval = self._options["mon_osd_down_out_interval"]
        subtree = self._options["mon_osd_down_out_subtree_limit"]
        ratio = self._options["mon_osd_min_in_ratio"]
        in_osds = {number for number, osd in self._maps.osds.items() if osd["in"]}
        type_ids = {crush_type["name"]: crush_type["type_id"] for crush_type in crush.dump["types"]}
        subtree_limit = type_ids.get(subtree)
        osds = lost & in_osds
        unavailable = lost | self._down
        if not osds:
            return
        buckets = {bucket["id"]: bucket for osd in osds for bucket in crush.above(osd)}.values()
        flags = chain(
            dump["flags_set"],
            *(self._maps.osds[osd]["state"] for osd in osds),
            *(dump["crush_node_flags"].get(bucket["name"], ()) for bucket in buckets),
            *(dump["device_class_flags"].get(crush.classes.get(osd), ()) for osd in osds),
        )
        yield from (
            f"{flag} is set" for flag in flags if flag in ("noout", "norecover", "nobackfill")
        )
        if not float(interval):
            yield "mon_osd_down_out_interval is 0"
        for node in buckets:
            if (
                subtree_limit
                and node["type_id"] >= subtree_limit
                and unavailable.issuperset(crush.osds_in(node["id"]))
            ):
                kind = node["type_name"]
                yield f"Ceph marks no whole {kind} out (mon_osd_down_out_subtree_limit)"
        # The mons check the ratio before they mark an OSD out, so one more OSD may be marked out.
        if (len(in_osds - unavailable) + 1) / len(self._maps.osds) < float(ratio):
            yield f"Ceph keeps {float(ratio):.0%} of the OSDs in (mon_osd_min_in_ratio)"
