"""Lists the commands that create or update a subvolume group.

The functions are pure: they run no command.

`group` is the wanted group, and `existing` is what Ceph reports. `pinning` is the type of the pin,
and `pinned` its value. With `exact`, other pins and a quota that the manifest lacks are removed.
"""

from __future__ import annotations

import stat
from typing import TYPE_CHECKING, Any

from ..commands import Command

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

_PIN = "fs subvolumegroup pin"
_UNPINNED = {"export": "-1", "distributed": "0", "random": "0"}


def quota_bytes(existing: Mapping[str, Any] | None) -> int | None:
    """Return the quota of a subvolume group in bytes.

    0 means that there is no limit. None means that the group does not exist.
    """
    if existing is None:
        return None
    quota = existing.get("bytes_quota")
    return quota if isinstance(quota, int) else 0


def differences(group: Mapping[str, Any], existing: Mapping[str, Any]) -> Iterator[str]:
    """Describe how the existing subvolume group differs from the manifest.

    Pinning is not compared, because Ceph does not report it.
    """
    if group["size"] not in (0, quota_bytes(existing)):
        yield f"a quota of {group['size']} bytes instead of {quota_bytes(existing) or 'none'}"
    if changes_pool(group, existing):
        yield f"the pool {group['pool']} instead of {existing.get('data_pool')}"


def changes_pool(group: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Return whether an existing group must get another data pool."""
    return group["pool"] not in ("", existing.get("data_pool"))


def commands(group: Mapping[str, Any], existing: Mapping[str, Any] | None) -> Iterator[Command]:
    """List the commands that create or update the subvolume group, in order.

    Ceph may refuse a pin or a quota. Pins come first, because no client notices them.
    """
    group_id = {"vol_name": group["filesystem"], "group_name": group["name"]}
    pool = {"pool_layout": group["pool"]} if group["pool"] else {}
    if existing is None:
        size = {"size": group["size"]} if group["size"] else {}
        yield Command("fs subvolumegroup create", {**group_id, **size, **pool})
    yield Command(_PIN, {**group_id, "pin_type": group["pinning"], "pin_setting": group["pinned"]})
    if existing is None:
        return
    for pin_type, value in _UNPINNED.items():
        if group["exact"] and pin_type != group["pinning"]:
            yield Command(_PIN, {**group_id, "pin_type": pin_type, "pin_setting": value})
    if group["size"] != quota_bytes(existing) and (group["size"] or group["exact"]):
        limit = {"new_size": str(group["size"] or "infinite"), "no_shrink": bool(group["size"])}
        yield Command("fs subvolumegroup resize", {**group_id, **limit})
    if changes_pool(group, existing):
        # Only `create` sets the pool. It also sets owner and mode, to root and 755 by default.
        owner = {name: existing[name] for name in ("uid", "gid")}
        mode = f"{stat.S_IMODE(existing['mode']):o}"
        yield Command("fs subvolumegroup create", {**group_id, **pool, **owner, "mode": mode})
