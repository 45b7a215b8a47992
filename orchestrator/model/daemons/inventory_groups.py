"""Finds the inventory groups, such as `osds`, whose hosts may get new daemons.

Similar group names are accepted too, such as `ceph_osd`, `ceph-mons` or `cephOSDs`. They are
common in inventories that also list machines without Ceph, where `osds` alone would be unclear.
"""

import re
from collections.abc import Collection, Iterable

from orchestrator.model.facts import DaemonType, Host

GROUPS = {kind: kind.traits.group for kind in DaemonType}

*_ALL_BUT_LAST, _LAST = GROUPS.values()
LISTED = f"{', '.join(_ALL_BUT_LAST)} or {_LAST}"
"""The names of all inventory groups as text for messages, such as `mons, mgrs or osds`."""

_WORD = re.compile(r"[a-z]+")
_EXCLUDING_WORDS = frozenset({"no", "non", "not", "without", "client", "clients"})


def alias(kind: DaemonType, group: str) -> str:
    """Return the label for a group named by a ceph-ansible variable such as `mon_group_name`."""
    return f"{group} (ceph-ansible's {kind}_group_name)"


def group_names(hosts: Iterable[Host]) -> frozenset[str]:
    """Return the inventory groups to which at least one of the hosts belongs."""
    return frozenset(group for host in hosts for group in host.groups)


def similar_groups(kind: DaemonType, groups: Collection[str]) -> tuple[str, ...]:
    """Find groups with a name similar to the standard name, such as `ceph-osd` for `osds`.

    The result is empty if the inventory has a group with the standard name.
    """
    if GROUPS[kind] in groups:
        return ()
    type_by_alias = {alias(other, group): other for group in groups for other in DaemonType}
    by_name = [
        name for name in groups if name not in type_by_alias and _is_group_for(kind, name, groups)
    ]
    by_alias = [name for name in groups if type_by_alias.get(name) is kind]
    return tuple(sorted([*by_name, *by_alias]))


def allowed_groups(kind: DaemonType, groups: Collection[str]) -> tuple[str, ...]:
    """Return the inventory groups whose hosts may get new daemons of this type.

    An empty result means that the inventory does not restrict the hosts.
    """
    return (GROUPS[kind],) if GROUPS[kind] in groups else similar_groups(kind, groups)


def _is_group_for(kind: DaemonType, group: str, groups: Collection[str]) -> bool:
    """Return whether the words of a group's name say that it is meant for this daemon type."""
    name_parts = frozenset(_WORD.findall(group.lower()))
    if name_parts & _EXCLUDING_WORDS:
        return False
    if name_parts & {f"{kind}s", f"ceph{kind}", f"ceph{kind}s"}:
        return True
    return kind in name_parts and (
        kind is DaemonType.OSD or "ceph" in name_parts or _is_ceph_group(name_parts, groups)
    )


def _is_ceph_group(name_parts: Collection[str], groups: Collection[str]) -> bool:
    """Return whether an inventory group named only `mon` or `mgr` is meant for Ceph.

    Such a group could also be meant for monitoring. It counts as a Ceph group if the
    inventory also has a group for OSDs.
    """
    osds = GROUPS[DaemonType.OSD]
    return len(name_parts) == 1 and (osds in groups or bool(similar_groups(DaemonType.OSD, groups)))


def exclusion_message(host: Host, groups: Collection[str]) -> str:
    """Return a message if the host is outside all the given inventory groups.

    The result is empty if the host is in one of the groups, or if no groups are given.
    """
    if not groups or set(groups) & set(host.groups):
        return ""
    return f"it is not in the inventory's group {' or '.join(groups)}"
