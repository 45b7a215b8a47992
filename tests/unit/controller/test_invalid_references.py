"""A user whose object store is invalid must not be told to correct the store's name."""

import pytest

from orchestrator.controller.resources import invalid_references
from orchestrator.model.names import ObjectKey
from orchestrator.model.plan import ObjectPlan, Reason

STORE = ObjectKey("CephObjectStore", "rook-ceph", "s3")
USER = ObjectKey("CephObjectStoreUser", "rook-ceph", "alice")
MISSING = Reason(
    code="ObjectUserImpossible", message="no such store", missing=((STORE.kind, "s3"),)
)
OTHER = Reason(code="ObjectUserWaits", message="it waits")
PLANS = {USER: ObjectPlan(blocked=(MISSING, OTHER))}


def test_only_a_reason_about_a_missing_resource_names_the_invalid_one():
    missing, other = invalid_references.explain(PLANS, [STORE])[USER].blocked
    assert missing.message == (
        "an invalid resource counts as missing, so first correct CephObjectStore s3. "
        "Otherwise: no such store"
    )
    assert other == OTHER


@pytest.mark.parametrize(
    "invalid",
    [
        [],
        [ObjectKey("CephBlockPool", "rook-ceph", "s3")],
        [ObjectKey(STORE.kind, "rook-ceph", "b")],
    ],
)
def test_other_invalid_resources_are_not_blamed(invalid):
    assert invalid_references.explain(PLANS, invalid) == PLANS


def test_a_resource_that_is_being_deleted_is_not_called_missing():
    missing, _ = invalid_references.explain(PLANS, [], [STORE])[USER].blocked
    assert missing.message.startswith("it needs CephObjectStore s3, which is being deleted")


def test_a_paused_resource_is_not_called_missing_and_is_no_failure():
    missing, _ = invalid_references.explain(PLANS, [], [], [STORE])[USER].blocked
    assert missing.message.startswith("it cannot be checked without CephObjectStore s3, which has")
    assert missing.transient
