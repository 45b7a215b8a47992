"""Records in the mons' config-key store which object stores use each RGW zone.

The entry for a store has the kind `ZONE_STORE` and the value `REALM/ZONEGROUP/ZONE-ID`. ID is the
id of the pool `.rgw.root` (`site_entries.root`), so the entry is invalid once that pool is deleted.

While a zone is still needed, its last object store cannot be removed.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..cluster import managed_resources
from ..cluster.rgw import gateway_options, object_users
from ..common.failure import Failure, collect_failure
from ..shared.stored import RGW_ROOT_POOL, ZONE_STORE
from . import removal
from .admin import Admin
from .records import ZONE, SiteEntries

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..ceph.ceph_client import CephClient


def save_links_and_check_removals(
    client: CephClient, parameters: Mapping[str, Any], *, check: bool
) -> list[Failure]:
    """Record in the config-key store which RGW zone each object store uses.

    Also check the object stores that the caller wants to remove. Return a failure for each
    one that is still needed. The Ansible module `ceph_object_store` calls this function for
    object stores that refer to a CephObjectZone.

    The entries and secret options of the stores in the parameter `forgotten` are deleted. That
    includes the entry `SENT_TO_MASTER`, which says when we last sent a change of the store's users
    to the master zone. `check` is Ansible's check mode.
    """
    failures: list[Failure] = []
    deleted_stores = () if check else parameters["forgotten"]
    for name in deleted_stores:
        with collect_failure(f"object store {name}", failures):
            gateway_options.forget(client, name)
            for kind in (ZONE_STORE, object_users.SENT_TO_MASTER):
                managed_resources.delete_record(client, kind, name)
    wanted = [store for store in parameters["stores"] if store["zone"]]
    removed = [store for store in parameters["removed"] if store["zone"]]
    pools = removal.read_pools(client) if wanted or removed else {}
    if RGW_ROOT_POOL not in pools:
        return failures
    site_entries = SiteEntries(client, pools[RGW_ROOT_POOL]["id"], check)
    for store in wanted:
        with collect_failure(f"object store {store['name']}", failures):
            if site_entries.text(ZONE, store["zone"]):  # we manage the zone
                record = managed_resources.OwnerMark(
                    client, ZONE_STORE, store["name"], site_entries.root, check=check
                )
                record.write("/".join(store[part] for part in ("realm", "zonegroup", "zone")))
    leaving = {store["name"] for store in removed}
    for store in removed:
        with collect_failure(f"object store {store['name']}", failures):
            if set(site_entries.stores_of(store["zone"])) <= leaving:  # no store of the zone stays
                _refuse_if_needed(store, pools)
    return failures


def _refuse_if_needed(store: Mapping[str, Any], pools: Mapping[str, Any]) -> None:
    """Raise HostError if the last object store of a zone is still needed.

    Its gateways are needed if the zone is the master of other zones. They are also needed if the
    zone has the only copy of some buckets, because users must be able to empty these buckets.
    """
    admin = Admin(store["realm"], store["zonegroup"], store["zone"])
    removal.refuse_if_needed(admin, pools, buckets=True)
