"""Finds a working gateway of an RGW zone that accepts the realm's keys."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from ..s3.client import Client, S3Error
from . import master_zone, realm_keys

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..s3.signing import Keys
    from .periods import Period

_TRY_SECONDS = 10.0


def connect_to_zone(zone: Mapping[str, Any], keys: Keys, seconds: float) -> Client:
    """Return a client for a zone in the period. Raise S3Error if none of its endpoints works.

    The endpoints are probed in parallel, so an unreachable site costs only one timeout.
    """
    endpoints = [master_zone.parse_url(url) for url in zone["endpoints"]]
    with ThreadPoolExecutor(len(endpoints) or 1) as threads:
        probes = (Client(endpoint, keys, seconds) for endpoint in endpoints)
        problems = dict(zip(endpoints, threads.map(lambda probe: _problem(probe, zone), probes)))
    for endpoint, problem in problems.items():
        if not problem:
            return Client(endpoint, keys)
    details = ", ".join(f"{problem} at {endpoint.url}" for endpoint, problem in problems.items())
    raise S3Error(f"zone {zone['name']} {details or 'has no endpoint'}")


def check_new_endpoints(period: Period, zone: Mapping[str, Any], endpoints: Sequence[str]) -> None:
    """Raise S3Error if the zone is reachable at its current endpoints, but not at the new ones.

    `zone` is the zone's own configuration, with its system key. The current endpoints are in the
    period, and `endpoints` are the new ones.
    """
    zone_in_period = next((member for member in period.zones if member["id"] == zone["id"]), None)
    keys = realm_keys.parse(zone.get("system_key"))
    if not zone_in_period or not keys:
        return
    is_only_zone = period.zones == [zone_in_period]
    keeps_an_endpoint = bool({*endpoints} & {*zone_in_period["endpoints"]})
    if is_only_zone or keeps_an_endpoint:
        return
    try:
        working = connect_to_zone(zone_in_period, keys, _TRY_SECONDS).endpoint.url
    except S3Error:
        return  # it is unreachable already, so the change cannot make it worse
    try:
        connect_to_zone({**zone_in_period, "endpoints": endpoints}, keys, _TRY_SECONDS)
    except S3Error as error:
        raise S3Error(
            f"it keeps the endpoint {working}, because {error}. Correct spec.customEndpoints. If "
            "only other sites can reach the new endpoint, list the old one beside it for one run"
        ) from None


def _problem(gateway: Client, zone: Mapping[str, Any]) -> str:
    """Return what is wrong with the gateway, or "" if it serves `zone`.

    After a failover, a DNS name often leads to another site. So the gateway is asked for its zone.
    """
    try:
        # `bucket` sends a signed request. Here it goes to RGW's admin API, not to a bucket.
        served = json.loads(gateway.bucket("GET", "admin/config", {"type": "zone"}))
        return "" if served["id"] == zone["id"] else f"is replaced by zone {served['name']}"
    except S3Error as error:
        refused = error.status == HTTPStatus.FORBIDDEN
        return "refuses the keys of the realm" if refused else "does not answer"
    except (ValueError, KeyError, TypeError):
        return "has no RGW"
