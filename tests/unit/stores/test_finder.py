"""Test how a cluster finds, holds and releases its objects in other namespaces."""

from dataclasses import replace

from orchestrator.kinds.object_stores import OBJECT_STORE
from orchestrator.kinds.states import Phase, State
from orchestrator.stores.kubernetes.objects import ChildResource, Objects
from tests.fakes.bucket_claims import Server, bound_by_rook, new_claim, storage_class
from tests.fakes.clusters import cluster
from tests.unit.kinds.object_stores.test_object_store_planning import SMALLEST, child
from tests.unit.kinds.test_states import NOON


def ready_claim():
    given = bound_by_rook()
    given["ObjectBucketClaim"]["status"] = {"phase": "Bound"}
    store = store_of(given)
    (found,) = store.found(cluster())
    store.connection.forbidden = ("ObjectBucketClaim", "ObjectBucket", "Secret", "ConfigMap")
    return given, store, found


def test_a_ready_claim_is_read_only_if_it_or_a_part_has_changed_and_then_without_lists():
    given, store, found = ready_claim()
    key, bucket = found.child.key, given["ObjectBucket"]["metadata"]["name"]
    assert store.list_with_changed_claims(cluster(), ()) == ()
    assert store.list_with_changed_claims(cluster(), {f"{key.namespace}/{key.name}"}) == (found,)
    assert store.list_with_changed_claims(cluster(), {f"/{bucket}"}) == (found,)
    assert store.list_with_changed_claims(cluster(), {"elsewhere/gone"}) == ()


def test_a_claim_that_is_not_ready_is_read_at_each_change_of_another_object():
    store = store_of({"ObjectBucketClaim": new_claim(), "StorageClass": storage_class()})
    found = store.found(cluster())
    assert len(found) == 1
    assert store.list_with_changed_claims(cluster(), ()) == found


def test_all_claims_are_needed_at_first_for_strangers_for_many_and_for_a_deletion():
    given, store, found = ready_claim()
    assert store_of(given).list_with_changed_claims(cluster(), ()) is None
    assert store.list_with_changed_claims(replace(cluster(), generation=2), ()) is None
    assert store.list_with_changed_claims(cluster(), {"/obc-of-a-stranger"}) is None
    assert (
        store.list_with_changed_claims(cluster(), {f"shop/{number}" for number in range(11)})
        is None
    )
    given["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    key = found.child.key
    assert store.list_with_changed_claims(cluster(), {f"{key.namespace}/{key.name}"}) is None


def store_of(given, forbidden=(), warn=print):
    return Objects(connection=Server(given, forbidden), now=lambda: NOON, profiles=None, warn=warn)


def test_a_claim_stays_with_the_cluster_that_holds_it():
    given = {"StorageClass": storage_class(), "ObjectBucketClaim": new_claim()}
    store = store_of(given)
    assert store.hold(*store.found(cluster()))
    del given["StorageClass"]
    assert [one.held for one in store.found(cluster())] == [True]
    assert store_of({"ObjectBucketClaim": new_claim()}).found(cluster()) == ()


def test_a_missing_right_is_told_and_stops_no_other_kind():
    told = []
    assert store_of(bound_by_rook(), ("StorageClass",), told.append).found(cluster()) == ()
    assert told == ["ObjectBucketClaims are not served: cannot list StorageClass: 403"]


def test_secrets_are_read_one_by_one_if_they_may_not_be_listed_everywhere():
    assert len(store_of(bound_by_rook(), ("Secret",)).found(cluster())) == 1


def test_a_store_waits_for_the_claims_of_all_namespaces():
    store = store_of(bound_by_rook())
    raw = {"metadata": {"namespace": "rook-ceph", "name": "objects"}}
    leaving = ChildResource(kind=OBJECT_STORE, raw=raw, child=child("objects", SMALLEST))
    found = store.dependents(leaving, store.found(cluster()))
    assert found == {"ObjectBucketClaims": ("shop/photos",)}


def test_a_bound_claim_stays_bound_after_a_failure_but_is_not_ready():
    store = store_of(bound_by_rook())
    store.put(*store.found(cluster()), State(phase=Phase.FAILURE, message="no RGW"))
    (found,) = store.found(cluster())
    assert (found.phase, found.ready, found.message) == ("Bound", False, "no RGW")


def test_a_deleted_claim_without_a_cluster_goes_with_its_parts():
    given = bound_by_rook()
    given["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    store_of(given).release_orphans("shop")
    assert "ObjectBucket" in given
    store_of(given).release_orphans("rook-ceph")
    assert "ObjectBucket" not in given
    parts = ("ObjectBucketClaim", "Secret", "ConfigMap")
    assert [given[kind]["metadata"]["finalizers"] for kind in parts] == [[], [], []]


def test_a_claim_that_keeps_its_data_leaves_its_parts_and_blocks_no_deletion_of_theirs():
    given = bound_by_rook()
    keep = {"ceph-orchestrator/deletion": "keep-data"}
    given["ObjectBucketClaim"]["metadata"] |= {"deletionTimestamp": "now", "annotations": keep}
    store_of(given).release_orphans("rook-ceph")
    parts = [given[kind]["metadata"] for kind in ("ObjectBucket", "Secret", "ConfigMap")]
    assert not any(part["finalizers"] or part.get("ownerReferences") for part in parts)


def test_only_what_has_changed_is_validated_again():
    given = bound_by_rook()
    store = store_of(given)
    (first,) = store.found(cluster())
    assert store.found(cluster())[0] is first
    del given["Secret"]
    (second,) = store.found(cluster())
    assert (first.child.context.has_keys, second.child.context.has_keys) == (True, False)
    assert store.found(replace(cluster(), generation=2))[0] is not second


def test_one_claim_is_read_again_without_the_lists_of_all():
    given = bound_by_rook()
    found = store_of(given).found(cluster())
    without_lists = store_of(given, ("ObjectBucketClaim", "ObjectBucket", "Secret", "ConfigMap"))
    assert without_lists.read_again(cluster(), found) == list(found)
    del given["ObjectBucketClaim"]
    assert without_lists.read_again(cluster(), found) == []
