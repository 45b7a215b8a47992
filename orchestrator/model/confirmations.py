"""Reads the annotations with which a user overrides a safety check."""

import re
import uuid
from collections.abc import Iterator, Mapping

from orchestrator.model.names import Fsid

DESPITE = "ceph-orchestrator/new-cluster-despite"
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
    return frozenset(word.lower() for word in _annotation_words(annotations, LOSE_NAMES))


def tolerated_fsids(annotations: Mapping[str, str]) -> frozenset[Fsid]:
    """Return the fsids in the annotation `new-cluster-despite`.

    Data or daemons of these clusters on the hosts do not block the creation of a new cluster.
    """
    return frozenset(
        Fsid(str(uuid.UUID(word))) for word in _annotation_words(annotations) if _is_fsid(word)
    )


def invalid_fsids(annotations: Mapping[str, str]) -> Iterator[str]:
    """Yield the words in the annotation `new-cluster-despite` that are not valid fsids."""
    return (word for word in _annotation_words(annotations) if not _is_fsid(word))


def _annotation_words(annotations: Mapping[str, str], name: str = DESPITE) -> list[str]:
    return [word for word in re.split(r"[,\s]+", annotations.get(name, "")) if word]


def _is_fsid(word: str) -> bool:
    try:
        return str(uuid.UUID(word)) == word.lower()
    except ValueError:
        return False
