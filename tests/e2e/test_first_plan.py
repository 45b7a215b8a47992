"""The first plan on empty hosts shows the add-ons, and `validate` their clash.

Add-ons are services such as haproxy and Prometheus, which annotations ask for. A plan lists them
under `later`. Exit code 2 means that the input is invalid.
"""

import json
from ipaddress import ip_address

import pytest
import yaml

from tests import guides
from tests.e2e.production.admin import DEMO_MANIFESTS
from tests.e2e.site import temporary_lab
from tests.fakes.new_clusters import with_annotations
from tests.laws.cases import merge_patched

pytestmark = pytest.mark.long
SHAPE = ("--hosts", "1", "--disks", "1")
CHANGES_PENDING = 10
CLASH = "haproxy and RGWs share hosts, and both want port 80"


@pytest.fixture(scope="module")
def site():
    with temporary_lab("first-plan", *SHAPE) as site:
        yield site


def manifest(site, folder, port):
    """Write a cluster with add-ons, and a store whose gateway listens on `port` behind haproxy."""
    host_address = ip_address(site.ssh("ceph-1", "hostname -I").split()[0])
    small = {"spec": {"mon": {"count": 1}, "mgr": {"count": 1}}}
    cluster = merge_patched(DEMO_MANIFESTS["CephCluster"], small)
    store = guides.with_single_copies(DEMO_MANIFESTS["CephObjectStore"])
    store = merge_patched(store, {"spec": {"gateway": {"port": port, "instances": 1}}})
    documents = [
        with_annotations(cluster, prometheus_hosts="ceph-1", orch_backend="true"),
        with_annotations(store, virtual_address=str(host_address + 100)),
    ]
    (file := folder / "cluster.yaml").write_text(yaml.safe_dump_all(documents))
    return file


def test_a_clash_is_found_before_anything_is_built(site, tmp_path):
    file = manifest(site, tmp_path, port=80)
    validated, planned = (site.orchestrator(verb, manifest=file) for verb in ("validate", "plan"))
    assert (validated.code, CLASH in validated.err) == (2, True), validated.text
    blocked = next(line for line in planned.out.splitlines() if line.startswith("blocked: "))
    assert (planned.code, CLASH in blocked) == (CHANGES_PENDING, True), planned.text


def test_the_addons_are_listed(site, tmp_path):
    file = manifest(site, tmp_path, port=8080)
    assert site.orchestrator("validate", "--strict", manifest=file).code == 0
    plan = json.loads(site.orchestrator("plan", "-o", "json", manifest=file).out)
    assert {change["subject"] for change in plan["later"]} == {
        *(f"{program}.rgw.objects" for program in ("haproxy", "drain", "keepalived")),
        *("node-exporter", "prometheus", "alertmanager", "probe"),
        *("orch-backend", "mgr module ceph_orchestrator"),
    }
