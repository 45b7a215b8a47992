"""An S3 client shows placement, versioning and object lock of claims. The cases run in order."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from orchestrator.planning.upgrades.known_versions import LATE_OBJECT_LOCK
from orchestrator.planning.upgrades.releases import parse_version
from tests.applications import buckets
from tests.applications.buckets import BucketClient, claim_manifest
from tests.e2e.site import assert_succeeded
from tests.e2e.small.test_buckets import bucket_client, delete_claims
from tests.e2e.small_clusters import SmallCluster
from tests.laws.cases import make_manifest
from tests.laws.rows.object_stores import POOL_SPEC

pytestmark = pytest.mark.long

SHARED = {"metadataPoolName": "hot", "dataPoolName": "hot"}
ARCHIVE = {
    "name": "archive",
    **SHARED,
    "storageClasses": [{"name": "GLACIER", "dataPoolName": "cold"}],
}
BASE = [
    *(
        make_manifest("CephBlockPool", name, application="rgw", **POOL_SPEC)
        for name in ("hot", "cold")
    ),
    make_manifest(
        "CephObjectStore",
        "options",
        sharedPools={**SHARED, "poolPlacements": [ARCHIVE]},
        gateway={"port": 8081},
    ),
    make_manifest(
        "CephObjectStoreUser",
        "archivist",
        store="options",
        defaultPlacement="archive",
        defaultStorageClass="GLACIER",
    ),
    {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": "options"},
        "provisioner": "rook-ceph.ceph.rook.io/bucket",
        "reclaimPolicy": "Delete",
        "parameters": {"objectStoreName": "options", "objectStoreNamespace": "rook-ceph"},
    },
]
LOCK = {"bucketObjectLock": "Enabled"}
CLAIMS = {
    "placed": {"bucketPlacement": "archive", "bucketStorageClass": "GLACIER"},
    "versioned": {"bucketVersioning": "Enabled"},
    "locked": LOCK | {"bucketDefaultRetention": "COMPLIANCE 1d"},
    "empty": LOCK,
}
ZONE = [f"--rgw-{part}=options" for part in ("realm", "zonegroup", "zone")]


def manifests(**edits: dict[str, str]) -> list[dict[str, Any]]:
    """Return all manifests. A keyword replaces the `additionalConfig` of the claim of its name."""
    claims = (
        claim_manifest(name, "options", bucketName=name, additionalConfig=config)
        for name, config in (CLAIMS | edits).items()
    )
    return [*BASE, *claims]


def admin(cluster: SmallCluster, *words: str) -> Any:
    """Run `radosgw-admin` for the store, and return its parsed output."""
    return json.loads(cluster.ssh("radosgw-admin", *words, *ZONE) or "null")


def object_version_ids(app: BucketClient) -> list[str]:
    return [
        version["VersionId"]
        for version in app.s3.list_object_versions(Bucket=app.bucket)["Versions"]
    ]


def lock_of(app: BucketClient) -> Any:
    return app.s3.get_object_lock_configuration(Bucket=app.bucket)["ObjectLockConfiguration"]


def assert_locked(app: BucketClient) -> None:
    """Check that the object `ledger` cannot be deleted, even when bypassing governance."""
    (version,) = object_version_ids(app)
    named = {"Bucket": app.bucket, "Key": "ledger", "VersionId": version}
    refused = buckets.s3_error_code(app.s3.delete_object, **named, BypassGovernanceRetention=True)
    assert (refused, app.get("ledger")) == ("AccessDenied", b"for the auditor")


@pytest.fixture(scope="module")
def cluster(east: SmallCluster) -> Iterator[SmallCluster]:
    """The cluster `east` with the store and the claims, which are removed afterwards."""
    east.run(manifests())
    yield east
    for name in admin(east, "bucket", "list"):
        admin(east, "bucket", "rm", f"--bucket={name}", "--purge-objects")
    for key in east.ceph("config-key", "dump", "ceph-orchestrator/made/RetainedBucket/"):
        east.ssh("ceph", "config-key", "rm", key)
    left = east.ceph("config-key", "dump", "ceph-orchestrator/made/ObjectBucketClaim/")
    names = [*(key.partition("made/")[2] for key in left), "CephObjectStoreUser/archivist"]
    assert_succeeded(east.orchestrator("delete", "--yes", *names, "CephObjectStore/options"))
    for pool in ("hot", "cold"):
        east.ssh("rados", "purge", pool, "--yes-i-really-really-mean-it")
    assert_succeeded(
        east.orchestrator("delete", "--yes", "CephBlockPool/hot", "CephBlockPool/cold")
    )


def test_objects_go_where_the_claim_or_the_user_says(cluster):
    placed = bucket_client(cluster, "default/placed")
    (key,) = admin(cluster, "user", "info", "--uid=archivist")["keys"]
    login = {"AWS_ACCESS_KEY_ID": key["access_key"], "AWS_SECRET_ACCESS_KEY": key["secret_key"]}
    own = BucketClient({**placed.variables, **login, "BUCKET_NAME": "own"})
    own.s3.create_bucket(Bucket="own")
    for app in (placed, own):
        app.put("old", b"seldom read")
        (listed,) = app.s3.list_objects(Bucket=app.bucket)["Contents"]
        assert listed["StorageClass"] == "GLACIER"
        statistics = admin(cluster, "bucket", "stats", f"--bucket={app.bucket}")
        assert statistics["placement_rule"] == "archive/GLACIER"
        assert statistics["marker"] in cluster.ssh(
            "rados", "-p", "cold", "-N", "options.GLACIER", "ls"
        )


def test_an_overwritten_object_keeps_its_first_version(cluster):
    app = bucket_client(cluster, "default/versioned")
    for body in (b"first", b"second"):
        app.put("letter", body)
    read = (
        app.s3.get_object(Bucket=app.bucket, Key="letter", VersionId=version)
        for version in object_version_ids(app)
    )
    assert [answer["Body"].read() for answer in read] == [b"second", b"first"]


def test_a_new_version_is_locked(cluster):
    app = bucket_client(cluster, "default/locked")
    assert lock_of(app)["Rule"] == {"DefaultRetention": {"Mode": "COMPLIANCE", "Days": 1}}
    app.put("ledger", b"for the auditor")
    assert_locked(app)
    assert lock_of(bucket_client(cluster, "default/empty")) == {"ObjectLockEnabled": "Enabled"}


def test_nothing_is_left_to_do_and_a_bucket_does_not_move(cluster):
    assert_succeeded(cluster.orchestrator("plan", documents=manifests()))
    moved = manifests(placed={"bucketPlacement": "default-placement"})
    output = " ".join(cluster.orchestrator("plan", documents=moved).text.split())
    assert "but bucket placed has archive, and Ceph cannot change that" in output


def test_versioning_comes_back_and_the_retention_follows_the_claim(cluster):
    versioned, locked = (
        bucket_client(cluster, f"default/{name}") for name in ("versioned", "locked")
    )
    off = {"Status": "Suspended"}
    versioned.s3.put_bucket_versioning(Bucket="versioned", VersioningConfiguration=off)
    cluster.run(manifests(locked=LOCK | {"bucketDefaultRetention": "GOVERNANCE 2y"}))
    assert versioned.s3.get_bucket_versioning(Bucket="versioned")["Status"] == "Enabled"
    assert lock_of(locked)["Rule"] == {"DefaultRetention": {"Mode": "GOVERNANCE", "Years": 2}}
    assert_locked(locked)


def test_a_bucket_that_exists_gets_object_lock(cluster):
    if parse_version(cluster.ceph("version")["version"]) not in LATE_OBJECT_LOCK:
        pytest.skip("with this Ceph, only a new bucket gets object lock")
    cluster.run(manifests(placed=CLAIMS["placed"] | CLAIMS["versioned"] | LOCK, locked=LOCK))
    for name in ("placed", "locked"):
        assert lock_of(bucket_client(cluster, f"default/{name}")) == {
            "ObjectLockEnabled": "Enabled"
        }


def test_locked_versions_outlive_their_claim(cluster):
    output = " ".join(delete_claims(cluster, "versioned", "locked", "empty").split())
    assert "bucket versioned is deleted with all its objects and their versions" in output
    assert "bucket locked has object lock, so it stays unless it is empty" in output
    assert sorted(admin(cluster, "bucket", "list")) == ["locked", "own", "placed"]
    cluster.run([*BASE, claim_manifest("again", "options", bucketName="locked")])
    assert_locked(bucket_client(cluster, "default/again"))
