"""Rook's names for the Kubernetes objects that contain the addresses and keys of a cluster."""

from collections.abc import Mapping
from typing import Any

NO_MON = "-1"
"""The value of `maxMonId` in Rook's mon ConfigMap before the mons first reach a quorum."""


def had_quorum(endpoints: Mapping[str, Any] | None) -> bool:
    """Return whether the mons in this ConfigMap ever had a quorum."""
    data = (endpoints or {}).get("data") or {}
    return str(data.get("maxMonId") or NO_MON) != NO_MON
