"""Test the plan for a bucket claim in Kubernetes, including a claim that Rook bound.

`given` holds the objects of the fake API server, by kind. `bound_by_rook()` returns those of the
claim shop/photos, which is bound to the bucket old1. `made` holds the records that the mons keep of
what the orchestrator has created; None means that they could not be read. `child` returns a
CephObjectStore, `lines` the changes of a plan as text, and `codes` the codes of reasons.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds.buckets import planning, removal
from orchestrator.model import operator_settings
from orchestrator.model.objects import Objects
from orchestrator.stores.kubernetes import objects
from tests.fakes.bucket_claims import (
    HOST,
    UID,
    USER,
    Server,
    bound_by_rook,
    new_claim,
    storage_class,
)
from tests.fakes.clusters import cluster
from tests.fakes.facts import gateway_pods, with_daemons
from tests.unit.kinds.object_stores.test_object_store_planning import (
    POOLS,
    SMALLEST,
    child,
    codes,
    lines,
    room,
)

RECORD = "ObjectBucketClaim/shop/photos"


def facts(made=(), port=80):
    """Return the facts of a cluster in Kubernetes whose gateways serve on `port`."""
    with_gateway = with_daemons(room(*POOLS), gateway_pods("objects", http=port))
    hosts = {name: replace(host, pods=True) for name, host in with_gateway.hosts.items()}
    records = (
        None if made is None else {key: json.dumps(record) for key, record in dict(made).items()}
    )
    view = replace(with_gateway.cluster, made=records)
    return replace(with_gateway, hosts=hosts, cluster=view, namespace="rook-ceph")


def found(given, **environment):
    """Return the claims that the operator reads, given these objects and environment variables."""
    settings = operator_settings.read(environment)
    store = objects.Objects(connection=Server(given), now=None, profiles=None, settings=settings)
    return store.found(cluster())


def planned(given, made=(), store=SMALLEST, served_port=80):
    """Return the plan for the one claim. `store` is the spec of its CephObjectStore."""
    (claim,) = found(given)
    assert claim.problems == ""
    wanted = Objects(cluster=cluster(), children=(child("objects", store), claim.child))
    return planning.plan(wanted, facts(made, served_port))


def removed(given, made=()):
    """Return the plan for deleting the one claim."""
    (claim,) = found(given)
    return removal.plan(claim.child, facts(made))


def fresh(**spec):
    """Return a StorageClass and a claim that is not bound yet."""
    return {"StorageClass": storage_class(), "ObjectBucketClaim": new_claim(**spec)}


def binding(plan):
    """Return the bucket, user and endpoint that the plan gives to the claim."""
    (entry,) = plan.roles["buckets"]["buckets_wanted"]
    return entry["binding"]


def test_a_new_claim_gets_rooks_names():
    plan = planned(fresh(bucketName="mine"))
    assert [binding(plan)[name] for name in ("bucket", "user", "host")] == ["mine", USER, HOST]
    (entry,) = plan.roles["buckets"]["buckets_objects"]
    assert entry["outdated"] == ["Secret", "ConfigMap", "ObjectBucket"]
    assert entry["label"] == "rook-ceph.ceph.rook.io-bucket"


@pytest.mark.parametrize("lost", ["", "StorageClass"])
def test_a_claim_that_rook_has_bound_needs_nothing(lost):
    given = bound_by_rook()
    given.pop(lost, None)
    plan = planned(given)
    assert (plan.changes, plan.blocked, plan.roles) == ((), (), {})


def test_another_port_reaches_the_config_map_but_not_the_secret():
    store = {**SMALLEST, "gateway": {"port": 81}}
    assert binding(planned(fresh(), store=store))["port"] == "80"
    plan = planned(bound_by_rook(), store=store, served_port=81)
    assert lines(plan)[0] == "update bucket claim shop/photos: the endpoint changed"
    assert plan.roles["buckets"]["buckets_objects"][0]["outdated"] == ["ConfigMap", "ObjectBucket"]
    assert (binding(plan)["port"], binding(plan)["user"]) == ("81", USER)


def test_a_removed_quota_is_a_change():
    given = bound_by_rook()
    del given["ObjectBucketClaim"]["spec"]["additionalConfig"]["maxObjects"]
    assert lines(planned(given))[0] == "update bucket claim shop/photos: maxObjects changed"


def test_a_key_needs_the_operators_consent():
    given = fresh(additionalConfig={"bucketMaxSize": "1G"})
    assert "bucketMaxSize: is not allowed" in found(given)[0].problems
    allowed = {"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS": "maxSize, bucketMaxSize"}
    assert found(given, **allowed)[0].problems == ""


@pytest.mark.parametrize(
    ("provisioner", "environment", "expected"),
    [
        ("ceph.rook.io/bucket", {}, [True]),
        ("ceph.rook.io/bucket", {"ROOK_OBC_WATCH_OPERATOR_NAMESPACE": "true"}, [False]),
        ("x.ceph.rook.io/bucket", {}, [False]),
        ("x.ceph.rook.io/bucket", {"ROOK_OBC_PROVISIONER_NAME_PREFIX": "x"}, [True]),
        ("ceph.rook.io/bucket", {"ROOK_DISABLE_OBJECT_BUCKET_CLAIM": "true"}, []),
        ("notceph.rook.io/bucket", {}, []),
    ],
)
def test_settings_name_the_provisioner(provisioner, environment, expected):
    given = fresh() | {"StorageClass": storage_class(provisioner=provisioner)}
    assert [not claim.problems for claim in found(given, **environment)] == expected


@pytest.mark.parametrize("kind", ["Secret", "ConfigMap"])
def test_somebody_elses_object_stops_the_claim_before_anything_is_made(kind):
    plan = planned(fresh() | {kind: {"metadata": {"name": "photos", "namespace": "shop"}}})
    assert plan.changes == ()
    assert f"{kind} photos does not belong to this OBC" in plan.blocked[0].message


def test_the_object_bucket_of_a_claim_with_a_similar_name_is_neither_used_nor_deleted():
    theirs = bound_by_rook()["ObjectBucket"]
    theirs["spec"]["claimRef"] |= {"namespace": "shop-photos", "uid": "another"}
    given = fresh(bucketName="old1") | {"ObjectBucket": theirs}
    assert "belongs to another OBC" in planned(given).blocked[0].message
    assert removed(given).changes == ()


@pytest.mark.parametrize("field", ["bucketName", "storageClassName"])
def test_an_edit_cannot_point_a_bound_claim_at_another_bucket(field):
    given = bound_by_rook()
    given["ObjectBucketClaim"]["spec"][field] = "other"
    assert f"{field} cannot change" in planned(given).blocked[0].message
    assert lines(removed(given)) == [
        (
            "remove bucket claim shop/photos: bucket old1 is deleted with all its objects "
            "and versions, unless it has object lock"
        )
    ]


def test_a_claim_from_a_backup_gets_its_old_user():
    record = {"store": "objects", "bucket": "old1", "user": "old", "storage_class": "bucket"}
    made = {RECORD: record | {"uid": "earlier", "ready": True}}
    assert binding(planned(fresh(bucketName="old1"), made))["user"] == "old"
    assert binding(planned(fresh(), made))["user"] == USER


@pytest.mark.parametrize("left", ["record", "ObjectBucket"])
@pytest.mark.parametrize(
    ("spec", "deleted", "is_back"),
    [
        ({}, False, True),
        ({}, True, False),
        ({"generateBucketName": "photo"}, False, False),
        ({"bucketName": "another"}, False, False),
    ],
)
def test_a_claim_that_is_applied_again_gets_its_generated_bucket(left, spec, deleted, is_back):
    """`left` is what remains of the earlier claim. `is_back` says whether its bucket is used."""
    bucket, given, made = "photos-0c9f3c1e-5d4b-4a57-9d0e-3f6f1b6f2a11", fresh(**spec), {}
    if left == "record":
        record = {"store": "objects", "bucket": bucket, "user": "old", "storage_class": "bucket"}
        made[RECORD] = record | {"uid": "earlier", "ready": True}
    else:
        given[left] = bound_by_rook()[left]
        given[left]["spec"]["claimRef"]["uid"] = "earlier"
        given[left]["spec"]["endpoint"]["bucketName"] = bucket
    if deleted:
        given["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    plan = (removed if deleted else planned)(given, made)
    assert (bucket in str(plan.roles)) is is_back


def test_the_mons_keep_what_only_a_deleted_object_bucket_knows():
    given = bound_by_rook()
    given["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    given["ObjectBucket"]["metadata"]["deletionTimestamp"] = "now"
    plan = planned(given)
    kept = binding(plan)
    assert (kept["bucket"], kept["retain"]) == ("old1", True)
    assert [notice.code for notice in plan.notices] == ["ObjectBucketDeleted"]
    assert planned(given, {RECORD: kept}).changes == ()


@pytest.mark.parametrize(("namespace", "expected"), [("shop", "old"), ("other", USER)])
def test_a_retained_bucket_is_offered_only_to_its_namespace(namespace, expected):
    record = {"store": "objects", "bucket": "kept", "user": "old"}
    made = {f"RetainedBucket/{namespace}/objects/kept": record}
    assert binding(planned(fresh(bucketName="kept"), made))["user"] == expected


def test_a_guest_cannot_set_the_lifecycle_of_the_owners_bucket():
    """A guest is a claim whose StorageClass names an existing bucket."""
    given = fresh(additionalConfig={"bucketLifecycle": '{"Rules": [{"Status": "Enabled"}]}'})
    given["StorageClass"]["parameters"]["bucketName"] = "theirs"
    (claim,) = found(given, ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS="bucketLifecycle")
    plan = planning.plan(Objects(cluster=cluster(), children=(claim.child,)), facts())
    assert "bucketLifecycle would change bucket theirs" in plan.blocked[0].message


def test_the_object_bucket_has_the_last_word_about_the_data():
    """The ObjectBucket's reclaimPolicy wins over the record in the mons."""
    given = bound_by_rook()
    given["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    record = {"store": "objects", "bucket": "old1", "user": USER, "uid": UID, "retain": False}
    assert lines(removed(given, {RECORD: record}))[0].endswith("bucket old1 stays")


def test_a_bucket_that_rook_has_granted_stays():
    given = bound_by_rook()
    given["StorageClass"]["parameters"]["bucketName"] = "old1"
    assert lines(removed(given))[0].endswith("bucket old1 stays")


def test_a_released_claim_is_done():
    given = bound_by_rook()
    given["ObjectBucket"]["status"]["phase"] = "Released"
    assert removed(given).changes == ()


def test_unknown_records_are_not_taken_for_none():
    """If the mons' records cannot be read, the plan is blocked."""
    assert codes(planned(fresh(), None).blocked) == ["BucketClaimsUnknown"]
    assert codes(removed(fresh(), None).blocked) == ["BucketClaimsUnknown"]
