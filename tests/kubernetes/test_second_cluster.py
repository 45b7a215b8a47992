"""A new cluster with host networking replaces a deleted cluster. Then a node is added.

The tests run in order on one cluster.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). CONFIRMED is
the `cleanupPolicy` that allows destroying the data. `pods` returns the uid of each daemon's pod,
and `works` lists the Jobs and their pods.
"""

from typing import Any

import pytest

from lab import disks
from lab.kubernetes import cluster, demo, operator_image
from lab.kubernetes import pods as images
from lab.kubernetes.cluster import Cluster
from lab.settings import Options
from tests.kubernetes.deletion import ALL, CONFIRMED, apply, delete, manifest, pods, until_gone
from tests.kubernetes.site import Site, until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module")
def old(built: Site, lab: Cluster) -> dict[str, Any]:
    """Delete the existing cluster with its data, and return its spec, fsid and OSD count."""
    built.healthy()
    old_cluster = {
        "spec": built.get(demo.NAME)["spec"],
        "fsid": built.ceph("status")["fsid"],
        "osds": built.ceph("osd", "stat")["num_osds"],
    }
    built.patch(CONFIRMED)
    delete(built)
    until_gone(built)
    return old_cluster


def test_a_new_cluster_is_built_on_the_hosts_network(
    built: Site, lab: Cluster, old: dict[str, Any]
) -> None:
    spec = {**old["spec"], "network": {"provider": "host"}}
    apply(built, manifest(spec))
    built.healthy()
    built.renew_toolbox()
    assert built.ceph("status")["fsid"] != old["fsid"]
    addresses = {
        address["address"]
        for node in built.get("nodes")["items"]
        for address in node["status"]["addresses"]
        if address["type"] == "InternalIP"
    }
    mons = built.ceph("mon", "dump")["mons"]
    assert {mon["addr"].partition(":")[0] for mon in mons} <= addresses
    assert built.names("services", "app=rook-ceph-mon") == []
    daemons = built.get("pods", "--selector", ALL)["items"]
    assert {pod["spec"].get("hostNetwork") for pod in daemons} == {True}
    assert {pod["status"]["podIP"] for pod in daemons} <= addresses
    osds = built.ceph("osd", "stat")
    assert osds["num_up_osds"] == osds["num_osds"] == old["osds"]
    before = pods(built)
    passes = built.passes()
    built.kubectl("annotate", "cephcluster", "rook-ceph", "a-look=please")
    until(lambda: built.passes() > passes, 90, "another pass was made")
    assert pods(built) == before
    assert built.get("jobs")["items"] == []


def test_a_new_node_wakes_the_operator(built: Site, lab: Cluster, old: dict[str, Any]) -> None:
    """A new node must get OSDs without an edit, because the manifest already names its disks."""
    before = built.ceph("osd", "stat")["num_up_osds"]
    generation = built.get(demo.NAME)["metadata"]["generation"]
    cluster.up(lab, len(lab.nodes) + 1, lab.lab.options() or Options())
    images.load(lab.lab, lab.nodes, *operator_image.ensure())
    letters = disks.letters(lab.lab, lab.nodes[-1])
    expected_osds = before + len(letters)
    until(lambda: built.ceph("osd", "stat")["num_up_osds"] == expected_osds, 600, "its OSDs are up")
    built.healthy()
    assert built.get(demo.NAME)["metadata"]["generation"] == generation
    until(lambda: built.works() == [], 60, "the Jobs and their pods are gone")
