"""Objects that were deleted or edited by hand are restored, unless they have a certain label.

`built` is the example's healthy cluster, as a `Site` (see conftest.py and site.py). The "map of
mons" is the ConfigMap ENDPOINTS, and "the label" is SKIP.
"""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from lab.kubernetes import demo
from tests.kubernetes.site import Site, until

pytestmark = pytest.mark.kubernetes

DAEMONS = "app in (rook-ceph-mon,rook-ceph-mgr,rook-ceph-osd)"
BUDGETS = ["rook-ceph-mgr-pdb", "rook-ceph-mon-pdb", "rook-ceph-osd"]
CONFIG, OVERRIDE = "secret/rook-ceph-config", "configmap/rook-config-override"
ENDPOINTS = "configmap/rook-ceph-mon-endpoints"
SKIP = "ceph.rook.io/do-not-reconcile"
SECONDS = 240.0
CLUSTER = "cephcluster/rook-ceph"


def pods(site: Site, selector: str = DAEMONS) -> dict[str, str]:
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


def there(site: Site, name: str) -> bool:
    """Return whether the object `kind/name` exists."""
    kind, _slash, object_name = name.partition("/")
    return object_name in site.names(kind)


def quiet(site: Site) -> None:
    """Wait until no reconcile pass is running or due, so that the test causes the next pass."""
    pass_counts = [-1.0, 0.0]

    def still() -> bool:
        """Return whether the number of finished passes was the same in the last four polls."""
        pass_counts.append(site.passes())
        return len(set(pass_counts[-4:])) == 1

    until(still, SECONDS, "the operator is quiet")


@pytest.fixture(scope="module", autouse=True)
def budgeted(built: Site) -> Iterator[None]:
    """Enable the disruption budgets of the cluster, and wait until they exist."""
    patch(built, CLUSTER, spec={"disruptionManagement": {"managePodBudgets": True}})
    until(lambda: set(BUDGETS) <= set(built.names("poddisruptionbudgets")), SECONDS, "budgets")
    built.healthy()
    quiet(built)
    yield
    patch(built, CLUSTER, spec={"disruptionManagement": {"managePodBudgets": None}})
    built.healthy()


def test_deleted_objects_come_back_and_no_daemon_restarts(built: Site) -> None:
    before = pods(built)
    mon = built.names("services", "app=rook-ceph-mon")[-1]
    names = [
        f"services/{mon}",
        "services/rook-ceph-mgr",
        "poddisruptionbudgets/rook-ceph-osd",
        "poddisruptionbudgets/rook-ceph-mon-pdb",
        "configmaps/rook-config-override",
        "secrets/rook-ceph-config",
        "endpointslices/rook-ceph-active-mons-ipv4",
    ]
    address = built.get(f"service/{mon}")["spec"]["clusterIP"]
    config = built.get(CONFIG)["data"]
    for name in names:
        built.kubectl("delete", name)
    for name in names:
        until(lambda name=name: there(built, name), SECONDS, f"{name} is back")  # type: ignore[misc]
    assert built.get(f"service/{mon}")["spec"]["clusterIP"] == address
    assert built.get(CONFIG)["data"] == config
    assert built.get(OVERRIDE)["data"] == {"config": ""}
    assert pods(built) == before
    built.healthy()


def test_edited_objects_are_restored(built: Site) -> None:
    before = pods(built)
    mon = built.names("services", "app=rook-ceph-mon")[0]
    original_specs = {
        name: built.get(name)["spec"]
        for name in (f"service/{mon}", "service/rook-ceph-mgr", "pdb/rook-ceph-osd")
    }
    hosts = built.get(CONFIG)["data"]["mon_host"]
    wrong = {"app": "nobody"}
    patch(built, f"service/{mon}", spec={"selector": wrong})
    patch(built, "service/rook-ceph-mgr", spec={"selector": wrong})
    patch(built, "pdb/rook-ceph-osd", spec={"maxUnavailable": 3})
    patch(built, CONFIG, stringData={"mon_host": "[v2:127.0.0.1:1]"})
    for name, spec in original_specs.items():
        until(lambda n=name, s=spec: built.get(n)["spec"] == s, SECONDS, name)  # type: ignore[misc]
    until(lambda: built.get(CONFIG)["data"]["mon_host"] == hosts, SECONDS, CONFIG)
    assert pods(built) == before
    built.healthy()


@pytest.mark.long
@pytest.mark.parametrize("kept", [1, 0], ids=["one mon", "no mon"])
def test_a_stale_map_of_mons_is_mended(built: Site, kept: int) -> None:
    before, data = pods(built), built.get(ENDPOINTS)["data"]
    stale = {"data": ",".join(data["data"].split(",")[:kept]), "outOfQuorum": "b"}
    patch(built, ENDPOINTS, data=stale)
    until(lambda: built.get(ENDPOINTS)["data"] == data, SECONDS, "the map is as it was")
    assert pods(built) == before
    built.healthy()


@pytest.mark.long
def test_a_lost_map_of_mons_is_made_again(built: Site) -> None:
    before, data = pods(built), built.get(ENDPOINTS)["data"]
    patch(built, ENDPOINTS, metadata={"finalizers": None})
    built.kubectl("delete", *ENDPOINTS.split("/"))
    until(lambda: there(built, "configmaps/rook-ceph-mon-endpoints"), SECONDS, "the map is back")
    until(lambda: built.get(ENDPOINTS)["data"] == data, SECONDS, "the map is as it was")
    assert pods(built) == before
    built.healthy()


