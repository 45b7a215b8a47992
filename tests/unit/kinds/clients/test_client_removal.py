"""Test what is removed when a CephClient is deleted.

`make_client()` is the CephClient `glance`, and GLANCE_USER is its user in Ceph.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.clients import removal
from orchestrator.model.facts import Keyring
from tests.fakes import facts
from tests.unit.kinds.clients.test_client_planning import (
    GLANCE_USER,
    KEYRING_PATH_ANNOTATION,
    change_lines,
    facts_with_users,
    make_client,
)

PLACE = "/srv/keyring"


def facts_with_keyring_file(found, name, **keys):
    """Return the facts with a keyring file on the host `name`.

    The orchestrator wrote this file, and it holds the given keys.
    """
    host = replace(found.hosts[name], keyrings=(Keyring(path=PLACE, keys=keys),))
    return replace(found, hosts={**found.hosts, name: host})


def test_the_user_goes_with_the_files_that_we_wrote():
    cluster_facts = facts_with_keyring_file(
        facts_with_users(GLANCE_USER), "store-b", **{"client.glance": "sha256:1"}
    )
    plan = removal.plan(make_client(), cluster_facts)
    assert change_lines(plan) == [
        "remove user client.glance: applications with its key lose their access",
        f"store-b: remove {PLACE}: its key is of no use any more",
    ]
    assert plan.roles == {"clients": {"clients_removed": ["client.glance"]}}
    entry = {"entity": "client.glance", "path": PLACE}
    assert plan.hosts == {"store-b": {"clients_keyrings_removed": [entry]}}


def test_a_file_that_an_interrupted_removal_left_goes_too():
    cluster_facts = facts_with_keyring_file(
        facts_with_users(), "store-b", **{"client.glance": "sha256:1"}
    )
    assert change_lines(removal.plan(make_client(), cluster_facts)) == [
        f"store-b: remove {PLACE}: its key is of no use any more"
    ]


def test_nothing_is_left_to_remove():
    cluster_facts = facts_with_keyring_file(
        facts_with_users(), "store-b", **{"client.other": "sha256:1"}
    )
    assert (
        removal.plan(
            make_client(annotations={KEYRING_PATH_ANNOTATION: PLACE}), cluster_facts
        ).changes
        == ()
    )


@pytest.mark.parametrize("name", ["admin", "bootstrap-osd", "crash"])
def test_a_refused_name_never_takes_a_user_of_the_cluster_away(name):
    """Deleting a CephClient with a reserved name must not remove the cluster's own user."""
    cluster_user = replace(GLANCE_USER, entity=f"client.{name}")
    assert removal.plan(make_client(name), facts_with_users(cluster_user)).changes == ()


def test_unknown_users_are_not_taken_for_gone():
    """Every cluster has client.admin, so an empty list means that the users are unknown."""
    unknown = replace(facts.healthy_cluster(), cluster=facts.ceph_state(auth=()))
    assert [reason.code for reason in removal.plan(make_client(), unknown).blocked] == [
        "ClientsUnknown"
    ]
