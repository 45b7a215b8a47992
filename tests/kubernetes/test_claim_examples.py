"""Clusters on local and on portable claims. The lab's local volumes stand for their storage.

They replace the example's cluster, and make it again in the end.
"""

import ssl
from collections.abc import Iterator
from urllib.request import HTTPSHandler, ProxyHandler, build_opener

import pytest

from lab.kubernetes import demo
from lab.kubernetes.cluster import Cluster
from tests import rook_examples
from tests.kubernetes.on_volumes import cluster_on_volumes, without_cluster
from tests.kubernetes.site import Site
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

ZONE = "topology.kubernetes.io/zone"


@pytest.fixture(scope="module")
def zoned_nodes(site: Site) -> Iterator[Cluster]:
    """Put each node into its own zone, because the Jobs of portable OSDs spread over zones."""
    with without_cluster(site) as made:
        for node in made.nodes:
            site.kubectl("label", "node", node, f"{ZONE}=zone-{node}", "--overwrite")
        yield made
        site.kubectl("label", "nodes", "--all", f"{ZONE}-")


def dashboard_page(site: Site) -> str:
    """Return the dashboard's start page, or the error if the Service has no active mgr."""
    service = site.get("service/rook-ceph-mgr-dashboard")["spec"]
    url = f"https://{service['clusterIP']}:{service['ports'][0]['port']}"
    self_signed = ssl.create_default_context()
    self_signed.check_hostname, self_signed.verify_mode = False, ssl.CERT_NONE
    web = build_opener(ProxyHandler({}), HTTPSHandler(context=self_signed))
    try:
        with web.open(url, timeout=20) as answer:
            return str(answer.read())
    except OSError as error:
        return str(error)


@pytest.mark.parametrize("name", ["local-claims", "portable-claims"])
def test_it_gets_healthy_and_serves_its_dashboard(
    site: Site, zoned_nodes: Cluster, name: str
) -> None:
    example = rook_examples.clusters_by_shape()[name]
    storage_class = example["spec"]["mon"]["volumeClaimTemplate"]["spec"]["storageClassName"]
    manifest = rook_examples.completed_for_lab(example, demo.EXAMPLE)

    with cluster_on_volumes(site, zoned_nodes, manifest, storage_class):
        site.wait_until_healthy()

        assert [claim["status"]["phase"] for claim in site.get("pvc")["items"]] == ["Bound"] * 6
        osds = eventually(
            lambda: site.get("deployments", "--selector", "app=rook-ceph-osd")["items"],
            until=lambda found: (
                [deployment["status"].get("readyReplicas") for deployment in found] == [1] * 3
            ),
            pause=2,
        )
        used_claims = sorted(
            deployment["metadata"]["labels"]["ceph.rook.io/pvc"] for deployment in osds
        )
        assert used_claims == site.names("pvc", "ceph.rook.io/DeviceSet=set1")
        eventually(lambda: dashboard_page(site), until=lambda page: "<html" in page, pause=2)
