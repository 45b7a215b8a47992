"""In Kubernetes a CephClient has a Secret with the key of its user.

The facts have only digests of a Secret's values: CURRENT_DIGESTS has the right ones. A Secret is
`intact` if nobody changed it since we wrote it. In the role's entry for a Secret, `texts` has
literal values, and `keys` names the Ceph user whose key is the value.
"""

import hashlib
from dataclasses import replace

import pytest

from orchestrator.kinds.clients import CLIENT, planning, secrets
from orchestrator.model.facts import UserSecret
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.clients.test_client_planning import GLANCE_USER, facts_with_users, make_client

CLIENT_KEYS_NAME = "rook-ceph-client-glance"
OWNER = {"kind": "CephClient", "name": "glance", "uid": "u-2"}
USER_ID_DIGEST = f"sha256:{hashlib.sha256(b'glance').hexdigest()}"
CURRENT_DIGESTS = {"glance": "sha256:1", "userID": USER_ID_DIGEST, "userKey": "sha256:1"}


def facts_with_secrets(*user_secrets, users=(GLANCE_USER,)):
    """Return the facts of a Kubernetes cluster with these Secrets and Ceph users."""
    node = replace(facts.host("store-a"), pods=True, user_secrets=user_secrets)
    return facts.with_changes(facts_with_users(*users), node)


def secret_facts(owner="u-2", name=CLIENT_KEYS_NAME, **values):
    """Return the facts of a Secret. `owner` is the uid of the resource that owns it."""
    return UserSecret(name=name, owner=owner, values={**CURRENT_DIGESTS, **values})


def owning_client(**spec):
    """Return the CephClient `glance` with the uid that owns `secret_facts()`."""
    return replace(make_client(**spec), uid="u-2")


def plan_client(cluster_facts, **spec):
    """Plan the CephClient with these spec fields against these facts."""
    return planning.plan(
        Objects(cluster=make_ceph_cluster(), children=(owning_client(**spec),)), cluster_facts
    )


def change_lines(plan):
    """Return the action and subject of each change."""
    return [f"{change.action} {change.subject}" for change in plan.changes]


def test_a_new_user_and_its_secret_are_made_in_one_run():
    plan = plan_client(facts_with_secrets(users=()))
    assert change_lines(plan) == ["create user client.glance", f"create Secret {CLIENT_KEYS_NAME}"]
    (entry,) = plan.roles["clients"]["clients_secrets"]
    assert entry == {
        "name": CLIENT_KEYS_NAME,
        "owner": OWNER,
        "texts": {"userID": "glance"},
        "keys": {"glance": "client.glance", "userKey": "client.glance"},
        "labels": {},
    }


def test_the_old_key_of_a_user_that_is_gone_is_replaced_in_the_same_run():
    plan = plan_client(facts_with_secrets(replace(secret_facts(), intact=True), users=()))
    assert change_lines(plan) == ["create user client.glance"]
    assert plan.roles["clients"]["clients_secrets"]


def test_the_secret_of_rook_is_right_as_it_is():
    """A Secret that we did not write needs no change if its values are right."""
    assert plan_client(facts_with_secrets(secret_facts())).changes == ()


@pytest.mark.parametrize(
    "values", [{"userKey": "sha256:2"}, {"userID": "sha256:2"}, {"more": "sha256:3"}]
)
def test_an_edited_secret_is_written_again(values):
    plan = plan_client(facts_with_secrets(secret_facts(**values)))
    assert change_lines(plan) == [f"update Secret {CLIENT_KEYS_NAME}"]
    assert plan.roles["clients"]["clients_wanted"][0]["entity"] == "client.glance"


def test_the_secret_of_another_object_is_not_ours():
    assert change_lines(plan_client(facts_with_secrets(secret_facts(owner="u-3")))) == [
        f"create Secret {CLIENT_KEYS_NAME}"
    ]


def test_a_secret_has_the_user_s_name_in_ceph_and_only_keys_that_kubernetes_allows():
    user = replace(GLANCE_USER, entity="client.a@b")
    (entry,) = plan_client(facts_with_secrets(users=(user,)), name="a@b").roles["clients"][
        "clients_secrets"
    ]
    assert (entry["texts"], entry["keys"]) == ({"userID": "a@b"}, {"userKey": "client.a@b"})


def test_a_secret_under_another_name_replaces_the_old_one():
    plan = plan_client(facts_with_secrets(secret_facts()), secretName="keys")
    assert change_lines(plan) == ["create Secret keys"]  # the name may be taken
    with_both_secrets = facts_with_secrets(secret_facts(), replace(secret_facts(), name="keys"))
    assert change_lines(plan_client(with_both_secrets, secretName="keys")) == [
        f"remove Secret {CLIENT_KEYS_NAME}"
    ]


def test_a_secret_stays_until_ceph_has_accepted_the_rest_of_the_edit():
    """If an edit changes the caps and removes the Secret, only the caps are set at first."""
    user_with_old_caps = replace(GLANCE_USER, caps={"mon": "allow x"})
    plan = plan_client(
        facts_with_secrets(secret_facts(), users=(user_with_old_caps,)), removeSecret=True
    )
    assert [change.action for change in plan.changes] == ["set"]


def test_an_unwanted_secret_is_removed():
    plan = plan_client(facts_with_secrets(secret_facts()), removeSecret=True)
    (entry,) = plan.roles["clients"]["clients_secrets"]
    assert entry == {"name": CLIENT_KEYS_NAME, "owner": OWNER, "state": "absent"}
    assert plan_client(facts_with_secrets(), removeSecret=True).changes == ()


def test_the_status_names_the_secret_once_it_is_there():
    assert secrets.status_fields(owning_client(), facts_with_secrets()) == {"info": {}}
    assert CLIENT.status_fields(owning_client(), facts_with_secrets(secret_facts())) == {
        "info": {"secretName": CLIENT_KEYS_NAME}
    }
