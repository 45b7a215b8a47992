"""Keeps the ports of a Service until all its pods are new, because the new ones may fail."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import cluster as kubernetes_cluster
from .. import desired as kubernetes_desired

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    Object = Mapping[str, Any]

_ANNOTATION = f"{kubernetes_cluster.GROUP}/old-ports"


def keep(wanted: Object, existing: Object) -> dict[str, Any]:
    """Return the wanted Service with the ports that it has now, and an annotation that says so."""
    annotations = {**(wanted["metadata"].get("annotations") or {}), _ANNOTATION: "true"}
    return {
        **wanted,
        "metadata": {**wanted["metadata"], "annotations": annotations},
        "spec": {**wanted["spec"], "ports": existing["spec"].get("ports") or []},
    }


def drift(
    deployment: Object, references: Sequence[str], services: Mapping[str, Object]
) -> list[str]:
    """Report the Deployment's Services whose ports are still old, although the rollout has ended.

    `references` names the objects that belong to the Deployment, such as `Service/NAME`.
    """
    if not kubernetes_desired.is_rolled_out(deployment):
        return []
    messages = []
    for reference in references:
        kind, _slash, name = reference.partition("/")
        service = services.get(name) if kind == "Service" else None
        if service and _ANNOTATION in (service["metadata"].get("annotations") or {}):
            messages.append(f"the Service {name} has kept its ports during an edit")
    return messages
