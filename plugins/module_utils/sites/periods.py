"""Reads an RGW period: the zone groups and zones on which all sites of a realm have agreed.

This module runs no commands.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    Raw = Mapping[str, Any]


def find_zone(group: Raw | None, zone: str) -> Raw | None:
    """Return the entry of a zone in a zone group."""
    entries = (group or {}).get("zones") or ()
    return next((entry for entry in entries if entry["name"] == zone), None)


def is_master(group: Raw) -> bool:
    """Return whether the zone group is the master zone group.

    Older releases of Ceph print this flag as a string.
    """
    return str(group.get("is_master")).lower() == "true"


@dataclass(frozen=True)
class Period:
    """The output of `radosgw-admin period get`."""

    raw: Raw

    @property
    def groups(self) -> list[Raw]:
        return list((self.raw.get("period_map") or {}).get("zonegroups") or ())

    @property
    def zones(self) -> list[Raw]:
        return [zone for group in self.groups for zone in group.get("zones") or ()]

    @property
    def master(self) -> Raw:
        """The master zone, which holds the realm's users and its list of buckets.

        Empty if the realm has no master zone.
        """
        return next((zone for zone in self.zones if zone["id"] == self.raw.get("master_zone")), {})

    def group(self, name: str) -> Raw:
        return next((group for group in self.groups if group["name"] == name), {})

    def is_master(self, zone: str) -> bool:
        return self.master.get("name") == zone

    def peers(self, group: str, zone: str) -> list[Raw]:
        """Return the other zones of a zone group. They have copies of the zone's objects."""
        return [peer for peer in self.group(group).get("zones") or () if peer["name"] != zone]

    def followers(self, zone: str) -> list[str]:
        """Return the names of the other zones that have `zone` as their master.

        `zone` can be the master of its zone group, or of the whole realm.
        """
        group = next((candidate for candidate in self.groups if find_zone(candidate, zone)), {})
        entry = find_zone(group, zone) or {}
        is_group_master = entry.get("id", "") == group.get("master_zone")
        if self.is_master(zone):
            zones = self.zones
        elif is_group_master:
            zones = group["zones"]
        else:
            zones = []
        return [str(other["name"]) for other in zones if other["name"] != zone]
