"""Tests with a real API server how CephBlockPools are created, reported, refused and deleted."""

from typing import Any

import pytest

from orchestrator.stores.kubernetes.connection import Kind
from tests.integration.apiserver.site import Site
from tests.waiting import eventually

POOL = Kind("ceph.rook.io/v1", "CephBlockPool")
TENANT = Kind("ceph.rook.io/v1", "CephBlockPoolRadosNamespace")
HASH_DIGITS = 32
FINALIZER = "cephblockpool.ceph.rook.io"


def apply(site: Site, name: str, **spec: Any) -> None:
    meta = {"name": name, "namespace": site.namespace}
    body = {"apiVersion": POOL.api_version, "kind": POOL.name, "metadata": meta}
    site.connection.create(POOL, {**body, "spec": spec})


def get(site: Site, name: str) -> dict[str, Any]:
    return site.connection.get(POOL, site.namespace, name) or {}


def status(site: Site, name: str) -> dict[str, Any]:
    return get(site, name).get("status") or {}


def tenant(site: Site) -> dict[str, Any]:
    found = site.connection.get(TENANT, site.namespace, "blue") or {}
    return found.get("status") or {}


def is_in(site: Site, name: str, phase: str) -> bool:
    return status(site, name).get("phase") == phase


@pytest.fixture
def built(site: Site):
    site.apply()
    with site.managed():
        eventually(site.ready)
        eventually(lambda: (site.status().get("ceph") or {}).get("health") == "HEALTH_OK")
        yield site


@pytest.mark.first
def test_a_pool_is_made_and_reported_and_an_invalid_one_harms_nobody(built: Site) -> None:
    apply(built, "bad", replicated={"size": 1, "requireSafeReplicaSize": True})
    apply(built, "good", replicated={"size": 3})
    eventually(lambda: is_in(built, "good", "Ready") and is_in(built, "bad", "Failure"))

    pools = built.runner().machines.pools
    assert list(pools) == ["good"]
    good = get(built, "good")
    assert good["metadata"]["finalizers"] == [FINALIZER]
    assert good["status"]["observedGeneration"] == good["metadata"]["generation"]
    assert good["status"]["poolID"] == pools["good"]["id"]
    assert good["status"]["info"] == {"type": "Replicated", "failureDomain": "host"}
    (condition,) = status(built, "bad")["conditions"]
    assert (condition["type"], condition["status"]) == ("Ready", "False")
    assert "requireSafeReplicaSize is true" in condition["message"]
    assert "observedGeneration" not in status(built, "bad")
    assert built.ready()
    eventually(lambda: built.events("bad") and built.events("good"))  # they follow the status
    assert [event[:2] for event in built.events("bad")] == [("Warning", "ReconcileFailed")]
    assert [event[:2] for event in built.events("good")] == [("Normal", "ReconcileSucceeded")]


def test_a_pool_does_not_wait_for_a_long_pass_over_the_cluster(built: Site) -> None:
    runner = built.runner()
    runner.held.set()
    built.apply(mgr={"count": 1})
    eventually(runner.busy.is_set)
    apply(built, "urgent", replicated={"size": 3})
    eventually(lambda: is_in(built, "urgent", "Ready"))
    assert runner.busy.is_set()
    assert built.status()["phase"] == "Progressing"


@pytest.mark.empty_strings
def test_a_pool_stays_while_it_has_a_rados_namespace(built: Site) -> None:
    apply(built, "images", replicated={"size": 3})
    eventually(lambda: is_in(built, "images", "Ready"))
    meta = {"name": "blue", "namespace": built.namespace}
    body = {"apiVersion": TENANT.api_version, "kind": TENANT.name, "metadata": meta}
    built.connection.create(TENANT, {**body, "spec": {"blockPoolName": "images"}})
    eventually(lambda: tenant(built).get("phase") == "Ready")
    assert len(tenant(built)["info"]["clusterID"]) == HASH_DIGITS
    built.connection.delete(POOL, built.namespace, "images")
    eventually(lambda: is_in(built, "images", "Deleting"))

    held = {one["type"]: one for one in status(built, "images")["conditions"]}["DeletionIsBlocked"]
    assert (held["status"], held["reason"]) == ("True", "ObjectHasDependents")
    assert held["message"].endswith("CephBlockPoolRadosNamespaces: [blue]")
    assert list(built.runner().machines.pools) == ["images"]
    built.connection.delete(TENANT, built.namespace, "blue")
    eventually(lambda: not get(built, "images"))


