"""The probe exporter sees an RGW, an NFS server and MDSs fail, while no operator runs.

`ceph_site` is the example's healthy cluster.
"""

import json
from collections.abc import Iterator
from functools import partial

import pytest

from orchestrator.addons import alerts, probe
from tests.applications import use
from tests.integration.apiserver.monitoring import PROMETHEUS_RULE_CRD, SERVICE_MONITOR_CRD
from tests.kubernetes.site import Site, wait_until
from tests.kubernetes.test_resources import wait_until_all_ready
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

NFS = {
    "apiVersion": "ceph.rook.io/v1",
    "kind": "CephNFS",
    "metadata": {"name": "files"},
    "spec": {"server": {"active": 1}},
}
DAEMONS = ("mds.files-a", "mds.files-b", "nfs.files-a", "rgw.objects")
SERVERS = "app in (rook-ceph-mds,rook-ceph-nfs,rook-ceph-rgw)"
FETCH = "import sys, urllib.request as r; print(r.urlopen(sys.argv[1]).read().decode())"


@pytest.fixture
def monitored_site(ceph_site: Site) -> Iterator[Site]:
    """Yield the cluster with monitoring, a filesystem, an object store and an NFS server."""
    definitions = "\n".join(map(json.dumps, (SERVICE_MONITOR_CRD, PROMETHEUS_RULE_CRD)))
    ceph_site.kubectl("apply", "--filename", "-", stdin=definitions)
    ceph_site.kubectl("apply", "--filename", str(use.RESOURCES_FILE))
    wait_until_all_ready(ceph_site)
    ceph_site.kubectl("apply", "--filename", "-", stdin=json.dumps(NFS))
    ceph_site.patch({"monitoring": {"enabled": True}})
    yield ceph_site
    ceph_site.kubectl("scale", "deployment/rook-ceph-operator", "--replicas=1")
    ceph_site.patch({"monitoring": {"enabled": False}})
    wait_until(
        lambda: not ceph_site.names("deployments", "app=rook-ceph-probe"), 180, "the probe is gone"
    )
    ceph_site.kubectl("delete", "--filename", "-", stdin=definitions)
    eventually(lambda: len(ready_servers(ceph_site)) == len(DAEMONS), 300, pause=3)
    ceph_site.kubectl("delete", "cephnfs", "files", timeout=300)
    ceph_site.kubectl("delete", "--filename", str(use.RESOURCES_FILE), timeout=600)
    ceph_site.wait_until_healthy()


def ready_servers(site: Site) -> list[object]:
    deployments = site.get("deployments", "--selector", SERVERS)["items"]
    return [deployment for deployment in deployments if deployment["status"].get("readyReplicas")]


def scrape(site: Site, service: str) -> str:
    """Return the metrics of the one pod behind a Service, as Prometheus finds it, or ""."""
    slices = site.get("endpointslices", "--selector", f"kubernetes.io/service-name={service}")
    urls = [
        f"http://{endpoint['addresses'][0]}:{endpoint_slice['ports'][0]['port']}/metrics"
        for endpoint_slice in slices["items"]
        for endpoint in endpoint_slice["endpoints"] or ()
    ]
    fetch = ("bash", "-c", 'python3 -c "$0" "$1" || true', FETCH)
    return site.toolbox(*fetch, *urls) if len(urls) == 1 else ""


def probe_results(site: Site) -> dict[str, str]:
    """Return the probe's result for each daemon: "1" if it serves, otherwise "0"."""
    lines = scrape(site, "rook-ceph-probe").splitlines()
    samples = (line for line in lines if line and not line.startswith(probe.MON_ANSWERS))
    return dict(line.partition('daemon="')[2].split('"} ') for line in samples)


def mon_results(site: Site) -> list[str]:
    """Return the probe's result for each mon: "1" if it answers, otherwise "0"."""
    lines = scrape(site, "rook-ceph-probe").splitlines()
    return [line.split()[-1] for line in lines if line.startswith(probe.MON_ANSWERS)]


def test_probes_need_no_operator(monitored_site: Site) -> None:
    wait_for_probes = partial(eventually, partial(probe_results, monitored_site), 300, pause=3)
    wait_for_probes(until=lambda probes: probes == dict.fromkeys(DAEMONS, "1"))
    mons = monitored_site.names("deployments", "app=rook-ceph-mon")
    eventually(lambda: mon_results(monitored_site) == ["1"] * len(mons), 60, pause=3)
    assert f'{alerts.LAST_GOOD_PASS}{{name="rook-ceph"' in scrape(
        monitored_site, "rook-ceph-operator"
    )
    assert "ceph-orchestrator-alerts" in monitored_site.names(
        "prometheusrules.monitoring.coreos.com"
    )

    monitored_site.kubectl("scale", "deployment/rook-ceph-operator", "--replicas=0")
    wait_until(
        lambda: not monitored_site.names("pods", "app=rook-ceph-operator"),
        120,
        "the operator is gone",
    )
    monitored_site.kubectl("scale", "deployments", "--selector", SERVERS, "--replicas=0")

    wait_for_probes(until=lambda probes: probes == dict.fromkeys(DAEMONS, "0"))
