"""Builds owner references, so that Kubernetes deletes an object once its CephCluster is gone."""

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
