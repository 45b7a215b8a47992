"""What somebody changed in an object store is in the plan, although our records are right.

Our records are the markers in the mons (`made`) of what we have applied: for a user a hash of its
settings with the id of the store's META_POOL pool, for a bucket claim its binding.
`store_facts(*STORE_POOLS)` returns facts with the pools of the store `objects`, and `user_alice()`
is a CephObjectStoreUser. `objects_bound_by_rook()` has the Kubernetes objects of a claim with the
bucket `old1` and the user BUCKET_USER. `in_pods.read_claims` parses them, and
`in_pods.planned_binding(plan)` returns the binding that the plan stores. A user or bucket that is
None is gone from Ceph.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds.buckets import additional_config
from orchestrator.kinds.buckets import planning as claims
from orchestrator.kinds.object_stores import contents, planning
from orchestrator.kinds.object_stores.s3_users import secrets, users
from orchestrator.model.applications.store_contents import Bucket, Contents, ObjectStores, User
from orchestrator.model.facts import UserSecret
from orchestrator.model.objects import Objects
from tests.fakes.bucket_claims import BUCKET_USER, CLAIM_UID, GATEWAY_HOST, objects_bound_by_rook
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.buckets import test_claim_planning as in_pods
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    store_facts,
)
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice

ALICE = User(display_name="alice", keys=("sha256:1",), max_size=1024, caps={"usage": "*"})
TENANT = User(display_name=BUCKET_USER, keys=(contents.digest("S"),), max_objects=1000)
BUCKET = Bucket(owner=BUCKET_USER, max_size=1_000_000_512)


def facts_with_store_contents(facts, **fields):
    """Return the facts with these users and buckets in the store `objects`, or with an error."""
    stores = ObjectStores(stores={"objects": Contents(**fields)})
    return replace(facts, cluster=replace(facts.cluster, object_stores=stores))


def with_store(*children):
    """Return a CephCluster with the store `objects` and these resources."""
    return Objects(
        cluster=make_ceph_cluster(), children=(make_store("objects", MINIMAL_STORE_SPEC), *children)
    )


def user_plan(**present):
    """Plan the user alice, whose marker is up to date, while Ceph has the users `present`."""
    user = user_alice(quotas={"maxSize": "1k"}, capabilities={"usage": "read, write"})
    facts = facts_with_store_contents(store_facts(*STORE_POOLS), users=present)
    made = {users.record_key(user): f"{users.module_input(user)['record']}-{META_POOL.id}"}
    return users.plan(with_store(user), replace(facts, cluster=replace(facts.cluster, made=made)))


@pytest.mark.parametrize(
    ("fields", "reasons", "notices"),
    [
        ({}, [], []),
        ({"caps": {}, "max_size": -1}, ["Ceph differs in capabilities, maxSize"], []),
        ({"keys": ()}, ["it has no key left, and gets a new one"], []),
        ({"suspended": True}, [], ["ObjectUserSuspended"]),
        ({"account_id": "RGW1"}, [], ["ObjectUserInAccount"]),
    ],
)
def test_a_user_is_compared_with_ceph(fields, reasons, notices):
    plan = user_plan(alice=replace(ALICE, **fields))
    assert [change.reason for change in plan.changes] == reasons
    assert [notice.code for notice in plan.notices] == notices


def test_a_user_is_lost_only_if_the_look_says_so():
    """A user that was not queried is not lost. One that Ceph reports as gone is."""
    assert user_plan().changes == ()
    assert user_plan(alice=None).changes[0].loss.subject == "user alice of object store objects"


def test_the_plan_says_that_a_store_could_not_be_read():
    plan = planning.plan(
        with_store(), facts_with_store_contents(store_facts(*STORE_POOLS), error="no answer")
    )
    assert "ObjectStoreUnread" in [notice.code for notice in plan.notices]


@pytest.mark.parametrize(
    ("key_in_secret", "wanted"),
    [("sha256:2", {}), ("sha256:3", {"objects/alice/secret_key": "sha256:1"})],
)
def test_a_secret_keeps_its_key_while_ceph_knows_it(key_in_secret, wanted):
    facts = facts_with_store_contents(
        store_facts(), users={"alice": replace(ALICE, keys=("sha256:1", "sha256:2"))}
    )
    secret = UserSecret(name="s", owner="u", values={"SecretKey": key_in_secret})
    hosts = {name: replace(host, user_secrets=(secret,)) for name, host in facts.hosts.items()}
    owner = replace(user_alice(), uid="u")
    assert secrets.key_digests(owner, "alice", replace(facts, hosts=hosts)) == wanted


def claim_plan(user=TENANT, bucket=BUCKET, **fields):
    """Plan a bound claim while Ceph has this user and bucket. `fields` change its binding."""
    (claim,) = in_pods.read_claims(objects_bound_by_rook())
    binding = {
        "store": "objects",
        "bucket": "old1",
        "user": BUCKET_USER,
        "uid": CLAIM_UID,
        "ready": True,
    }
    binding |= {"storage_class": "bucket", "host": GATEWAY_HOST, "port": "80", **fields}
    binding["config"] = additional_config.digests(claim.child.spec.additional_config)
    facts = in_pods.gateway_facts({in_pods.CLAIM_MARKER: binding})
    facts = facts_with_store_contents(facts, users={BUCKET_USER: user}, buckets={"old1": bucket})
    return claims.plan(with_store(claim.child), facts)


def test_what_a_claim_does_not_name_is_left_to_its_application():
    plan = claim_plan(bucket=replace(BUCKET, policy="{}", lifecycle="1", max_objects=5))
    assert (plan.changes, plan.blocked) == ((), ())


def test_a_changed_quota_is_set_again():
    """The plan empties the quota's digest in the binding, so that the quota is set again."""
    assert (
        in_pods.planned_binding(claim_plan(bucket=Bucket(owner=BUCKET_USER)))["config"][
            "bucketMaxSize"
        ]
        == ""
    )


