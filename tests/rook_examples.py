"""Rook's example clusters, with only the changes that a lab needs."""

from pathlib import Path
from typing import Any

import yaml

from tests import guides
from tests.contract.paths import ROOKS, rooks_files_are_here

DISK = {"name": "/dev/disk/by-id/lab-disk-a"}


def read(name: str) -> list[dict[str, Any]]:
    """Return the Ceph objects in one of Rook's example files. The CephCluster comes first."""
    found = yaml.safe_load_all((ROOKS / name).read_text())
    return [one for one in found if one and one["apiVersion"] == "ceph.rook.io/v1"]


def for_lab(cluster: dict[str, Any], own_example: Path) -> dict[str, Any]:
    """Return the cluster with its missing spec fields taken from one of our own examples.

    These fields are the options that a cluster on one small machine needs.
    """
    own = yaml.safe_load(own_example.read_text())["spec"]
    return {**cluster, "spec": {**own, **cluster["spec"]}}


def stretched(own_example: Path) -> list[dict[str, Any]]:
    """Return Rook's stretch cluster, and the pool `images` from the stretch guide.

    If Rook's files are missing, the cluster also comes from the guide.
    """
    guide, images = guides.manifests("stretch.md")
    cluster, *pools = read("cluster-stretched.yaml") if rooks_files_are_here() else [guide]
    cluster["spec"]["storage"]["devices"] = [DISK]  # `useAllDevices` takes no loop device
    return [for_lab(cluster, own_example), *pools, images]
