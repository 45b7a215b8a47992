"""A daemon whose user was removed by hand runs on for a while, and could not start again.

`plan_for` plans for a manifest and facts.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, DaemonType
from orchestrator.planning.users.caps import CAPS
from tests.fakes import facts
from tests.fakes.plans import plan_for

USERS = ("client.admin", "client.crash", "mgr.a", "mgr.b", "osd.0")


def planned_without(lost, **first_osd):
    """Return the planned changes if the user `lost` is missing and osd.0 has these fields."""
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, key_digest="sha256:aa"
    )
    auth = tuple(
        AuthEntity(entity=user, caps=CAPS.get(user) or CAPS[user.partition(".")[0]])
        for user in USERS
        if user != lost
    )
    osds = (replace(cluster_facts.cluster.osds[0], **first_osd), *cluster_facts.cluster.osds[1:])
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, auth=auth, osds=osds)
    )
    changes = plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts).changes
    return {f"{change.action} {change.subject}" for change in changes}


@pytest.mark.parametrize(
    ("lost", "expected"),
    [("", set()), ("mgr.b", {"repair mgr.b"}), ("osd.0", {"create user osd.0"})],
)
def test_a_removed_user_comes_back(lost, expected):
    assert planned_without(lost) == expected


@pytest.mark.parametrize("state", [{"up": False, "in_": False}, {"uuid": facts.osd_uuid(99)}])
def test_an_osd_that_is_being_removed_or_was_replaced_gets_no_user(state):
    assert "create user osd.0" not in planned_without("osd.0", **state)
