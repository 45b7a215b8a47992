"""`ceph orch`, the dashboard's pages that need it, and Rook's telemetry keys."""

import base64
import re
import subprocess
import urllib.request
from contextlib import contextmanager

import pytest

from lab.kubernetes import binaries, demo
from orchestrator import __version__
from tests import dashboard, guides
from tests.applications.buckets import claim_manifest
from tests.kubernetes.deletion import kubectl_apply
from tests.kubernetes.served import wait_until_ready
from tests.kubernetes.site import wait_until
from tests.kubernetes.test_buckets import apply_in_namespace, wait_bound
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

NO_PROXY = urllib.request.ProxyHandler({})
ANNOTATION = "ceph-orchestrator/orch-backend"
STORE, CLASS, *_ = guides.with_single_copies(guides.manifests_in_page("buckets.md"))


@pytest.fixture(scope="module")
def orch_site(ceph_site):
    """The cluster with the back end, the dashboard and a bucket."""
    site = ceph_site
    site.kubectl("annotate", "--overwrite", demo.NAME, f"{ANNOTATION}=true")
    site.patch({"dashboard": {"enabled": True, "ssl": False}})
    kubectl_apply(site, STORE, CLASS)
    apply_in_namespace(site, claim_manifest("photos", CLASS["metadata"]["name"], bucketName="cats"))
    wait_bound(site, "photos")
    wait_until_ready(site, demo.NAME)
    yield site
    site.kubectl("delete", "obc", "photos", "--namespace=default", timeout=300)
    site.kubectl("delete", "storageclass", CLASS["metadata"]["name"])
    site.kubectl("delete", "cephobjectstore", STORE["metadata"]["name"], timeout=300)
    site.kubectl("annotate", demo.NAME, f"{ANNOTATION}-")
    site.patch({"dashboard": {"enabled": False}})


def states(site, kind):
    return [daemon["status_desc"] for daemon in site.ceph("orch", "ps", f"--daemon-type={kind}")]


def test_it_lists_nodes_daemons_and_disks(orch_site, lab):
    wait_until(lambda: states(orch_site, "rgw") == ["running"], 60, "the RGW is listed")

    assert states(orch_site, "osd") == ["running"] * 6
    assert {host["hostname"] for host in orch_site.ceph("orch", "host", "ls")} == {*lab.nodes}
    assert orch_site.toolbox("ceph", "orch", "device", "ls").count("/dev/loop") == 6


def wait_for_metrics(site):
    def read_metrics():
        with forwarded(site, "rook-ceph-mgr", 9283) as url:
            return urllib.request.build_opener(NO_PROXY).open(f"{url}metrics").read().decode()

    eventually(read_metrics, 90, until=lambda text: "ceph_rgw_metadata{" in text, pause=5)


def test_the_mgr_still_serves_its_metrics(orch_site):
    wait_for_metrics(orch_site)


def test_the_service_follows_the_port_of_the_metrics_and_no_pod_is_replaced(orch_site):
    def mgr_pods():
        return orch_site.kubectl("get", "pods", "--selector=app=rook-ceph-mgr", "--output=name")

    def target():
        return orch_site.get("service/rook-ceph-mgr")["spec"]["ports"][0]["targetPort"]

    before = mgr_pods()
    try:
        orch_site.patch({"monitoring": {"port": 9284}})
        wait_until(lambda: target() == 9284, 300, "the Service has the new port")
        wait_for_metrics(orch_site)

        orch_site.patch({"monitoring": {"port": 6800}})  # the mgr's messenger has it
        wait_until(lambda: "uses port 6800" in str(orch_site.status()), 300, "the port is refused")
        wait_for_metrics(orch_site)
    finally:
        orch_site.patch({"monitoring": {"port": None}})
    wait_until(lambda: target() == 9283, 300, "the Service has the default port")
    wait_until_ready(orch_site, demo.NAME)
    assert mgr_pods() == before


@contextmanager
def forwarded(site, service, port):
    """Yield a local URL that leads to the Service."""
    kubectl = (binaries.path("kubectl"), "--kubeconfig", site.kubeconfig, "-n", site.namespace)
    command = (*kubectl, "port-forward", f"service/{service}", f":{port}")
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as forwarder:
        try:
            yield f"http://{re.findall(r'from ([0-9.:]+)', forwarder.stdout.readline())[0]}/"
        finally:
            forwarder.terminate()


def test_a_browser_shows_hosts_and_buckets(orch_site, tmp_path):
    stored = orch_site.get("secret", "rook-ceph-dashboard-password")["data"]["password"]
    pages = {"hosts": "node-2", "inventory": "/dev/loop", "services": "mon", "rgw/bucket": "cats"}
    with forwarded(orch_site, "rook-ceph-mgr-dashboard", 7000) as url:
        dashboard.expect_in_tables(url, base64.b64decode(stored).decode(), pages, tmp_path)


def test_the_telemetry_keys_name_this_product_and_nothing_is_sent(ceph_site):
    keys = eventually(lambda: ceph_site.ceph("config-key", "dump", "rook/"), 60, pause=3)

    assert keys["rook/version"] == f"ceph-orchestrator-{__version__}"
    assert (keys["rook/cluster/mon/count"], keys["rook/node/count/kubernetes-total"]) == ("3", "3")
    assert ceph_site.ceph("telemetry", "status")["enabled"] is False
