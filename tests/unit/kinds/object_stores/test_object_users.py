"""Test the plan for the users of object stores.

`store_facts(*STORE_POOLS)` returns facts with the pools of the store `objects`, and
MINIMAL_STORE_SPEC is its spec. `made` has our markers in the mons of what we created. A user's
marker is `<record>-<id of the store's META_POOL>`, where `record` is the hash of its settings. A
`transient` reason is one that ends by itself, so a run waits for it.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.object_stores.contents import NOT_APPLIED
from orchestrator.kinds.object_stores.s3_users import users
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    store_facts,
)

META_POOL = next(pool for pool in STORE_POOLS if pool.name == "objects.rgw.meta")


def user_alice(namespace="rook-ceph", **spec):
    """Return the CephObjectStoreUser `alice` of the store `objects`."""
    key = ObjectKey("CephObjectStoreUser", namespace, "alice")
    return Child(key=key, spec=ObjectStoreUserSpec.model_validate({"store": "objects", **spec}))


def plan_user(user, store=MINIMAL_STORE_SPEC, made=()):
    """Plan the user for a store with the spec `store`, and with the markers `made`."""
    cluster_facts = store_facts(*STORE_POOLS)
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=dict(made)))
    children = (make_store("objects", store), user)
    return users.plan(Objects(cluster=make_ceph_cluster(), children=children), cluster_facts)


def test_a_new_user_is_made_in_the_same_run_as_the_store():
    plan = plan_user(user_alice(quotas={"maxSize": "1Ki"}, capabilities={"amz-cache": "read"}))
    (entry,) = plan.roles["object_users"]["object_users_wanted"]
    del entry["record"]
    assert entry == {
        "name": "alice",
        "store": "objects",
        "display_name": "alice",
        "caps": {"amz-cache": "read"},
        "operations": "read, write, delete",
        "max_buckets": 1000,
        "max_size": 1024,
        "max_objects": -1,
    }
    assert [change.subject for change in plan.changes] == ["user alice of object store objects"]


def test_only_a_changed_user_needs_work():
    record = users.module_input(user_alice())["record"]
    made = {"CephObjectStoreUser/objects/alice": f"{record}-{META_POOL.id}"}
    assert plan_user(user_alice(), made=made).changes == ()
    (change,) = plan_user(user_alice(displayName="Alice"), made=made).changes
    assert (change.action, change.reason) == ("update", NOT_APPLIED)


def test_users_are_made_again_for_a_store_that_was_made_again():
    """The marker has the id 99 of an earlier meta pool."""
    made = {"CephObjectStoreUser/objects/alice": f"{users.module_input(user_alice())['record']}-99"}
    (change,) = plan_user(user_alice(), made=made).changes
    assert change.action == "create"


@pytest.mark.parametrize(
    ("user", "code"),
    [
        (user_alice(store="other"), "ObjectUserImpossible"),
        (user_alice(namespace="apps"), "ObjectUserImpossible"),
        (user_alice(opMask=()), "ObjectUserNotBuilt"),
    ],
)
def test_a_user_that_would_be_made_wrong_is_refused(user, code):
    plan = plan_user(user)
    assert ([reason.code for reason in plan.blocked], plan.changes) == ([code], ())


def test_a_user_is_not_made_with_other_keys_than_its_own():
    pair = {f"{part}KeyRef": {"name": "own", "key": part} for part in ("access", "secret")}
    plan = plan_user(user_alice(keys=(pair,)))
    assert (plan.changes, plan.blocked[0].message) == (
        (),
        "user alice needs the Secret own with the key access in ceph_secrets of the inventory",
    )


def test_a_store_may_allow_users_of_other_namespaces():
    store = {**MINIMAL_STORE_SPEC, "allowUsersInNamespaces": ("apps",)}
    assert ObjectStoreSpec.model_validate(store)
    assert plan_user(user_alice(namespace="apps"), store).blocked == ()


def test_no_run_waits_for_the_user_of_a_refused_store():
    (reason,) = plan_user(user_alice(), {**MINIMAL_STORE_SPEC, "zone": {"name": "paris"}}).blocked
    assert (reason.code, reason.transient) == ("ObjectUserWaits", False)


@pytest.mark.parametrize(("pool_name", "waits"), [("meta", True), ("buckets.data", False)])
def test_a_user_waits_while_pgs_of_the_metadata_have_stopped(pool_name, waits):
    cluster_facts = store_facts(*STORE_POOLS)
    stopped = {pool.id: 1 for pool in STORE_POOLS if pool.name == f"objects.rgw.{pool_name}"}
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, made={}, stopped_pgs=stopped)
    )
    children = (make_store("objects", MINIMAL_STORE_SPEC), user_alice())
    plan = users.plan(Objects(cluster=make_ceph_cluster(), children=children), cluster_facts)
    expected = "user alice waits for its object store objects; PGs of its pools have stopped"
    assert [reason.message for reason in plan.blocked] == [expected] * waits
    assert (len(stopped), bool(plan.changes)) == (1, not waits)


def test_the_stores_are_looked_at_once_for_all_users(monkeypatch):
    """The number of lookups with `Objects.of` must not grow with the number of users."""
    lookups = []
    original_of = Objects.of

    def counting_of(objects, kind):
        lookups.append(kind)
        return original_of(objects, kind)

    monkeypatch.setattr(Objects, "of", counting_of)
    counts = []
    for number in (1, 20):
        many_users = [
            replace(user_alice(), key=replace(user_alice().key, name=f"u{index}"))
            for index in range(number)
        ]
        children = (make_store("objects", MINIMAL_STORE_SPEC), *many_users)
        lookups.clear()
        users.plan(
            Objects(cluster=make_ceph_cluster(), children=children), store_facts(*STORE_POOLS)
        )
        counts.append(len(lookups))
    assert counts[0] == counts[1]


def test_caps_have_the_names_that_ceph_knows():
    user = user_alice(capabilities={"userInfoWithoutKeys": "read", "bucket": "*"})
    assert users.module_input(user)["caps"] == {"user-info-without-keys": "read", "buckets": "*"}
