"""Test which bucket claims a manifest may contain, and the errors for invalid claims.

A manifest's `children` are its resources other than the CephCluster.
"""

import json

import pytest
import yaml

from orchestrator.kinds.buckets import additional_config, names
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import SpecError, parse_manifest
from tests.contract.paths import ROOT
from tests.fakes.bucket_claims import storage_class, unbound_claim

CLUSTER = (ROOT / "examples" / "cluster.yaml").read_text()


def parse_with_cluster(*documents):
    """Parse a manifest that has the example cluster, followed by these documents."""
    text = f"{CLUSTER}\n---\n{yaml.safe_dump_all(documents)}"
    return parse_manifest(text, source="all.yaml", kinds=CHILDREN)


def test_a_claim_without_a_namespace_finds_its_cluster_through_its_class():
    claim = unbound_claim(additionalConfig=None) | {"metadata": {"name": "photos"}}
    manifest = parse_with_cluster(claim, storage_class())
    assert [str(child.key) for child in manifest.children] == ["ObjectBucketClaim default/photos"]
    assert manifest.warnings == parse_with_cluster().warnings


def test_a_claim_for_another_cluster_is_named_in_a_warning():
    elsewhere = {"objectStoreName": "objects", "objectStoreNamespace": "other"}
    manifest = parse_with_cluster(unbound_claim(), storage_class(parameters=elsewhere))
    assert manifest.children == ()
    assert "leads to the namespace other, which has no CephCluster" in str(manifest.warnings[-1])


@pytest.mark.parametrize(
    ("spec", "of_class", "expected"),
    [
        ({"storageClassName": "x"}, {}, "is not a StorageClass in this file"),
        ({"storageClassName": ""}, {}, "storageClassName: is required"),
        ({}, {"provisioner": "s3.example/bucket"}, "give it the provisioner rook-ceph.ceph"),
        ({}, {"parameters": {"endpoint": "s3:80"}}, "names no object store"),
        ({}, {"reclaimPolicy": "retain"}, "write Delete or Retain"),
        ({"generateBucketName": ""}, {}, "add bucketName or generateBucketName"),
        ({"generateBucketName": "My"}, {}, "cannot begin the name of a bucket"),
        *(
            ({"bucketName": name}, {}, "is not a valid name for a bucket")
            for name in ("ab", "a/b/c", "--all", "a..b", "192.0.2.1", "t:bucket", "x" * 64)
        ),
        ({"additionalConfig": {"maxSzie": "1"}}, {}, "did you mean maxSize?"),
        ({"additionalConfig": {"maxSize": "9000Ei"}}, {}, "must be an amount"),
        ({"additionalConfig": {"maxObjects": 5}}, {}, "write it in quotes"),
        ({"additionalConfig": {"bucketPolicy": "{"}}, {}, "it is not JSON"),
        ({"additionalConfig": {"bucketPolicy": "[]"}}, {}, "it has no Statement"),
        ({"additionalConfig": {"bucketLifecycle": '{"Rules": [{"Prefx": "a"}]}'}}, {}, "'Prefx'"),
        ({"additionalConfig": {"bucketOwner": "rgw-admin-ops-user"}}, {}, "belongs to the cluster"),
    ],
)
def test_a_mistake_is_told_with_its_line(spec, of_class, expected):
    with pytest.raises(SpecError) as caught:
        parse_with_cluster(storage_class(**of_class), unbound_claim(**spec))
    (problem,) = caught.value.problems
    assert expected in str(problem)
    assert problem.line > CLUSTER.count("\n")


def test_a_policy_may_have_the_variables_of_s3():
    policy = '{"Statement": [{"Resource": "arn:aws:s3:::b/${aws:username}/*"}]}'
    (claim,) = parse_with_cluster(
        storage_class(), unbound_claim(additionalConfig={"bucketPolicy": policy})
    ).children
    assert additional_config.converted(claim.spec.additional_config) == {"bucketPolicy": policy}


def test_a_generated_name_fits_and_never_changes():
    (claim,) = parse_with_cluster(storage_class(), unbound_claim()).children
    assert (
        names.generated_bucket_name(claim, "photos")
        == "photos-61623ac4-6027-545f-8ecd-8a167ead69d6"
    )
    assert len(names.generated_bucket_name(claim, "x" * 80)) == 63


def test_a_lifecycle_becomes_xml_in_which_text_stays_text():
    tags = {"And": {"Tags": [{"Key": "a", "Value": "</Value>"}]}}
    rule = {"id": "r", "Filter": tags, "Expiration": {"ExpiredObjectDeleteMarker": True}}
    assert additional_config.convert("bucketLifecycle", json.dumps({"Rules": [rule]})) == (
        "<LifecycleConfiguration><Rule><ID>r</ID><Filter><And><Tag><Key>a</Key>"
        "<Value>&lt;/Value&gt;</Value></Tag></And></Filter><Expiration><ExpiredObjectDeleteMarker>"
        "true</ExpiredObjectDeleteMarker></Expiration></Rule></LifecycleConfiguration>"
    )
