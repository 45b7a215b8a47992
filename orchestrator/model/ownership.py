"""Builds the owner reference that makes Kubernetes delete an object with its CephCluster."""

from collections.abc import Mapping
from typing import Any


def reference(metadata: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `ownerReferences` entry that points to the CephCluster with this `metadata`."""
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "name": metadata["name"],
        "uid": metadata["uid"],
        "controller": True,
        "blockOwnerDeletion": True,
    }
