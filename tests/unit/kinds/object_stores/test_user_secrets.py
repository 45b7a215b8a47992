"""In Kubernetes a CephObjectStoreUser has a Secret with its keys.

`user_alice()` is the user, and `store_facts(*STORE_POOLS)` returns facts with the pools of its
store. USER_MARKERS is our marker in the mons that the user was created with its present settings.
In the role's entry for a Secret, `texts` has literal values, and `keys` says which key of which
user is the value. `object_users_shown` lists the users whose keys the role reads. `status_fields`
returns status fields.
"""

import hashlib
from dataclasses import replace

from orchestrator.kinds.object_stores import OBJECT_STORE_USER
from orchestrator.kinds.object_stores.s3_users import users
from orchestrator.model.facts import UserSecret
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    store_facts,
)
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice

ALICE_KEYS_NAME = "rook-ceph-object-user-objects-alice"
URL = "http://rook-ceph-rgw-objects.rook-ceph.svc:80"
USER_MARKERS = {
    "CephObjectStoreUser/objects/alice": (
        f"{users.module_input(user_alice())['record']}-{META_POOL.id}"
    )
}
ALICE = replace(user_alice(), uid="u-2")


def secret_facts(*, url=URL, intact=True):
    """Return the facts of alice's Secret. It is `intact` if nobody changed it since we wrote it."""
    digest = f"sha256:{hashlib.sha256(url.encode()).hexdigest()}"
    values = {"AccessKey": "sha256:1", "SecretKey": "sha256:2", "Endpoint": digest}
    return UserSecret(name=ALICE_KEYS_NAME, owner="u-2", values=values, intact=intact)


def facts_with_secrets(*secrets, made=()):
    """Return the facts of a Kubernetes cluster with these Secrets and the markers `made`."""
    cluster_facts = facts.with_extra_daemons(
        store_facts(*STORE_POOLS), facts.gateway_pods("objects")
    )
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=dict(made)))
    name = next(iter(cluster_facts.hosts))
    return facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts[name], pods=True, user_secrets=secrets)
    )


def changes_and_variables(cluster_facts):
    """Return the changes as text, and the role's variables, for alice and these facts."""
    store = make_store("objects", MINIMAL_STORE_SPEC)
    plan = users.plan(Objects(cluster=make_ceph_cluster(), children=(store, ALICE)), cluster_facts)
    changes = [f"{change.action} {change.subject}" for change in plan.changes]
    return changes, plan.roles.get("object_users")


def test_a_new_user_gets_a_secret_with_rook_s_content():
    changes, variables = changes_and_variables(facts_with_secrets())
    assert changes == [
        "create user alice of object store objects",
        f"create Secret {ALICE_KEYS_NAME}",
    ]
    (entry,) = variables["object_users_secrets"]
    assert entry["texts"] == {"Endpoint": URL}
    assert entry["keys"] == {
        "AccessKey": "objects/alice/access_key",
        "SecretKey": "objects/alice/secret_key",
    }
    assert variables["object_users_shown"] == [{"name": "alice", "store": "objects"}]


def test_a_secret_stays_until_somebody_edits_it_or_the_store_moves():
    assert changes_and_variables(facts_with_secrets(secret_facts(), made=USER_MARKERS)) == (
        [],
        None,
    )
    for other in (secret_facts(intact=False), secret_facts(url="http://old")):
        changes, variables = changes_and_variables(facts_with_secrets(other, made=USER_MARKERS))
        assert changes == [f"update Secret {ALICE_KEYS_NAME}"]
        assert "object_users_wanted" not in variables


def test_the_keys_of_a_user_that_is_made_again_are_compared_with_the_secret():
    changes, variables = changes_and_variables(facts_with_secrets(secret_facts()))
    assert changes == ["create user alice of object store objects"]
    assert variables["object_users_secrets"]


def test_the_status_names_the_secret_once_it_is_there():
    assert OBJECT_STORE_USER.status_fields(ALICE, facts_with_secrets()) == {"info": {}, "keys": []}
    assert OBJECT_STORE_USER.status_fields(ALICE, facts_with_secrets(secret_facts()))["info"] == {
        "secretName": ALICE_KEYS_NAME
    }
