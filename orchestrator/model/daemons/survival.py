"""Estimates from the pools' CRUSH rules what the loss of an OSD, host or rack would do.

This needs no query of the PGs, so the normal facts are enough. The result is the worst case.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.model.applications import redundancy
from orchestrator.model.derived import grouped
from orchestrator.model.disks import rule_places
from orchestrator.model.disks.forecast import Damage, Healing
from orchestrator.model.disks.rule_places import Leaf
from orchestrator.model.facts import Cluster, DaemonType, Host, Pool
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.mons import mon_zones
from orchestrator.model.names import OsdId

_DAMAGED_STATES = {
    "recovery_unfound": "objects are unfound",
    "backfill_unfound": "objects are unfound",
    "incomplete": "PGs are incomplete",
    "down": "PGs are down",
    "inconsistent": "PGs are inconsistent",
    "stale": "PGs have not reported",
}
"""In these states, even an OSD of a PG's acting set may lack the data."""

_DOUBTFUL_STATES = {
    "undersized": "PGs lack replicas",
    "unknown": "PGs have not reported",
    **_DAMAGED_STATES,
    "degraded": "PGs are degraded",
}
"""PG states in which the CRUSH rules do not reliably give the number and location of replicas."""


def levels(cluster: Cluster) -> list[str]:
    """Return `osd`, `host`, and each wider CRUSH type with several buckets, the narrowest first."""
    typed_buckets = {pair for above in cluster.crush_hosts.values() for pair in above.items()}
    buckets_by_type = grouped(sorted(typed_buckets), lambda pair: pair[0])
    wider = (kind for kind in buckets_by_type if kind != "root" and len(buckets_by_type[kind]) > 1)
    return ["osd", "host", *sorted(wider, key=lambda kind: -len(buckets_by_type[kind]))]


def location(host: Host, cluster: Cluster) -> dict[str, str]:
    """Return a host's CRUSH location.

    A host without OSDs is not in the CRUSH map, so its labels or its mon's location are used.
    """
    ids = {osd.id for osd in host.daemons_of(DaemonType.OSD)}
    bucket_candidates = (
        *(osd.host for osd in cluster.osds if str(osd.id) in ids),
        host.name,
        host.name.replace(".", "-"),
        host.name.partition(".")[0],
    )
    bucket = next((name for name in bucket_candidates if name in cluster.crush_hosts), host.name)
    labels = mon_zones.TOPOLOGY_LABELS.items()
    from_labels = {
        kind: host.labels[label].replace(".", "-")
        for kind, label in labels
        if host.labels.get(label)
    }
    mons = {mon.id for mon in host.daemons_of(DaemonType.MON)}
    from_mon: dict[str, str] = {}
    for mon in cluster.mons:
        if mon.name in mons:
            pairs = [text.split("=") for text in mon.location.split(",")]
            from_mon |= {pair[0]: pair[1] for pair in pairs if len(pair) > 1}
    return {**from_labels, **from_mon, **cluster.crush_hosts.get(bucket, {}), "host": bucket}


@dataclass(frozen=True, slots=True)
class PoolGroup:
    """Pools with the same rule and sizes.

    Each of `takes` is one block of the CRUSH rule, from `take` to `emit`. Its `levels` are its
    `choose` steps as (count, bucket type), from the top down.
    """

    pools: Sequence[Pool]
    takes: Sequence[rule_places.Take]

    @property
    def domain(self) -> str:
        """The bucket type of the rule's first `choose` step, such as `host`."""
        return self.takes[0].levels[0][1] if self.takes else ""

    def copies_on(self, osds: Sequence[Leaf]) -> int:
        return rule_places.copies_on(self.takes, osds)


