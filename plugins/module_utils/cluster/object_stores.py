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

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    program,
    redact,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

SECONDS = 120.0
_KEY = re.compile(r"""("(?:access|secret)_key"\s*:\s*")[^"]*""")
"""Matches the access keys and secret keys in the output of `radosgw-admin`."""


@dataclass(frozen=True)
class Found:
    """The names of the RGW realms, zone groups and zones that exist in Ceph.

    `period` lists the zones in the realm's current period (its committed configuration).
    """

    realms: frozenset[str] = frozenset()
    groups: frozenset[str] = frozenset()
    zones: frozenset[str] = frozenset()
    period: frozenset[str] = frozenset()


def missing_pools(wanted: Mapping[str, Any], existing_pools: Collection[str]) -> list[str]:
    return [pool for pool in wanted["pools"] if pool not in existing_pools]


def commands(wanted: Mapping[str, Any], existing: Found) -> Iterator[tuple[str, ...]]:
    """List the `radosgw-admin` commands that create a missing realm, zone group or zone.

    The last command commits the period, if that is needed.
    """
    name = wanted["name"]
    default = ("--default",) if wanted["default"] else ()
    new = False
    for noun, master, there in (
        ("realm", (), existing.realms),
        ("zonegroup", ("--master",), existing.groups),
        ("zone", ("--master",), existing.zones),
    ):
        if name not in there:
            new = True
            yield (noun, "create", *master, *default)
    if new or name not in existing.period:
        yield ("period", "update", "--commit")


def observe(name: str) -> Found:
    realms, groups, zones = (_names(name, noun) for noun in ("realm", "zonegroup", "zone"))
    complete = name in realms and name in groups and name in zones
    return Found(realms, groups, zones, _zones_in_period(name) if complete else frozenset())


def _names(store: str, noun: str) -> frozenset[str]:
    try:
        return frozenset(
            str(name) for name in query_admin(store, (noun, "list")).get(f"{noun}s") or ()
        )
    except HostError as error:
        if f"failed to list {noun}s: (2) " in str(error):  # Ceph 16, while .rgw.root is empty
            return frozenset()
        raise


def _zones_in_period(name: str) -> frozenset[str]:
    groups = (query_admin(name, ("period", "get")).get("period_map") or {}).get("zonegroups") or ()
    return frozenset(str(zone["name"]) for group in groups for zone in group.get("zones") or ())


def query_admin(name: str, words: Sequence[str]) -> Any:  # noqa: ANN401 - JSON
    return parse_json(run_admin(name, words))


def run_for_user(user: Mapping[str, Any], arguments: Sequence[str]) -> str:
    """Run `radosgw-admin` for the object store of an RGW user, and return the output.

    The user's fields `store`, `realm`, `zonegroup` and `zone` select the object store.
    """
    zone = user.get("zone") or user["store"]
    return run_admin(zone, arguments, user.get("realm"), user.get("zonegroup"))


def meta_pool(user: Mapping[str, Any]) -> str:
    """Return the name of the pool that must exist before RGW users or buckets are created.

    Normally this is `<store>.rgw.meta`. For a multisite zone it is `.rgw.root`, because we cannot
    predict the names of the zone's own pools.
    """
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
    of_store = [f"--rgw-{part}={name or store}" for part, name in names.items() if name != ""]
    try:
        return program.run(["radosgw-admin", *arguments, *of_store], seconds)
    except HostError as error:
        if tuple(arguments) == ("realm", "rm") and "Unrecognized argument: 'rm'" in str(error):
            return run_admin(store, ("realm", "delete"), realm, zonegroup)  # its name in Ceph 16
        raise HostError(_KEY.sub(rf"\g<1>{redact.HIDDEN}", str(error))) from None


def parse_json(output: str) -> Any:  # noqa: ANN401 - JSON
    """Parse the JSON in `output`, and skip any messages before it."""
    starts = [at for at in (output.find("{"), output.find("[")) if at >= 0]
    return json.JSONDecoder().raw_decode(output, min(starts))[0] if starts else {}
