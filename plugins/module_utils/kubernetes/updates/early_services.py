"""Marks a Service whose labels or annotations are written before the edit reaches its Deployment.

If the Deployment is then refused and the edit is undone, nothing else shows that the Service is
ahead. The mark is the config hash for which the Service was written.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from . import drift as kubernetes_drift

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    Object = Mapping[str, Any]

_ANNOTATION = f"{kubernetes_cluster.GROUP}/written-for"


def is_early(wanted: dict[str, Any], live: Object, deployment: Object | None, record: str) -> bool:
    """Return whether the Service changes for a config hash that its Deployment lacks."""
    deployed = kubernetes_cluster.record(deployment)
    return deployed not in ("", record) and bool(kubernetes_drift.paths_to_update(live, wanted))


def mark(wanted: Object, record: str) -> dict[str, Any]:
    annotations = {**(wanted["metadata"].get("annotations") or {}), _ANNOTATION: record}
    return {**wanted, "metadata": {**wanted["metadata"], "annotations": annotations}}


def drift(
    deployment: Object, references: Sequence[str], services: Mapping[str, Object]
) -> list[str]:
    """Report the Deployment's Services that were written for another config hash than its own.

    `references` names the objects that belong to the Deployment, such as `Service/NAME`.
    """
    record = kubernetes_cluster.record(deployment)
    messages = []
    for kind, __, name in (reference.partition("/") for reference in references):
        service = services.get(name) if kind == "Service" else None
        annotations = (service["metadata"].get("annotations") or {}) if service else {}
        if annotations.get(_ANNOTATION, record) != record:
            messages.append(f"the Service {name} has an edit that its Deployment lacks")
    return messages
