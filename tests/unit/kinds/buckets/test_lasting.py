"""Test the plan for a claim's placement, versioning and object lock.

The helpers return the Kubernetes objects of a claim by kind. The bound claim has the bucket `old1`.
Read as the operator does, each has the parsed resource in `child` and its errors in `problems`. The
cluster has the store `objects`.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.buckets import additional_config, planning, removal
from orchestrator.model.applications.store_contents import Bucket, Contents, ObjectStores
from orchestrator.model.manifest import SpecError
from orchestrator.model.objects import Objects
from tests.fakes.bucket_claims import (
    BUCKET_USER,
    objects_bound_by_rook,
    storage_class,
    unbound_claim,
)
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.buckets.test_claim_planning import (
    class_and_unbound_claim,
    gateway_facts,
    read_claims,
)
from tests.unit.kinds.buckets.test_claim_rules import parse_with_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import MINIMAL_STORE_SPEC, make_store

ALLOWED = {"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS": ",".join(additional_config.KEYS)}
LOCK = {"bucketObjectLock": "Enabled"}
LOCK_WITH_RETENTION = LOCK | {"bucketDefaultRetention": "COMPLIANCE 30d"}
LOCKED = {"versioning": "Enabled", "object_lock": True}
LAYOUT = {
    "metadata": "objects.rgw.meta:root",
    "class STANDARD of default-placement": "objects.rgw.buckets.data:",
}


def facts_with_bucket(**bucket):
    """Return facts in which Ceph has the bucket `old1` with these fields."""
    existing_bucket = Bucket(owner=BUCKET_USER, placement="default-placement", **bucket)
    stores = ObjectStores(
        stores={"objects": Contents(buckets={"old1": existing_bucket})},
        layouts={"objects": LAYOUT},
    )
    return replace(gateway_facts(), cluster=replace(gateway_facts().cluster, object_stores=stores))


def bound_claim_objects(before, after):
    """Return the objects of a bound claim whose additionalConfig was edited to `after`."""
    api_objects = objects_bound_by_rook()
    api_objects["ObjectBucket"]["spec"]["endpoint"]["additionalConfig"] = before
    api_objects["ObjectBucketClaim"]["spec"]["additionalConfig"] = after
    return api_objects


def plan_claim_among(given, **bucket):
    """Plan the claim among the Kubernetes objects `given`. `bucket` describes `old1` in Ceph."""
    (claim,) = read_claims(given, **ALLOWED)
    assert claim.problems == ""
    wanted = Objects(
        cluster=make_ceph_cluster(),
        children=(make_store("objects", MINIMAL_STORE_SPEC), claim.child),
    )
    return planning.plan(wanted, facts_with_bucket(**bucket))


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({"bucketPlacement": "a/b"}, "it may only have letters, digits"),
        ({"bucketVersioning": "true"}, "it must be Enabled or Suspended"),
        ({"bucketObjectLock": "false"}, "it must be Enabled"),
        ({"bucketDefaultRetention": "GOVERNANCE 1d"}, "add bucketObjectLock: Enabled"),
        (LOCK | {"bucketVersioning": "Suspended"}, "is impossible with object lock"),
        *(
            (LOCK | {"bucketDefaultRetention": text}, "a mode and at most 100 years")
            for text in ("30d", "COMPLIANCE 0d", "COMPLIANCE 101y", "COMPLIANCE 30")
        ),
    ],
)
def test_a_wrong_value_is_refused(config, expected):
    with pytest.raises(SpecError, match=expected):
        parse_with_cluster(unbound_claim(additionalConfig=config), storage_class())


def test_a_tenant_needs_the_operators_consent():
    """The key is refused unless the operator's settings allow it, as ALLOWED does."""
    assert (
        "bucketObjectLock: is not allowed"
        in read_claims(class_and_unbound_claim(additionalConfig=LOCK))[0].problems
    )


