"""The annotation of a CephCluster that does for the operator what `--thorough` does for a run."""

from collections.abc import Mapping
from typing import Any

ANNOTATION = "ceph-orchestrator/thorough"


def is_thorough(cluster: Mapping[str, Any]) -> bool:
    """Return whether fact gathering must read everything each time, and not a share per pass."""
    return bool((cluster["metadata"].get("annotations") or {}).get(ANNOTATION) == "true")
