"""Test the plan for a bucket claim in Kubernetes, including a claim that Rook bound.

`api_objects` holds the objects of the fake API server, by kind. `objects_bound_by_rook()` returns
those of the claim shop/photos, which is bound to the bucket old1. `markers` holds the records that
the mons keep of what the orchestrator has created; None means that they could not be read.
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


def gateway_facts(markers=(), port=80):
    """Return the facts of a cluster in Kubernetes whose gateways serve on `port`."""
    with_gateway = with_extra_daemons(store_facts(*STORE_POOLS), gateway_pods("objects", http=port))
    hosts = {name: replace(host, pods=True) for name, host in with_gateway.hosts.items()}
    records = None
    if markers is not None:
        records = {key: json.dumps(record) for key, record in dict(markers).items()}
    view = replace(with_gateway.cluster, made=records)
    return replace(with_gateway, hosts=hosts, cluster=view, namespace="rook-ceph")


def read_claims(api_objects, **environment):
    """Return the claims that the operator reads, given these objects and environment variables."""
    settings = operator_settings.read(environment)
    store = objects.Objects(
        connection=FakeConnection(api_objects), now=None, profiles=None, settings=settings
    )
    return store.found(make_ceph_cluster())


def plan_claim(api_objects, markers=(), store=MINIMAL_STORE_SPEC, served_port=80):
    """Return the plan for the one claim. `store` is the spec of its CephObjectStore."""
    (claim,) = read_claims(api_objects)
    assert claim.problems == ""
    wanted = Objects(
        cluster=make_ceph_cluster(), children=(make_store("objects", store), claim.child)
    )
    return planning.plan(wanted, gateway_facts(markers, served_port))


def plan_claim_deletion(api_objects, markers=()):
    """Return the plan for deleting the one claim."""
    (claim,) = read_claims(api_objects)
    return removal.plan(claim.child, gateway_facts(markers))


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
    api_objects = objects_bound_by_rook()
    api_objects.pop(lost, None)
    plan = plan_claim(api_objects)
    assert (plan.changes, plan.blocked, plan.roles) == ((), (), {})


def test_another_port_reaches_the_config_map_but_not_the_secret():
    store = {**MINIMAL_STORE_SPEC, "gateway": {"port": 81}}
    assert planned_binding(plan_claim(class_and_unbound_claim(), store=store))["port"] == "80"
    plan = plan_claim(objects_bound_by_rook(), store=store, served_port=81)
    assert change_lines(plan)[0] == "update bucket claim shop/photos: the endpoint changed"
    assert plan.roles["buckets"]["buckets_objects"][0]["outdated"] == ["ConfigMap", "ObjectBucket"]
    assert (planned_binding(plan)["port"], planned_binding(plan)["user"]) == ("81", BUCKET_USER)


def test_a_removed_quota_is_a_change():
    api_objects = objects_bound_by_rook()
    del api_objects["ObjectBucketClaim"]["spec"]["additionalConfig"]["maxObjects"]
    assert (
        change_lines(plan_claim(api_objects))[0]
        == "update bucket claim shop/photos: maxObjects changed"
    )


def test_a_key_needs_the_operators_consent():
    api_objects = class_and_unbound_claim(additionalConfig={"bucketMaxSize": "1G"})
    assert "bucketMaxSize: is not allowed" in read_claims(api_objects)[0].problems
    allowed = {"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS": "maxSize, bucketMaxSize"}
    assert read_claims(api_objects, **allowed)[0].problems == ""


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
    api_objects = class_and_unbound_claim() | {
        "StorageClass": storage_class(provisioner=provisioner)
    }
    assert [not claim.problems for claim in read_claims(api_objects, **environment)] == expected


@pytest.mark.parametrize("kind", ["Secret", "ConfigMap"])
def test_somebody_elses_object_stops_the_claim_before_anything_is_made(kind):
    plan = plan_claim(
        class_and_unbound_claim() | {kind: {"metadata": {"name": "photos", "namespace": "shop"}}}
    )
    assert plan.changes == ()
    assert f"{kind} photos does not belong to this OBC" in plan.blocked[0].message


def test_the_object_bucket_of_a_claim_with_a_similar_name_is_neither_used_nor_deleted():
    foreign_bucket = objects_bound_by_rook()["ObjectBucket"]
    foreign_bucket["spec"]["claimRef"] |= {"namespace": "shop-photos", "uid": "another"}
    api_objects = class_and_unbound_claim(bucketName="old1") | {"ObjectBucket": foreign_bucket}
    assert "belongs to another OBC" in plan_claim(api_objects).blocked[0].message
    assert plan_claim_deletion(api_objects).changes == ()


@pytest.mark.parametrize("field", ["bucketName", "storageClassName"])
def test_an_edit_cannot_point_a_bound_claim_at_another_bucket(field):
    api_objects = objects_bound_by_rook()
    api_objects["ObjectBucketClaim"]["spec"][field] = "other"
    assert f"{field} cannot change" in plan_claim(api_objects).blocked[0].message
    assert change_lines(plan_claim_deletion(api_objects)) == [
        (
            "remove bucket claim shop/photos: bucket old1 is deleted with all its objects "
            "and versions, unless it has object lock"
        )
    ]


def test_a_claim_from_a_backup_gets_its_old_user():
    record = {"store": "objects", "bucket": "old1", "user": "old", "storage_class": "bucket"}
    markers = {CLAIM_MARKER: record | {"uid": "earlier", "ready": True}}
    assert (
        planned_binding(plan_claim(class_and_unbound_claim(bucketName="old1"), markers))["user"]
        == "old"
    )
    assert planned_binding(plan_claim(class_and_unbound_claim(), markers))["user"] == BUCKET_USER


@pytest.mark.parametrize("remnant", ["record", "ObjectBucket"])
@pytest.mark.parametrize(
    ("spec", "deleted", "is_back"),
    [
        ({}, False, True),
        ({}, True, False),
        ({"generateBucketName": "photo"}, False, False),
        ({"bucketName": "another"}, False, False),
    ],
)
def test_a_claim_that_is_applied_again_gets_its_generated_bucket(remnant, spec, deleted, is_back):
    """`remnant` is what remains of the earlier claim. `is_back` says whether its bucket is used."""
    bucket = "photos-0c9f3c1e-5d4b-4a57-9d0e-3f6f1b6f2a11"
    api_objects = class_and_unbound_claim(**spec)
    markers = {}
    if remnant == "record":
        record = {"store": "objects", "bucket": bucket, "user": "old", "storage_class": "bucket"}
        markers[CLAIM_MARKER] = record | {"uid": "earlier", "ready": True}
    else:
        api_objects[remnant] = objects_bound_by_rook()[remnant]
        api_objects[remnant]["spec"]["claimRef"]["uid"] = "earlier"
        api_objects[remnant]["spec"]["endpoint"]["bucketName"] = bucket
    if deleted:
        api_objects["ObjectBucketClaim"]["metadata"]["deletionTimestamp"] = "now"
    plan = (
        plan_claim_deletion(api_objects, markers) if deleted else plan_claim(api_objects, markers)
    )
    assert (bucket in str(plan.roles)) is is_back


def test_the_mons_keep_what_only_a_deleted_object_bucket_knows():
    api_objects = objects_bound_by_rook()
    api_objects["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    api_objects["ObjectBucket"]["metadata"]["deletionTimestamp"] = "now"
    plan = plan_claim(api_objects)
    binding = planned_binding(plan)
    assert (binding["bucket"], binding["retain"]) == ("old1", True)
    assert [notice.code for notice in plan.notices] == ["ObjectBucketDeleted"]
    assert plan_claim(api_objects, {CLAIM_MARKER: binding}).changes == ()


@pytest.mark.parametrize(("namespace", "expected"), [("shop", "old"), ("other", BUCKET_USER)])
def test_a_retained_bucket_is_offered_only_to_its_namespace(namespace, expected):
    record = {"store": "objects", "bucket": "kept", "user": "old"}
    markers = {f"RetainedBucket/{namespace}/objects/kept": record}
    assert (
        planned_binding(plan_claim(class_and_unbound_claim(bucketName="kept"), markers))["user"]
        == expected
    )


def test_a_guest_cannot_set_the_lifecycle_of_the_owners_bucket():
    """A guest is a claim whose StorageClass names an existing bucket."""
    api_objects = class_and_unbound_claim(
        additionalConfig={"bucketLifecycle": '{"Rules": [{"Status": "Enabled"}]}'}
    )
    api_objects["StorageClass"]["parameters"]["bucketName"] = "theirs"
    (claim,) = read_claims(api_objects, ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS="bucketLifecycle")
    plan = planning.plan(
        Objects(cluster=make_ceph_cluster(), children=(claim.child,)), gateway_facts()
    )
    assert "bucketLifecycle would change bucket theirs" in plan.blocked[0].message


def test_the_object_bucket_has_the_last_word_about_the_data():
    """The ObjectBucket's reclaimPolicy wins over the record in the mons."""
    api_objects = objects_bound_by_rook()
    api_objects["ObjectBucket"]["spec"]["reclaimPolicy"] = "Retain"
    record = {
        "store": "objects",
        "bucket": "old1",
        "user": BUCKET_USER,
        "uid": CLAIM_UID,
        "retain": False,
    }
    assert change_lines(plan_claim_deletion(api_objects, {CLAIM_MARKER: record}))[0].endswith(
        "bucket old1 stays"
    )


def test_a_bucket_that_rook_has_granted_stays():
    api_objects = objects_bound_by_rook()
    api_objects["StorageClass"]["parameters"]["bucketName"] = "old1"
    assert change_lines(plan_claim_deletion(api_objects))[0].endswith("bucket old1 stays")


def test_a_released_claim_is_done():
    api_objects = objects_bound_by_rook()
    api_objects["ObjectBucket"]["status"]["phase"] = "Released"
    assert plan_claim_deletion(api_objects).changes == ()


def test_unknown_records_are_not_taken_for_none():
    """If the mons' records cannot be read, the plan is blocked."""
    assert reason_codes(plan_claim(class_and_unbound_claim(), None).blocked) == [
        "BucketClaimsUnknown"
    ]
    assert reason_codes(plan_claim_deletion(class_and_unbound_claim(), None).blocked) == [
        "BucketClaimsUnknown"
    ]
