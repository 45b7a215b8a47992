"""Replaces the example's cluster with one on the lab's static local volumes."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from lab.kubernetes import demo, volumes
from lab.kubernetes.cluster import Cluster
from orchestrator.stores.kubernetes.data_protection import FINALIZER
from tests.kubernetes.deletion import CONFIRMED, apply, delete, gone, until_gone
from tests.kubernetes.site import Site, until


def until_protected(site: Site, *words: str) -> None:
    """Wait until all objects that `kubectl get WORDS` lists have our finalizer.

    With the finalizer, they outlast a deletion of their namespace.
    """

    def are_protected() -> bool:
        objects = site.get(*words)["items"]
        return {FINALIZER in raw["metadata"].get("finalizers", ()) for raw in objects} == {True}

    until(are_protected, 90, f"each has the finalizer: {' '.join(words)}")


def destroy_cluster(site: Site) -> None:
    """Delete the CephCluster, if there is one, and confirm that its data may be destroyed."""
    if not gone(site):
        site.patch(CONFIRMED)
        delete(site)
        until_gone(site)


@contextmanager
def without_cluster(site: Site) -> Iterator[Cluster]:
    """Destroy the example's cluster if there is one, and make it again after the block."""
    if site.cluster is None:
        pytest.skip("it destroys the cluster, and needs the lab's volumes")
    had_cluster = not gone(site)
    destroy_cluster(site)
    yield site.cluster
    if had_cluster:
        demo.build(site.kubeconfig)
        site.renew_toolbox()


@contextmanager
def cluster_on_volumes(
    site: Site, made: Cluster, wanted: dict[str, Any], storage_class: str = volumes.CLASS
) -> Iterator[None]:
    """Give three nodes a volume for a mon and one for an OSD, and apply the CephCluster.

    `made` is the lab's Kubernetes cluster, and `wanted` is the CephCluster. After the block, the
    CephCluster, the PVCs and the volumes are removed.
    """
    try:
        for node in made.nodes[:3]:
            volumes.add_folder(made.lab, site.kubeconfig, node, "mon", storage_class)
            volumes.add_block(made.lab, site.kubeconfig, node, "osd-0", storage_class)
        apply(site, wanted)
        yield
    finally:
        destroy_cluster(site)
        site.kubectl("delete", "persistentvolumeclaims", "--all")
        volumes.remove_all(made.lab, site.kubeconfig, made.nodes)
