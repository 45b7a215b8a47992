"""A stretch cluster, in its own Kubernetes with five nodes.

The tests follow each other.
"""

from collections.abc import Iterator
from functools import partial

import pytest

from lab import hosts
from lab.kubernetes import cluster, demo, operator_image
from lab.settings import Options
from tests import rook_examples
from tests.applications import witness
from tests.contract.paths import ROOT
from tests.kubernetes import footprint
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.on_volumes import destroy_cluster
from tests.kubernetes.outage import mons_in_quorum, node_by_mon, node_of
from tests.kubernetes.served import wait_until_ready
from tests.kubernetes.site import MANIFESTS_DIR, OPERATOR_SELECTOR, TOOLBOX, Site, wait_until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

ZONE = "topology.kubernetes.io/zone"
# One letter for each node. The arbiter is in zone a; b and c are the two sites with data.
ZONES = "abbcc"
CONTROL_PLANE = "node-role.kubernetes.io/control-plane:NoSchedule"


@pytest.fixture(scope="module")
def five_node_site() -> Iterator[Site]:
    """Yield a new Kubernetes with five nodes and the operator."""
    if demo.given():
        pytest.skip("it turns nodes off")
    lab_cluster = cluster.Cluster(ROOT / ".lab-stretch")
    cluster.down(lab_cluster)
    try:
        cluster.up(lab_cluster, len(ZONES), Options(disks=1), *operator_image.ensure())
        yield Site(demo.prepare(lab_cluster), lab_cluster)
    finally:
        cluster.down(lab_cluster)


@pytest.fixture(scope="module")
def zone_by_node(five_node_site: Site) -> dict[str, str]:
    """Assign a zone to each node, create the stretch cluster, and return each node's zone.

    The arbiter is on the operator's node, so that both stay up.
    """
    assert five_node_site.cluster is not None
    arbiter = node_of(five_node_site, OPERATOR_SELECTOR)
    nodes = sorted(five_node_site.cluster.nodes, key=lambda node: node != arbiter)
    zone_of_node = dict(zip(nodes, ZONES, strict=True))
    for node, zone in zone_of_node.items():
        five_node_site.kubectl("label", "node", node, f"{ZONE}={zone}")

    ceph_cluster, *pools = rook_examples.stretch_manifests(demo.EXAMPLE)
    five_node_site.kubectl("taint", "node", arbiter, CONTROL_PLANE)
    ceph_cluster["metadata"]["name"] = demo.NAMESPACE
    kubectl_apply(five_node_site, ceph_cluster, *pools)
    wait_until_ready(
        five_node_site, demo.NAME, *(f"cephblockpool/{pool['metadata']['name']}" for pool in pools)
    )
    five_node_site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    five_node_site.kubectl("rollout", "status", TOOLBOX, "--timeout=360s", timeout=400)
    return zone_of_node


def test_mons_mgrs_and_copies_are_in_their_zones(
    five_node_site: Site, zone_by_node: dict[str, str]
) -> None:
    five_node_site.wait_until_healthy()
    monmap, node_of_mon = five_node_site.ceph("mon", "dump"), node_by_mon(five_node_site)
    zone_of_mon = {mon["name"]: mon["crush_location"][0]["val"] for mon in monmap["mons"]}
    assert zone_of_mon == {mon: zone_by_node[node] for mon, node in node_of_mon.items()}
    assert sorted(zone_of_mon.values()) == list(ZONES)
    assert zone_of_mon[monmap["tiebreaker_mon"]] == "a"
    assert sorted(zone_by_node[node_of(five_node_site, f"mgr={mgr}")] for mgr in "ab") == ["b", "c"]
    five_node_site.kubectl(
        "wait", "deployments", "--all", "--for=condition=Available", "--timeout=100s"
    )
    for pool in (".mgr", "images"):
        copies = five_node_site.ceph("osd", "map", pool, "any")["acting"]
        places = [
            five_node_site.ceph("osd", "find", str(osd))["crush_location"]["zone"] for osd in copies
        ]
        assert sorted(places) == ["b", "b", "c", "c"]


def test_no_write_is_lost_while_a_site_is_off(
    five_node_site: Site, zone_by_node: dict[str, str], record_property
) -> None:
    def is_degraded() -> bool:
        return "DEGRADED_STRETCH_MODE" in five_node_site.ceph("health")["checks"]

    assert five_node_site.cluster is not None
    before = node_by_mon(five_node_site)
    # The site with the toolbox stays up, because the client runs there.
    lost_zone = "c" if zone_by_node[node_of(five_node_site, "app=rook-ceph-tools")] == "b" else "b"
    lost_nodes = [node for node, zone in zone_by_node.items() if zone == lost_zone]
    with witness.verified_writes(partial(five_node_site.toolbox, "bash", "-c"), "images") as client:
        for node in lost_nodes:
            hosts.vanish(five_node_site.cluster.lab, node)
        wait_until(is_degraded, 120, "Ceph goes on with one site")
        client.wait_for_a_write()
        for node in lost_nodes:
            cluster.start(five_node_site.cluster, node)
        wait_until(lambda: not is_degraded(), 300, "both sites have all data")
    record_property("longest_pause", client.longest_pause)
    wait_until(
        lambda: five_node_site.ceph("health")["status"] == "HEALTH_OK", 300, "Ceph is healthy"
    )
    five_node_site.wait_until_healthy()
    assert node_by_mon(five_node_site) == before
    assert mons_in_quorum(five_node_site) == set(before)


def test_a_confirmed_deletion_reaches_the_tainted_node(
    five_node_site: Site, zone_by_node: dict[str, str]
) -> None:
    assert five_node_site.cluster is not None
    mon_store_files = partial(footprint.data_dir_digests, five_node_site.cluster, "mon-*")
    assert {place.partition(":")[0] for place in mon_store_files()} == set(zone_by_node)
    five_node_site.toolbox("rados", "purge", "images", "--yes-i-really-really-mean-it")
    five_node_site.patch({"cleanupPolicy": {"allowUninstallWithVolumes": True}})
    five_node_site.kubectl("annotate", "cephblockpools", "--all", "rook.io/force-deletion=true")
    five_node_site.kubectl("delete", "cephblockpools", "--all", "--timeout=600s", timeout=700)

    destroy_cluster(five_node_site)

    assert mon_store_files() == {}
