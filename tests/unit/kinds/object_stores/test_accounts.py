"""Test the plan for the accounts of object stores, and for their users.

`guide.account_manifests(store)` returns two manifests: the account `sales`, and its user `bob`.
`markers` are our notes in the mons of what we created. An account's marker is `<hash>/<account
id>/<root user>-<id of the store's meta pool>`; the part before the pool id is its `record`.
"""

import pytest

from tests.applications import sites as guide
from tests.fakes.plans import deletion_plan
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
)
from tests.unit.kinds.test_site_planning import LAYOUT, parse_objects, plan_sites, site_facts

STORE = {"kind": "CephObjectStore", "metadata": {"name": "objects"}, "spec": MINIMAL_STORE_SPEC}
ACCOUNT_MARKER = "CephObjectStoreAccount/objects/sales"
ACCOUNT_ID = "RGW00000000000000001"
META_POOL_ID = next(pool.id for pool in STORE_POOLS if pool.name == "objects.rgw.meta")


def user_role_variables(documents, markers=()):
    """Return the variables of the role `object_users` for the store and these manifests."""
    return (
        plan_sites([STORE, *documents], site_facts(*STORE_POOLS, made=markers))
        .steps[0]
        .roles["object_users"]
    )


def test_a_user_gets_the_id_of_its_account_in_the_same_run():
    role_variables = user_role_variables(guide.account_manifests("objects"))
    (account,) = role_variables["object_users_accounts"]
    (user,) = role_variables["object_users_wanted"]
    assert (account["root_user"], account["root_display_name"]) == ("root-sales", "root-sales")
    assert (user["account_id"], len(account["id"])) == (account["id"], 20)


def test_an_account_that_matches_its_record_is_left_alone():
    (account,) = user_role_variables(guide.account_manifests("objects"))["object_users_accounts"]
    markers = {ACCOUNT_MARKER: f"{account['record']}-{META_POOL_ID}"}
    assert "object_users_accounts" not in user_role_variables(
        guide.account_manifests("objects"), markers
    )


@pytest.mark.parametrize(
    ("index", "change", "message"),
    [
        (0, {"accountID": "RGW00000000000000002"}, f"has the id {ACCOUNT_ID}, which cannot change"),
        (1, {"accountRef": {"name": "other"}}, "no manifest describes the account other"),
        (1, {"displayName": "Bob B"}, "displayName may only have"),
    ],
)
def test_what_could_not_work_is_refused(index, change, message):
    documents = guide.account_manifests("objects")
    documents[index]["spec"] |= change
    facts = site_facts(
        *STORE_POOLS, made={ACCOUNT_MARKER: f"hash/{ACCOUNT_ID}/root-sales-{META_POOL_ID}"}
    )
    assert message in plan_sites([STORE, *documents], facts).blocked[0].message


def test_an_account_is_needed_by_its_user():
    markers = {
        ACCOUNT_MARKER: f"hash/{ACCOUNT_ID}/root-sales-{META_POOL_ID}",
        "CephObjectStoreUser/objects/bob": f"x-{META_POOL_ID}",
    }
    wanted = parse_objects(guide.account_manifests("objects"))
    plan = deletion_plan(
        wanted.children[:1], wanted, site_facts(*STORE_POOLS, made=markers), LAYOUT
    )
    assert "is needed by CephObjectStoreUser/objects/bob" in plan.blocked[0].message
