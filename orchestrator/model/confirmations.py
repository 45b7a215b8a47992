"""Reads the annotations with which a user overrides a safety check."""

import re
import uuid
from collections.abc import Iterator, Mapping

from orchestrator.model.names import Fsid

NEW_CLUSTER_DESPITE = "ceph-orchestrator/new-cluster-despite"
"""The CephCluster annotation that allows a new cluster on hosts that other clusters have used.

Its value lists the fsids of these other clusters.
"""

LOSE_NAMES = "ceph-orchestrator/lose-names"
"""The annotation that lists DNS names which a new certificate may drop.

It applies to an object store's certificate and to the dashboard's.
"""

FEWER_REPLICAS = "ceph-orchestrator/rebuild-with-fewer-replicas"
"""The annotation that lets `storage.migration` rebuild an OSD whose data has no other place."""


def allows_fewer_replicas(annotations: Mapping[str, str]) -> bool:
    return annotations.get(FEWER_REPLICAS) == "true"


def mistakes(annotations: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield the name of each wrong annotation, what is wrong, and the remedy."""
    if annotations.get(FEWER_REPLICAS, "false") not in {"true", "false"}:
        yield FEWER_REPLICAS, "must be true or false", 'write "true", with the quotes'


def droppable_certificate_names(annotations: Mapping[str, str]) -> frozenset[str]:
    return frozenset(value.lower() for value in _listed_values(annotations, LOSE_NAMES))


def tolerated_fsids(annotations: Mapping[str, str]) -> frozenset[Fsid]:
    """Return the fsids in the annotation `new-cluster-despite`.

    Data or daemons of these clusters on the hosts do not block the creation of a new cluster.
    """
    return frozenset(
        Fsid(str(uuid.UUID(value)))
        for value in _listed_values(annotations, NEW_CLUSTER_DESPITE)
        if _is_fsid(value)
    )


def invalid_fsids(annotations: Mapping[str, str]) -> Iterator[str]:
    """Yield the values in the annotation `new-cluster-despite` that are not valid fsids."""
    return (
        value for value in _listed_values(annotations, NEW_CLUSTER_DESPITE) if not _is_fsid(value)
    )


def _listed_values(annotations: Mapping[str, str], name: str) -> list[str]:
    return [value for value in re.split(r"[,\s]+", annotations.get(name, "")) if value]


def _is_fsid(value: str) -> bool:
    try:
        return str(uuid.UUID(value)) == value.lower()
    except ValueError:
        return False
