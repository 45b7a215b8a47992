"""Finds the realm, zone group and zone of an object store that refers to a CephObjectZone.

Ceph's mons do not track realms, zone groups or zones. So when our Ansible roles create one of
these, they also add an entry to the mons' config-key store. This module reads those entries.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from orchestrator.kinds import known
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.objects import Child, Objects
from orchestrator.shared.stored import (
    EXTERNAL_STORE,
    NEW_MARK,
    RGW_ROOT_POOL,
    STORE_LAYOUT,
    TAKEN_PREFIX,
    ZONE_STORE,
)

REALM, GROUP, ZONE = "CephObjectRealm", "CephObjectZoneGroup", "CephObjectZone"


@dataclass(frozen=True, slots=True)
class Site:
    realm: str
    zonegroup: str
    zone: str

    @property
    def as_input(self) -> dict[str, str]:
        """The names of the realm, the zone group and the zone, as options of an Ansible module."""
        return {"realm": self.realm, "zonegroup": self.zonegroup, "zone": self.zone}


@dataclass(frozen=True, slots=True)
class MultisiteEntry:
    """Our entry in the mons' config-key store for a realm, zone group, zone or object store.

    Only an object store that uses a CephObjectZone has such an entry. The parts of the entry
    (`parts`) depend on the kind:

    - Realm: a hash of its settings.
    - Zone group: the word `made`, and its realm.
    - Zone: a hash of its settings, its realm, its zone group, and a hash of its endpoints.
    - Object store: its realm, its zone group and its zone.

    `was_taken_over` is true if somebody else created the resource and we took it over.
    """

    parts: tuple[str, ...]
    was_taken_over: bool = False

    @property
    def text(self) -> str:
        return "/".join(self.parts)

    @property
    def is_complete(self) -> bool:
        """Whether the resource is complete. Until then, NEW_MARK stands in place of the hash."""
        return self.parts[0] != NEW_MARK


# `derived` caches the result.
@derived
def records(kind: str, cluster: Cluster | None) -> Mapping[str, MultisiteEntry]:
    """Return our entries in the mons for one resource kind. The keys are the resource names.

    If the pool `.rgw.root` was deleted, all realms and zones were deleted with it. So entries
    from before that deletion are ignored.
    """
    root_pool = known.pools(cluster).get(RGW_ROOT_POOL)
    entries = {}
    for name, stored in known.records(kind, cluster).items():
        # A stored value has the form `<text>-<pool id>`. `valid_text` returns the text, or None if
        # the pool is gone or has another id now.
        if (text := known.valid_text(stored, root_pool)) is not None:
            # ZONE_STORE is the kind of an object store's entry. Such an entry begins with the
            # realm's name, which may look like the takeover prefix.
            content = text if kind == ZONE_STORE else text.removeprefix(TAKEN_PREFIX)
            entries[name] = MultisiteEntry(
                tuple(content.split("/")), was_taken_over=content != text
            )
    return entries


def records_in_stores(kind: str, cluster: Cluster | None) -> Iterator[tuple[str, str, bool]]:
    """Yield our entries in the mons for one kind of RGW resource, such as users or topics.

    Each item is a tuple of three values:

    - the resource's name, which begins with `<store>/`
    - the text of the entry
    - True if somebody else created the resource and we took it over

    The entries of a deleted object store are skipped.
    """
    pools = known.pools(cluster)
    meta_pool_of = cache(partial(meta_pool, cluster=cluster))
    for name, stored in known.records(kind, cluster).items():
        store = name.partition("/")[0]
        # An entry ends in the id of its store's pool. For an external store, that id is 0.
        pool = (
            Pool(id=0, name="") if is_external(store, cluster) else pools.get(meta_pool_of(store))
        )
        text = known.valid_text(stored, pool)
        if text is not None:
            yield name, text.removeprefix(TAKEN_PREFIX), text.startswith(TAKEN_PREFIX)


def is_external(store: str, cluster: Cluster | None) -> bool:
    return store in known.records(EXTERNAL_STORE, cluster)


def find(kind: str, name: str, wanted: Objects) -> Child[Any] | None:
    """Return the resource with this kind and name from the manifest (`wanted`), or None."""
    return next(iter(wanted.named(kind, name)), None)


def site_of_zone(zone: str, cluster: Cluster | None, wanted: Objects | None = None) -> Site | None:
    """Return the names of a zone, its realm and its zone group.

    Normally, the names come from our entry for the zone in the mons. While the zone is still
    being created or changed, the names come from the manifests if possible.
    """
    record = records(ZONE, cluster).get(zone)
    recorded = Site(record.parts[1], record.parts[2], zone) if record else None
    if record and record.is_complete:
        return recorded
    child = find(ZONE, zone, wanted) if wanted else None
    group = find(GROUP, child.spec.zone_group, wanted) if child and wanted else None
    return Site(group.spec.realm, group.key.name, zone) if group else recorded


def site_of_store(
    store: str, cluster: Cluster | None, wanted: Objects | None = None
) -> Site | None:
    """Return the realm, zone group and zone of an object store.

    Return None if the store does not use a CephObjectZone.
    """
    if record := records(ZONE_STORE, cluster).get(store):
        return site_of_zone(record.parts[-1], cluster, wanted) or Site(*record.parts)
    child = find("CephObjectStore", store, wanted) if wanted else None
    return site_of_zone(child.spec.zone.name, cluster, wanted) if child else None


def meta_pool(store: str, cluster: Cluster | None) -> str:
    """Return the name of a pool that shows whether an object store still exists.

    If this pool is deleted, we assume that the store's users and topics are gone too.

    The pool is normally `<store>.rgw.meta`. A store in a CephObjectZone or on shared pools may
    use pools with any names, so the result for such a store is `.rgw.root`.
    """
    return (
        RGW_ROOT_POOL
        if site_of_store(store, cluster) or shared_pool(store, cluster)
        else f"{store}.rgw.meta"
    )


def shared_pool(store: str, cluster: Cluster | None) -> str:
    """Return the shared metadata pool of a standalone store that we set up, or ""."""
    # The entry of such a store has the form `<hash of sharedPools>/<metadata pool>`.
    record = records(STORE_LAYOUT, cluster).get(store)
    return "/".join(record.parts[1:]) if record else ""


def kind_with_name(name: str, cluster: Cluster | None, wanted: Objects | None = None) -> str:
    """Look for a zone, zone group or realm with this name, and return its kind.

    An example result is `CephObjectZone`. Return "" if nothing has this name.
    """
    for kind in (ZONE, GROUP, REALM):
        if name in records(kind, cluster) or (wanted and find(kind, name, wanted)):
            return kind
    return ""
