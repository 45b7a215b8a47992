"""A new cluster with host networking replaces a deleted cluster. Then a node is added.

The tests run in order on one cluster.

`ceph_site` is the example's healthy cluster.
"""

from typing import Any

import pytest

from lab import disks
from lab.kubernetes import cluster, demo, operator_image
from lab.kubernetes import pods as images
from lab.kubernetes.cluster import Cluster
from lab.settings import Options
from tests.kubernetes.deletion import (
    ALL_PODS_SELECTOR,
    CLEANUP_CONFIRMED,
    cluster_manifest,
    delete_cluster,
    kubectl_apply,
    pod_uids,
    wait_until_cluster_gone,
)
from tests.kubernetes.site import Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module")
def deleted_cluster(ceph_site: Site, lab: Cluster) -> dict[str, Any]:
    """Delete the existing cluster with its data, and return its spec, fsid and OSD count."""
    ceph_site.wait_until_healthy()
    old_cluster = {
        "spec": ceph_site.get(demo.NAME)["spec"],
        "fsid": ceph_site.ceph("status")["fsid"],
        "osds": ceph_site.ceph("osd", "stat")["num_osds"],
    }
    ceph_site.patch(CLEANUP_CONFIRMED)
    delete_cluster(ceph_site)
    wait_until_cluster_gone(ceph_site)
    return old_cluster


def test_a_new_cluster_is_built_on_the_hosts_network(
    ceph_site: Site, lab: Cluster, deleted_cluster: dict[str, Any]
) -> None:
    spec = {**deleted_cluster["spec"], "network": {"provider": "host"}}
    kubectl_apply(ceph_site, cluster_manifest(spec))
    ceph_site.wait_until_healthy()
    ceph_site.restart_toolbox()
    assert ceph_site.ceph("status")["fsid"] != deleted_cluster["fsid"]
    addresses = {
        address["address"]
        for node in ceph_site.get("nodes")["items"]
        for address in node["status"]["addresses"]
        if address["type"] == "InternalIP"
    }
    mons = ceph_site.ceph("mon", "dump")["mons"]
    assert {mon["addr"].partition(":")[0] for mon in mons} <= addresses
    assert ceph_site.names("services", "app=rook-ceph-mon") == []
    daemons = ceph_site.get("pods", "--selector", ALL_PODS_SELECTOR)["items"]
    assert {pod["spec"].get("hostNetwork") for pod in daemons} == {True}
    assert {pod["status"]["podIP"] for pod in daemons} <= addresses
    osds = ceph_site.ceph("osd", "stat")
    assert osds["num_up_osds"] == osds["num_osds"] == deleted_cluster["osds"]
    before = pod_uids(ceph_site)
    passes = ceph_site.count_passes()
    ceph_site.kubectl("annotate", "cephcluster", "rook-ceph", "a-look=please")
    wait_until(lambda: ceph_site.count_passes() > passes, 90, "another pass was made")
    assert pod_uids(ceph_site) == before
    assert ceph_site.get("jobs")["items"] == []


def test_a_new_node_wakes_the_operator(
    ceph_site: Site, lab: Cluster, deleted_cluster: dict[str, Any]
) -> None:
    """A new node must get OSDs without an edit, because the manifest already names its disks."""
    before = ceph_site.ceph("osd", "stat")["num_up_osds"]
    generation = ceph_site.get(demo.NAME)["metadata"]["generation"]
    cluster.up(lab, len(lab.nodes) + 1, lab.lab.options() or Options())
    images.load(lab.lab, lab.nodes, *operator_image.ensure())
    letters = disks.letters(lab.lab, lab.nodes[-1])
    expected_osds = before + len(letters)
    wait_until(
        lambda: ceph_site.ceph("osd", "stat")["num_up_osds"] == expected_osds,
        600,
        "its OSDs are up",
    )
    ceph_site.wait_until_healthy()
    assert ceph_site.get(demo.NAME)["metadata"]["generation"] == generation
    wait_until(
        lambda: ceph_site.jobs_and_their_pods() == [], 60, "the Jobs and their pods are gone"
    )
