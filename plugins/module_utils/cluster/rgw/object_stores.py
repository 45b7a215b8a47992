"""Creates the realm, zone group and zone of an object store. All three have the store's name.

The pools must exist first. Otherwise `radosgw-admin` would create them with its own settings.
Each command passes the realm, the zone group and the zone as options. Otherwise `radosgw-admin`
would use Ceph's defaults.
"""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ...common import program
from ...common.managed_file import HostError
from ...shared import redact

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

SECONDS = 120.0
RESTORE_GROUP = ("zonegroup", "set")
"""The command that recreates a deleted zone group. Its JSON input is `ExistingSites.committed`."""
COMMIT = ("period", "update", "--commit")
_KEY = re.compile(r"""("(?:access|secret)_key"\s*:\s*"|--access-key=)(?:(?<=")[^"]*|\S*)""")
"""Matches the access keys and secret keys in the output of `radosgw-admin`."""


@dataclass(frozen=True)
class ExistingSites:
    """The names of the RGW realms, zone groups and zones that exist in Ceph.

    `committed` is the JSON of the zone group that contains the store's zone in the realm's current
    period, or None. `orphans` has the word `zonegroup` or `zone` if the store's zone group or zone
    belongs to a deleted realm.
    """

    realms: frozenset[str] = frozenset()
    groups: frozenset[str] = frozenset()
    zones: frozenset[str] = frozenset()
    committed: Mapping[str, Any] | None = None
    orphans: frozenset[str] = frozenset()


def missing_pools(wanted: Mapping[str, Any], existing_pools: Collection[str]) -> list[str]:
    return [pool for pool in wanted["pools"] if pool not in existing_pools]


def commands(wanted: Mapping[str, Any], existing: ExistingSites) -> Iterator[tuple[str, ...]]:
    """List the `radosgw-admin` commands that create a missing realm, zone group or zone.

    `wanted` describes the store: its `name`, and whether its realm is Ceph's `default` realm.

    A zone or zone group that somebody deleted is recreated with its former id, taken from the
    period. The id matters: buckets refer to their zone group by id, and only the period's master
    zone may commit. The last command commits the period, if that is needed.
    """
    name = wanted["name"]
    committed = existing.committed
    default = ("--default",) if wanted["default"] else ()
    if committed:
        yield from _restore_commands(name, existing, committed, default)
        return
    if name not in existing.realms:
        yield ("realm", "create", *default)
    for noun, names in (("zonegroup", existing.groups), ("zone", existing.zones)):
        if name not in names:
            yield (noun, "create", "--master", *default)
        elif noun in existing.orphans:
            yield (noun, "modify")  # this joins the new realm
    yield COMMIT


def _restore_commands(
    name: str, existing: ExistingSites, group: Mapping[str, Any], default: Sequence[str]
) -> Iterator[tuple[str, ...]]:
    if name not in existing.groups:
        yield RESTORE_GROUP
    if name not in existing.zones:
        zone_id = {zone["name"]: zone["id"] for zone in group["zones"]}[name]
        master = ("--master",) if zone_id == group["master_zone"] else ()
        yield ("zone", "create", f"--zone-id={zone_id}", *master, *default)
        yield COMMIT


def observe(name: str) -> ExistingSites:
    """Read which realms, zone groups and zones exist, and the state of the store `name`."""
    realms = _names(name, "realm")
    groups = _names(name, "zonegroup")
    zones = _names(name, "zone")
    committed = _committed_group(name) if name in realms else None
    orphans = set()
    if not committed:
        for noun, names in (("zonegroup", groups), ("zone", zones)):
            if name in names and _is_orphan(name, noun, realms):
                orphans.add(noun)
    return ExistingSites(realms, groups, zones, committed, frozenset(orphans))


def _is_orphan(name: str, noun: str, realms: Collection[str]) -> bool:
    """Return whether the store's zone or zone group (`noun`) belongs to a deleted realm.

    If it belongs to another realm, or never had one, it is somebody else's.
    """
    realm_id = parse_json(run_admin(name, (noun, "get"), realm="")).get("realm_id")
    if not realm_id:
        return False
    return all(query_admin(realm, ("realm", "get"))["id"] != realm_id for realm in realms)


def _names(store: str, noun: str) -> frozenset[str]:
    """List the names of all objects of one type. `noun` is `realm`, `zonegroup` or `zone`."""
    try:
        return frozenset(
            str(name) for name in query_admin(store, (noun, "list")).get(f"{noun}s") or ()
        )
    except HostError as error:
        if f"failed to list {noun}s: (2) " in str(error):  # Ceph 16, while .rgw.root is empty
            return frozenset()
        raise


def _committed_group(name: str) -> Mapping[str, Any] | None:
    """Return the zone group that has the store's zone in the current period, or None."""
    period_map = query_admin(name, ("period", "get")).get("period_map") or {}
    groups: Sequence[Mapping[str, Any]] = period_map.get("zonegroups") or ()
    for group in groups:
        if any(zone["name"] == name for zone in group.get("zones") or ()):
            return group
    return None


def query_admin(name: str, arguments: Sequence[str]) -> Any:  # noqa: ANN401 - JSON
    return parse_json(run_admin(name, arguments))


def run_for_user(user: Mapping[str, Any], arguments: Sequence[str]) -> str:
    """Run `radosgw-admin` for the object store of an RGW user, and return the output.

    The user's fields `store`, `realm`, `zonegroup` and `zone` select the object store.
    """
    zone = user.get("zone") or user["store"]
    return run_admin(zone, arguments, user.get("realm"), user.get("zonegroup"))


def meta_pool(user: Mapping[str, Any]) -> str:
    """Return the name of the pool that must exist before RGW users or buckets are created.

    Normally this is `<store>.rgw.meta`. For a multisite zone it is `.rgw.root`, because we cannot
    predict the names of the zone's own pools. For an external store, return "".
    """
    if user.get("external"):
        return ""
    return ".rgw.root" if user.get("zone") else f"{user['store']}.rgw.meta"


def query_for_user(user: Mapping[str, Any], arguments: Sequence[str]) -> Any:  # noqa: ANN401 - JSON
    return parse_json(run_for_user(user, arguments))


def run_admin(
    store: str,
    arguments: Sequence[str],
    realm: str | None = None,
    zonegroup: str | None = None,
    seconds: float = SECONDS,
) -> str:
    """Run `radosgw-admin` for the given object store and return its output.

    The output may contain keys, so users must not see it. `realm` and `zonegroup` default to
    the store's name. Pass "" to use Ceph's default realm or zone group.
    """
    names = {"realm": realm, "zonegroup": zonegroup, "zone": store}
    selection_options = [
        f"--rgw-{part}={name or store}" for part, name in names.items() if name != ""
    ]
    try:
        return program.run(["radosgw-admin", *arguments, *selection_options], seconds)
    except HostError as error:
        if tuple(arguments) == ("realm", "rm") and "Unrecognized argument: 'rm'" in str(error):
            return run_admin(store, ("realm", "delete"), realm, zonegroup)  # its name in Ceph 16
        raise HostError(hide_keys(str(error))) from None


def hide_keys(text: str) -> str:
    """Hide the keys in a command of `radosgw-admin`, or in its output."""
    return _KEY.sub(rf"\g<1>{redact.HIDDEN}", text)


def parse_json(output: str) -> Any:  # noqa: ANN401 - JSON
    """Parse the JSON in `output`, and skip any messages before it."""
    starts = [index for index in (output.find("{"), output.find("[")) if index >= 0]
    return json.JSONDecoder().raw_decode(output, min(starts))[0] if starts else {}
