"""Objects that were deleted or edited by hand are restored, unless they have a certain label.

`ceph_site` is the example's healthy cluster. The "map of mons" is the ConfigMap ENDPOINTS, and "the
label" is SKIP.
"""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from lab.kubernetes import demo
from tests.kubernetes.site import Site, wait_until

pytestmark = pytest.mark.kubernetes

DAEMONS = "app in (rook-ceph-mon,rook-ceph-mgr,rook-ceph-osd)"
BUDGETS = ["rook-ceph-mgr-pdb", "rook-ceph-mon-pdb", "rook-ceph-osd"]
CONFIG, OVERRIDE = "secret/rook-ceph-config", "configmap/rook-config-override"
ENDPOINTS = "configmap/rook-ceph-mon-endpoints"
SKIP = "ceph.rook.io/do-not-reconcile"
SECONDS = 240.0
CLUSTER = "cephcluster/rook-ceph"


def live_pod_uids(site: Site, selector: str = DAEMONS) -> dict[str, str]:
    """Return the uid of each matching pod that is not being deleted."""
    all_metadata = (pod["metadata"] for pod in site.get("pods", "--selector", selector)["items"])
    return {
        metadata["name"]: metadata["uid"]
        for metadata in all_metadata
        if "deletionTimestamp" not in metadata
    }


def patch(site: Site, name: str, **body: Any) -> None:
    words = ("patch", *name.split("/"), "--type", "merge", "--patch", json.dumps(body))
    site.kubectl(*words)


def exists(site: Site, name: str) -> bool:
    """Return whether the object `kind/name` exists."""
    kind, _slash, object_name = name.partition("/")
    return object_name in site.names(kind)


def wait_until_idle(site: Site) -> None:
    """Wait until no reconcile pass is running or due, so that the test causes the next pass."""
    pass_counts = [-1.0, 0.0]

    def still() -> bool:
        """Return whether the number of finished passes was the same in the last four polls."""
        pass_counts.append(site.count_passes())
        return len(set(pass_counts[-4:])) == 1

    wait_until(still, SECONDS, "the operator is quiet")


@pytest.fixture(scope="module", autouse=True)
def site_with_budgets(ceph_site: Site) -> Iterator[None]:
    """Enable the disruption budgets of the cluster, and wait until they exist."""
    patch(ceph_site, CLUSTER, spec={"disruptionManagement": {"managePodBudgets": True}})
    wait_until(
        lambda: set(BUDGETS) <= set(ceph_site.names("poddisruptionbudgets")), SECONDS, "budgets"
    )
    ceph_site.wait_until_healthy()
    wait_until_idle(ceph_site)
    yield
    patch(ceph_site, CLUSTER, spec={"disruptionManagement": {"managePodBudgets": None}})
    ceph_site.wait_until_healthy()


def test_deleted_objects_come_back_and_no_daemon_restarts(ceph_site: Site) -> None:
    before = live_pod_uids(ceph_site)
    mon = ceph_site.names("services", "app=rook-ceph-mon")[-1]
    names = [
        f"services/{mon}",
        "services/rook-ceph-mgr",
        "poddisruptionbudgets/rook-ceph-osd",
        "poddisruptionbudgets/rook-ceph-mon-pdb",
        "configmaps/rook-config-override",
        "secrets/rook-ceph-config",
        "endpointslices/rook-ceph-active-mons-ipv4",
    ]
    address = ceph_site.get(f"service/{mon}")["spec"]["clusterIP"]
    config = ceph_site.get(CONFIG)["data"]
    for name in names:
        ceph_site.kubectl("delete", name)
    for name in names:
        wait_until(lambda name=name: exists(ceph_site, name), SECONDS, f"{name} is back")  # type: ignore[misc]
    assert ceph_site.get(f"service/{mon}")["spec"]["clusterIP"] == address
    assert ceph_site.get(CONFIG)["data"] == config
    assert ceph_site.get(OVERRIDE)["data"] == {"config": ""}
    assert live_pod_uids(ceph_site) == before
    ceph_site.wait_until_healthy()


