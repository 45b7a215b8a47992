"""Reports how far an RGW zone has synced the changes of the other zones.

`radosgw-admin sync status` hangs for minutes if a zone is down. So it runs only if every other zone
has answered a quick probe.
"""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from . import gateways, periods, sync_status

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..s3.client import Client
    from ..s3.signing import Keys
    from .admin import Admin

    Raw = Mapping[str, Any]

_PROBE_SECONDS = 2.0


def describe(admin: Admin, period: periods.Period, keys: Keys) -> list[dict[str, Any]]:
    """Return the data sync status for each peer, and the metadata sync status for the master.

    If a zone is unreachable, return only the unreachable zones.
    """
    peers = period.peers(admin.zonegroup, admin.zone)
    # Archive and cloud zones only receive data, so they are not sources.
    # Each source is a pair: the zone, and whether it sends metadata rather than data.
    sources = [(peer, False) for peer in peers if peer.get("tier_type", "") in ("", "rgw")]
    if period.master and not period.is_master(admin.zone):
        sources.append((period.master, True))
    if not sources:
        return []
    zones = {zone["name"]: zone for zone, __ in sources}
    zones[admin.zone] = periods.find_zone(period.group(admin.zonegroup), admin.zone) or {}
    with ThreadPoolExecutor(len(zones)) as threads:
        answers = dict(zip(zones, threads.map(lambda zone: _probe(zone, keys), zones.values())))
    local_gateway = answers.pop(admin.zone)
    unreachable = []
    for name, answer in answers.items():
        if isinstance(answer, str):  # an error message instead of a client
            copied_until = (
                "" if isinstance(local_gateway, str) else _last_change(local_gateway, zones[name])
            )
            unreachable.append(
                {
                    "zone": name,
                    "state": "unreachable",
                    "error": answer,
                    "copied_until": copied_until,
                }
            )
    if unreachable:
        return unreachable
    return _read_sync_status(admin, [(zone["name"], is_metadata) for zone, is_metadata in sources])


def _probe(zone: Raw, keys: Keys) -> Client | str:
    """Return a client for the zone, or an error message if the zone is unreachable."""
    try:
        return replace(gateways.connect_to_zone(zone, keys, _PROBE_SECONDS), seconds=_PROBE_SECONDS)
    except HostError as error:
        return str(error)


def _last_change(local_gateway: Client, source: Raw) -> str:
    """Ask our gateway for the time of the last change that it got from a zone, or return ""."""
    query = {"type": "data", "status": "", "source-zone": source["id"]}
    try:
        shards = json.loads(local_gateway.bucket("GET", "admin/log", query))["markers"]
        newest = max(str(shard["val"]["timestamp"]) for shard in shards)
    except (HostError, KeyError, TypeError, ValueError):
        return ""
    # Without any change, the timestamp is no date of this century.
    return f"{newest.partition('.')[0]}Z" if newest.startswith("2") else ""


def _read_sync_status(admin: Admin, sources: list[tuple[str, bool]]) -> list[dict[str, Any]]:
    try:
        metadata_status, data_status_by_zone = sync_status.parse(admin.run("sync", "status"))
    except HostError:
        metadata_status, data_status_by_zone = {}, {}
    reports: list[dict[str, Any]] = []
    for zone, is_metadata in sources:
        status = metadata_status if is_metadata else data_status_by_zone.get(zone, {})
        reports.append({"zone": zone, "metadata": is_metadata, **status})
    return reports