def test_with_a_cluster_that_is_destroyed_a_pool_goes_without_a_word_to_ceph(built: Site) -> None:
    apply(built, "images", replicated={"size": 3})
    eventually(lambda: is_in(built, "images", "Ready"))
    made = built.runner().machines.runs.count("objects.yml")
    built.apply(cleanupPolicy={"confirmation": "yes-really-destroy-data"})
    built.delete()
    built.connection.delete(POOL, built.namespace, "images")
    eventually(lambda: not get(built, "images"))
    assert built.runner().machines.runs.count("objects.yml") == made
    eventually(lambda: not built.get())


def test_a_deleted_pool_does_not_wait_for_a_cluster_that_is_gone(site: Site) -> None:
    apply(site, "images", replicated={"size": 3})
    held = {"metadata": {"finalizers": [FINALIZER]}}
    site.connection.patch(POOL, site.namespace, "images", held)
    site.connection.delete(POOL, site.namespace, "images")
    assert get(site, "images")
    with site.managed():
        eventually(lambda: not get(site, "images"))


def test_a_deleted_pool_goes_from_ceph_and_then_its_object(built: Site) -> None:
    apply(built, "images", replicated={"size": 3})
    eventually(lambda: is_in(built, "images", "Ready"))
    built.connection.delete(POOL, built.namespace, "images")
    eventually(lambda: not get(built, "images"))

    assert built.runner().machines.pools == {}
    assert built.ready()
    assert "Deleting" in [one[1] for one in built.events("images")]


def test_images_hold_a_namespace_that_was_never_taken_over(built: Site) -> None:
    machines = built.runner().machines
    machines.keep_pool({"name": "rooks", "size": 2, "application": "rbd", "owner": ""})
    machines.inside["blue"] = "namespace blue of pool rooks: it is not empty: images: disk"
    apply(built, "rooks", replicated={"size": 3})
    eventually(lambda: is_in(built, "rooks", "Failure"))
    meta = {"name": "blue", "namespace": built.namespace}
    body = {"apiVersion": TENANT.api_version, "kind": TENANT.name, "metadata": meta}
    body["metadata"] = {**meta, "finalizers": ["cephblockpoolradosnamespace.ceph.rook.io"]}
    refused = {"mode": "image", "snapshotSchedules": [{"startTime": "14:00:00"}]}
    built.connection.create(
        TENANT, {**body, "spec": {"blockPoolName": "rooks", "mirroring": refused}}
    )
    eventually(lambda: tenant(built))

    built.connection.delete(TENANT, built.namespace, "blue")
    eventually(lambda: "images: disk" in str(tenant(built)))
    machines.inside.clear()
    eventually(lambda: not tenant(built))
    assert "objects.yml" not in machines.runs
    assert ("Warning", "LeftInCeph") in [event[:2] for event in built.events("blue")]


def test_a_note_is_an_event_of_its_own_object(built: Site) -> None:
    apply(built, "fits", replicated={"size": 3})
    coded = {"name": "wide", "data_chunks": 2, "coding_chunks": 1, "application": "rbd"}
    built.runner().machines.keep_pool({**coded, "owner": "CephBlockPool=wide"})
    apply(built, "wide", replicated={"size": 3})
    eventually(lambda: is_in(built, "fits", "Ready") and built.events("wide"))

    reasons = ([event[1] for event in built.events(name)] for name in ("wide", "fits", "c1"))
    assert [told.count("PoolDiffers") for told in reasons] == [1, 0, 0]


def test_less_safety_gets_a_warning_and_a_condition(built: Site) -> None:
    pools = built.runner().machines.pools
    own = {"name": "images", "size": 3, "application": "rbd", "owner": "CephBlockPool=images"}
    built.runner().machines.keep_pool(own)
    pools["images"]["stored"] = 4096
    apply(built, "images", replicated={"size": 1})
    eventually(lambda: is_in(built, "images", "Ready"))
    assert status(built, "images")["conditions"][-1]["reason"] == "OneFailureCanLoseData"
    assert ("Warning", "LessSafe") in [event[:2] for event in built.events()]
