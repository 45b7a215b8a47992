"""A bucket claim never takes over or deletes a bucket that does not belong to it.

A binding links a claim to its bucket and S3 user. `granted` means that the claim only gets access
to an existing bucket, `own_user` that the user is created for the claim, and `retain` that the
bucket outlives the claim.
"""

import json
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.buckets import (
    policies,
    provisioning,
    reclaiming,
    records,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

BINDING = {"bucket": "b", "user": "u", "granted": False, "own_user": True, "retain": False}


def mock_store(owner, user=None):
    """Return a mock store that reports this bucket owner and S3 user. None means missing."""
    answers = {"owner": owner, "user": user, "has_object_lock": False}
    return Mock(**{f"{name}.return_value": value for name, value in answers.items()})


@pytest.mark.parametrize(
    ("binding", "owner", "user", "expected"),
    [
        ({}, "alice", None, "exists already"),
        ({"own_user": False}, "u", {"keys": []}, "exists already"),
        ({"own_user": False}, None, None, "is not a user of"),
        ({"own_user": False}, None, {"system": "true"}, "administers the store"),
        ({"granted": True}, None, None, "which is missing"),
    ],
)
def test_a_refused_claim_changes_nothing(binding, owner, user, expected):
    object_store, binding_records = mock_store(owner, user), Mock()
    entry = {"binding": BINDING | binding, "known": False}
    with pytest.raises(HostError, match=expected):
        provisioning.Provisioning(object_store, binding_records, entry).apply()
    assert object_store.run_change.mock_calls == []
    assert object_store.s3.mock_calls == []
    assert binding_records.mock_calls == []


@pytest.mark.parametrize(
    ("binding", "owner", "expected"),
    [
        ({}, "u", [("bucket", "rm", "--bucket=b", "--purge-objects")]),
        ({}, "alice", []),
        ({"retain": True}, "u", []),
        ({"granted": True}, "u", []),
    ],
)
def test_only_its_own_bucket_goes_with_a_claim(binding, owner, expected):
    object_store = mock_store(owner)
    reclaiming.reclaim(object_store, Mock(), BINDING | binding)
    assert [call.args for call in object_store.run_change.mock_calls] == expected


def test_a_grant_comes_and_goes_beside_the_owners_statements():
    """A grant is the policy statement that gives a claim's user access. Its Sid is the user."""
    owner_policy = {"Version": "2008-10-17", "Statement": [{"Sid": "mine", "Effect": "Deny"}]}
    shared = policies.add_grant(owner_policy, "b", "obc-guest")
    assert [statement["Sid"] for statement in shared["Statement"]] == ["mine", "obc-guest"]
    assert policies.add_grant(shared, "b", "obc-guest") == shared
    assert policies.remove_grant(shared, "obc-guest") == owner_policy
    assert [
        statement["Sid"] for statement in policies.replace_keeping_grants(shared, "")["Statement"]
    ] == ["obc-guest"]


def test_a_new_policy_keeps_the_grants_of_all_claims_and_no_other():
    """`ceph-user-Xy12` has the prefix of a claim, and alice has a claim on b. bob has none."""
    owner_binding = BINDING | {"store": "s"}
    guest_binding = owner_binding | {"granted": True, "user": "alice"}
    claims = (owner_binding, guest_binding, guest_binding | {"user": "bob", "bucket": "other"})
    ceph = Mock()
    ceph.command.return_value = {key: json.dumps(claim) for key, claim in enumerate(claims)}
    policy = {}
    for user in ("alice", "bob", "ceph-user-Xy12"):
        policy = policies.add_grant(policy, "b", user)

    after = policies.replace_keeping_grants(
        policy, "", records.BucketEntries(ceph, "ns/name", owner_binding).guest_users("s", "b")
    )

    assert [statement["Sid"] for statement in after["Statement"]] == ["alice", "ceph-user-Xy12"]
