"""Rook's example clusters, with only the changes that a lab needs."""

from pathlib import Path
from typing import Any

import yaml

from tests import guides
from tests.contract.paths import ROOKS, rooks_files_are_here

DISK = {"name": "/dev/disk/by-id/lab-disk-a"}


def read(name: str) -> list[dict[str, Any]]:
    """The objects of Ceph in one of Rook's files. The CephCluster is the first."""
    found = yaml.safe_load_all((ROOKS / name).read_text())
    return [one for one in found if one and one["apiVersion"] == "ceph.rook.io/v1"]


def for_lab(cluster: dict[str, Any], own_example: Path) -> dict[str, Any]:
    """Add what the cluster lacks from one of our examples: options for one small machine."""
    own = yaml.safe_load(own_example.read_text())["spec"]
    return {**cluster, "spec": {**own, **cluster["spec"]}}


def stretched(own_example: Path) -> list[dict[str, Any]]:
    """Rook's stretch cluster, and the pool `images` of the guide.

    Without Rook's files, the cluster is also that of the guide.
    """
    guide, images = guides.manifests("stretch.md")
    cluster, *pools = read("cluster-stretched.yaml") if rooks_files_are_here() else [guide]
    cluster["spec"]["storage"]["devices"] = [DISK]  # `useAllDevices` takes no loop device
    return [for_lab(cluster, own_example), *pools, images]
