"""Replaces the example's cluster with one on the lab's static local volumes."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from lab.kubernetes import demo, volumes
from lab.kubernetes.cluster import Cluster
from orchestrator.stores.kubernetes.data_protection import FINALIZER
from tests.kubernetes.deletion import (
    CLEANUP_CONFIRMED,
    delete_cluster,
    is_cluster_gone,
    kubectl_apply,
    wait_until_cluster_gone,
)
from tests.kubernetes.site import Site, wait_until


def wait_for_finalizers(site: Site, *words: str) -> None:
    """Wait until all objects that `kubectl get WORDS` lists have our finalizer.

    With the finalizer, they outlast a deletion of their namespace.
    """

    def are_protected() -> bool:
        objects = site.get(*words)["items"]
        return {FINALIZER in raw["metadata"].get("finalizers", ()) for raw in objects} == {True}

    wait_until(are_protected, 90, f"each has the finalizer: {' '.join(words)}")


def destroy_cluster(site: Site) -> None:
    """Delete the CephCluster, if there is one, and confirm that its data may be destroyed."""
    if not is_cluster_gone(site):
        site.patch(CLEANUP_CONFIRMED)
        delete_cluster(site)
        wait_until_cluster_gone(site)


@contextmanager
def without_cluster(site: Site) -> Iterator[Cluster]:
    """Destroy the example's cluster if there is one, and make it again after the block."""
    if site.cluster is None:
        pytest.skip("it destroys the cluster, and needs the lab's volumes")
    had_cluster = not is_cluster_gone(site)
    destroy_cluster(site)
    yield site.cluster
    if had_cluster:
        demo.build(site.kubeconfig)
        site.restart_toolbox()


@contextmanager
def cluster_on_volumes(
    site: Site, lab_cluster: Cluster, wanted: dict[str, Any], storage_class: str = volumes.CLASS
) -> Iterator[None]:
    """Give three nodes a volume for a mon and one for an OSD, and apply the CephCluster.

    `lab_cluster` is the lab's Kubernetes cluster, and `wanted` is the CephCluster. After the block,
    the CephCluster, the PVCs and the volumes are removed.
    """
    try:
        for node in lab_cluster.nodes[:3]:
            volumes.add_folder(lab_cluster.lab, site.kubeconfig, node, "mon", storage_class)
            volumes.add_block(lab_cluster.lab, site.kubeconfig, node, "osd-0", storage_class)
        kubectl_apply(site, wanted)
        yield
    finally:
        destroy_cluster(site)
        site.kubectl("delete", "persistentvolumeclaims", "--all")
        volumes.remove_all(lab_cluster.lab, site.kubeconfig, lab_cluster.nodes)