def test_edited_objects_are_restored(ceph_site: Site) -> None:
    before = live_pod_uids(ceph_site)
    mon = ceph_site.names("services", "app=rook-ceph-mon")[0]
    original_specs = {
        name: ceph_site.get(name)["spec"]
        for name in (f"service/{mon}", "service/rook-ceph-mgr", "pdb/rook-ceph-osd")
    }
    hosts = ceph_site.get(CONFIG)["data"]["mon_host"]
    wrong = {"app": "nobody"}
    patch(ceph_site, f"service/{mon}", spec={"selector": wrong})
    patch(ceph_site, "service/rook-ceph-mgr", spec={"selector": wrong})
    patch(ceph_site, "pdb/rook-ceph-osd", spec={"maxUnavailable": 3})
    patch(ceph_site, CONFIG, stringData={"mon_host": "[v2:127.0.0.1:1]"})
    for name, spec in original_specs.items():
        wait_until(lambda n=name, s=spec: ceph_site.get(n)["spec"] == s, SECONDS, name)  # type: ignore[misc]
    wait_until(lambda: ceph_site.get(CONFIG)["data"]["mon_host"] == hosts, SECONDS, CONFIG)
    assert live_pod_uids(ceph_site) == before
    ceph_site.wait_until_healthy()


@pytest.mark.long
@pytest.mark.parametrize("kept", [1, 0], ids=["one mon", "no mon"])
def test_a_stale_map_of_mons_is_mended(ceph_site: Site, kept: int) -> None:
    before, data = live_pod_uids(ceph_site), ceph_site.get(ENDPOINTS)["data"]
    stale = {"data": ",".join(data["data"].split(",")[:kept]), "outOfQuorum": "b"}
    patch(ceph_site, ENDPOINTS, data=stale)
    wait_until(lambda: ceph_site.get(ENDPOINTS)["data"] == data, SECONDS, "the map is as it was")
    assert live_pod_uids(ceph_site) == before
    ceph_site.wait_until_healthy()


@pytest.mark.long
def test_a_lost_map_of_mons_is_made_again(ceph_site: Site) -> None:
    before, data = live_pod_uids(ceph_site), ceph_site.get(ENDPOINTS)["data"]
    patch(ceph_site, ENDPOINTS, metadata={"finalizers": None})
    ceph_site.kubectl("delete", *ENDPOINTS.split("/"))
    wait_until(
        lambda: exists(ceph_site, "configmaps/rook-ceph-mon-endpoints"), SECONDS, "the map is back"
    )
    wait_until(lambda: ceph_site.get(ENDPOINTS)["data"] == data, SECONDS, "the map is as it was")
    assert live_pod_uids(ceph_site) == before
    ceph_site.wait_until_healthy()


@pytest.mark.long
@pytest.mark.parametrize("kind", ["mgr", "osd"])
def test_a_deployment_that_was_deleted_or_edited_runs_again(ceph_site: Site, kind: str) -> None:
    name = ceph_site.names("deployments", f"app=rook-ceph-{kind}")[-1]
    original = ceph_site.get(f"deployment/{name}")
    others = {pod: uid for pod, uid in live_pod_uids(ceph_site).items() if not pod.startswith(name)}
    ceph_site.kubectl("delete", "deployment", name)
    wait_until(lambda: exists(ceph_site, f"deployments/{name}"), SECONDS, f"{name} is back")
    ceph_site.kubectl("rollout", "status", f"deployment/{name}", "--timeout=360s", timeout=400)
    assert ceph_site.get(f"deployment/{name}")["spec"] == original["spec"]
    patch(ceph_site, f"deployment/{name}", spec={"replicas": 0})
    wait_until(lambda: ceph_site.get(f"deployment/{name}")["spec"]["replicas"] == 1, SECONDS, name)
    ceph_site.kubectl("rollout", "status", f"deployment/{name}", "--timeout=360s", timeout=400)
    ceph_site.wait_until_healthy()
    assert {
        pod: uid for pod, uid in live_pod_uids(ceph_site).items() if not pod.startswith(name)
    } == others


NEW_KEY = """
umask 077; file=$(mktemp); key=$(ceph-authtool --gen-print-key)
ceph auth get osd.0 | sed "s|key = .*|key = $key|" > "$file"
ceph auth import -i "$file"; rm "$file"
"""


