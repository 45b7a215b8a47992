"""Checks that other OSDs can take the data of retiring OSDs.

Data stays under the root and in the device class of its pool's rule. If no failure domain is spare,
it also stays in its failure domain. So free space elsewhere does not help.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.facts import Cluster, Osd, OsdUsage, Pool
from orchestrator.model.formats import wording
from orchestrator.model.names import OsdId
from orchestrator.planning.retirement import rule_shares
from orchestrator.planning.retirement.rule_shares import ROUNDING, Leaf, Share, Take

BACKFILL_FULL = 0.9
"""Ceph's default backfillfull ratio. An OSD above this ratio accepts no data from other OSDs."""

SHOWN = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class _Move:
    """How the data of the pools with one `take` moves. `copy_bytes` is the size of one copy."""

    take: Take
    copy_bytes: float
    before: Mapping[OsdId, Share]
    gains: Mapping[OsdId, Share]

    def bytes_on(self, osd: OsdId) -> float:
        return self.copy_bytes * self.before[osd].copies if osd in self.before else 0.0


@dataclass(frozen=True)
class Forecast:
    """The cluster after the data has left the OSDs in `leaving`, and those that are out."""

    cluster: Cluster
    leaving: Collection[OsdId]

    @property
    def obstacle(self) -> str:
        """Why Ceph could never move all the data, or ""."""
        return next(self._lacking_domains(), "") or self.lacking_space

    @property
    def lacking_space(self) -> str:
        """Which OSDs would be too full even if they shared the data evenly, or ""."""
        groups = (group for move in self._moves for group in self._receivers(move).items())
        full, where = max(((self._fill(osds), where) for where, osds in groups), default=(0, ""))
        if full < self._limit:
            return ""
        return f"the other OSDs {where} would be {full:.0%} full, and {self._limit_text}"

    @property
    def crowding(self) -> str:
        """Which single OSDs would be too full, or "". The balancer may still make room there."""
        crowded = [f"osd.{osd}" for osd in sorted(self._added) if self._fill([osd]) >= self._limit]
        names = wording.join_limited(crowded, SHOWN)
        return f"{names} may become too full: {self._limit_text}" if crowded else ""

    @property
    def _limit(self) -> float:
        return self.cluster.full_ratios.get("backfillfull", BACKFILL_FULL)

    @property
    def _limit_text(self) -> str:
        return f"Ceph stops moving data at {self._limit:.0%}"

    def _lacking_domains(self) -> Iterator[str]:
        for take, (pool, *_) in self._pools.items():
            if self._is_affected(take) and (left := take.places(self._staying)) < take.copies:
                yield (
                    f"pool {pool.name} needs {take.copies} failure domains of the type "
                    f"{take.levels[-1][1]}, and its rule finds {left} among the other OSDs"
                )

    def _is_affected(self, take: Take) -> bool:
        return any(take.reaches(osd) for osd in self._going if osd.id in self.leaving)

    def _receivers(self, move: _Move) -> dict[str, list[OsdId]]:
        """Group the OSDs that get data. Data can be balanced within a group, but not beyond."""
        take, groups = move.take, defaultdict(list)
        of_class = f"of class {take.device_class} " if take.device_class else ""
        for osd, gain in move.gains.items() if self._is_affected(take) else ():
            groups[f"{of_class}in {gain.domain or f'root {take.root}'}"].append(osd)
        return groups

    def _fill(self, osds: Sequence[OsdId]) -> float:
        known = [osd for osd in osds if osd in self._usage and self._usage[osd].size]
        used = sum(self._usage[osd].used + self._added[osd] for osd in known)
        return used / sum(self._usage[osd].size for osd in known) if known else 0.0

    @cached_property
    def _added(self) -> Mapping[OsdId, float]:
        """How many bytes each OSD gets.

        The sizes of the pools only divide what an OSD really holds, as data may be compressed.
        """
        scales = {
            osd.id: self._usage[osd.id].used / expected
            for osd in self._going
            if osd.id in self._usage
            if (expected := sum(move.bytes_on(osd.id) for move in self._moves))
        }
        added: dict[OsdId, float] = defaultdict(float)
        for move in self._moves:
            moved = sum(move.bytes_on(osd) * scale for osd, scale in scales.items())
            copies = sum(move.before[osd].copies for osd in scales if osd in move.before)
            for osd, gain in move.gains.items():
                added[osd] += moved * gain.copies / copies if copies else 0.0
        return added

    @cached_property
    def _moves(self) -> list[_Move]:
        return [self._move(take, pools) for take, pools in self._pools.items()]

    def _move(self, take: Take, pools: Sequence[Pool]) -> _Move:
        before = take.shares([*self._staying, *self._going])
        gains = {
            osd: Share(gain, share.domain)
            for osd, share in take.shares(self._staying).items()
            if (gain := share.copies - before[osd].copies) > ROUNDING
        }
        copy_bytes = sum(pool.stored / (pool.data_chunks or 1) for pool in pools) or 1.0
        return _Move(take=take, copy_bytes=copy_bytes, before=before, gains=gains)

    @cached_property
    def _pools(self) -> Mapping[Take, Sequence[Pool]]:
        rules = {rule.name: rule for rule in self.cluster.crush_rules}
        pools = defaultdict(list)
        for pool in self.cluster.pools or ():
            if rule := rules.get(pool.rule):
                for take in rule_shares.takes(rule, pool.size):
                    pools[take].append(pool)
        return pools

    @cached_property
    def _staying(self) -> list[Leaf]:
        return [self._leaf(osd) for osd in self.cluster.osds if self._stays(osd)]

    @cached_property
    def _going(self) -> list[Leaf]:
        holding = {osd for osd, usage in self._usage.items() if usage.used} | {*self.leaving}
        going = (osd for osd in self.cluster.osds if osd.id in holding and not self._stays(osd))
        return [self._leaf(osd) for osd in going]

    def _stays(self, osd: Osd) -> bool:
        weightless = self.cluster.crush_weights.get(osd.id) == 0
        return osd.in_ and osd.id not in self.leaving and not weightless

    def _leaf(self, osd: Osd) -> Leaf:
        above = self.cluster.crush_hosts.get(osd.host, {})
        return Leaf(
            id=osd.id,
            weight=self.cluster.crush_weights.get(osd.id) or self._usual_weight,
            device_class=osd.device_class,
            location={**above, "host": osd.host, "osd": str(osd.id)},
        )

    @cached_property
    def _usual_weight(self) -> float:
        """Stands for the earlier weight of an OSD whose removal has set its weight to 0."""
        weights = [weight for weight in self.cluster.crush_weights.values() if weight]
        return sum(weights) / len(weights) if weights else 1.0

    @cached_property
    def _usage(self) -> Mapping[OsdId, OsdUsage]:
        return self.cluster.osd_usage or _estimated_usage(self.cluster)


def _estimated_usage(cluster: Cluster) -> dict[OsdId, OsdUsage]:
    """Divide the totals of `ceph df` by CRUSH weight, for when no mgr has told more."""
    weights = {osd.id: cluster.crush_weights.get(osd.id, 0.0) for osd in cluster.osds if osd.in_}
    total = sum(weights.values())
    size, used = cluster.df.get("total_bytes"), cluster.df.get("total_used_raw_bytes")
    if not total or not isinstance(size, int) or not isinstance(used, int):
        return {}
    return {
        osd: OsdUsage(size=size * weight / total, used=used * weight / total)
        for osd, weight in weights.items()
    }
