"""Restores a realm, zone group or zone that somebody deleted with `radosgw-admin`.

Buckets and other sites refer to these by id, so recreating them under the same name is not enough.
The period survives such a deletion and still has the ids. Each function returns whether it found
what to restore.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING

from . import periods, pulling

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .admin import Admin


def realm(admin: Admin, groups: Sequence[str]) -> bool:
    """Restore the realm from its newest period. Return whether there was one.

    A period has only its realm's id, not the name. So the id is read from the zone `groups`.
    """
    cluster = replace(admin, realm="")
    ids = {(cluster.at(name).find("zonegroup", "get") or {}).get("realm_id") for name in groups}
    committed = (name for name in cluster.names("period") if not name.endswith(":staging"))
    stored = (cluster.find("period", "get", f"--period={name}") for name in committed)
    realm_periods = [period for period in stored if period and period["realm_id"] in ids]
    if not realm_periods:
        return False
    period = max(realm_periods, key=lambda period: period["realm_epoch"])
    current = {"current_period": period["id"], "epoch": period["realm_epoch"]}
    document = {"id": period["realm_id"], "name": admin.realm, **current}
    pulling.install(admin, document, json.dumps(period).encode())
    admin.note("realm", "pull", f"--period={period['id']}")
    return True


def group(admin: Admin) -> bool:
    committed = periods.Period(admin.query("period", "get")).group(admin.zonegroup)
    if committed:
        admin.change("zonegroup", "set", document=committed)
    return bool(committed)


def zone(admin: Admin) -> bool:
    """Restore the zone with its former id. Return whether the period has it.

    The zone gets Ceph's default pools and no keys. The caller must set both.
    """
    committed = periods.Period(admin.query("period", "get")).group(admin.zonegroup)
    member = periods.member(committed, admin.zone)
    if member:
        # `zone delete` removed the zone from its group, and may have promoted another zone to
        # master. So restore the group first.
        admin.change("zonegroup", "set", document=committed)
        admin.change("zone", "create", f"--zone-id={member['id']}")
    return bool(member)
