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
from tests.kubernetes.deletion import apply
from tests.kubernetes.on_volumes import destroy_cluster
from tests.kubernetes.outage import in_quorum, mons, node_of
from tests.kubernetes.served import until_ready
from tests.kubernetes.site import MANIFESTS, OPERATORS, TOOLBOX, Site, until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

ZONE = "topology.kubernetes.io/zone"
ZONES = "abbcc"
CONTROL_PLANE = "node-role.kubernetes.io/control-plane:NoSchedule"


@pytest.fixture(scope="module")
def five() -> Iterator[Site]:
    if demo.given():
        pytest.skip("it turns nodes off")
    made = cluster.Cluster(ROOT / ".lab-stretch")
    cluster.down(made)
    try:
        cluster.up(made, len(ZONES), Options(disks=1), *operator_image.ensure())
        yield Site(demo.prepare(made), made)
    finally:
        cluster.down(made)


@pytest.fixture(scope="module")
def zones(five: Site) -> dict[str, str]:
    """Assign a zone to each node, and return the zones.

    The arbiter is on the operator's node, so that both stay up.
    """
    assert five.cluster is not None
    arbiter = node_of(five, OPERATORS)
    nodes = sorted(five.cluster.nodes, key=lambda node: node != arbiter)
    found = dict(zip(nodes, ZONES, strict=True))
    for node, zone in found.items():
        five.kubectl("label", "node", node, f"{ZONE}={zone}")

    wanted, *pools = rook_examples.stretched(demo.EXAMPLE)
    five.kubectl("taint", "node", arbiter, CONTROL_PLANE)
    wanted["metadata"]["name"] = demo.NAMESPACE
    apply(five, wanted, *pools)
    until_ready(five, demo.NAME, *(f"cephblockpool/{one['metadata']['name']}" for one in pools))
    five.kubectl("apply", "--filename", str(MANIFESTS / "toolbox.yaml"))
    five.kubectl("rollout", "status", TOOLBOX, "--timeout=360s", timeout=400)
    return found


def test_mons_mgrs_and_copies_are_in_their_zones(five: Site, zones: dict[str, str]) -> None:
    five.healthy()
    monmap, placed = five.ceph("mon", "dump"), mons(five)
    located = {one["name"]: one["crush_location"][0]["val"] for one in monmap["mons"]}
    assert located == {mon: zones[node] for mon, node in placed.items()}
    assert sorted(located.values()) == list(ZONES)
    assert located[monmap["tiebreaker_mon"]] == "a"
    assert sorted(zones[node_of(five, f"mgr={mgr}")] for mgr in "ab") == ["b", "c"]
    five.kubectl("wait", "deployments", "--all", "--for=condition=Available", "--timeout=100s")
    for pool in (".mgr", "images"):
        copies = five.ceph("osd", "map", pool, "any")["acting"]
        places = [five.ceph("osd", "find", str(osd))["crush_location"]["zone"] for osd in copies]
        assert sorted(places) == ["b", "b", "c", "c"]


def test_no_write_is_lost_while_a_site_is_off(
    five: Site, zones: dict[str, str], record_property
) -> None:
    def is_degraded() -> bool:
        return "DEGRADED_STRETCH_MODE" in five.ceph("health")["checks"]

    assert five.cluster is not None
    before = mons(five)
    off = "c" if zones[node_of(five, "app=rook-ceph-tools")] == "b" else "b"
    lost = [node for node, zone in zones.items() if zone == off]
    with witness.writing(partial(five.toolbox, "bash", "-c"), "images") as client:
        for node in lost:
            hosts.vanish(five.cluster.lab, node)
        until(is_degraded, 120, "Ceph goes on with one site")
        client.wait_for_a_write()
        for node in lost:
            cluster.start(five.cluster, node)
        until(lambda: not is_degraded(), 300, "both sites have all data")
    record_property("longest_pause", client.longest_pause)
    until(lambda: five.ceph("health")["status"] == "HEALTH_OK", 300, "Ceph is healthy")
    five.healthy()
    assert mons(five) == before
    assert in_quorum(five) == set(before)


def test_a_confirmed_deletion_reaches_the_tainted_node(five: Site, zones: dict[str, str]) -> None:
    assert five.cluster is not None
    stores = partial(footprint.folders, five.cluster, "mon-*")
    assert {place.partition(":")[0] for place in stores()} == set(zones)
    five.toolbox("rados", "purge", "images", "--yes-i-really-really-mean-it")
    five.patch({"cleanupPolicy": {"allowUninstallWithVolumes": True}})
    five.kubectl("annotate", "cephblockpools", "--all", "rook.io/force-deletion=true")
    five.kubectl("delete", "cephblockpools", "--all", "--timeout=600s", timeout=700)

    destroy_cluster(five)

    assert stores() == {}
