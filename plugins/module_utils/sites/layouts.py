"""Writes the settings for shared pools into the JSON of an RGW zone and of its zone group.

If a zone is in use, we only add placement targets and storage classes. We never change the existing
ones, because Ceph does not move data to a new pool.

This module runs no commands.

A `layout` is what `spec.sharedPools` asks for. Each location in it has the form `pool:namespace`.

- `pools`: the location for each metadata field of the zone, such as `domain_root`
- `placements`: for each placement target, its `index_pool`, its `data_extra_pool`, and in `classes`
  the location of each storage class
- `default`: the name of the default placement target
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Mapping

    Raw = Mapping[str, Any]


def apply_to_zone(zone: Raw, layout: Raw, *, used: bool) -> dict[str, Any]:
    """Return the zone's JSON with the pools and placement targets from `layout`.

    Raise HostError if the zone is in use (`used`) and the new pools would make its data
    unreachable.
    """
    pools = {field: pool for field, pool in (layout.get("pools") or {}).items() if field in zone}
    root = str(zone["domain_root"])
    has_shared_pools = root.endswith(f":{zone['name']}.meta.root")
    if used and (pools or has_shared_pools):
        _refuse_move(root, pools.get("domain_root") or "pools of its own")
    placements = {placement["key"]: placement["val"] for placement in zone["placement_pools"]}
    for name, wanted in (layout.get("placements") or {}).items():
        existing = placements.get(name, {}) if used else {}
        placements[name] = _placement(existing, wanted)
    placement_pools = [{"key": name, "val": placements[name]} for name in sorted(placements)]
    if used:
        return {**zone, "placement_pools": placement_pools}
    return {**zone, **pools, "placement_pools": placement_pools}


def _placement(existing: Raw, wanted: Raw) -> dict[str, Any]:
    pools = {field: wanted[field] for field in ("index_pool", "data_extra_pool")}
    classes = dict(existing.get("storage_classes") or {})
    for field, pool in pools.items():
        _refuse_move(existing.get(field, pool), pool)
    for name, pool in wanted["classes"].items():
        if name not in classes:
            classes[name] = {"data_pool": pool}
        _refuse_move(classes[name].get("data_pool"), pool)
    # `zone set` would turn inline_data off if the document did not have it.
    return {**(existing or {"inline_data": True}), **pools, "storage_classes": classes}


def _refuse_move(existing: str, wanted: str) -> None:
    if existing != wanted:
        raise HostError(
            f"it has data in {existing}, and would not find it in {wanted}. Undo the change of "
            "spec.sharedPools"
        )


def apply_to_zonegroup(group: Raw, layout: Raw, zone: str) -> dict[str, Any]:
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
    default = group["default_placement"]
    if is_master and layout.get("default"):
        default = layout["default"]
    placement_targets = [targets[name] for name in sorted(targets)]
    return {**group, "placement_targets": placement_targets, "default_placement": default}
