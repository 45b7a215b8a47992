"""The operator connects to an external cluster and shows its health, but never changes it.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `site.runner()` is the fake
Ansible runner of the cluster: its `machines` are the simulated hosts and Ceph, and `machines.runs`
lists the playbooks that ran. Its `answer` is what the external cluster reports.
`site.runners.prepare` is called with each new cluster's runner. An event is a tuple of type, reason
and message.
"""

from typing import Any

from orchestrator.stores.kubernetes.connection import CONFIG_MAP, SECRET, SERVICE, Kind
from orchestrator.stores.kubernetes.external_metrics import ENDPOINTS
from tests.fakes.operators import ScriptedRunner
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

FSID = "4775d533-ceb4-44b1-bd6d-0ebf5e7f5f33"
CEPH_ANSWER = {
    "fsid": FSID,
    "quorum_names": ["a"],
    "mons": [{"name": "a", "rank": 0, "addrs": ["[v2:10.9.0.1:3300]"]}],
    "status": {"health": {"status": "HEALTH_WARN", "checks": {}}},
    "versions": {"mon": {"ceph version 19.2.1 (abc) squid (stable)": 1}},
}


def create_imported_objects(site: Site) -> None:
    """Create the objects that Rook's import script creates."""
    secret: dict[str, Any] = {"stringData": {"fsid": FSID, "ceph-username": "client.healthchecker"}}
    bodies: tuple[tuple[Kind, str, dict[str, Any]], ...] = (
        (SECRET, "rook-ceph-mon", secret),
        (CONFIG_MAP, "rook-ceph-mon-endpoints", {"data": {"data": "a=10.9.0.1:3300"}}),
        (SECRET, "mine", {}),
    )
    for kind, name, more in bodies:
        meta = {"name": name, "namespace": site.namespace}
        body = {"apiVersion": kind.api_version, "kind": kind.name, "metadata": meta, **more}
        site.connection.create(kind, body)


def make_ceph_answer(runner: ScriptedRunner) -> None:
    """Make the simulated external cluster report `CEPH_ANSWER`."""
    runner.answer = CEPH_ANSWER


def test_it_is_connected_and_looked_at_and_nothing_is_deployed(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    with site.running_operator():
        site.apply(external={"enable": True})
        eventually(lambda: site.status().get("phase") == "Connected")

        status = site.status()
        assert status["state"] == "Connected"
        assert status["message"] == "Cluster connected successfully"
        assert status["ceph"]["health"] == "HEALTH_WARN"
        assert status["ceph"]["fsid"] == FSID
        assert status["version"]["version"] == "19.2.1-0"
        assert status["observedGeneration"] == 1
        assert site.condition("Connected")["reason"] == "ClusterConnected"
        assert site.condition("Connecting") == {}
        assert site.runner().machines.runs == []


MONITORED = {"enabled": True, "externalMgrEndpoints": [{"ip": "10.9.0.1"}], "interval": "20s"}


def mgr_service_endpoints(site: Site) -> tuple[Any, Any]:
    """Return the ports of the external mgr's Service and the addresses of its Endpoints."""
    service = site.connection.get(SERVICE, site.namespace, "rook-ceph-mgr-external")
    endpoints = site.connection.get(ENDPOINTS, site.namespace, "rook-ceph-mgr-external")
    ports = [(port["name"], port["port"]) for port in service["spec"]["ports"]] if service else None
    subsets = (endpoints or {}).get("subsets") or ()
    return ports, [address["ip"] for part in subsets for address in part["addresses"]]


def reconcile_and_wait(site: Site) -> None:
    """Start a reconcile by changing a label, and wait until it has converged."""
    before = site.count_passes("converged")
    site.label("c1", again=str(before))
    eventually(lambda: site.count_passes("converged") > before)


def test_prometheus_finds_the_active_mgr(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    with site.running_operator():
        site.apply(external={"enable": True}, monitoring=MONITORED)
        eventually(lambda: site.count_passes("converged"))
        port = ("http-external-metrics", 9283)
        assert mgr_service_endpoints(site) == ([port], ["10.9.0.1"])
        service = site.connection.get(SERVICE, site.namespace, "rook-ceph-mgr-external") or {}
        assert service["metadata"]["labels"]["app"] == "rook-ceph-mgr"
        assert service["metadata"]["ownerReferences"][0]["uid"] == site.get()["metadata"]["uid"]
        assert "selector" not in service["spec"]
        assert site.condition("Connected")["status"] == "True"
        (warning,) = (event for event in site.events() if event[0] == "Warning")
        assert warning[1] == "ServiceMonitorsNotServed"

        mgr = {"available": True, "active": "b", "address": "10.9.0.2"}
        site.runner().answer = {**CEPH_ANSWER, "mgr": mgr}
        reconcile_and_wait(site)
        assert mgr_service_endpoints(site) == ([port], ["10.9.0.2"])
        version = service["metadata"]["resourceVersion"]
        again = site.connection.get(SERVICE, site.namespace, "rook-ceph-mgr-external") or {}
        assert again["metadata"]["resourceVersion"] == version

        site.apply(monitoring={"enabled": False})
        eventually(lambda: mgr_service_endpoints(site) == (None, []))


def test_the_service_of_somebody_else_is_not_taken_away(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    meta = {"name": "rook-ceph-mgr-external", "namespace": site.namespace}
    body = {"apiVersion": "v1", "kind": "Service", "metadata": meta}
    site.connection.create(SERVICE, {**body, "spec": {"ports": [{"name": "x", "port": 1}]}})
    with site.running_operator():
        site.apply(external={"enable": True})
        eventually(lambda: site.count_passes("converged"))
        assert mgr_service_endpoints(site) == ([("x", 1)], [])


def test_a_silent_cluster_is_reported_and_asked_again(site: Site) -> None:
    with site.running_operator():
        site.apply(external={"enable": True})
        eventually(lambda: site.count_passes("failed"))

        assert "Secret rook-ceph-mon must hold fsid" in site.status()["message"]
        assert site.runner().machines.runs == []
        site.runner().answer = CEPH_ANSWER
        eventually(lambda: site.status()["phase"] == "Connected")


def test_its_deletion_removes_only_addresses_and_keys(site: Site) -> None:
    site.runners.prepare = make_ceph_answer
    create_imported_objects(site)
    with site.running_operator():
        site.apply(external={"enable": True})
        eventually(lambda: site.status().get("phase") == "Connected")
        runner = site.runner()
        site.delete()
        eventually(lambda: not site.get())

        assert site.connection.get(SECRET, site.namespace, "rook-ceph-mon") is None
        assert site.connection.get(CONFIG_MAP, site.namespace, "rook-ceph-mon-endpoints") is None
        assert site.connection.get(SECRET, site.namespace, "mine")
        assert runner.machines.runs == []