class Rules:
    """Counts how many replicas of each pool can be on lost or down OSDs.

    `alike` groups the pools that have the same rule and sizes. `damage_today` describes damage that
    the PGs already have, or is "". `_doubt` says why the estimate may be wrong, or is "".
    """

    def __init__(self, cluster: Cluster) -> None:
        # `_osds` are those that CRUSH can choose: they are `in`, and their weight is not 0.
        self._cluster = cluster
        self._osds = rule_places.weighted_osds(cluster)
        self._down = {osd.id for osd in cluster.osds if not osd.up}
        rules = {rule.name: rule for rule in cluster.crush_rules}
        pools_by_layout = grouped(
            cluster.pools or (), lambda pool: (pool.rule, pool.size, pool.min_size, pool.profile)
        )
        self.alike = [
            PoolGroup(pools, list(rule_places.takes(rules[rule], size)) if rule in rules else ())
            for (rule, size, *_), pools in pools_by_layout.items()
        ]
        states = _pg_states(cluster.status)
        is_degraded = "degraded" in states and not any(osd.id in self._down for osd in self._osds)
        # `_copies` has the number of replicas that each group has today. If PGs are degraded and no
        # down OSD explains that, assume that one replica is missing.
        missing_copies = 1 if is_degraded else 0
        self._copies = [
            min(group.copies_on(self._osds), group.pools[0].size - missing_copies)
            for group in self.alike
        ]
        self._doubt = next(
            (_DOUBTFUL_STATES[state] for state in _DOUBTFUL_STATES if state in states), ""
        )
        self.damage_today = next(
            (_DAMAGED_STATES[state] for state in _DAMAGED_STATES if state in states), ""
        )
        self.lacks_copies = "undersized" in states
        self._has_remapped_pgs = "remapped" in states
        self._short_pgs_by_loss: dict[tuple[tuple[str, str], ...], Mapping[str, int]] = {}

    def damage(self, lost: Collection[OsdId]) -> Damage:
        """Return the pools that may stop serving, or lose data, if these OSDs are lost."""
        unavailable = [osd for osd in self._osds if osd.id in lost or osd.id in self._down]
        may_stop: list[str] = []
        may_lose: list[str] = []
        for group, copies in zip(self.alike, self._copies, strict=True):
            copies_left = copies - group.copies_on(unavailable)
            pool = group.pools[0]
            # `needed` replicas or chunks are enough to read the data.
            needed = redundancy.pool_redundancy(pool, self._cluster).needed
            if copies_left < needed:
                may_lose += (pool.name for pool in group.pools)
            min_size = 1 if self._has_one_site(group, unavailable) else pool.min_size
            if copies_left < max(needed, min_size):
                may_stop += (pool.name for pool in group.pools)
        is_moving = self._has_remapped_pgs and not self._is_harmless_anywhere(lost)
        doubt = self._doubt or ("data is being moved" if is_moving else "")
        return Damage(may_stop=tuple(may_stop), may_lose=tuple(may_lose), doubt=doubt)

    def _is_harmless_anywhere(self, lost: Collection[OsdId]) -> bool:
        """Return whether every pool survives the loss of these OSDs, wherever its replicas are.

        A remapped PG does not follow its CRUSH rule: it may be on OSDs that are out, or twice on
        one host. An OSD holds at most one replica of a PG, but `pg_temp` can give it several
        erasure-coded shards.
        """
        pools = self._cluster.pools or ()
        # Only erasure-coded pools have `data_chunks`.
        spare_copies = (0 if pool.data_chunks else pool.size - pool.min_size for pool in pools)
        return len(lost) <= min((1, *spare_copies))

    def healing(self, lost: Collection[OsdId], unknown: str) -> Healing:
        """Return the pools with too few failure domains left to recover.

        `short_pgs` in the result maps each such pool to its number of PGs. Capacity is not checked.
        `unknown` is the caller's reason why no exact forecast is possible. It is passed on only if
        there is no such pool.
        """
        # The result is cached by host and device class, because the rules treat such OSDs alike.
        lost_up_osds = (osd for osd in self._osds if osd.id in lost and osd.id not in self._down)
        key = tuple(sorted((osd.location["host"], osd.device_class) for osd in lost_up_osds))
        if key not in self._short_pgs_by_loss:
            self._short_pgs_by_loss[key] = self._short_pgs(lost)
        short_pgs = self._short_pgs_by_loss[key]
        return Healing(short_pgs=short_pgs, unknown="" if short_pgs else unknown)

    def _short_pgs(self, lost: Collection[OsdId]) -> dict[str, int]:
        remaining = [osd for osd in self._osds if osd.id not in lost and osd.id not in self._down]
        short_pgs: dict[str, int] = {}
        for group in self.alike:
            if group.copies_on(remaining) < group.pools[0].size:
                short_pgs |= {pool.name: pool.pg_num for pool in group.pools}
        return short_pgs

    def _has_one_site(self, group: PoolGroup, unavailable: Sequence[Leaf]) -> bool:
        """Return whether one site of a stretch cluster is left. The mons then lower `min_size`."""
        if not self._cluster.tiebreaker:
            return False
        ids = {osd.id for osd in unavailable}
        return len({osd.location.get(group.domain) for osd in self._osds if osd.id not in ids}) == 1


def _pg_states(status: Mapping[str, Any]) -> set[str]:
    """Return each word that is in the state of some PG, such as `degraded`.

    The mgr collects these states, so they lag behind the OSD map, and freeze without a mgr.
    """
    counts = mapping_at(status, "pgmap").get("pgs_by_state")
    names = (text_at(count, "state_name") for count in counts) if isinstance(counts, list) else ()
    states = {word for name in names for word in name.split("+")}
    if mapping_at(status, "osdmap").get("num_remapped_pgs"):
        states.add("remapped")
    if "MGR_DOWN" in mapping_at(mapping_at(status, "health"), "checks"):
        states.add("stale")
    return states
