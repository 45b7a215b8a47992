"""Stores requests for work that takes several runs, such as an OSD removal.

Each request is a JSON object in the mons' config-key store, with a name of the form
"topic/name". Every workstation and the operator read the same store, so any of them can
continue the work. Stored keys, the facts and the module `ceph_intent` call them "intents".
"""

from __future__ import annotations

import json
import shlex
import time
from typing import TYPE_CHECKING, Any

from ..ceph import large_entries

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..ceph.ceph_client import CephClient

PREFIX = "ceph-orchestrator/intents/"


def put(client: CephClient, name: str, request: Mapping[str, Any]) -> None:
    large_entries.put(client, f"{PREFIX}{name}", request)


def remove(client: CephClient, name: str) -> None:
    large_entries.remove(client, f"{PREFIX}{name}")


def get(client: CephClient, name: str) -> Any:  # noqa: ANN401 - JSON
    """Return one stored request, even an expired or invalid one, or None if there is none."""
    return large_entries.get(client, f"{PREFIX}{name}")


def expiry_fields(days: int) -> dict[str, Any]:
    """Return the fields that make a stored request expire after `days`."""
    return {
        "written": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "expires": int(time.time()) + days * 24 * 3600,
    }


def expired_names(client: CephClient) -> list[str]:
    return [name for name, request in _parse_all(dump(client)).items() if _has_expired(request)]


def _has_expired(request: Mapping[str, Any]) -> bool:
    return isinstance(request.get("expires"), int) and request["expires"] < time.time()


def read_all(client: CephClient) -> dict[str, dict[str, Any]]:
    return parse(dump(client))


def maintenances(requests: Mapping[str, Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Return the requests of the hosts that are in maintenance."""
    return [request for request in requests.values() if request.get("goal") == "maintenance"]


def dump(client: CephClient) -> Any:  # noqa: ANN401 - JSON
    return client.command("config-key dump", key=PREFIX)


def parse(dumped: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    """Parse the stored requests in a config-key dump, and return them by name.

    Expired requests are left out. Raise ValueError if a value is not a JSON object.
    """
    return {
        name: request for name, request in _parse_all(dumped).items() if not _has_expired(request)
    }


def _parse_all(dumped: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    return {
        key[len(PREFIX) :]: _parse_one(key, text)
        for key, text in large_entries.join_parts(dumped).items()
        if key.startswith(PREFIX)
    }


def _parse_one(key: str, text: str) -> dict[str, Any]:
    try:
        return {**json.loads(text)}
    except (TypeError, ValueError):
        remedy = f"orchestrator dismiss {shlex.quote(key[len(PREFIX) :])}"
        raise ValueError(f"{key} is not a JSON object; remove it with `{remedy}`") from None