def test_the_plan_says_what_cannot_be_undone():
    new_plan = plan_claim_among(
        class_and_unbound_claim(bucketName="new", additionalConfig=LOCK_WITH_RETENTION)
    )
    assert new_plan.changes[0].reason == (
        "it gets bucket new in objects; object lock can never be turned off; "
        "no S3 user can delete a new version for 30d"
    )
    assert new_plan.roles["buckets"]["buckets_wanted"][0]["config"] == LOCK | {
        "bucketDefaultRetention": "<DefaultRetention><Mode>COMPLIANCE</Mode><Days>30</Days>"
        "</DefaultRetention>"
    }


def test_a_removed_key_does_not_promise_an_unlocked_bucket():
    assert plan_claim_among(bound_claim_objects(LOCK_WITH_RETENTION, {}), **LOCKED).changes[
        0
    ].reason == (
        "bucketDefaultRetention, bucketObjectLock changed; "
        "without bucketObjectLock the bucket stays as it is; locked versions stay locked"
    )


def test_only_what_the_claim_names_is_put_back():
    """A setting that differs in Ceph is restored only if the claim sets it."""
    assert (
        plan_claim_among(
            bound_claim_objects(LOCK_WITH_RETENTION, LOCK_WITH_RETENTION),
            retention="COMPLIANCE 30d",
            **LOCKED,
        ).changes
        == ()
    )
    assert (
        plan_claim_among(
            bound_claim_objects(LOCK, LOCK), retention="GOVERNANCE 1y", **LOCKED
        ).changes
        == ()
    )
    (change,) = plan_claim_among(
        bound_claim_objects(LOCK_WITH_RETENTION, LOCK_WITH_RETENTION),
        retention="GOVERNANCE 1y",
        **LOCKED,
    ).changes
    assert change.reason == "Ceph differs in bucketDefaultRetention"
    versioned = {"bucketVersioning": "Enabled"}
    (change,) = plan_claim_among(
        bound_claim_objects(versioned, versioned), versioning="Suspended"
    ).changes
    assert change.reason == "Ceph differs in bucketVersioning"


@pytest.mark.parametrize(
    ("config", "bucket", "expected"),
    [
        ({"bucketPlacement": "fast"}, {}, "is fast, but bucket old1 has default-placement"),
        ({"bucketStorageClass": "COLD"}, {}, "is COLD, but bucket old1 has STANDARD"),
        (LOCK, {}, "bucketObjectLock needs bucketVersioning: Enabled"),
        ({"bucketVersioning": "Suspended"}, LOCKED, "cannot be Suspended"),
    ],
)
def test_what_an_existing_bucket_cannot_get_is_refused(config, bucket, expected):
    refused = plan_claim_among(bound_claim_objects({}, config), **bucket)
    assert refused.changes == ()
    assert expected in refused.blocked[0].message


def test_a_new_claim_needs_a_placement_of_its_store():
    (reason,) = plan_claim_among(
        class_and_unbound_claim(additionalConfig={"bucketPlacement": "fast"})
    ).blocked
    assert (reason.code, reason.transient) == ("BucketClaimImpossible", False)
    assert "has no placement fast, only default-placement/STANDARD" in reason.message


def test_a_guest_cannot_lock_the_owners_bucket():
    """A guest is a claim that only gets access to the existing bucket in its StorageClass."""
    given = class_and_unbound_claim(additionalConfig=LOCK)
    given["StorageClass"]["parameters"]["bucketName"] = "theirs"
    assert (
        "bucketObjectLock would change bucket theirs" in plan_claim_among(given).blocked[0].message
    )


@pytest.mark.parametrize(
    ("bucket", "expected", "unlocked"),
    [
        ({}, "is deleted with all its objects", True),
        ({"versioning": "Suspended"}, "is deleted with all its objects and their versions", True),
        (LOCKED, "has object lock, so it stays unless it is empty", None),
    ],
)
def test_a_deletion_says_what_becomes_of_the_bucket(bucket, expected, unlocked):
    removal_plan = removal.plan(
        read_claims(objects_bound_by_rook())[0].child, facts_with_bucket(**bucket)
    )
    assert removal_plan.changes[0].reason == f"bucket old1 {expected}"
    assert removal_plan.roles["buckets"]["buckets_removed"][0].get("unlocked") == unlocked
