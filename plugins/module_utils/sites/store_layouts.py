"""Makes the zone of a single object store, with its data in pools that other stores share."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores
from ..shared.stored import STORE_LAYOUT
from . import layouts
from .records import SiteRecorder

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from .admin import Admin
    from .records import Records


def ensure(
    admin: Admin, records: Records, store: Mapping[str, Any], pools: Collection[str]
) -> None:
    """The zone gets its pools before the first commit, which would create Ceph's default pools."""
    found, layout = object_stores.observe(admin.zone), store["layout"]
    work = SiteRecorder(records, STORE_LAYOUT, store)
    work.claim(exists=admin.zone in found.realms or work.was_finished)
    due = list(object_stores.commands(store, found))
    for words in (words for words in due if words != object_stores.COMMIT):
        restores = words == object_stores.RESTORE_GROUP
        admin.change(*words, document=found.committed if restores else None)
    if due and admin.check:
        return
    zone, group = admin.query("zone", "get"), admin.query("zonegroup", "get")
    used = zone["domain_root"].partition(":")[0] in pools
    wanted = {
        "zone": layouts.in_zone(zone, layout, used=used),
        "zonegroup": layouts.in_group(group, layout, admin.zone),
    }
    if due or work.unfinished or wanted != {"zone": zone, "zonegroup": group}:
        work.begin()
        for noun, document in wanted.items():
            admin.change(noun, "set", document=document)
        admin.change(*object_stores.COMMIT)
    work.finish()
