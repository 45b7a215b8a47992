"""Three nodes with the operator, or the Kubernetes that KUBECONFIG names; one for all tests.

Each file leaves the example's cluster behind, healthy, as the next one expects it.
LAB_KUBERNETES_FOLDER names the folder of a lab to use, and to leave up:
`LAB_KUBERNETES_FOLDER=.lab pytest …`.
"""

import os
from collections.abc import Iterator

import pytest

from lab.kubernetes import cluster, demo
from lab.kubernetes.cluster import Cluster
from tests import lab_folders, sharing
from tests.contract.paths import ROOT
from tests.kubernetes.site import MANIFESTS_DIR, TOOLBOX, Site

FIRST = "test_birth.py"
"""This file runs first. It creates the cluster on empty nodes, and the other files reuse it."""


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items.sort(key=lambda item: item.path.name != FIRST)


@pytest.fixture(scope="session")
def site() -> Iterator[Site]:
    """A Kubernetes with the operator of this clone, but without a Ceph cluster."""
    kept_folder = os.environ.get("LAB_KUBERNETES_FOLDER", "")
    lab_cluster = cluster.Cluster(
        (ROOT / kept_folder).absolute() if kept_folder else lab_folders.folder_for("nodes")
    )
    given_kubeconfig = demo.given()
    if not (given_kubeconfig or kept_folder):
        cluster.down(lab_cluster)  # an interrupted run may have left half a lab
    try:
        prepared_site = Site(demo.prepare(lab_cluster), None if given_kubeconfig else lab_cluster)
        yield prepared_site
    finally:
        if given_kubeconfig:
            demo.remove(given_kubeconfig)
        elif not kept_folder:
            cluster.down(lab_cluster)


@pytest.fixture(scope="session")
def ceph_site(site: Site) -> Iterator[Site]:
    """The example's cluster, healthy, and a toolbox beside it."""
    demo.build(site.kubeconfig)
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    site.kubectl("rollout", "status", TOOLBOX, "--timeout=360s", timeout=400)
    with sharing.checked_after_each_file(
        "the cluster in Kubernetes", site.assert_healthy_and_converged
    ):
        yield site


@pytest.fixture(scope="session")
def lab(ceph_site: Site) -> Cluster:
    """The lab's nodes. Tests that need them are skipped if KUBECONFIG names another cluster."""
    if ceph_site.cluster is None:
        pytest.skip("the lab's nodes alone can be killed, added to and looked into")
    return ceph_site.cluster