def test_a_lost_bucket_comes_back_new_and_empty():
    assert claim_plan(bucket=None).changes[0].loss.cost == "the objects of bucket old1 are lost"


@pytest.mark.parametrize("user", [None, replace(TENANT, keys=("sha256:1",))])
def test_new_keys_reach_the_secret_of_a_claim(user):
    assert claim_plan(user).roles["buckets"]["buckets_objects"][0]["outdated"] == ["Secret"]


def test_a_bucket_is_not_taken_from_its_new_owner():
    plan = claim_plan(bucket=Bucket(owner="bob"))
    assert (plan.changes, plan.blocked[0].code) == ((), "BucketClaimImpossible")


def test_a_guest_is_let_in_again():
    """A guest is a claim with access to another's bucket, which the bucket's policy grants."""
    policy = json.dumps({"Statement": [{"Sid": BUCKET_USER, "Effect": "Allow"}]})
    assert claim_plan(bucket=Bucket(owner="bob", policy=policy), granted=True).changes == ()
    plan = claim_plan(bucket=Bucket(owner="bob"), granted=True)
    assert plan.roles["buckets"]["buckets_wanted"][0]["grant_again"] is True


@pytest.mark.parametrize(
    ("present", "is_gone"), [({}, False), ({"alice": ALICE}, False), ({"alice": None}, True)]
)
def test_a_user_that_waits_for_a_blocked_store_says_so_and_whether_it_is_gone(present, is_gone):
    store = make_store("objects", {**MINIMAL_STORE_SPEC, "zone": {"name": "paris"}})
    facts = facts_with_store_contents(store_facts(*STORE_POOLS), users=present)
    made = {users.record_key(user_alice()): f"hash-{META_POOL.id}"}
    facts = replace(facts, cluster=replace(facts.cluster, made=made))

    plan = users.plan(Objects(cluster=make_ceph_cluster(), children=(store, user_alice())), facts)

    (reason,) = plan.blocked
    assert "waits for its object store objects; the store is blocked" in reason.message
    assert ("the user is gone from Ceph" in reason.message) == is_gone
