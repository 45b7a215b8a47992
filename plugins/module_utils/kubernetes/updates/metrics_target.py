"""Reads the port of the mgrs' pods to which their Service for metrics leads.

This port does not come from the manifest, whose edit may wait or be refused. A plan sets it once
the active mgr serves there, and all other work on the mgrs keeps it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..pods import mgr as kubernetes_mgr
from . import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping


def last_written(service: Mapping[str, Any] | None) -> int:
    """Return the port that we, or Rook, last gave the Service. Without one it is the default."""
    written = (kubernetes_drift.last_applied(service) or service) if service else {}
    ports = (written.get("spec") or {}).get("ports") or [{}]
    target = ports[0].get("targetPort")
    return target if isinstance(target, int) else kubernetes_mgr.METRICS
