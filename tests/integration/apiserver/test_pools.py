"""Tests with a real API server how CephBlockPools are created, reported, refused and deleted.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `site.runner()` is the fake
Ansible runner of the cluster: its `machines` are the simulated hosts and Ceph, and `machines.runs`
lists the playbooks that ran. `machines.keep_pool` creates a pool directly in that Ceph, and
`objects.yml` is the playbook that changes pools. A playbook of the cluster pauses while the
runner's `held` is set, and `busy` is set during that pause. An event is a tuple of type, reason and
message.
"""

from typing import Any

import pytest

from orchestrator.stores.kubernetes.connection import Kind
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

POOL_KIND = Kind("ceph.rook.io/v1", "CephBlockPool")
RADOS_NAMESPACE = Kind("ceph.rook.io/v1", "CephBlockPoolRadosNamespace")
HASH_DIGITS = 32
FINALIZER = "cephblockpool.ceph.rook.io"


def create_pool(site: Site, name: str, **spec: Any) -> None:
    """Create a CephBlockPool."""
    meta = {"name": name, "namespace": site.namespace}
    body = {"apiVersion": POOL_KIND.api_version, "kind": POOL_KIND.name, "metadata": meta}
    site.connection.create(POOL_KIND, {**body, "spec": spec})


def get_pool(site: Site, name: str) -> dict[str, Any]:
    return site.connection.get(POOL_KIND, site.namespace, name) or {}


def pool_status(site: Site, name: str) -> dict[str, Any]:
    return get_pool(site, name).get("status") or {}


def rados_namespace_status(site: Site) -> dict[str, Any]:
    """Return the status of the CephBlockPoolRadosNamespace `blue`, or {}."""
    rados_namespace = site.connection.get(RADOS_NAMESPACE, site.namespace, "blue") or {}
    return rados_namespace.get("status") or {}


def is_pool_in_phase(site: Site, name: str, phase: str) -> bool:
    """Return whether the CephBlockPool is in this phase."""
    return pool_status(site, name).get("phase") == phase


@pytest.fixture
def ready_site(site: Site):
    """Yield the site with a running operator, after its CephCluster is ready and healthy."""
    site.apply()
    with site.running_operator():
        eventually(site.is_ready)
        eventually(lambda: (site.status().get("ceph") or {}).get("health") == "HEALTH_OK")
        yield site


@pytest.mark.first
def test_a_pool_is_made_and_reported_and_an_invalid_one_harms_nobody(ready_site: Site) -> None:
    create_pool(ready_site, "bad", replicated={"size": 1, "requireSafeReplicaSize": True})
    create_pool(ready_site, "good", replicated={"size": 3})
    eventually(
        lambda: (
            is_pool_in_phase(ready_site, "good", "Ready")
            and is_pool_in_phase(ready_site, "bad", "Failure")
        )
    )

    pools = ready_site.runner().machines.pools
    assert list(pools) == ["good"]
    good = get_pool(ready_site, "good")
    assert good["metadata"]["finalizers"] == [FINALIZER]
    assert good["status"]["observedGeneration"] == good["metadata"]["generation"]
    assert good["status"]["poolID"] == pools["good"]["id"]
    assert good["status"]["info"] == {"type": "Replicated", "failureDomain": "host"}
    (condition,) = pool_status(ready_site, "bad")["conditions"]
    assert (condition["type"], condition["status"]) == ("Ready", "False")
    assert "requireSafeReplicaSize is true" in condition["message"]
    assert "observedGeneration" not in pool_status(ready_site, "bad")
    assert ready_site.is_ready()
    # Events follow the status.
    eventually(lambda: ready_site.events("bad") and ready_site.events("good"))
    assert [event[:2] for event in ready_site.events("bad")] == [("Warning", "ReconcileFailed")]
    assert [event[:2] for event in ready_site.events("good")] == [("Normal", "ReconcileSucceeded")]


def test_a_pool_does_not_wait_for_a_long_pass_over_the_cluster(ready_site: Site) -> None:
    runner = ready_site.runner()
    runner.held.set()
    ready_site.apply(mgr={"count": 1})
    eventually(runner.busy.is_set)
    create_pool(ready_site, "urgent", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "urgent", "Ready"))
    assert runner.busy.is_set()
    assert ready_site.status()["phase"] == "Progressing"


@pytest.mark.empty_strings
def test_a_pool_stays_while_it_has_a_rados_namespace(ready_site: Site) -> None:
    create_pool(ready_site, "images", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "images", "Ready"))
    meta = {"name": "blue", "namespace": ready_site.namespace}
    body = {
        "apiVersion": RADOS_NAMESPACE.api_version,
        "kind": RADOS_NAMESPACE.name,
        "metadata": meta,
    }
    ready_site.connection.create(RADOS_NAMESPACE, {**body, "spec": {"blockPoolName": "images"}})
    eventually(lambda: rados_namespace_status(ready_site).get("phase") == "Ready")
    assert len(rados_namespace_status(ready_site)["info"]["clusterID"]) == HASH_DIGITS
    ready_site.connection.delete(POOL_KIND, ready_site.namespace, "images")
    eventually(lambda: is_pool_in_phase(ready_site, "images", "Deleting"))

    conditions = pool_status(ready_site, "images")["conditions"]
    by_type = {condition["type"]: condition for condition in conditions}
    blocked = by_type["DeletionIsBlocked"]
    assert (blocked["status"], blocked["reason"]) == ("True", "ObjectHasDependents")
    assert blocked["message"].endswith("CephBlockPoolRadosNamespaces: [blue]")
    assert list(ready_site.runner().machines.pools) == ["images"]
    ready_site.connection.delete(RADOS_NAMESPACE, ready_site.namespace, "blue")
    eventually(lambda: not get_pool(ready_site, "images"))


