"""Test the requests for placement, versioning and object lock, and that no locked version goes."""

from unittest.mock import Mock, call

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import (
    lasting,
    reclaiming,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets.store import Store
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3.client import S3Error

BINDING = {"bucket": "b", "user": "u", "granted": False, "own_user": False, "retain": False}
LOCK, RETENTION = "bucketObjectLock", "bucketDefaultRetention"
ON = (
    "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>{}"
    "</ObjectLockConfiguration>"
)


def store(*, locked=False):
    return Mock(**{"has_object_lock.return_value": locked})


def test_a_plain_claim_sends_one_plain_request():
    plain = store()
    lasting.check_place(plain, "b", {})
    lasting.set_versioning_and_lock(plain, {}, "b", {}, ["maxSize"])
    assert plain.mock_calls == []
    lasting.create(plain, {}, "b", {"bucketPlacement": ""})
    assert plain.s3().bucket.mock_calls == [call("PUT", "b", body=b"", headers={})]


def test_a_bucket_is_made_with_its_placement_and_its_lock():
    new = store()
    config = {"bucketPlacement": "archive", "bucketStorageClass": "COLD", LOCK: "Enabled"}
    lasting.create(new, {}, "b", config)
    assert new.s3().bucket.call_args.kwargs == {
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
    old = store(locked=locked)
    lasting.set_versioning_and_lock(old, {}, "b", config, changed)
    sent = [] if rule is None else [call("PUT", "b", {"object-lock": ""}, ON.format(rule).encode())]
    assert old.s3().bucket.mock_calls == sent


def test_a_refused_lock_has_a_remedy():
    old = store()
    old.s3().bucket.side_effect = S3Error("409", 409, "InvalidBucketState")
    with pytest.raises(
        HostError, match=r"Versioning: Enabled, and Ceph 18\.2\.8, 19\.2\.3 or newer"
    ):
        lasting.set_versioning_and_lock(old, {}, "b", {LOCK: "Enabled"}, [LOCK])


def test_a_bucket_in_another_class_is_refused():
    old = Store(Mock(), {"store": "s"}, "", [])
    old._query = Mock(return_value={"placement_rule": "archive"})
    lasting.check_place(old, "b", {"bucketPlacement": "archive", "bucketStorageClass": "STANDARD"})
    with pytest.raises(HostError, match="bucketStorageClass is COLD, but bucket b has STANDARD"):
        lasting.check_place(old, "b", {"bucketStorageClass": "COLD"})


@pytest.mark.parametrize(
    ("refusal", "owner_after", "kept"),
    [
        (None, None, []),
        (None, "u", [call(BINDING)]),
        (S3Error("", 409, "BucketNotEmpty"), "u", [call(BINDING)]),
    ],
)
def test_a_locked_bucket_is_never_purged(refusal, owner_after, kept):
    locked, records = store(locked=True), Mock()
    locked.owner.side_effect, locked.change.side_effect = ["u", owner_after], refusal
    reclaiming.reclaim(locked, records, BINDING)
    assert locked.change.mock_calls == [call("bucket", "rm", "--bucket=b")]
    assert records.retain.mock_calls == kept


def test_an_unknown_lock_is_not_a_missing_one():
    old = Store(Mock(), {"store": "s"}, "", [])
    old._query, old.s3 = Mock(return_value={}), Mock()
    assert old.has_object_lock("b", {}) is True
    old.s3().bucket.side_effect = S3Error("", 404, "ObjectLockConfigurationNotFoundError")
    assert old.has_object_lock("b", {}) is False
    old.s3().bucket.side_effect = S3Error("denied", 403, "AccessDenied")
    with pytest.raises(S3Error, match="denied"):
        old.has_object_lock("b", {})
