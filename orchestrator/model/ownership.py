"""The owner reference of an object. It makes Kubernetes delete the object with its CephCluster."""

from collections.abc import Mapping
from typing import Any


def reference(metadata: Mapping[str, Any]) -> dict[str, Any]:
    """The `ownerReferences` entry that points to the CephCluster with this `metadata`."""
    return {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "name": metadata["name"],
        "uid": metadata["uid"],
        "controller": True,
        "blockOwnerDeletion": True,
    }
