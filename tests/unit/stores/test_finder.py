"""Test how a cluster finds, holds and releases its objects in other namespaces.

A claim is an ObjectBucketClaim, and its "parts" are its ObjectBucket, Secret and ConfigMap.
`objects_bound_by_rook()` returns these and the StorageClass, by kind. `store.found` reads the
cluster's resources, and `store.add_finalizer` sets a finalizer. `list_with_changed_claims` reads
only the claims that are named or not ready; it returns None if all claims must be read.
"""

from dataclasses import replace

from orchestrator.kinds.object_stores import OBJECT_STORE
from orchestrator.kinds.states import Phase, State
from orchestrator.stores.kubernetes.objects import ChildResource, Objects
from tests.fakes.bucket_claims import (
    FakeConnection,
    objects_bound_by_rook,
    storage_class,
    unbound_claim,
)
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import MINIMAL_STORE_SPEC, make_store
from tests.unit.kinds.test_states import NOON


def ready_claim():
    """Return the server's objects, a store and its bound claim. Further lists are forbidden."""
    objects = objects_bound_by_rook()
    objects["ObjectBucketClaim"]["status"] = {"phase": "Bound"}
    store = store_on_fake_api(objects)
    (claim,) = store.found(make_ceph_cluster())
    store.connection.forbidden = ("ObjectBucketClaim", "ObjectBucket", "Secret", "ConfigMap")
    return objects, store, claim


def test_a_ready_claim_is_read_only_if_it_or_a_part_has_changed_and_then_without_lists():
    objects, store, claim = ready_claim()
    key, bucket = claim.child.key, objects["ObjectBucket"]["metadata"]["name"]
    assert store.list_with_changed_claims(make_ceph_cluster(), ()) == ()
    assert store.list_with_changed_claims(make_ceph_cluster(), {f"{key.namespace}/{key.name}"}) == (
        claim,
    )
    assert store.list_with_changed_claims(make_ceph_cluster(), {f"/{bucket}"}) == (claim,)
    assert store.list_with_changed_claims(make_ceph_cluster(), {"elsewhere/gone"}) == ()


def test_a_claim_that_is_not_ready_is_read_at_each_change_of_another_object():
    store = store_on_fake_api(
        {"ObjectBucketClaim": unbound_claim(), "StorageClass": storage_class()}
    )
    claims = store.found(make_ceph_cluster())
    assert len(claims) == 1
    assert store.list_with_changed_claims(make_ceph_cluster(), ()) == claims


