"""Finds the realm, zone group and zone of an object store that names a CephObjectZone.

Ceph's mons know nothing about realms, zone groups and zones. To find them later, the
Ansible roles store a record in the mons for each realm, zone group or zone they create.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.model.facts import Cluster
from orchestrator.model.objects import Child, Objects

REALM, GROUP, ZONE = "CephObjectRealm", "CephObjectZoneGroup", "CephObjectZone"
STORE = "ZoneStore"
"""The type of the records in the mons that say which zone an object store serves."""
ROOT = ".rgw.root"
"""The pool that holds the realms and zones. All object stores share this pool."""


@dataclass(frozen=True, slots=True)
class Site:
    realm: str
    zonegroup: str
    zone: str

    @property
    def as_input(self) -> dict[str, str]:
        """The three names as options of an Ansible module."""
        return {"realm": self.realm, "zonegroup": self.zonegroup, "zone": self.zone}


@dataclass(frozen=True, slots=True)
class Record:
    """The record that the mons store for a realm, a zone group, a zone, or a store in a zone.

    The parts of the record (`words`) depend on the kind:

    - Realm: a hash of its settings.
    - Zone group: a hash and its realm.
    - Zone: a hash, its realm, its zone group, and a hash of its endpoints.
    - Store: its realm, its zone group and its zone.
    """

    words: tuple[str, ...]
    taken: bool = False

    @property
    def text(self) -> str:
        return "/".join(self.words)

    @property
    def finished(self) -> bool:
        return self.words[0] != takeover.NEW


def records(kind: str, cluster: Cluster | None) -> dict[str, Record]:
    """Return the records that the mons store for one kind of resource, by name.

    Ignore records that were written before the pool `.rgw.root` was deleted.
    """
    root, found = known.pools(cluster).get(ROOT), {}
    for name, stored in known.records(kind, cluster).items():
        if (text := known.valid_text(stored, root)) is not None:
            own = text if kind == STORE else text.removeprefix(takeover.TAKEN)
            found[name] = Record(tuple(own.split("/")), taken=own != text)
    return found


def records_in_stores(kind: str, cluster: Cluster | None) -> Iterator[tuple[str, str, bool]]:
    """Yield the records that the mons store for things in object stores, such as users.

    Each result is (name, text, whether we took it over). The name begins with `<store>/`.
    Records of a deleted store are skipped.
    """
    pools, pool_of = known.pools(cluster), cache(partial(meta_pool, cluster=cluster))
    for name, stored in known.records(kind, cluster).items():
        text = known.valid_text(stored, pools.get(pool_of(name.partition("/")[0])))
        if text is not None:
            yield name, text.removeprefix(takeover.TAKEN), text.startswith(takeover.TAKEN)


def find(kind: str, name: str, wanted: Objects) -> Child[Any] | None:
    every = (*wanted.children, *wanted.peers)
    return next((one for one in every if (one.key.kind, one.key.name) == (kind, name)), None)


def of_zone(zone: str, cluster: Cluster | None, wanted: Objects | None = None) -> Site | None:
    """Return the names of a zone, its realm and its zone group.

    The names come from the zone's record in the mons. While the zone's creation or change
    is unfinished, the names in the manifest are preferred.
    """
    record = records(ZONE, cluster).get(zone)
    recorded = Site(record.words[1], record.words[2], zone) if record else None
    if record and record.finished:
        return recorded
    child = find(ZONE, zone, wanted) if wanted else None
    group = find(GROUP, child.spec.zone_group, wanted) if child and wanted else None
    return Site(group.spec.realm, group.key.name, zone) if group else recorded


def of_store(store: str, cluster: Cluster | None, wanted: Objects | None = None) -> Site | None:
    """Return the zone that a store serves. None for a store that has a zone of its own."""
    if record := records(STORE, cluster).get(store):
        return of_zone(record.words[-1], cluster, wanted) or Site(*record.words)
    child = find("CephObjectStore", store, wanted) if wanted else None
    return of_zone(child.spec.zone.name, cluster, wanted) if child else None


def meta_pool(store: str, cluster: Cluster | None) -> str:
    """Return the name of the pool that we use to detect that an object store was deleted.

    The pool is normally `<store>.rgw.meta`. For a store in a CephObjectZone it is
    `.rgw.root`, because such a zone may use any pools.

    If this pool is deleted, we assume that the store's users and topics are gone too.
    """
    return ROOT if of_store(store, cluster) else f"{store}.rgw.meta"


def kind_with_name(name: str, cluster: Cluster | None, wanted: Objects | None = None) -> str:
    """Return the kind of the realm, zone group or zone with this name, or "" if none exists."""
    for kind in (ZONE, GROUP, REALM):
        if name in records(kind, cluster) or (wanted and find(kind, name, wanted)):
            return kind
    return ""
