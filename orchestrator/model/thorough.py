"""The CephCluster annotation that is the operator's equivalent of `--thorough`."""

from collections.abc import Mapping
from typing import Any

ANNOTATION = "ceph-orchestrator/thorough"


def is_thorough(cluster: Mapping[str, Any]) -> bool:
    """Return whether each pass must gather all facts, instead of reading some of them in turns."""
    return bool((cluster["metadata"].get("annotations") or {}).get(ANNOTATION) == "true")
