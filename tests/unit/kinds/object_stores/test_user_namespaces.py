"""A tenant's CephObjectStoreUser reaches no user and no data of another namespace.

A tenant is a Kubernetes namespace other than the cluster's. ALICE is the user in the cluster's own
namespace, and ALICE_KEYS_NAME is the name of its Secret. `facts_with_secrets(made=...)` returns the
facts of a Kubernetes cluster with our markers in the mons: USER_MARKERS says that we created alice,
and OF_SHOP also that the namespace `shop` owns it. `proof` names the Secret that must already have
the keys of an existing user. `name_in_ceph` returns the name by which a deletion tells resources
apart.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import OBJECT_STORE_USER
from orchestrator.kinds.object_stores.s3_users import user_namespaces, users
from orchestrator.kinds.object_stores.s3_users.user_context import Context
from orchestrator.model.objects import Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import MINIMAL_STORE_SPEC, make_store
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice
from tests.unit.kinds.object_stores.test_user_secrets import (
    ALICE,
    ALICE_KEYS_NAME,
    USER_MARKERS,
    facts_with_secrets,
)

STORE = make_store("objects", {**MINIMAL_STORE_SPEC, "allowUsersInNamespaces": ("*",)})
OF_SHOP = USER_MARKERS | {"UserNamespace/objects/alice": "shop"}


def tenant_user(namespace="shop", name="alice", **spec):
    """Return a CephObjectStoreUser in a tenant's namespace."""
    user = user_alice(namespace, **spec)
    return replace(
        user, key=replace(user.key, name=name), context=Context(tenant_namespace=namespace)
    )


def plan_users(*wanted, made=(), store=STORE):
    """Plan the users `wanted` of this store, with the markers `made`."""
    return users.plan(
        Objects(cluster=make_ceph_cluster(), children=(store, *wanted)),
        facts_with_secrets(made=made),
    )


def test_a_tenant_gets_keys_only_for_a_recorded_user_and_cannot_consent_to_a_takeover():
    consenting_user = replace(
        tenant_user(), annotations={takeover.ANNOTATION: takeover.CONFIRMATION}
    )
    ((entry,),) = plan_users(consenting_user).roles["object_users"].values()
    assert (entry["tenant"], entry["proof"], entry.get("take_over")) == (
        "shop",
        ALICE_KEYS_NAME,
        None,
    )
    (secret,) = plan_users(consenting_user, made=OF_SHOP).roles["object_users"][
        "object_users_secrets"
    ]
    assert (secret["namespace"], secret["name"]) == ("shop", ALICE_KEYS_NAME)


@pytest.mark.parametrize(
    ("made", "refused"),
    [({}, ["shop", "blog"]), (USER_MARKERS, ["shop", "blog"]), (OF_SHOP, ["blog", "rook-ceph"])],
)
def test_a_name_belongs_to_one_namespace(made, refused):
    plan = plan_users(tenant_user(), tenant_user("blog"), ALICE, made=made)
    assert [reason.object.namespace for reason in plan.blocked] == refused


def test_only_its_owner_deletes_a_user():
    creation_unfinished = OF_SHOP | dict.fromkeys(USER_MARKERS, f"new-{META_POOL.id}")
    cases = [
        (tenant_user(), OF_SHOP),
        (tenant_user(), USER_MARKERS),
        (tenant_user(), creation_unfinished),
        (ALICE, OF_SHOP),
    ]
    deletes = [
        bool(OBJECT_STORE_USER.remove(user, facts_with_secrets(made=made)).changes)
        for user, made in cases
    ]
    assert deletes == [True, False, False, False]
    assert OBJECT_STORE_USER.name_in_ceph(tenant_user()) != OBJECT_STORE_USER.name_in_ceph(ALICE)


@pytest.mark.parametrize(
    "user",
    [
        tenant_user(capabilities={"users": "read"}),
        tenant_user(name="rgw-admin-ops-user"),
        tenant_user(name="obc-a"),
    ],
)
def test_powers_over_others_need_an_admins_trust(user):
    """Admin caps and reserved names need the store's annotation that trusts the namespace."""
    assert user_namespaces.TRUSTED in plan_users(user).blocked[0].message
    trusting = replace(STORE, annotations={user_namespaces.TRUSTED: "blog, shop"})
    assert plan_users(user, store=trusting).blocked == ()
