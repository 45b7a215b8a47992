"""Says why a realm, a zone group or a zone cannot be created.

A zone waits for its zone group, and a zone group waits for its realm.

The functions `find_realm_blockers`, `find_group_blockers`, `find_zone_blockers` and
`find_store_blockers` yield the blockers of one resource. `sites.records` reads our entries in the
mons' config-key store, which say what we have created. An entry's `parts` are `made/REALM` for a
zone group and `HASH/REALM/ZONEGROUP/HASH` for a zone, split at the slashes. An entry is
`is_complete` once the creation is complete.

A `transient` blocker may go away by itself. In Kubernetes that is true of a missing resource, which
may still be applied. `dangling` marks a reference to an undefined resource.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from orchestrator.kinds import known, sites, takeover, user_secrets
from orchestrator.kinds.object_stores import shared_pools, zone_pools
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.kinds.pools import crush_roots
from orchestrator.kinds.pools import planning as pools
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.kinds.sites import GROUP, REALM, ZONE
from orchestrator.model import unreadable_secrets
from orchestrator.model.derived import derived
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Reason
from orchestrator.model.subjects import Noun, Subject

KEYS = ("access-key", "secret-key")
NOUNS = {REALM: Noun.REALM, GROUP: Noun.ZONE_GROUP, ZONE: Noun.ZONE}
_REALM_INDEX, _ZONE_GROUP_INDEX = 1, 2  # positions in the `parts` of an entry
UNKNOWN = Reason(
    code="ZonesUnknown",
    message="Ceph did not tell which realms and zones there are, so none is made or changed",
    transient=True,
)


def secret_name(realm: str) -> str:
    return f"{realm}-keys"


def given_keys(realm: Child[Any], facts: Facts) -> Mapping[str, str]:
    """Return hashes of the realm's access key and secret key, if the user provided the keys.

    The keys come from the realm's Secret. For a realm with `spec.pull.endpoint`, this Secret
    always counts as provided by the user. For other realms, the result is empty if we wrote
    the Secret ourselves.
    """
    name = secret_name(realm.key.name)
    is_written_by_us = any(
        secret.name == name for secret in user_secrets.owned_secrets(realm, facts)
    )
    digests = known.secrets(facts).get(name, {})
    return {} if is_written_by_us and not realm.spec.pull.endpoint else digests


def described_pools(zone: Child[Any]) -> list[WantedPool]:
    """Return the pools that the zone's own manifest describes, as opposed to shared pools."""
    own_pools = zone_pools.wanted_pools(zone.key.kind, zone.key.name, zone.spec)
    return [replace(pool, take_over=takeover.is_allowed(zone)) for pool in own_pools]


def needed_pools(zone: Child[Any]) -> list[str]:
    shared = zone.spec.shared_pools
    own_pools = [] if shared_pools.metadata_pool(shared) else zone_pools.pool_names(zone.key.name)
    return [*own_pools, *shared_pools.pool_names(shared)]


def find_realm_blockers(realm: Child[Any], _wanted: Objects, facts: Facts) -> Iterator[Reason]:
    name = realm.key.name
    cluster = facts.cluster
    # `cluster.creation_markers` has our config-key entries. None means that Ceph did not answer.
    if cluster and (cluster.creation_markers is None or cluster.pools is None):
        yield UNKNOWN
    key_digests = given_keys(realm, facts)
    if unreadable := unreadable_secrets.refusal(secret_name(name), f"realm {name}", facts):
        yield unreadable
    elif (key_digests or realm.spec.pull.endpoint) and not set(KEYS) <= set(key_digests):
        where = facts.platform.place_of_secrets("the namespace")
        text = (
            f"realm {name} needs the Secret {secret_name(name)} with {' and '.join(KEYS)} in "
            f"{where}. Copy it from the cluster of the master zone"
        )
        yield Reason(
            code="SecretMissing", message=text, transient=facts.platform.missing_objects_may_appear
        )
    # Gateways that we did not set up may prevent the creation of a new realm.
    if name not in sites.records(REALM, cluster):
        yield from foreign_gateways.new_realm_blockers(f"{REALM} {name}", facts)


