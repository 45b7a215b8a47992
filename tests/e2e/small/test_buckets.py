"""Tests bucket claims on hosts. The boto3 client gets only the claim's seven variables."""

import json
import stat
from collections.abc import Iterator
from typing import Any

import pytest

from tests import guides
from tests.applications import buckets
from tests.applications.buckets import BucketClient, claim_manifest, storage_class
from tests.e2e.site import assert_succeeded
from tests.e2e.small_clusters import SmallCluster

# `CLASS` and `SHARED` are StorageClasses. `PHOTOS` claims a new bucket. `GUEST` claims access to
# the existing bucket `archive`, which `SHARED` names.
STORE, CLASS, PHOTOS, SHARED, GUEST = guides.manifests_in_page("buckets.md")
RETAINING = storage_class(CLASS, "retaining", reclaimPolicy="Retain")
ARCHIVE = claim_manifest("archive", "retaining", "shop", bucketName="archive")
# The manifests that the tests begin with.
FIRST = [STORE, CLASS, RETAINING, SHARED, ARCHIVE, PHOTOS, GUEST]
ZONE = [f"--rgw-{part}=buckets" for part in ("realm", "zonegroup", "zone")]


def admin(cluster: SmallCluster, *words: str) -> Any:
    """Run `radosgw-admin` for the store, and return its parsed output."""
    return json.loads(cluster.ssh("radosgw-admin", *words, *ZONE) or "null")


def bucket_client(cluster: SmallCluster, name: str) -> BucketClient:
    """Return an S3 client with the variables of the claim `NAMESPACE/NAME`."""
    return BucketClient(buckets.parse_env_file(cluster.ssh("cat", f"/etc/ceph/buckets/{name}.env")))


def delete_claims(cluster: SmallCluster, *names: str) -> str:
    """Delete these claims, and return the command's output."""
    done = cluster.orchestrator("delete", "--yes", *(f"obc/{name}" for name in names))
    assert_succeeded(done)
    return done.text


@pytest.fixture(scope="module")
def cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """The cluster `east` with the manifests `FIRST`. Store and claims are removed afterwards."""
    east.run(FIRST)
    yield east
    for name in admin(east, "bucket", "list"):
        admin(east, "bucket", "rm", f"--bucket={name}", "--purge-objects")
    east.ssh(
        "ceph", "config-key", "rm", "ceph-orchestrator/made/RetainedBucket/shop/buckets/archive"
    )
    left = east.ceph("config-key", "dump", "ceph-orchestrator/made/ObjectBucketClaim/")
    names = [key.partition("made/")[2] for key in left]
    assert_succeeded(east.orchestrator("delete", "--yes", *names, "CephObjectStore/buckets"))


def test_an_application_needs_only_the_file_of_its_claim(cluster):
    photos = bucket_client(cluster, "default/photos")
    assert set(photos.variables) == buckets.CLAIM_VARIABLE_NAMES
    assert (
        cluster.ssh("stat", "-c%a:%U", "/etc/ceph/buckets/default/photos.env").strip() == "600:root"
    )
    photos.put("cat.jpg", b"a cat")
    assert photos.get("cat.jpg") == b"a cat"
    assert buckets.s3_error_code(photos.s3.create_bucket, Bucket="second") == "TooManyBuckets"
    assert buckets.s3_error_code(photos.s3.list_objects, Bucket="archive") == "AccessDenied"
    secret = photos.variables["AWS_SECRET_ACCESS_KEY"].encode()
    assert not [
        path for path in cluster.state.rglob("*") if path.is_file() and secret in path.read_bytes()
    ]


def test_a_guest_shares_the_bucket_that_its_class_names(cluster):
    owner, guest = bucket_client(cluster, "shop/archive"), bucket_client(cluster, "default/guest")
    owner.put("old", b"from the owner")
    guest.put("new", b"from the guest")
    assert guest.get("old") == b"from the owner"
    assert buckets.s3_error_code(guest.s3.delete_bucket_policy, Bucket="archive") == "AccessDenied"
    assert buckets.s3_error_code(guest.s3.create_bucket, Bucket="second") == "AccessDenied"


def test_nothing_is_left_to_do_and_credentials_writes_the_same_file(cluster, tmp_path):
    assert cluster.orchestrator("plan", documents=FIRST).code == 0
    file = tmp_path / "photos.env"
    words = ("ObjectBucketClaim/photos", "--file", str(file))
    assert_succeeded(cluster.orchestrator("credentials", *words, documents=FIRST))
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert (
        buckets.parse_env_file(file.read_text())
        == bucket_client(cluster, "default/photos").variables
    )


