"""A tenant's CephObjectStoreUser reaches no user and no data of another namespace."""

from dataclasses import replace

import pytest

from orchestrator.kinds import takeover
from orchestrator.kinds.object_stores import OBJECT_STORE_USER
from orchestrator.kinds.object_stores.s3_users import user_namespaces, users
from orchestrator.kinds.object_stores.s3_users.user_context import Context
from orchestrator.model.objects import Objects
from tests.fakes.clusters import cluster
from tests.unit.kinds.object_stores.test_object_store_planning import SMALLEST, child
from tests.unit.kinds.object_stores.test_object_users import META, alice
from tests.unit.kinds.object_stores.test_user_secrets import ALICE, MADE, NAME, nodes

STORE = child("objects", {**SMALLEST, "allowUsersInNamespaces": ("*",)})
OF_SHOP = MADE | {"UserNamespace/objects/alice": "shop"}


def tenant(namespace="shop", name="alice", **spec):
    user = alice(namespace, **spec)
    return replace(user, key=replace(user.key, name=name), context=Context(tenant=namespace))


def planned(*wanted, made=(), store=STORE):
    return users.plan(Objects(cluster=cluster(), children=(store, *wanted)), nodes(made=made))


def test_a_tenant_gets_keys_only_for_a_recorded_user_and_cannot_consent_to_a_takeover():
    eager = replace(tenant(), annotations={takeover.ANNOTATION: takeover.CONFIRMATION})
    ((entry,),) = planned(eager).roles["object_users"].values()
    assert (entry["tenant"], entry["proof"], entry.get("take_over")) == ("shop", NAME, None)
    (secret,) = planned(eager, made=OF_SHOP).roles["object_users"]["object_users_secrets"]
    assert (secret["namespace"], secret["name"]) == ("shop", NAME)


@pytest.mark.parametrize(
    ("made", "refused"),
    [({}, ["shop", "blog"]), (MADE, ["shop", "blog"]), (OF_SHOP, ["blog", "rook-ceph"])],
)
def test_a_name_belongs_to_one_namespace(made, refused):
    plan = planned(tenant(), tenant("blog"), ALICE, made=made)
    assert [reason.object.namespace for reason in plan.blocked] == refused


def test_only_its_owner_deletes_a_user():
    begun = OF_SHOP | dict.fromkeys(MADE, f"new-{META.id}")
    cases = [(tenant(), OF_SHOP), (tenant(), MADE), (tenant(), begun), (ALICE, OF_SHOP)]
    deletes = [
        bool(OBJECT_STORE_USER.remove(user, nodes(made=made)).changes) for user, made in cases
    ]
    assert deletes == [True, False, False, False]
    assert OBJECT_STORE_USER.called(tenant()) != OBJECT_STORE_USER.called(ALICE)


@pytest.mark.parametrize(
    "user",
    [
        tenant(capabilities={"users": "read"}),
        tenant(name="rgw-admin-ops-user"),
        tenant(name="obc-a"),
    ],
)
def test_powers_over_others_need_an_admins_trust(user):
    assert user_namespaces.TRUSTED in planned(user).blocked[0].message
    trusting = replace(STORE, annotations={user_namespaces.TRUSTED: "blog, shop"})
    assert planned(user, store=trusting).blocked == ()