@pytest.mark.long  # tests/e2e/test_osd_updates.py shows it on hosts
def test_an_osd_whose_key_was_changed_in_ceph_starts_anew_with_it(ceph_site: Site) -> None:
    before = live_pod_uids(ceph_site)
    booted = up_from(ceph_site)
    ceph_site.toolbox("sh", "-c", NEW_KEY)
    patch(ceph_site, CLUSTER, metadata={"annotations": {"a-look": "please"}})
    wait_until(lambda: up_from(ceph_site) > booted, SECONDS, "osd.0 has started again and is up")
    ceph_site.wait_until_healthy()
    wait_until_idle(ceph_site)
    after = live_pod_uids(ceph_site)
    assert {pod for pod in before if after.get(pod) != before[pod]} == {
        pod for pod in before if pod.startswith("rook-ceph-osd-0-")
    }


def up_from(site: Site) -> int:
    """Return the OSD map epoch in which osd.0 last came up."""
    (epoch,) = (osd["up_from"] for osd in site.ceph("osd", "dump")["osds"] if osd["osd"] == 0)
    return int(epoch)


@pytest.mark.long  # the cluster with the label is tested below
def test_a_deployment_with_the_label_is_left_as_it_is(ceph_site: Site) -> None:
    name = ceph_site.names("deployments", "app=rook-ceph-mgr")[-1]
    patch(ceph_site, f"deployment/{name}", metadata={"labels": {SKIP: ""}})
    patch(ceph_site, f"deployment/{name}", spec={"replicas": 0})
    wait_until_idle(ceph_site)
    assert ceph_site.get(f"deployment/{name}")["spec"]["replicas"] == 0
    patch(ceph_site, f"deployment/{name}", metadata={"labels": {SKIP: None}})
    wait_until(lambda: ceph_site.get(f"deployment/{name}")["spec"]["replicas"] == 1, SECONDS, name)
    ceph_site.wait_until_healthy()


@pytest.mark.long
def test_a_cluster_with_the_label_is_left_as_it_is(ceph_site: Site) -> None:
    patch(ceph_site, CLUSTER, metadata={"labels": {SKIP: ""}})
    wait_until(lambda: has_event(ceph_site, "ReconcileSkipped"), SECONDS, "the event says so")
    ceph_site.kubectl("delete", "service", "rook-ceph-mgr")
    wait_until_idle(ceph_site)
    assert not exists(ceph_site, "services/rook-ceph-mgr")
    patch(ceph_site, CLUSTER, metadata={"labels": {SKIP: None}})
    wait_until(lambda: exists(ceph_site, "services/rook-ceph-mgr"), SECONDS, "the Service is back")
    ceph_site.wait_until_healthy()


def has_event(site: Site, reason: str) -> bool:
    """Return whether there is an Event with this reason."""
    return any(event["reason"] == reason for event in site.get("events")["items"])


@pytest.mark.long
def test_two_clusters_in_a_namespace_harm_neither(ceph_site: Site) -> None:
    before = live_pod_uids(ceph_site)
    spec = ceph_site.get(CLUSTER)["spec"]
    identity = ceph_site.get("secret/rook-ceph-mon")["data"]
    second = {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": "another", "namespace": demo.NAMESPACE},
        "spec": {**spec, "cleanupPolicy": {"confirmation": "yes-really-destroy-data"}},
    }
    ceph_site.kubectl("apply", "--filename", "-", stdin=json.dumps(second))
    for name, other in (("rook-ceph", "another"), ("another", "rook-ceph")):
        wait_until(lambda n=name, o=other: reports_other_cluster(ceph_site, n, o), SECONDS, name)  # type: ignore[misc]
    ceph_site.kubectl("delete", "cephcluster", "another", "--timeout=180s", timeout=200)
    wait_until(
        lambda: not reports_other_cluster(ceph_site, "rook-ceph", "another"),
        SECONDS,
        "the first one goes on",
    )
    ceph_site.wait_until_healthy()
    assert live_pod_uids(ceph_site) == before
    assert ceph_site.get("secret/rook-ceph-mon")["data"] == identity
    assert ceph_site.get("jobs")["items"] == []


def reports_other_cluster(site: Site, name: str, other: str) -> bool:
    """Return whether the status of the CephCluster `name` reports the CephCluster `other`."""
    message = (site.get(f"cephcluster/{name}").get("status") or {}).get("message", "")
    return f"the namespace has other CephClusters too: {other}" in message


def test_a_command_in_the_operators_pod_needs_no_option(ceph_site: Site) -> None:
    assert "rook-ceph/rook-ceph: upgrades are not paused" in ceph_site.orchestrator(
        "upgrade", "resume"
    )