@pytest.mark.long
@pytest.mark.parametrize("kind", ["mgr", "osd"])
def test_a_deployment_that_was_deleted_or_edited_runs_again(built: Site, kind: str) -> None:
    name = built.names("deployments", f"app=rook-ceph-{kind}")[-1]
    original = built.get(f"deployment/{name}")
    others = {pod: uid for pod, uid in pods(built).items() if not pod.startswith(name)}
    built.kubectl("delete", "deployment", name)
    until(lambda: there(built, f"deployments/{name}"), SECONDS, f"{name} is back")
    built.kubectl("rollout", "status", f"deployment/{name}", "--timeout=360s", timeout=400)
    assert built.get(f"deployment/{name}")["spec"] == original["spec"]
    patch(built, f"deployment/{name}", spec={"replicas": 0})
    until(lambda: built.get(f"deployment/{name}")["spec"]["replicas"] == 1, SECONDS, name)
    built.kubectl("rollout", "status", f"deployment/{name}", "--timeout=360s", timeout=400)
    built.healthy()
    assert {pod: uid for pod, uid in pods(built).items() if not pod.startswith(name)} == others


NEW_KEY = """
umask 077; file=$(mktemp); key=$(ceph-authtool --gen-print-key)
ceph auth get osd.0 | sed "s|key = .*|key = $key|" > "$file"
ceph auth import -i "$file"; rm "$file"
"""


@pytest.mark.long  # tests/e2e/test_osd_updates.py shows it on hosts
def test_an_osd_whose_key_was_changed_in_ceph_starts_anew_with_it(built: Site) -> None:
    before = pods(built)
    booted = up_from(built)
    built.toolbox("sh", "-c", NEW_KEY)
    patch(built, CLUSTER, metadata={"annotations": {"a-look": "please"}})
    until(lambda: up_from(built) > booted, SECONDS, "osd.0 has started again and is up")
    built.healthy()
    quiet(built)
    after = pods(built)
    assert {pod for pod in before if after.get(pod) != before[pod]} == {
        pod for pod in before if pod.startswith("rook-ceph-osd-0-")
    }


def up_from(site: Site) -> int:
    """Return the OSD map epoch in which osd.0 last came up."""
    (epoch,) = (osd["up_from"] for osd in site.ceph("osd", "dump")["osds"] if osd["osd"] == 0)
    return int(epoch)


@pytest.mark.long  # the cluster with the label is tested below
def test_a_deployment_with_the_label_is_left_as_it_is(built: Site) -> None:
    name = built.names("deployments", "app=rook-ceph-mgr")[-1]
    patch(built, f"deployment/{name}", metadata={"labels": {SKIP: ""}})
    patch(built, f"deployment/{name}", spec={"replicas": 0})
    quiet(built)
    assert built.get(f"deployment/{name}")["spec"]["replicas"] == 0
    patch(built, f"deployment/{name}", metadata={"labels": {SKIP: None}})
    until(lambda: built.get(f"deployment/{name}")["spec"]["replicas"] == 1, SECONDS, name)
    built.healthy()


@pytest.mark.long
def test_a_cluster_with_the_label_is_left_as_it_is(built: Site) -> None:
    patch(built, CLUSTER, metadata={"labels": {SKIP: ""}})
    until(lambda: told(built, "ReconcileSkipped"), SECONDS, "the event says so")
    built.kubectl("delete", "service", "rook-ceph-mgr")
    quiet(built)
    assert not there(built, "services/rook-ceph-mgr")
    patch(built, CLUSTER, metadata={"labels": {SKIP: None}})
    until(lambda: there(built, "services/rook-ceph-mgr"), SECONDS, "the Service is back")
    built.healthy()


def told(site: Site, reason: str) -> bool:
    """Return whether there is an Event with this reason."""
    return any(event["reason"] == reason for event in site.get("events")["items"])


@pytest.mark.long
def test_two_clusters_in_a_namespace_harm_neither(built: Site) -> None:
    before = pods(built)
    spec = built.get(CLUSTER)["spec"]
    identity = built.get("secret/rook-ceph-mon")["data"]
    second = {
        "apiVersion": "ceph.rook.io/v1",
        "kind": "CephCluster",
        "metadata": {"name": "another", "namespace": demo.NAMESPACE},
        "spec": {**spec, "cleanupPolicy": {"confirmation": "yes-really-destroy-data"}},
    }
    built.kubectl("apply", "--filename", "-", stdin=json.dumps(second))
    for name, other in (("rook-ceph", "another"), ("another", "rook-ceph")):
        until(lambda n=name, o=other: complains(built, n, o), SECONDS, name)  # type: ignore[misc]
    built.kubectl("delete", "cephcluster", "another", "--timeout=180s", timeout=200)
    until(lambda: not complains(built, "rook-ceph", "another"), SECONDS, "the first one goes on")
    built.healthy()
    assert pods(built) == before
    assert built.get("secret/rook-ceph-mon")["data"] == identity
    assert built.get("jobs")["items"] == []


def complains(site: Site, name: str, other: str) -> bool:
    """Return whether the status of the CephCluster `name` reports the CephCluster `other`."""
    message = (site.get(f"cephcluster/{name}").get("status") or {}).get("message", "")
    return f"the namespace has other CephClusters too: {other}" in message


def test_a_command_in_the_operators_pod_needs_no_option(built: Site) -> None:
    assert "rook-ceph/rook-ceph: upgrades are not paused" in built.orchestrator("upgrade", "resume")
