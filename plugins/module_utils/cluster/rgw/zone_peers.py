"""Finds the gateways in realms with several zones. An upgrade must not break their sync."""

from __future__ import annotations

import errno
from typing import TYPE_CHECKING, Any

from ...ceph import ceph_client
from ...common import managed_file, program
from . import object_stores

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping


def query(client: ceph_client.CephClient, versions: Any, seconds: float) -> dict[str, str] | None:  # noqa: ANN401 - JSON
    """Map the id of each gateway in a multi-zone realm to its zone.

    `radosgw-admin` is slow, so this check runs only near the end of an upgrade, while a gateway
    runs a version that no OSD runs. At other times, return None.
    """
    listed = versions if isinstance(versions, dict) else {}
    versions_only_on_gateways = set(listed.get("rgw") or ()) - set(listed.get("osd") or ())
    if not versions_only_on_gateways:
        return None

    def query_admin(*arguments: str) -> Any:  # noqa: ANN401 - JSON
        return object_stores.parse_json(program.run(["radosgw-admin", *arguments], seconds))

    try:
        realms = query_admin("realm", "list")["realms"]
        periods = [query_admin("period", "get", f"--rgw-realm={realm}") for realm in realms]
        return gateways_with_peers(periods, client.command("service dump", target="mgr"))
    except (managed_file.HostError, KeyError, TypeError, ValueError) as error:
        raise ceph_client.CephError(errno.EIO, f"the zones of the realms: {error}") from error


def gateways_with_peers(
    periods: Iterable[Mapping[str, Any]], service_dump: Mapping[str, Any]
) -> dict[str, str]:
    syncing_zone_ids: set[str] = set()
    for period in periods:
        groups = period["period_map"]["zonegroups"]
        zone_ids = [zone["id"] for group in groups for zone in group["zones"]]
        if len(zone_ids) > 1:
            syncing_zone_ids.update(zone_ids)
    daemons = service_dump["services"].get("rgw", {}).get("daemons", {}).values()
    gateways = (daemon["metadata"] for daemon in daemons if isinstance(daemon, dict))
    return {
        gateway["id"]: gateway["zone_name"]
        for gateway in gateways
        if gateway["zone_id"] in syncing_zone_ids
    }
