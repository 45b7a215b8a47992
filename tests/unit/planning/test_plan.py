"""Test the order of the parts of a plan, and what blocks the whole plan.

`facts.healthy_cluster()` has three mons, two mgrs and three OSDs on store-a to store-c.
`cluster=None` means that the mons did not answer. A `transient` blocker may end by itself.
"""

from dataclasses import replace
from types import MappingProxyType

import pytest

from orchestrator import planning
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import ConfigStep, CreationStep, MgrStep, MonStep, OsdStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})


def blockers(plan):
    """Return the code and host of each reason that blocks the plan."""
    return [(reason.code, reason.host) for reason in plan.blocked]


def test_a_healthy_cluster_is_converged():
    plan = plan_for(SPEC, facts.healthy_cluster())

    assert plan.converged
    assert plan.notices == ()
    assert plan.fsid == facts.OUR_FSID


def test_a_new_cluster_gets_mons_mgrs_and_osds_in_one_run():
    cluster_facts = facts.empty_hosts("store-a", "store-b", "store-c")
    hosts = (replace(host, devices=(facts.disk("sdb"),)) for host in cluster_facts.hosts.values())

    plan = plan_for(SPEC, facts.with_changes(cluster_facts, *hosts))

    assert [type(step) for step in plan.steps] == [CreationStep]
    assert [type(part) for part in plan.first.parts] == [MonStep, MgrStep, OsdStep]
    assert plan.first.parts[0].new_cluster
    assert plan.fsid is None
    assert not plan.blocked


def test_options_come_between_mons_and_mgrs():
    spec = facts.make_spec(mgr={"count": 2}, cephConfig={"mon": {"mon_data_avail_warn": "5"}})
    cluster_facts = facts.healthy_cluster()
    for kind in DaemonType:
        cluster_facts = facts.with_daemon_fields(cluster_facts, "store-a", kind, active="failed")

    plan = plan_for(spec, cluster_facts)

    assert [type(step) for step in plan.steps] == [MonStep, ConfigStep, MgrStep, OsdStep]


@pytest.mark.parametrize(
    ("spec", "cluster_facts", "code"),
    [
        ({"cleanupPolicy": {"confirmation": "yes-really-destroy-data"}}, None, "CleanupConfirmed"),
        ({"external": {"enable": True}}, None, "ExternalCluster"),
        ({}, Facts(hosts=MappingProxyType({})), "NoHosts"),
    ],
)
def test_fields_that_this_release_cannot_apply_are_refused(spec, cluster_facts, code):
    plan = plan_for(facts.make_spec(**spec), cluster_facts or facts.healthy_cluster())

    assert blockers(plan) == [(code, None)]
    assert plan.steps == ()


def test_without_a_quorum_only_stopped_mons_are_started():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, active="failed"
    )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.OSD, active="failed"
    )

    plan = plan_for(SPEC, replace(cluster_facts, cluster=None))

    assert [type(step) for step in plan.steps] == [MonStep]
    assert blockers(plan) == []
    assert [notice.code for notice in plan.notices] == ["NoQuorum"]


@pytest.mark.parametrize("active", ["active", "failed"])
def test_without_a_quorum_no_object_is_taken_for_missing(active):
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, active=active
    )
    plan = plan_for(SPEC, replace(cluster_facts, cluster=None))
    pool = Child(
        key=ObjectKey("CephBlockPool", "rook-ceph", "images"),
        spec=BlockPoolSpec.model_validate({"replicated": {"size": 3}}),
    )
    assert (
        plan_for(SPEC, replace(cluster_facts, cluster=None), children=(pool,)).steps == plan.steps
    )


def test_running_mons_without_a_quorum_are_awaited():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MON, mon_state="electing"
    )

    plan = plan_for(SPEC, replace(cluster_facts, cluster=None))

    assert blockers(plan) == [("NoQuorum", None)]
    assert plan.blocked[0].transient
    assert plan.blocked[0].message == (
        "the mons have no quorum (mon.a on store-a is electing, mon.b on store-b is active, "
        "mon.c on store-c is active); nothing else is done until they have one"
    )


@pytest.mark.parametrize(
    ("state", "quorum", "errors", "electing"),
    [
        ("", "abc", ("auth ls: no answer",), True),
        ("electing", "ab", ("auth ls: no answer",), True),
        ("", "abc", (), False),
        ("", "ab", ("auth ls: no answer",), False),
        ("probing", "ab", ("auth ls: no answer",), False),
        ("peon", "abc", ("auth ls: no answer",), False),
    ],
)
def test_missing_answers_are_put_down_to_an_election_only_while_the_quorum_changes(
    state, quorum, errors, electing
):
    cluster_facts = facts.healthy_cluster()
    for host, mon_state in (("store-a", "leader"), ("store-b", "peon"), ("store-c", state)):
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, host, DaemonType.MON, mon_state=mon_state
        )
    cluster_facts = replace(
        cluster_facts, cluster=facts.ceph_state(quorum_names=tuple(quorum), errors=errors)
    )

    assert planning.electing(cluster_facts) is electing


