"""Writes the settings for shared pools into the JSON of an RGW zone and of its zone group.

If a zone is in use, we only add placement targets and storage classes. We never change the existing
ones, because Ceph does not move data to a new pool.

This module runs no commands.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Mapping

    Raw = Mapping[str, Any]


def in_zone(zone: Raw, layout: Raw, *, used: bool) -> dict[str, Any]:
    """Return the zone's JSON with the pools and placement targets from `layout`.

    Raise HostError if the zone is in use and the new pools would make its data unreachable.
    """
    pools = {field: place for field, place in (layout.get("pools") or {}).items() if field in zone}
    root = str(zone["domain_root"])
    if used and (pools or root.endswith(f":{zone['name']}.meta.root")):
        _refuse_move(root, pools.get("domain_root") or "pools of its own")
    placements = {placement["key"]: placement["val"] for placement in zone["placement_pools"]}
    for name, wanted in (layout.get("placements") or {}).items():
        placements[name] = _placement(placements.get(name, {}) if used else {}, wanted)
    listed = [{"key": name, "val": placements[name]} for name in sorted(placements)]
    return {**zone, **({} if used else pools), "placement_pools": listed}


def _placement(present: Raw, wanted: Raw) -> dict[str, Any]:
    pools = {field: wanted[field] for field in ("index_pool", "data_extra_pool")}
    classes = dict(present.get("storage_classes") or {})
    for field, place in pools.items():
        _refuse_move(present.get(field, place), place)
    for name, place in wanted["classes"].items():
        _refuse_move(classes.setdefault(name, {"data_pool": place}).get("data_pool"), place)
    # `zone set` would turn inline_data off if the document did not have it.
    return {**(present or {"inline_data": True}), **pools, "storage_classes": classes}


def _refuse_move(present: str, wanted: str) -> None:
    if present != wanted:
        raise HostError(
            f"it has data in {present}, and would not find it in {wanted}. Undo the change of "
            "spec.sharedPools"
        )


def in_group(group: Raw, layout: Raw, zone: str) -> dict[str, Any]:
    """Return the zone group's JSON with the placement targets from `layout` added.

    The default placement is taken from `layout` only if `zone` is the group's master zone.
    """
    targets = {target["name"]: target for target in group["placement_targets"]}
    for name, wanted in (layout.get("placements") or {}).items():
        target = targets.get(name) or {"name": name, "tags": [], "storage_classes": []}
        classes = sorted({*target["storage_classes"], *wanted["classes"]})
        targets[name] = {**target, "storage_classes": classes}
    is_master = any(
        member["name"] == zone and member["id"] == group["master_zone"] for member in group["zones"]
    )
    default = (is_master and layout.get("default")) or group["default_placement"]
    listed = [targets[name] for name in sorted(targets)]
    return {**group, "placement_targets": listed, "default_placement": default}