def test_with_a_cluster_that_is_destroyed_a_pool_goes_without_a_word_to_ceph(
    ready_site: Site,
) -> None:
    create_pool(ready_site, "images", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "images", "Ready"))
    runs_before = ready_site.runner().machines.runs.count("objects.yml")
    ready_site.apply(cleanupPolicy={"confirmation": "yes-really-destroy-data"})
    ready_site.delete()
    ready_site.connection.delete(POOL_KIND, ready_site.namespace, "images")
    eventually(lambda: not get_pool(ready_site, "images"))
    assert ready_site.runner().machines.runs.count("objects.yml") == runs_before
    eventually(lambda: not ready_site.get())


def test_a_deleted_pool_does_not_wait_for_a_cluster_that_is_gone(site: Site) -> None:
    create_pool(site, "images", replicated={"size": 3})
    with_finalizer = {"metadata": {"finalizers": [FINALIZER]}}
    site.connection.patch(POOL_KIND, site.namespace, "images", with_finalizer)
    site.connection.delete(POOL_KIND, site.namespace, "images")
    assert get_pool(site, "images")
    with site.running_operator():
        eventually(lambda: not get_pool(site, "images"))


def test_a_deleted_pool_goes_from_ceph_and_then_its_object(ready_site: Site) -> None:
    create_pool(ready_site, "images", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "images", "Ready"))
    ready_site.connection.delete(POOL_KIND, ready_site.namespace, "images")
    eventually(lambda: not get_pool(ready_site, "images"))

    assert ready_site.runner().machines.pools == {}
    assert ready_site.is_ready()
    assert "Deleting" in [event[1] for event in ready_site.events("images")]


def test_images_hold_a_namespace_that_was_never_taken_over(ready_site: Site) -> None:
    """RBD images block the deletion of a RADOS namespace, even in a pool that is not ours."""
    machines = ready_site.runner().machines
    machines.keep_pool({"name": "rooks", "size": 2, "application": "rbd", "owner": ""})
    # `inside` has the reasons that the simulated Ceph gives against a removal.
    machines.inside["blue"] = "namespace blue of pool rooks: it is not empty: images: disk"
    create_pool(ready_site, "rooks", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "rooks", "Failure"))
    meta = {"name": "blue", "namespace": ready_site.namespace}
    body = {
        "apiVersion": RADOS_NAMESPACE.api_version,
        "kind": RADOS_NAMESPACE.name,
        "metadata": meta,
    }
    body["metadata"] = {**meta, "finalizers": ["cephblockpoolradosnamespace.ceph.rook.io"]}
    invalid_mirroring = {"mode": "image", "snapshotSchedules": [{"startTime": "14:00:00"}]}
    ready_site.connection.create(
        RADOS_NAMESPACE,
        {**body, "spec": {"blockPoolName": "rooks", "mirroring": invalid_mirroring}},
    )
    eventually(lambda: rados_namespace_status(ready_site))

    ready_site.connection.delete(RADOS_NAMESPACE, ready_site.namespace, "blue")
    eventually(lambda: "images: disk" in str(rados_namespace_status(ready_site)))
    machines.inside.clear()
    eventually(lambda: not rados_namespace_status(ready_site))
    assert "objects.yml" not in machines.runs
    assert ("Warning", "LeftInCeph") in [event[:2] for event in ready_site.events("blue")]


def test_a_note_is_an_event_of_its_own_object(ready_site: Site) -> None:
    """A notice about one pool becomes an Event of that CephBlockPool only."""
    create_pool(ready_site, "fits", replicated={"size": 3})
    coded = {"name": "wide", "data_chunks": 2, "coding_chunks": 1, "application": "rbd"}
    ready_site.runner().machines.keep_pool({**coded, "owner": "CephBlockPool=wide"})
    create_pool(ready_site, "wide", replicated={"size": 3})
    eventually(lambda: is_pool_in_phase(ready_site, "fits", "Ready") and ready_site.events("wide"))

    for name, count in (("wide", 1), ("fits", 0), ("c1", 0)):
        reasons = [reason for _, reason, _ in ready_site.events(name)]
        assert reasons.count("PoolDiffers") == count


def test_less_safety_gets_a_warning_and_a_condition(ready_site: Site) -> None:
    """Lowering a pool that has data from three replicas to one is reported as a risk."""
    pools = ready_site.runner().machines.pools
    existing_pool = {
        "name": "images",
        "size": 3,
        "application": "rbd",
        "owner": "CephBlockPool=images",
    }
    ready_site.runner().machines.keep_pool(existing_pool)
    pools["images"]["stored"] = 4096
    create_pool(ready_site, "images", replicated={"size": 1})
    eventually(lambda: is_pool_in_phase(ready_site, "images", "Ready"))
    assert pool_status(ready_site, "images")["conditions"][-1]["reason"] == "OneFailureCanLoseData"
    assert ("Warning", "LessSafe") in [event[:2] for event in ready_site.events()]
