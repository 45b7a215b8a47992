"""Test the requests for placement, versioning and object lock, and that no locked version goes.

`permanent_settings` applies a bucket's permanent settings. Its functions take the store, the S3
user (`{}` here), the bucket's name and the claim's config. `changed` lists the config keys to
apply. BINDING links a claim to its own bucket, which is to be deleted with the claim.
"""

from unittest.mock import Mock, call

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import (
    permanent_settings,
    reclaiming,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets.store import Store
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.client import S3Error

BINDING = {"bucket": "b", "user": "u", "granted": False, "own_user": False, "retain": False}
LOCK, RETENTION = "bucketObjectLock", "bucketDefaultRetention"
LOCK_ENABLED_XML = (
    "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>{}"
    "</ObjectLockConfiguration>"
)


def mock_store(*, locked=False):
    """Return a mock object store whose bucket has object lock if `locked` is set."""
    return Mock(**{"has_object_lock.return_value": locked})


def test_a_plain_claim_sends_one_plain_request():
    plain = mock_store()
    permanent_settings.check_placement(plain, "b", {})
    permanent_settings.set_versioning_and_lock(plain, {}, "b", {}, ["maxSize"])
    assert plain.mock_calls == []
    permanent_settings.create(plain, {}, "b", {"bucketPlacement": ""})
    assert plain.s3().bucket.mock_calls == [call("PUT", "b", body=b"", headers={})]


def test_a_bucket_is_made_with_its_placement_and_its_lock():
    object_store = mock_store()
    config = {"bucketPlacement": "archive", "bucketStorageClass": "COLD", LOCK: "Enabled"}
    permanent_settings.create(object_store, {}, "b", config)
    assert object_store.s3().bucket.call_args.kwargs == {
        "body": b"<CreateBucketConfiguration><LocationConstraint>:archive</LocationConstraint>"
        b"</CreateBucketConfiguration>",
        "headers": {"x-amz-storage-class": "COLD", "x-amz-bucket-object-lock-enabled": "true"},
    }


@pytest.mark.parametrize(
    ("locked", "config", "changed", "rule"),
    [
        (False, {LOCK: "Enabled"}, [LOCK], ""),
        (True, {LOCK: "Enabled", RETENTION: "<R/>"}, [RETENTION], "<Rule><R/></Rule>"),
        (True, {}, [LOCK, RETENTION], ""),
        (True, {LOCK: "Enabled"}, [LOCK], None),
        (False, {}, [LOCK, RETENTION, "bucketVersioning"], None),
    ],
    ids=["lock", "retention", "no more retention", "the application's stays", "undone edit"],
)
def test_the_lock_is_written_only_when_it_is_asked_for(locked, config, changed, rule):
    """`rule` is the retention XML in the expected request. None means that none is sent."""
    object_store = mock_store(locked=locked)
    permanent_settings.set_versioning_and_lock(object_store, {}, "b", config, changed)
    sent = (
        []
        if rule is None
        else [call("PUT", "b", {"object-lock": ""}, LOCK_ENABLED_XML.format(rule).encode())]
    )
    assert object_store.s3().bucket.mock_calls == sent


def test_a_refused_lock_has_a_remedy():
    object_store = mock_store()
    object_store.s3().bucket.side_effect = S3Error("409", 409, "InvalidBucketState")
    with pytest.raises(
        HostError, match=r"Versioning: Enabled, and Ceph 18\.2\.8, 19\.2\.3 or newer"
    ):
        permanent_settings.set_versioning_and_lock(object_store, {}, "b", {LOCK: "Enabled"}, [LOCK])


def test_a_bucket_in_another_class_is_refused():
    object_store = Store(Mock(), {"store": "s"}, "", [])
    object_store._query = Mock(return_value={"placement_rule": "archive"})
    permanent_settings.check_placement(
        object_store, "b", {"bucketPlacement": "archive", "bucketStorageClass": "STANDARD"}
    )
    with pytest.raises(HostError, match="bucketStorageClass is COLD, but bucket b has STANDARD"):
        permanent_settings.check_placement(object_store, "b", {"bucketStorageClass": "COLD"})


@pytest.mark.parametrize(
    ("refusal", "owner_after", "kept"),
    [
        (None, None, []),
        (None, "u", [call(BINDING)]),
        (S3Error("", 409, "BucketNotEmpty"), "u", [call(BINDING)]),
    ],
)
def test_a_locked_bucket_is_never_purged(refusal, owner_after, kept):
    """If the bucket still has an owner after `bucket rm`, it is recorded as retained (`kept`)."""
    locked, records = mock_store(locked=True), Mock()
    locked.owner.side_effect, locked.run_change.side_effect = ["u", owner_after], refusal
    reclaiming.reclaim(locked, records, BINDING)
    assert locked.run_change.mock_calls == [call("bucket", "rm", "--bucket=b")]
    assert records.retain.mock_calls == kept


def test_an_unknown_lock_is_not_a_missing_one():
    object_store = Store(Mock(), {"store": "s"}, "", [])
    object_store._query, object_store.s3 = Mock(return_value={}), Mock()
    assert object_store.has_object_lock("b", {}) is True
    object_store.s3().bucket.side_effect = S3Error("", 404, "ObjectLockConfigurationNotFoundError")
    assert object_store.has_object_lock("b", {}) is False
    object_store.s3().bucket.side_effect = S3Error("denied", 403, "AccessDenied")
    with pytest.raises(S3Error, match="denied"):
        object_store.has_object_lock("b", {})