def find_group_blockers(group: Child[Any], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    subject = f"zone group {group.key.name}"
    yield from _parent_change_blockers(group, _REALM_INDEX, group.spec.realm, facts)
    yield from wait_for(subject, REALM, group.spec.realm, wanted, facts)


def find_zone_blockers(zone: Child[Any], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    subject = f"zone {zone.key.name}"
    described = described_pools(zone)
    yield from _parent_change_blockers(zone, _ZONE_GROUP_INDEX, zone.spec.zone_group, facts)
    yield from wait_for(subject, GROUP, zone.spec.zone_group, wanted, facts)
    yield from pools.plan_pools(
        described, facts.cluster, crush_roots.root_for_cluster(wanted)
    ).blocked
    yield from pool_blockers(subject, "ZoneImpossible", zone, wanted, facts)


def pool_blockers(
    subject: str, code: str, zone: Child[Any], wanted: Objects, facts: Facts
) -> Iterator[Reason]:
    """Yield blockers for missing or unsuitable pools of a zone, or of a standalone store."""
    for name in shared_pools.must_be_replicated(zone.spec.shared_pools):
        manifest_specs = (
            pool.spec for pool in wanted.of(pools.KIND) if pools.pool_name(pool) == name
        )
        existing_pool = known.pools(facts.cluster).get(name)
        is_erasure_coded = (
            existing_pool.erasure_coded
            if existing_pool
            else any(spec.is_erasure_coded for spec in manifest_specs)
        )
        if is_erasure_coded:
            text = f"{subject}: the pool {name} is erasure coded, so it cannot hold metadata. "
            yield Reason(code=code, message=f"{text}Name a replicated pool in spec.sharedPools")
    existing = known.pools(facts.cluster)
    described = {pool.name for pool in described_pools(zone)}
    of_block_pools = block_pools(wanted)
    missing = [
        name
        for name in needed_pools(zone)
        if name not in existing and name not in described and name not in of_block_pools
    ]
    if missing:
        lacks_shared_pool = bool(
            set(missing) & set(shared_pools.pool_names(zone.spec.shared_pools))
        )
        text = (
            f"{subject}: the pools {', '.join(missing)} are not there, and no manifest describes "
            f"them. Add {'CephBlockPools' if lacks_shared_pool else 'metadataPool and dataPool'}"
        )
        yield Reason(
            code=code,
            message=text,
            transient=lacks_shared_pool and facts.platform.missing_objects_may_appear,
            dangling=True,
            missing=tuple((pools.KIND, name) for name in missing),
        )


@derived  # caches the result
def block_pools(wanted: Objects) -> frozenset[str]:
    return frozenset(map(pools.pool_name, wanted.of(pools.KIND)))


def _parent_change_blockers(
    child: Child[Any], index: int, parent: str, facts: Facts
) -> Iterator[Reason]:
    """Refuse to move a zone group to another realm, or a zone to another zone group.

    `parent` is the realm or zone group in the manifest. We compare it with the parent that
    we stored when `child` was created. `index` is the position of that name in the stored record.
    """
    record = sites.records(child.key.kind, facts.cluster).get(child.key.name)
    if record and record.is_complete and record.parts[index] != parent:
        text = (
            f"{Subject(NOUNS[child.key.kind], child.key.name)} belongs to {record.parts[index]}, "
            "and cannot "
            f"move to {parent}. Write {record.parts[index]} again, or delete it first"
        )
        yield Reason(code="ZoneImpossible", message=text)


def wait_for(subject: str, kind: str, name: str, wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield the reasons why `subject` must wait for its realm, zone group or zone."""
    parent = sites.find(kind, name, wanted)
    if parent is None:
        text = f"{subject}: no manifest describes its {Subject(NOUNS[kind], name)}. Add a {kind}"
        yield Reason(
            code="ZoneWaits",
            message=text,
            transient=facts.platform.missing_objects_may_appear,
            dangling=True,
            missing=((kind, name),),
        )
        return
    check = {REALM: find_realm_blockers, GROUP: find_group_blockers, ZONE: find_zone_blockers}[kind]
    if blockers := list(check(parent, wanted, facts)):
        text = f"{subject} waits for its {Subject(NOUNS[kind], name)}"
        yield Reason(
            code="ZoneWaits", message=text, transient=all(reason.transient for reason in blockers)
        )


def find_store_blockers(store: Child[Any], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Yield the reasons why an object store cannot get its zone.

    That zone is `spec.zone`, or by default a zone with the store's name.
    """
    name = store.key.name
    zone = store.spec.zone.name
    cluster = facts.cluster
    subject = f"object store {name}"
    record = sites.records(ZONE, cluster).get(zone)
    if (served := _served_zone(name, facts)) and served != (zone or name):
        text = (
            f"{subject} serves the zone {served}, and its clients would lose their buckets in "
            "another one. Undo the change of spec.zone, or delete the store first"
        )
        yield Reason(code="ObjectStoreImpossible", message=text)
    elif not zone and (kind := sites.kind_with_name(name, cluster, wanted)):
        text = f"{subject} cannot have a realm and a zone of its own, because a {kind} has its "
        yield Reason(code="ObjectStoreImpossible", message=f"{text}name. Set spec.zone.name")
    elif zone and not (record and record.is_complete):
        yield from wait_for(subject, ZONE, zone, wanted, facts)


def _served_zone(store: str, facts: Facts) -> str:
    """Return the zone that the store serves now. Empty for a new store."""
    if site := sites.site_of_store(store, facts.cluster):
        return site.zone
    # A standalone store has a zone with its own name. Its metadata pool shows that it exists.
    has_own_zone = f"{store}.rgw.meta" in known.pools(facts.cluster) or sites.shared_pool(
        store, facts.cluster
    )
    return store if has_own_zone and store not in sites.records(ZONE, facts.cluster) else ""
