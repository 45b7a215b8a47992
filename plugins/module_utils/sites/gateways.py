"""Finds a gateway of a zone that answers to the keys of the realm."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.client import (
    Client,
    S3Error,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import master_zone

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.signing import Keys


def reach(zone: Mapping[str, Any], keys: Keys, seconds: float) -> Client:
    """Return a client for a zone of the period. Raise S3Error if no endpoint leads to it.

    All endpoints are asked at once, so a site that is off costs `seconds` only once.
    """
    endpoints = [master_zone.parse_url(url) for url in zone["endpoints"]]
    with ThreadPoolExecutor(len(endpoints) or 1) as threads:
        probes = (Client(endpoint, keys, seconds) for endpoint in endpoints)
        problems = dict(zip(endpoints, threads.map(lambda probe: _problem(probe, zone), probes)))
    for endpoint, problem in problems.items():
        if not problem:
            return Client(endpoint, keys)
    told = ", ".join(f"{problem} at {endpoint.url}" for endpoint, problem in problems.items())
    raise S3Error(f"zone {zone['name']} {told or 'has no endpoint'}")


def _problem(gateway: Client, zone: Mapping[str, Any]) -> str:
    """Ask the gateway for its zone: after a failover, a DNS name often leads to another site."""
    try:
        served = json.loads(gateway.bucket("GET", "admin/config", {"type": "zone"}))
        return "" if served["id"] == zone["id"] else f"is replaced by zone {served['name']}"
    except S3Error as error:
        refused = error.status == HTTPStatus.FORBIDDEN
        return "refuses the keys of the realm" if refused else "does not answer"
    except (ValueError, KeyError, TypeError):
        return "has no gateway of Ceph"
