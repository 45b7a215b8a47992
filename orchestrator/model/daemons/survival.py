"""Which single loss the data and the mons are sure to survive today.

This follows from the rules of the pools, so each look can tell. `what-if` looks at each PG.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model.derived import grouped
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host, Pool
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.mons import mon_zones


def levels(cluster: Cluster) -> list[str]:
    """List the types of which one can be lost while others stay, the narrowest first."""
    pairs = {pair for above in cluster.crush_hosts.values() for pair in above.items()}
    buckets = grouped(sorted(pairs), lambda pair: pair[0])
    wider = (kind for kind in buckets if kind != "root" and len(buckets[kind]) > 1)
    return ["osd", "host", *sorted(wider, key=lambda kind: -len(buckets[kind]))]


def location(host: Host, cluster: Cluster) -> dict[str, str]:
    """A host without OSDs is not in the CRUSH map, so its labels must tell."""
    ids = {osd.id for osd in host.daemons_of(DaemonType.OSD)}
    names = (
        *(osd.host for osd in cluster.osds if str(osd.id) in ids),
        *(host.name, host.name.replace(".", "-"), host.name.partition(".")[0]),
    )
    bucket = next((name for name in names if name in cluster.crush_hosts), host.name)
    labels = mon_zones.TOPOLOGY_LABELS.items()
    labelled = {kind: host.labels[x].replace(".", "-") for kind, x in labels if host.labels.get(x)}
    return {**labelled, **cluster.crush_hosts.get(bucket, {}), "host": bucket}


def levels_without_quorum(facts: Facts, cluster: Cluster) -> list[str]:
    voting = (host for host, mon in facts.daemons(DaemonType.MON) if mon.id in cluster.quorum_names)
    places = [location(host, cluster) for host in voting]
    spare = len(cluster.quorum_names) - len(cluster.mons) // 2 - 1

    def most(level: str) -> int:
        names = [place[level] for place in places if level in place]
        return max(map(names.count, names), default=1)

    return [level for level in levels(cluster)[1:] if most(level) > spare]


def summary(cluster: Cluster, no_quorum: Collection[str]) -> dict[str, Any]:
    """Return the status field. `warning` says what pools promise by their rules, and do not get."""
    survived, warnings, is_broken = "", [], False
    kinds = grouped(cluster.pools or (), lambda pool: (pool.rule, pool.size, pool.min_size))
    rules = {rule.name: rule for rule in cluster.crush_rules}
    alike = [
        (pools, list(rule_places.takes(rules[rule], size)))
        for (rule, size, _), pools in kinds.items()
        if rule in rules
    ]
    promised = {takes[0].levels[0][1] for _, takes in alike if takes}
    for level in dict.fromkeys((*levels(cluster), *sorted(promised))):
        stopped = [pair for pair in alike if _may_stop(pair[0][0], pair[1], level, cluster)]
        is_broken = is_broken or bool(stopped) or level in no_quorum
        survived = survived if is_broken else level
        if level in no_quorum and any(_promising(alike, level)):
            warnings.append(f"the loss of one {level} can end the mons' quorum")
        if names := join_limited(list(_promising(stopped, level))):
            warnings.append(f"the loss of one {level} can stop the pools {names}")
    return {"level": survived, "warning": "; ".join(warnings), "noQuorum": list(no_quorum)}


Alike = tuple[Sequence[Pool], Sequence[rule_places.Take]]


def _promising(alike: Sequence[Alike], level: str) -> Iterator[str]:
    for pools, takes in alike:
        if takes and takes[0].levels[0][1] == level and pools[0].size > (pools[0].data_chunks or 1):
            yield from (pool.name for pool in pools)


def _may_stop(pool: Pool, takes: Sequence[rule_places.Take], level: str, cluster: Cluster) -> bool:
    def copies_on(osds: Sequence[rule_places.Leaf]) -> int:
        return sum(min(take.copies, take.places(osds)) for take in takes)

    if _has_state(cluster.status, "undersized"):
        return True  # the rules do not tell how many copies are missing, nor where
    osds, up = rule_places.weighted(cluster), {osd.id for osd in cluster.osds if osd.up}
    down = [osd for osd in osds if osd.id not in up]
    buckets = grouped((osd for osd in osds if level in osd.location), lambda x: x.location[level])
    if level == "osd":  # those of one host and class are alike
        alive = (osd for osd in osds if osd.id in up)
        buckets = {f"{osd.location['host']} {osd.device_class}": [osd] for osd in alive}
    lost = max((copies_on([*bucket, *down]) for bucket in buckets.values()), default=0)
    is_site = cluster.tiebreaker and takes and takes[0].levels[0][1] == level
    copies = min(copies_on(osds), pool.size - (not down and _has_state(cluster.status, "degraded")))
    return copies - lost < (1 if is_site else pool.min_size)


def _has_state(status: Mapping[str, Any], word: str) -> bool:
    states = mapping_at(status, "pgmap").get("pgs_by_state")
    return isinstance(states, list) and any(word in text for text in map(str, states))