def test_a_silent_host_is_reported_and_the_others_continue():
    cluster_facts = facts.with_changes(facts.healthy_cluster(), facts.unreachable_host("store-c"))
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.OSD, active="failed"
    )

    plan = plan_for(SPEC, cluster_facts)

    assert blockers(plan) == [("HostUnreachable", "store-c")]
    assert [change.subject for change in plan.changes] == ["osd.1"]


def test_a_machine_with_another_name_is_refused_under_its_own_code():
    misnamed = replace(
        facts.unreachable_host("store-c"), refusal="HostnameMismatch", error="calls itself x"
    )

    plan = plan_for(SPEC, facts.with_changes(facts.healthy_cluster(), misnamed))

    assert blockers(plan) == [("HostnameMismatch", "store-c")]
    assert plan.blocked[0].message == "nothing is done on this host: calls itself x"
    assert plan.steps == ()
    assert {device.host for device in plan.devices} == {"store-a", "store-b"}


def test_disks_are_judged_even_if_no_plan_can_be_made():
    cluster_facts = facts.empty_hosts("store-a", "store-b", "store-c")
    disks = facts.with_changes(
        cluster_facts,
        replace(cluster_facts.hosts["store-a"], devices=(facts.disk("sdb"),)),
        facts.unreachable_host("store-c"),
    )

    survey, host_problems = planning.survey(SPEC, disks)

    assert plan_for(SPEC, disks).devices == ()
    assert [(device.host, device.code) for device in survey.devices] == [("store-a", "Selected")]
    assert [(reason.host, reason.code) for reason in host_problems] == [
        ("store-c", "HostUnreachable")
    ]


def test_our_osds_are_known_even_if_the_mons_do_not_answer():
    silent = facts.with_changes(
        facts.healthy_cluster(), *(facts.unreachable_host(f"store-{letter}") for letter in "bc")
    )

    survey, _ = planning.survey(SPEC, replace(silent, cluster=None))

    assert [(device.host, device.state_text) for device in survey.devices] == [("store-a", "osd.0")]


def test_if_no_host_of_a_mon_is_known_the_message_asks_for_them():
    cluster_facts = facts.with_changes(
        facts.empty_hosts("store-x", "store-y"), cluster=facts.ceph_state()
    )

    plan = plan_for(SPEC, cluster_facts)

    assert blockers(plan) == [("NoMonHost", None)]
    assert plan.steps == ()


def test_missing_answers_of_ceph_are_awaited():
    ceph_state = facts.ceph_state(unanswered=("osds", "config"), errors=("osd dump: timed out",))

    plan = plan_for(SPEC, replace(facts.healthy_cluster(), cluster=ceph_state))

    assert blockers(plan) == [("CephUnanswered", None)]
    assert plan.blocked[0].transient
    assert plan.blocked[0].message == (
        "Ceph did not answer these questions: osds, config (osd dump: timed out)"
    )


def test_too_few_hosts_for_a_new_cluster_prevent_all_of_it():
    plan = plan_for(SPEC, facts.empty_hosts("store-a", "store-b"))

    assert blockers(plan) == [("MonPlacement", None)]
    assert plan.steps == ()


def test_the_same_facts_give_the_same_plan():
    cluster_facts = facts.empty_hosts("store-a", "store-b", "store-c")

    assert plan_for(SPEC, cluster_facts) == plan_for(SPEC, cluster_facts)


def test_disks_outside_a_group_that_looks_like_osds_are_not_used():
    stores = [
        facts.host(name, groups=("ceph_mon", "ceph_osd"), devices=(facts.disk("sdb", wwn=name),))
        for name in ("store-b", "store-c", "store-d")
    ]
    manager = facts.host("mgmt-a", groups=("manager",), devices=(facts.disk("sdb", wwn="other"),))
    spec = facts.make_spec(storage={"useAllNodes": True, "useAllDevices": True})

    plan = plan_for(spec, Facts(hosts=facts.hosts_by_name(manager, *stores)))

    osd_hosts = {change.host for change in plan.changes if change.subject.startswith("osd ")}
    mon_hosts = {change.host for change in plan.changes if change.subject.startswith("mon.")}
    assert osd_hosts == {"store-b", "store-c", "store-d"}
    assert mon_hosts == {"store-b", "store-c", "store-d"}
    (unused,) = [device for device in plan.devices if device.host == "mgmt-a"]
    assert unused.reason == "it is not in the inventory's group ceph_osd"


def test_daemons_outside_a_group_with_another_name_stay():
    cluster_facts = facts.healthy_cluster()
    outsider = replace(cluster_facts.hosts["store-a"], groups=("manager",))
    members = [
        replace(cluster_facts.hosts[name], groups=("ceph_mon", "ceph_mgr", "ceph_osd"))
        for name in ("store-b", "store-c")
    ]

    plan = plan_for(SPEC, facts.with_changes(cluster_facts, outsider, *members))

    assert plan.converged
