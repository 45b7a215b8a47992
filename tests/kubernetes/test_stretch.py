"""A stretch cluster on three nodes: each site is one node, with two OSDs.

The tests follow each other. They replace the example's cluster, and make it again in the end.
"""

from collections.abc import Iterator
from functools import partial

import pytest
import yaml

from lab.kubernetes import cluster, demo
from tests import guides
from tests.applications import witness
from tests.kubernetes.deletion import CONFIRMED, apply, delete, gone, manifest, until_gone
from tests.kubernetes.outage import lose_a_node, mons, node_of
from tests.kubernetes.served import until_ready
from tests.kubernetes.site import MANIFESTS, OPERATORS, Site, until

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

ZONE = "topology.kubernetes.io/zone"
POOL = "cephblockpool/images"
ONE_HOST_REPORTS = {"mon_osd_reporter_subtree_level": "osd"}


def destroy_cluster(site: Site) -> None:
    if not gone(site):
        site.patch(CONFIRMED)
        delete(site)
        site.kubectl("delete", POOL, "--ignore-not-found")
        until_gone(site)


@pytest.fixture(scope="module")
def zones(site: Site) -> Iterator[dict[str, str]]:
    """The zone of each node. The arbiter is with the operator, so that both stay up."""
    if site.cluster is None:
        pytest.skip("it destroys the cluster, and turns a node off")
    destroy_cluster(site)
    first = node_of(site, OPERATORS)
    nodes = sorted(site.cluster.nodes, key=lambda node: node != first)
    found = dict(zip(nodes, "abc", strict=True))
    for node, zone in found.items():
        site.kubectl("label", "node", node, f"{ZONE}={zone}", "--overwrite")

    guide, pool = guides.manifests("stretch.md")
    stretch = {**guide["spec"]["mon"]["stretchCluster"], "subFailureDomain": "osd"}
    spec = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]
    spec["mon"] = {"count": 3, "stretchCluster": stretch}
    spec.setdefault("cephConfig", {}).setdefault("mon", {}).update(ONE_HOST_REPORTS)
    apply(site, manifest(spec), pool)
    until_ready(site, demo.NAME, POOL)
    site.kubectl("apply", "--filename", str(MANIFESTS / "toolbox.yaml"))
    site.renew_toolbox()
    yield found

    destroy_cluster(site)
    site.kubectl("label", "nodes", "--all", f"{ZONE}-")
    demo.build(site.kubeconfig)
    site.renew_toolbox()


def test_mons_and_copies_are_in_their_zones(site: Site, zones: dict[str, str]) -> None:
    site.healthy()
    monmap = site.ceph("mon", "dump")
    assert {one["name"]: one["crush_location"][0]["val"] for one in monmap["mons"]} == {
        mon: zones[node] for mon, node in mons(site).items()
    }
    assert zones[mons(site)[monmap["tiebreaker_mon"]]] == "a"
    copies = site.ceph("osd", "map", "images", "any")["acting"]
    places = [site.ceph("osd", "find", str(osd))["crush_location"]["zone"] for osd in copies]
    assert sorted(places) == ["b", "b", "c", "c"]


def test_no_write_is_lost_while_a_site_is_off(site: Site, zones: dict[str, str]) -> None:
    def is_degraded() -> bool:
        return "DEGRADED_STRETCH_MODE" in site.ceph("health")["checks"]

    assert site.cluster is not None
    with witness.writing(partial(site.toolbox, "bash", "-c"), "images") as client:
        lost = lose_a_node(site)
        assert zones[lost] != "a"
        until(is_degraded, 120, "Ceph goes on with one site")
        client.wait_for_a_write()
        cluster.start(site.cluster, lost)
        until(lambda: not is_degraded(), 300, "both sites have all data")
    site.healthy()
