"""Lists the commands that create or update a subvolume group.

The functions are pure: they run no command.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.commands import Command

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping


def quota_bytes(existing: Mapping[str, Any] | None) -> int | None:
    """Return the quota of a subvolume group in bytes.

    0 means that there is no limit. None means that the group does not exist.
    """
    if existing is None:
        return None
    most = existing.get("bytes_quota")
    return most if isinstance(most, int) else 0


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


def commands(
    group: Mapping[str, Any], current_quota: int | None, *, create: bool = True
) -> Iterator[Command]:
    """List the commands that create or update the subvolume group, in order.

    The argument `current_quota` is the current quota in bytes: 0 for no limit, None if the group
    does not exist.

    As in Rook, `fs subvolumegroup create` is sent even for an existing group. Ceph then only sets
    the group's attributes. Pass `create=False` to skip that command and keep the attributes.
    """
    place = {"vol_name": group["filesystem"], "group_name": group["name"]}
    size = {"size": group["size"]} if group["size"] else {}
    if current_quota is not None and group["size"] not in (0, current_quota):
        yield Command(
            "fs subvolumegroup resize",
            {**place, "new_size": str(group["size"]), "no_shrink": True},
        )
    pool = {"pool_layout": group["pool"]} if group["pool"] else {}
    if create:
        yield Command("fs subvolumegroup create", {**place, **size, **pool})
    pin = {"pin_type": group["pinning"], "pin_setting": group["pinned"]}
    yield Command("fs subvolumegroup pin", {**place, **pin})
