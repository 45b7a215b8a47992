"""Immutable models of Rook's CephCluster. All other code uses manifests in this form."""

from orchestrator.model.spec.cluster import API_VERSION, KIND, CephCluster, CephClusterSpec
from orchestrator.model.spec.storage import Device, Node, Selection, Storage

__all__ = [
    "API_VERSION",
    "KIND",
    "CephCluster",
    "CephClusterSpec",
    "Device",
    "Node",
    "Selection",
    "Storage",
]
