"""What the mons remember of the last `orchestrator backup`."""

from collections.abc import Mapping
from typing import Any

from orchestrator.model.facts import Cluster


def made(cluster: Cluster) -> str:
    """Return the time of the last backup, or "" if there was none."""
    return str(_summary(cluster).get("made", ""))


def encrypted_osds(cluster: Cluster) -> frozenset[str]:
    """Return the uuids of the OSDs whose passphrases it has."""
    return frozenset(_summary(cluster).get("encryptedOsds", ()))


def _summary(cluster: Cluster) -> Mapping[str, Any]:
    return (cluster.intents or {}).get("backup/last", {})
