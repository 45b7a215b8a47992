"""Test the plan for a bucket claim in Kubernetes, including a claim that Rook bound.

`given` holds the objects of the fake API server, by kind. `objects_bound_by_rook()` returns those
of the claim shop/photos, which is bound to the bucket old1. `made` holds the records that the mons
keep of what the orchestrator has created; None means that they could not be read. `make_store`
returns a CephObjectStore, `change_lines` the changes of a plan as text, and `reason_codes` the
codes of reasons.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds.buckets import planning, removal
from orchestrator.model import operator_settings
from orchestrator.model.objects import Objects
from orchestrator.stores.kubernetes import objects
from tests.fakes.bucket_claims import (
    BUCKET_USER,
    CLAIM_UID,
    GATEWAY_HOST,
    FakeConnection,
    objects_bound_by_rook,
    storage_class,
    unbound_claim,
)
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.facts import gateway_pods, with_extra_daemons
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    change_lines,
    make_store,
    reason_codes,
    store_facts,
)

CLAIM_MARKER = "ObjectBucketClaim/shop/photos"


def gateway_facts(made=(), port=80):
    """Return the facts of a cluster in Kubernetes whose gateways serve on `port`."""
    with_gateway = with_extra_daemons(store_facts(*STORE_POOLS), gateway_pods("objects", http=port))
    hosts = {name: replace(host, pods=True) for name, host in with_gateway.hosts.items()}
    records = (
        None if made is None else {key: json.dumps(record) for key, record in dict(made).items()}
    )
    view = replace(with_gateway.cluster, made=records)
    return replace(with_gateway, hosts=hosts, cluster=view, namespace="rook-ceph")


def read_claims(given, **environment):
    """Return the claims that the operator reads, given these objects and environment variables."""
    settings = operator_settings.read(environment)
    store = objects.Objects(
        connection=FakeConnection(given), now=None, profiles=None, settings=settings
    )
    return store.found(make_ceph_cluster())


def plan_claim(given, made=(), store=MINIMAL_STORE_SPEC, served_port=80):
    """Return the plan for the one claim. `store` is the spec of its CephObjectStore."""
    (claim,) = read_claims(given)
    assert claim.problems == ""
    wanted = Objects(
        cluster=make_ceph_cluster(), children=(make_store("objects", store), claim.child)
    )
    return planning.plan(wanted, gateway_facts(made, served_port))


def plan_claim_deletion(given, made=()):
    """Return the plan for deleting the one claim."""
    (claim,) = read_claims(given)
    return removal.plan(claim.child, gateway_facts(made))


def class_and_unbound_claim(**spec):
    """Return a StorageClass and a claim that is not bound yet."""
    return {"StorageClass": storage_class(), "ObjectBucketClaim": unbound_claim(**spec)}


def planned_binding(plan):
    """Return the bucket, user and endpoint that the plan gives to the claim."""
    (entry,) = plan.roles["buckets"]["buckets_wanted"]
    return entry["binding"]


def test_a_new_claim_gets_rooks_names():
    plan = plan_claim(class_and_unbound_claim(bucketName="mine"))
    assert [planned_binding(plan)[name] for name in ("bucket", "user", "host")] == [
        "mine",
        BUCKET_USER,
        GATEWAY_HOST,
    ]
    (entry,) = plan.roles["buckets"]["buckets_objects"]
    assert entry["outdated"] == ["Secret", "ConfigMap", "ObjectBucket"]
    assert entry["label"] == "rook-ceph.ceph.rook.io-bucket"


@pytest.mark.parametrize("lost", ["", "StorageClass"])
def test_a_claim_that_rook_has_bound_needs_nothing(lost):
    given = objects_bound_by_rook()
    given.pop(lost, None)
    plan = plan_claim(given)
    assert (plan.changes, plan.blocked, plan.roles) == ((), (), {})


def test_another_port_reaches_the_config_map_but_not_the_secret():
    store = {**MINIMAL_STORE_SPEC, "gateway": {"port": 81}}
    assert planned_binding(plan_claim(class_and_unbound_claim(), store=store))["port"] == "80"
    plan = plan_claim(objects_bound_by_rook(), store=store, served_port=81)
    assert change_lines(plan)[0] == "update bucket claim shop/photos: the endpoint changed"
    assert plan.roles["buckets"]["buckets_objects"][0]["outdated"] == ["ConfigMap", "ObjectBucket"]
    assert (planned_binding(plan)["port"], planned_binding(plan)["user"]) == ("81", BUCKET_USER)


def test_a_removed_quota_is_a_change():
    given = objects_bound_by_rook()
    del given["ObjectBucketClaim"]["spec"]["additionalConfig"]["maxObjects"]
    assert (
        change_lines(plan_claim(given))[0] == "update bucket claim shop/photos: maxObjects changed"
    )


def test_a_key_needs_the_operators_consent():
    given = class_and_unbound_claim(additionalConfig={"bucketMaxSize": "1G"})
    assert "bucketMaxSize: is not allowed" in read_claims(given)[0].problems
    allowed = {"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS": "maxSize, bucketMaxSize"}
    assert read_claims(given, **allowed)[0].problems == ""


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
    given = class_and_unbound_claim() | {"StorageClass": storage_class(provisioner=provisioner)}
    assert [not claim.problems for claim in read_claims(given, **environment)] == expected


@pytest.mark.parametrize("kind", ["Secret", "ConfigMap"])
def test_somebody_elses_object_stops_the_claim_before_anything_is_made(kind):
    plan = plan_claim(
        class_and_unbound_claim() | {kind: {"metadata": {"name": "photos", "namespace": "shop"}}}
    )
    assert plan.changes == ()
    assert f"{kind} photos does not belong to this OBC" in plan.blocked[0].message


def test_the_object_bucket_of_a_claim_with_a_similar_name_is_neither_used_nor_deleted():
    theirs = objects_bound_by_rook()["ObjectBucket"]
    theirs["spec"]["claimRef"] |= {"namespace": "shop-photos", "uid": "another"}
    given = class_and_unbound_claim(bucketName="old1") | {"ObjectBucket": theirs}
    assert "belongs to another OBC" in plan_claim(given).blocked[0].message
    assert plan_claim_deletion(given).changes == ()


@pytest.mark.parametrize("field", ["bucketName", "storageClassName"])
def test_an_edit_cannot_point_a_bound_claim_at_another_bucket(field):
    given = objects_bound_by_rook()
    given["ObjectBucketClaim"]["spec"][field] = "other"
    assert f"{field} cannot change" in plan_claim(given).blocked[0].message
    assert change_lines(plan_claim_deletion(given)) == [
        (
            "remove bucket claim shop/photos: bucket old1 is deleted with all its objects "
            "and versions, unless it has object lock"
        )
    ]


def test_a_claim_from_a_backup_gets_its_old_user():
    record = {"store": "objects", "bucket": "old1", "user": "old", "storage_class": "bucket"}
    made = {CLAIM_MARKER: record | {"uid": "earlier", "ready": True}}
    assert (
        planned_binding(plan_claim(class_and_unbound_claim(bucketName="old1"), made))["user"]
        == "old"
    )
    assert planned_binding(plan_claim(class_and_unbound_claim(), made))["user"] == BUCKET_USER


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
    bucket, given, made = (
        "photos-0c9f3c1e-5d4b-4a57-9d0e-3f6f1b6f2a11",
        class_and_unbound_claim(**spec),
        {},
    )
    if left == "record":
        record = {"store": "objects", "bucket": bucket, "user": "old", "storage_class": "bucket"}
        made[CLAIM_MARKER] = record | {"uid": "earlier", "ready": True}
    else:
        given[left] = objects_bound_by_rook()[left]
        given[left]["spec"]["claimRef"]["uid"] = "earlier"
        given[left]["spec"]["endpoint"]["bucketName"] = bucket
    if deleted:
        given["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    plan = (plan_claim_deletion if deleted else plan_claim)(given, made)
    assert (bucket in str(plan.roles)) is is_back


def test_the_mons_keep_what_only_a_deleted_object_bucket_knows():
    given = objects_bound_by_rook()
    given["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    given["ObjectBucket"]["metadata"]["deletionTimestamp"] = "now"
    plan = plan_claim(given)
    kept = planned_binding(plan)
    assert (kept["bucket"], kept["retain"]) == ("old1", True)
    assert [notice.code for notice in plan.notices] == ["ObjectBucketDeleted"]
    assert plan_claim(given, {CLAIM_MARKER: kept}).changes == ()


@pytest.mark.parametrize(("namespace", "expected"), [("shop", "old"), ("other", BUCKET_USER)])
def test_a_retained_bucket_is_offered_only_to_its_namespace(namespace, expected):
    record = {"store": "objects", "bucket": "kept", "user": "old"}
    made = {f"RetainedBucket/{namespace}/objects/kept": record}
    assert (
        planned_binding(plan_claim(class_and_unbound_claim(bucketName="kept"), made))["user"]
        == expected
    )


def test_a_guest_cannot_set_the_lifecycle_of_the_owners_bucket():
    """A guest is a claim whose StorageClass names an existing bucket."""
    given = class_and_unbound_claim(
        additionalConfig={"bucketLifecycle": '{"Rules": [{"Status": "Enabled"}]}'}
    )
    given["StorageClass"]["parameters"]["bucketName"] = "theirs"
    (claim,) = read_claims(given, ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS="bucketLifecycle")
    plan = planning.plan(
        Objects(cluster=make_ceph_cluster(), children=(claim.child,)), gateway_facts()
    )
    assert "bucketLifecycle would change bucket theirs" in plan.blocked[0].message


def test_the_object_bucket_has_the_last_word_about_the_data():
    """The ObjectBucket's reclaimPolicy wins over the record in the mons."""
    given = objects_bound_by_rook()
    given["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    record = {
        "store": "objects",
        "bucket": "old1",
        "user": BUCKET_USER,
        "uid": CLAIM_UID,
        "retain": False,
    }
    assert change_lines(plan_claim_deletion(given, {CLAIM_MARKER: record}))[0].endswith(
        "bucket old1 stays"
    )


def test_a_bucket_that_rook_has_granted_stays():
    given = objects_bound_by_rook()
    given["StorageClass"]["parameters"]["bucketName"] = "old1"
    assert change_lines(plan_claim_deletion(given))[0].endswith("bucket old1 stays")


def test_a_released_claim_is_done():
    given = objects_bound_by_rook()
    given["ObjectBucket"]["status"]["phase"] = "Released"
    assert plan_claim_deletion(given).changes == ()


def test_unknown_records_are_not_taken_for_none():
    """If the mons' records cannot be read, the plan is blocked."""
    assert reason_codes(plan_claim(class_and_unbound_claim(), None).blocked) == [
        "BucketClaimsUnknown"
    ]
    assert reason_codes(plan_claim_deletion(class_and_unbound_claim(), None).blocked) == [
        "BucketClaimsUnknown"
    ]
