"""Removes a filesystem with its pools. A filesystem that still has subvolumes is not removed."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared.wording import pluralize
from ..commands import Command
from ..pool import pool_removal

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ...ceph.ceph_client import CephClient

_INTERNAL_GROUPS = ("_nogroup", "_index", "_legacy", "_deleting")
"""Internal folders of the mgr module `volumes`. They are not subvolume groups."""
_NO_GROUP = ""
_MAX_NAMES_SHOWN = 5
_CONFIRMATION = {"yes_i_really_mean_it": True}


def describe_contents(client: CephClient, name: str) -> str:
    """List the subvolumes of a filesystem with their groups. Return "" if there are none."""
    volume_arguments: dict[str, Any] = {"target": "mgr", "vol_name": name}
    listed = (
        str(group["name"]) for group in client.command("fs subvolumegroup ls", **volume_arguments)
    )
    groups = [group for group in listed if group not in _INTERNAL_GROUPS]
    by_group = {_NO_GROUP: client.command("fs subvolume ls", **volume_arguments)}
    for group in groups:
        by_group[group] = client.command("fs subvolume ls", **volume_arguments, group_name=group)
    return ", ".join(
        _describe_subvolumes(group, subvolumes)
        for group, subvolumes in by_group.items()
        if subvolumes
    )


def _describe_subvolumes(group: str, subvolumes: Collection[Mapping[str, Any]]) -> str:
    names = [str(subvolume["name"]) for subvolume in subvolumes]
    ellipsis = ["…"] if len(names) > _MAX_NAMES_SHOWN else []
    place = f"in group {group}" if group else "outside of groups"
    listing = " ".join([*names[:_MAX_NAMES_SHOWN], *ellipsis])
    return f"{pluralize(len(names), 'subvolume')} {place} ({listing})"


def commands(
    name: str,
    existing_filesystems: Collection[str],
    pools_to_remove: Collection[str],
    existing_pools: Mapping[str, Mapping[str, Any]],
) -> Iterator[Command]:
    """List the commands that remove a filesystem and then its pools."""
    if name in existing_filesystems:
        yield Command("fs fail", {"fs_name": name, **_CONFIRMATION})
        yield Command("fs rm", {"fs_name": name, **_CONFIRMATION})
    rules_in_use = {
        str(pool["rule"]) for other, pool in existing_pools.items() if other not in pools_to_remove
    }
    for pool in pools_to_remove:
        yield from pool_removal.commands(pool, existing_pools.get(pool), rules_in_use)
