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
