"""Sets up the zone of a single-site object store whose data is in shared pools (`sharedPools`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores
from ..shared.stored import STORE_LAYOUT
from . import layouts
from .records import SiteRecorder

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from .admin import Admin
    from .records import SiteEntries


def ensure(
    admin: Admin, records: SiteEntries, store: Mapping[str, Any], pools: Collection[str]
) -> None:
    """Create or update the store's realm, zone group and zone, with the shared pools.

    Set the zone's pools before the first period commit. Otherwise that commit would create Ceph's
    default pools.

    `admin` runs radosgw-admin for the store's zone; `admin.check` is Ansible's check mode. `pools`
    has the names of the existing pools, and `store["layout"]` the pools that the zone should use.
    """
    existing = object_stores.observe(admin.zone)
    layout = store["layout"]
    recorder = SiteRecorder(records, STORE_LAYOUT, store)
    # The recorder notes in the config-key store that we manage the store, and how far we got.
    recorder.claim(exists=admin.zone in existing.realms or recorder.was_finished)
    # These radosgw-admin commands create what is missing. The commit is postponed to the end.
    commands = list(object_stores.commands(store, existing))
    for command in commands:
        if command == object_stores.COMMIT:
            continue
        # This command restores the zone group from its copy in the realm's current period.
        restores = command == object_stores.RESTORE_GROUP
        admin.change(*command, document=existing.committed if restores else None)
    # In check mode the commands were not run, so there may be no zone to query.
    if commands and admin.check:
        return
    zone = admin.query("zone", "get")
    group = admin.query("zonegroup", "get")
    # The zone counts as in use if the pool for its bucket metadata (`domain_root`) exists.
    used = zone["domain_root"].partition(":")[0] in pools
    wanted = {
        "zone": layouts.apply_to_zone(zone, layout, used=used),
        "zonegroup": layouts.apply_to_zonegroup(group, layout, admin.zone),
    }
    if commands or recorder.unfinished or wanted != {"zone": zone, "zonegroup": group}:
        recorder.begin()
        for noun, document in wanted.items():
            admin.change(noun, "set", document=document)
        admin.change(*object_stores.COMMIT)
    recorder.finish()
