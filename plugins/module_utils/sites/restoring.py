"""Restores a realm, zone group or zone that somebody deleted with `radosgw-admin`.

Buckets and other sites refer to these by id, so recreating them under the same name is not enough.
The period survives such a deletion and still has the ids. Each function returns whether it found
what to restore.

`admin` runs `radosgw-admin` for the realm, zone group and zone that it names.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING

from . import periods, pulling

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .admin import Admin


def restore_realm(admin: Admin, groups: Sequence[str]) -> bool:
    """Restore the realm from its newest period. Return whether there was one.

    A period has only its realm's id, not the name. So the id is read from the realm's zone groups,
    whose names are in `groups`.
    """
    admin_without_realm = replace(admin, realm="")
    realm_ids: set[str | None] = set()
    for name in groups:
        group = admin_without_realm.for_zonegroup(name).query_or_none("zonegroup", "get") or {}
        realm_ids.add(group.get("realm_id"))
    committed_ids = (
        name for name in admin_without_realm.names("period") if not name.endswith(":staging")
    )
    stored_periods = (
        admin_without_realm.query_or_none("period", "get", f"--period={name}")
        for name in committed_ids
    )
    realm_periods = [
        period for period in stored_periods if period and period["realm_id"] in realm_ids
    ]
    if not realm_periods:
        return False
    period = max(realm_periods, key=lambda period: period["realm_epoch"])
    current = {"current_period": period["id"], "epoch": period["realm_epoch"]}
    document = {"id": period["realm_id"], "name": admin.realm, **current}
    # `install` stores both with their ids through `realm pull`.
    pulling.install(admin, document, json.dumps(period).encode())
    admin.log_change("realm", "pull", f"--period={period['id']}")
    return True


def restore_zonegroup(admin: Admin) -> bool:
    committed = periods.Period(admin.query("period", "get")).group(admin.zonegroup)
    if committed:
        admin.change("zonegroup", "set", document=committed)
    return bool(committed)


def restore_zone(admin: Admin) -> bool:
    """Restore the zone with its former id. Return whether the period has it.

    The zone gets Ceph's default pools and no keys. The caller must set both.
    """
    committed = periods.Period(admin.query("period", "get")).group(admin.zonegroup)
    member = periods.find_zone(committed, admin.zone)
    if member:
        # `zone delete` removed the zone from its group, and may have promoted another zone to
        # master. So restore the group first.
        admin.change("zonegroup", "set", document=committed)
        admin.change("zone", "create", f"--zone-id={member['id']}")
    return bool(member)
