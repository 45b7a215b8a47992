"""The parts of Kubernetes objects that both the operator and the modules read or write."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

_UNREACHABLE_TOLERATION = {
    "key": "node.kubernetes.io/unreachable",
    "operator": "Exists",
    "effect": "NoExecute",
    "tolerationSeconds": 5,
}


def add_fast_eviction(placement: dict[str, Any]) -> dict[str, Any]:
    """Return the placement with a toleration that evicts the pod from an unreachable node.

    The eviction happens after 5 seconds, and not after Kubernetes' five minutes. As in Rook, this
    is for pods that can run on any node. A placement that already has a toleration for unreachable
    nodes is returned unchanged.
    """
    tolerations = placement.get("tolerations") or []
    if any(toleration.get("key") == _UNREACHABLE_TOLERATION["key"] for toleration in tolerations):
        return placement
    return {**placement, "tolerations": [*tolerations, _UNREACHABLE_TOLERATION]}


def hostname(node: Mapping[str, Any], label: str) -> str:
    """Return the name that manifests and nodeSelectors use for this node."""
    labels = node["metadata"].get("labels") or {}
    return str(labels.get(label) or node["metadata"]["name"])


def internal_address(node: Mapping[str, Any]) -> str:
    """Return the node's InternalIP, or else its ExternalIP, as Rook does."""
    addresses = (node.get("status") or {}).get("addresses") or []
    # Reversed, so that the first address of each type wins.
    by_type = {entry["type"]: str(entry["address"]) for entry in reversed(addresses)}
    return by_type.get("InternalIP") or by_type.get("ExternalIP") or ""


def parse_mount_options(text: str) -> dict[str, str]:
    """Read mount options such as `a=b,c=d`. As in Rook, options without a value are left out."""
    options = (option.partition("=") for option in text.split(","))
    return {name.strip(): value.strip() for name, equals_sign, value in options if equals_sign}


def metrics_endpoint(
    namespace: str, port: str, interval: str | None, labels: Mapping[str, str]
) -> dict[str, Any]:
    """Return the endpoint of a ServiceMonitor. `labels` are those in `spec.labels.monitoring`."""
    added_labels = {"cluster": namespace}
    if manager := labels.get("rook.io/managedBy"):
        added_labels["managedBy"] = manager
    return {
        "port": port,
        "path": "/metrics",
        "interval": str(interval or "10s"),
        # Ceph's alerts and dashboards need Ceph's own labels and the label `cluster`.
        "honorLabels": True,
        "relabelings": [
            {"targetLabel": key, "replacement": value} for key, value in added_labels.items()
        ],
    }


def is_pod_ready(pod: Mapping[str, Any]) -> bool:
    """Return whether the pod has the condition Ready. A terminating pod may still have it."""
    conditions = (pod.get("status") or {}).get("conditions") or ()
    return any((entry["type"], entry["status"]) == ("Ready", "True") for entry in conditions)
