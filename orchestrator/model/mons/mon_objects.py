"""Rook's names for the Kubernetes objects that contain the addresses and keys of a cluster."""

from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.model.mons.endpoints import parse_address_vector
from orchestrator.shared import letters

NO_MON = "-1"
"""The value of `maxMonId` in Rook's mon ConfigMap before the mons first reach a quorum."""


def had_quorum(endpoints: Mapping[str, Any] | None) -> bool:
    """Return whether the mons in this ConfigMap ever had a quorum."""
    data = (endpoints or {}).get("data") or {}
    return str(data.get("maxMonId") or NO_MON) != NO_MON


def joined_mons(endpoints: Mapping[str, Any] | None) -> Iterator[tuple[str, str, int]]:
    """Yield the name, IP address and port of each mon in this ConfigMap that was ever in quorum.

    A new mon is listed before it starts. Until it has joined, its id is above `maxMonId`.
    """
    data = (endpoints or {}).get("data") or {}
    max_mon_id = data.get("maxMonId", "")
    highest = int(max_mon_id) if max_mon_id.isdecimal() else letters.NO_INDEX
    external = data.get("externalMons", "").split(",")
    for entry in data.get("data", "").split(","):
        name, _, endpoint = entry.strip().partition("=")
        if name in external or letters.index_of(name) <= highest:
            yield from ((name, ip, port) for _, ip, port in parse_address_vector(endpoint))