@pytest.mark.long
def test_settings_come_and_go_and_a_refused_claim_holds_up_no_other(cluster):
    lifecycle = {
        "Rules": [{"ID": "a<b", "Status": "Enabled", "Prefix": "tmp/", "Expiration": {"Days": 3}}]
    }
    statement = {"Sid": "{{ x }}", "Effect": "Deny", "Principal": "*", "Action": "s3:GetObject"}
    policy = {
        "Version": "2012-10-17",
        "Statement": [statement | {"Resource": "arn:aws:s3:::archive/x"}],
    }
    config = {
        "maxSize": "1Mi",
        "bucketMaxObjects": "50",
        "bucketLifecycle": json.dumps(lifecycle, indent=2),
        "bucketPolicy": json.dumps(policy),
    }
    limited = claim_manifest(
        "archive", "retaining", "shop", bucketName="archive", additionalConfig=config
    )
    admin(cluster, "user", "create", "--uid=alice", "--display-name=alice")
    owned = claim_manifest(
        "owned", "bucket", bucketName="owned", additionalConfig={"bucketOwner": "alice"}
    )
    thief = claim_manifest("thief", "bucket", bucketName="archive")
    cluster.ssh("rm", "/etc/ceph/buckets/default/guest.env")
    documents = [STORE, CLASS, RETAINING, SHARED, thief, limited, PHOTOS, GUEST, owned]
    done = cluster.orchestrator("run", documents=documents)
    assert done.code != 0
    assert "bucket claim default/thief: bucket archive exists already" in " ".join(
        done.text.split()
    )
    owner, guest = bucket_client(cluster, "shop/archive"), bucket_client(cluster, "default/guest")
    guest.put("still", b"allowed")
    assert buckets.s3_error_code(owner.put, key="big", body=bytes(2 << 20)) == "QuotaExceeded"
    (rule,) = owner.s3.get_bucket_lifecycle_configuration(Bucket="archive")["Rules"]
    assert (rule["ID"], rule["Expiration"]) == ("a<b", {"Days": 3})
    assert "{{ x }}" in owner.s3.get_bucket_policy(Bucket="archive")["Policy"]
    assert (
        admin(cluster, "bucket", "stats", "--bucket=archive")["bucket_quota"]["max_objects"] == 50
    )
    assert admin(cluster, "bucket", "stats", "--bucket=owned")["owner"] == "alice"
    cluster.run(FIRST)
    owner.put("big", bytes(2 << 20))
    assert "{{ x }}" not in owner.s3.get_bucket_policy(Bucket="archive")["Policy"]
    get_lifecycle = owner.s3.get_bucket_lifecycle_configuration
    assert buckets.s3_error_code(get_lifecycle, Bucket="archive") == "NoSuchLifecycleConfiguration"
    refused = cluster.orchestrator("delete", "--yes", "CephObjectStore/buckets")
    assert "is needed by ObjectBucketClaim/default/guest" in " ".join(refused.text.split())
    delete_claims(cluster, "owned")
    assert "alice" in admin(cluster, "user", "list")


def test_each_class_decides_what_a_deleted_claim_leaves(cluster):
    applications = [
        bucket_client(cluster, name) for name in ("default/photos", "default/guest", "shop/archive")
    ]
    applications[2].put("kept", b"it stays")
    output = delete_claims(cluster, "photos", "guest", "shop/archive")
    assert f"bucket {applications[0].bucket} is deleted with all its objects" in " ".join(
        output.split()
    )
    assert admin(cluster, "bucket", "list") == ["archive"]
    assert {buckets.s3_error_code(app.get, key="kept") for app in applications} == {
        "InvalidAccessKeyId"
    }
    assert cluster.ssh("find", "/etc/ceph/buckets/shop", "-type", "f") == ""


@pytest.mark.long
def test_a_retained_bucket_goes_back_only_to_its_own_namespace(cluster):
    stranger = claim_manifest("stranger", "bucket", bucketName="archive")
    again = claim_manifest("again", "bucket", "shop", bucketName="archive")
    done = cluster.orchestrator("run", documents=[STORE, CLASS, stranger, again])
    assert "default/stranger: bucket archive exists already" in " ".join(done.text.split())
    back = bucket_client(cluster, "shop/again")
    assert back.get("kept") == b"it stays"
    assert (
        buckets.s3_error_code(back.s3.get_bucket_policy, Bucket="archive") == "NoSuchBucketPolicy"
    )
