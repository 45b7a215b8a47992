"""Rook's names for the Kubernetes objects that contain the addresses and keys of a cluster."""

from collections.abc import Mapping
from typing import Any

SECRET = "rook-ceph-mon"  # noqa: S105 - the name of an object
ENDPOINTS = "rook-ceph-mon-endpoints"
CREDENTIALS = "rook-ceph-operator-creds"
"""The Secret with the Ceph user and key for an external cluster.

Only older imports of an external cluster use this Secret.
"""

NO_MON = "-1"
"""The value of `maxMonId` in Rook's mon ConfigMap before the mons first reach a quorum."""


def had_quorum(endpoints: Mapping[str, Any] | None) -> bool:
    """Return whether the mons in this ConfigMap ever had a quorum."""
    data = (endpoints or {}).get("data") or {}
    return str(data.get("maxMonId") or NO_MON) != NO_MON
