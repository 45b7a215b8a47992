"""Test which mgrs are removed when the manifest wants fewer.

In `facts.healthy_cluster()`, mgr.a on store-a is active and mgr.b on store-b is a standby.
`facts.planner_context` asks for two mgrs by default. A step's `users` are the Ceph users that it
deletes, and `removed_from_monmap` the mons that it takes out of the monmap.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, DaemonType, Mgr, Taint
from orchestrator.model.plan import DataPolicy
from orchestrator.planning.mgrs import mgr_removal
from tests.fakes import facts


def removed_mgrs(cluster_facts, **spec):
    """Return (id, host, what happens to its data) for each mgr that the plan removes."""
    return [
        (daemon.id, daemon.host, daemon.data)
        for step in mgr_removal.mgr_steps(facts.planner_context(cluster_facts, **spec))
        for daemon in step.daemons
    ]


def test_no_mgr_is_removed_while_all_are_wanted():
    assert list(mgr_removal.mgr_steps(facts.planner_context(facts.healthy_cluster()))) == []


def test_a_standby_is_removed_with_its_key_and_its_user():
    (step,) = mgr_removal.mgr_steps(
        facts.planner_context(facts.healthy_cluster(), mgr={"count": 1})
    )

    assert [
        f"{change.action} {change.subject} on {change.host}: {change.reason}"
        for change in step.changes
    ] == ["remove mgr.b on store-b: 2 exist, 1 wanted"]
    assert step.users == ("mgr.b",)
    assert step.removed_from_monmap == ()
    assert [(daemon.id, daemon.data) for daemon in step.daemons] == [("b", DataPolicy.DELETE)]


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (
            replace(
                facts.healthy_cluster(),
                cluster=facts.ceph_state(mgr=Mgr(active="b", standbys=("a",))),
            ),
            "a",
        ),
        (
            facts.with_daemon_fields(
                facts.healthy_cluster(), "store-a", DaemonType.MGR, active="failed"
            ),
            "b",
        ),
        (
            facts.with_daemon_fields(
                replace(facts.healthy_cluster(), cluster=facts.ceph_state(mgr=Mgr())),
                "store-a",
                DaemonType.MGR,
                active="failed",
            ),
            "a",
        ),
    ],
    ids=["the active one stays", "as Ceph says, not as the unit does", "one that runs stays"],
)
def test_the_least_useful_mgr_is_removed(found, expected):
    assert [name for name, _, _ in removed_mgrs(found, mgr={"count": 1})] == [expected]


def test_a_mgr_on_a_host_that_may_have_none_is_removed_first():
    hosts = (
        replace(host, groups=("mgrs",) if name == "store-b" else ())
        for name, host in facts.healthy_cluster().hosts.items()
    )
    assert removed_mgrs(facts.with_changes(facts.healthy_cluster(), *hosts), mgr={"count": 1})[0][
        :2
    ] == (
        "a",
        "store-a",
    )


@pytest.mark.parametrize(
    "found",
    [
        replace(facts.healthy_cluster(), cluster=facts.ceph_state(unanswered=("mgr",))),
        replace(facts.healthy_cluster(), cluster=None),
        facts.with_changes(
            facts.healthy_cluster(),
            facts.unreachable_host("store-c"),
            cluster=facts.ceph_state(auth=(AuthEntity(entity="mgr.c", caps={}),)),
        ),
    ],
    ids=["no answer", "no quorum", "a silent host"],
)
def test_no_mgr_is_removed_while_some_may_be_unknown(found):
    assert removed_mgrs(found, mgr={"count": 1}) == []


def test_a_mgr_that_must_leave_its_host_is_removed_first_even_if_it_is_active():
    hosts = facts.healthy_cluster().hosts
    third = replace(hosts["store-c"], daemons=(*hosts["store-c"].daemons, facts.mgr("c")))
    away = replace(hosts["store-a"], taints=(Taint(key="db", effect="NoExecute"),))

    cluster_facts = facts.with_changes(facts.healthy_cluster(), third, away)
    (step,) = mgr_removal.mgr_steps(facts.planner_context(cluster_facts))

    assert [f"{change.subject}: {change.reason}" for change in step.changes] == [
        "mgr.a: nothing tolerates its taint db:NoExecute"
    ]


@pytest.mark.parametrize("name", ["a", "b"])
def test_the_key_stays_if_another_mgr_with_the_same_name_does(name):
    hosts = facts.healthy_cluster().hosts
    twin = replace(hosts["store-c"], daemons=(*hosts["store-c"].daemons, facts.mgr(name)))

    (step,) = mgr_removal.mgr_steps(
        facts.planner_context(facts.with_changes(facts.healthy_cluster(), twin))
    )

    assert [(daemon.id, daemon.host) for daemon in step.daemons] == [(name, "store-c")]
    assert step.users == ()
