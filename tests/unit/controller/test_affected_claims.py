"""Test which ObjectBucketClaims are reconciled after an object changes. None means all."""

import pytest

from orchestrator.controller.resources import affected_claims
from orchestrator.kinds.table import CHILDREN


@pytest.mark.parametrize(
    ("kind", "namespace", "expected"),
    [
        ("ObjectBucketClaim", "shop", {"shop/x"}),
        ("Secret", "shop", {"shop/x"}),
        ("ConfigMap", "shop", {"shop/x"}),
        ("ObjectBucket", "", {"/x"}),
        ("CephClient", "rook-ceph", set()),
        ("CephObjectStoreUser", "shop", set()),
        ("CephObjectStore", "rook-ceph", None),
        ("CephBucketNotification", "shop", None),
        ("StorageClass", "", None),
    ],
)
def test_a_change_concerns_one_claim_or_none_or_all(kind, namespace, expected):
    meta = {"name": "x", "namespace": namespace} if namespace else {"name": "x"}
    assert affected_claims.claims_concerned(kind, {"metadata": meta}) == expected


def test_the_kinds_apart_from_claims_are_in_the_table():
    """Each kind whose changes concern no claim is a kind of resource that the operator knows."""
    assert {kind.name for kind in CHILDREN} > affected_claims.UNRELATED_KINDS
