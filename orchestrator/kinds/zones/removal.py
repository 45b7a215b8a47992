"""Plans the removal of zones, zone groups and realms from this cluster.

The Ansible role refuses to remove a master zone while other zones depend on it. The role also
refuses to delete the pools of a zone while they may have the only copy of an object.

A `record` is our entry for the resource in the mons' config-key store. `record.parts` has its
parts. For a zone group and a zone, `parts[1]` is the realm. For a zone, `parts[2]` is the zone
group. `record.was_taken_over` means that somebody else created the resource, and we took it over.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import sites, takeover
from orchestrator.kinds.object_stores import shared_pools, zone_blockers, zone_pools
from orchestrator.kinds.pools import owners, removal
from orchestrator.kinds.sites import GROUP, REALM, ZONE
from orchestrator.kinds.zones.realms import ROLE
from orchestrator.kinds.zones.spec import RealmSpec, ZoneGroupSpec, ZoneSpec
from orchestrator.model.applications.realms import Realm
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan
from orchestrator.model.subjects import Subject
from orchestrator.shared.well_known import LOSE_BUCKETS


def plan(child: Child[Any], facts: Facts) -> ObjectPlan:
    """Return the plan that removes a zone, a zone group or a realm.

    We remove only resources that we manage, according to our entries in the mons. Any other
    resource stays.
    """
    kind = child.key.kind
    name = child.key.name
    cluster = facts.cluster
    # `cluster.creation_markers` has our entries. Like `cluster.pools`, it is None if Ceph did not
    # answer.
    if cluster is None or cluster.creation_markers is None or cluster.pools is None:
        return ObjectPlan(blocked=(zone_blockers.UNKNOWN,))
    record = sites.records(kind, cluster).get(name)
    subject = Subject(zone_blockers.NOUNS[kind], name)
    if record is None:
        return takeover.leave_in_ceph(subject)
    parent_names = record.parts[1:3]  # none for a realm, one for a zone group, two for a zone
    names = (*parent_names, name)
    entry: dict[str, Any] = dict(zip(("realm", "zonegroup", "zone"), names, strict=False))
    reason = "this cluster forgets it"
    if kind == ZONE:
        # In Kubernetes (`deletes_like_rook`), the pools that the zone took over are deleted too.
        pools = _pools_to_delete(
            child, cluster, include_taken_over=facts.platform.deletes_like_rook
        )
        entry["pools"] = pools
        buckets_to_lose = child.annotations.get(LOSE_BUCKETS, "").replace(",", " ").split()
        if buckets_to_lose:
            entry["lose_buckets"] = buckets_to_lose
        reason = _data_loss_text(pools, buckets_to_lose, cluster)
    elif others := ", ".join(_other_zones(entry, cluster)):
        reason += f"; other sites keep it for {others}"
    change = Change(action=Action.REMOVE, subject=subject, reason=reason)
    return ObjectPlan(changes=(change,), roles={ROLE: {"zones_removed": [entry]}})


def _other_zones(entry: dict[str, Any], cluster: Cluster) -> list[str]:
    """Return the zones that a zone group or realm has at other sites.

    `realm.members` maps the zones of all sites to their zone groups. `realm.zones` has the local
    ones. If `entry` is a realm, it has no zone group, and the zones of all groups count.
    """
    realm = cluster.realms.get(entry["realm"], Realm())
    return sorted(
        zone
        for zone, group in realm.members.items()
        if zone not in realm.zones and group == entry.get("zonegroup", group)
    )


def _data_loss_text(pools: list[str], buckets_to_lose: list[str], cluster: Cluster) -> str:
    if not pools:
        return "its pools stay with their data"
    text = f"{removal.data_loss_message(pools, cluster)} here; other zones must have each object"
    return (
        f"{text}, except in the buckets {', '.join(buckets_to_lose)}" if buckets_to_lose else text
    )


def _pools_to_delete(
    zone: Child[ZoneSpec], cluster: Cluster, *, include_taken_over: bool
) -> list[str]:
    """Return the names of the pools to delete with the zone.

    These are the pools that we created for the zone, and optionally those that it took over. A pool
    that is already gone is also listed, because its CRUSH rule may still need to be deleted.
    Nothing is deleted if the zone preserves its pools or uses shared pools.
    """
    if zone.spec.preserve_pools_on_delete or shared_pools.metadata_pool(zone.spec.shared_pools):
        return []
    name = zone.key.name
    existing = {pool.name for pool in cluster.pools or ()}
    list_our_pools = owners.managed_pools if include_taken_over else owners.created_pools
    foreign = existing - {pool.name for pool in list_our_pools(ZONE, name, cluster)}
    return [pool for pool in zone_pools.pool_names(name) if pool not in foreign]


def created_realms(facts: Facts) -> Iterator[Child[RealmSpec]]:
    """Yield the realms that we created, as resources rebuilt from our entries in the mons."""
    for key, _ in _created(REALM, facts):
        yield Child(key=key, spec=RealmSpec())


def created_groups(facts: Facts) -> Iterator[Child[ZoneGroupSpec]]:
    for key, record in _created(GROUP, facts):
        yield Child(key=key, spec=ZoneGroupSpec(realm=record.parts[1]))


def created_zones(facts: Facts) -> Iterator[Child[ZoneSpec]]:
    """Yield the zones that we created. A zone for which we created no pools preserves its pools."""
    for key, record in _created(ZONE, facts):
        pools = owners.created_pools(ZONE, key.name, facts.cluster) if facts.cluster else ()
        preserve = owners.must_preserve(pools) or not pools
        yield Child(
            key=key, spec=ZoneSpec(zone_group=record.parts[2], preserve_pools_on_delete=preserve)
        )


def _created(kind: str, facts: Facts) -> Iterator[tuple[ObjectKey, sites.MultisiteEntry]]:
    for name, record in sites.records(kind, facts.cluster).items():
        if not record.was_taken_over:
            yield ObjectKey(kind, facts.namespace, name), record