def test_all_claims_are_needed_at_first_for_strangers_for_many_and_for_a_deletion():
    """All are read at first, for a new generation, an unknown bucket, 11 changes, a deletion."""
    objects, store, claim = ready_claim()
    assert store_on_fake_api(objects).list_with_changed_claims(make_ceph_cluster(), ()) is None
    assert store.list_with_changed_claims(replace(make_ceph_cluster(), generation=2), ()) is None
    assert store.list_with_changed_claims(make_ceph_cluster(), {"/obc-of-a-stranger"}) is None
    assert (
        store.list_with_changed_claims(
            make_ceph_cluster(), {f"shop/{number}" for number in range(11)}
        )
        is None
    )
    objects["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    key = claim.child.key
    assert (
        store.list_with_changed_claims(make_ceph_cluster(), {f"{key.namespace}/{key.name}"}) is None
    )


def store_on_fake_api(given, forbidden=(), warn=print):
    """Return a store on a fake API server. Listing a kind in `forbidden` fails with 403."""
    return Objects(
        connection=FakeConnection(given, forbidden), now=lambda: NOON, profiles=None, warn=warn
    )


def test_a_claim_stays_with_the_cluster_that_holds_it():
    objects = {"StorageClass": storage_class(), "ObjectBucketClaim": unbound_claim()}
    store = store_on_fake_api(objects)
    assert store.add_finalizer(*store.found(make_ceph_cluster()))
    del objects["StorageClass"]
    assert [claim.has_finalizer for claim in store.found(make_ceph_cluster())] == [True]
    assert (
        store_on_fake_api({"ObjectBucketClaim": unbound_claim()}).found(make_ceph_cluster()) == ()
    )


def test_a_missing_right_is_told_and_stops_no_other_kind():
    warnings = []
    assert (
        store_on_fake_api(objects_bound_by_rook(), ("StorageClass",), warnings.append).found(
            make_ceph_cluster()
        )
        == ()
    )
    assert warnings == ["ObjectBucketClaims are not served: cannot list StorageClass: 403"]


def test_secrets_are_read_one_by_one_if_they_may_not_be_listed_everywhere():
    assert (
        len(store_on_fake_api(objects_bound_by_rook(), ("Secret",)).found(make_ceph_cluster())) == 1
    )


def test_a_store_waits_for_the_claims_of_all_namespaces():
    """The claims in other namespaces are dependents of a CephObjectStore that is deleted."""
    store = store_on_fake_api(objects_bound_by_rook())
    raw = {"metadata": {"namespace": "rook-ceph", "name": "objects"}}
    leaving = ChildResource(
        kind=OBJECT_STORE, raw=raw, child=make_store("objects", MINIMAL_STORE_SPEC)
    )
    dependents = store.dependents(leaving, store.found(make_ceph_cluster()))
    assert dependents == {"ObjectBucketClaims": ("shop/photos",)}


def test_a_bound_claim_stays_bound_after_a_failure_but_is_not_ready():
    store = store_on_fake_api(objects_bound_by_rook())
    store.write_status(
        *store.found(make_ceph_cluster()), State(phase=Phase.FAILURE, message="no RGW")
    )
    (claim,) = store.found(make_ceph_cluster())
    assert (claim.phase, claim.ready, claim.message) == ("Bound", False, "no RGW")


def test_a_deleted_claim_without_a_cluster_goes_with_its_parts():
    objects = objects_bound_by_rook()
    objects["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    store_on_fake_api(objects).release_orphans("shop")
    assert "ObjectBucket" in objects
    store_on_fake_api(objects).release_orphans("rook-ceph")
    assert "ObjectBucket" not in objects
    parts = ("ObjectBucketClaim", "Secret", "ConfigMap")
    assert [objects[kind]["metadata"]["finalizers"] for kind in parts] == [[], [], []]


def test_a_claim_that_keeps_its_data_leaves_its_parts_and_blocks_no_deletion_of_theirs():
    objects = objects_bound_by_rook()
    keep = {"ceph-orchestrator/deletion": "keep-data"}
    objects["ObjectBucketClaim"]["metadata"] |= {"deletionTimestamp": "now", "annotations": keep}
    store_on_fake_api(objects).release_orphans("rook-ceph")
    parts = [objects[kind]["metadata"] for kind in ("ObjectBucket", "Secret", "ConfigMap")]
    assert not any(part["finalizers"] or part.get("ownerReferences") for part in parts)


def test_only_what_has_changed_is_validated_again():
    objects = objects_bound_by_rook()
    store = store_on_fake_api(objects)
    (first,) = store.found(make_ceph_cluster())
    assert store.found(make_ceph_cluster())[0] is first
    del objects["Secret"]
    (second,) = store.found(make_ceph_cluster())
    assert (first.child.context.has_keys, second.child.context.has_keys) == (True, False)
    assert store.found(replace(make_ceph_cluster(), generation=2))[0] is not second


def test_one_claim_is_read_again_without_the_lists_of_all():
    objects = objects_bound_by_rook()
    claims = store_on_fake_api(objects).found(make_ceph_cluster())
    without_lists = store_on_fake_api(
        objects, ("ObjectBucketClaim", "ObjectBucket", "Secret", "ConfigMap")
    )
    assert without_lists.read_again(make_ceph_cluster(), claims) == list(claims)
    del objects["ObjectBucketClaim"]
    assert without_lists.read_again(make_ceph_cluster(), claims) == []
