"""After a mon's addresses change, the other mons can keep it out of quorum.

Test which of these mons restart, and when.

In `rejected_mon`, `age` is the seconds since the monmap changed, and `out` the seconds that mon.b
has been out of quorum. `unreached` names the mons that its host cannot connect to. mon.a is the
leader. A step's `restarts` are the mons that it restarts, and `readdressed` those that get new
ports. A `transient` reason is expected to pass by itself.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import UNSCHEDULABLE, DaemonType, Outage, Taint
from orchestrator.model.plan import MonStep
from tests.fakes import facts
from tests.fakes.plans import plan_for

SINCE = datetime(2030, 1, 2, tzinfo=UTC)


def make_outage(seconds):
    """Return the record of a mon that has been out of quorum for `seconds`."""
    return Outage(since=SINCE, seconds=seconds)


def rejected_mon(*, age=60.0, out=50.0, state="probing", older="ac", **values):
    """Return facts where mon.b has been probing since the monmap changed.

    The mons in `older` were started before that change.
    """
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(quorum_names=("a", "c"))
    )
    for letter in "abc":
        long = 90_000.0 if letter in older else 30.0
        known = {"running_seconds": long, "monmap_age": age, "mon_state": "peon"}
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, f"store-{letter}", DaemonType.MON, **known
        )
    cluster_facts = facts.with_daemon_fields(
        cluster_facts, "store-b", DaemonType.MON, mon_state=state, **values
    )
    return replace(cluster_facts, outages={"b": make_outage(out)})


def make_plan(cluster_facts, **spec):
    """Return the plan for these facts, with these fields in the spec."""
    return plan_for(facts.make_spec(mgr={"count": 2}, **spec), cluster_facts)


def restart_steps(seen):
    """Return the planned steps that restart mons."""
    return [step for step in make_plan(seen).steps if isinstance(step, MonStep) and step.restarts]


def test_a_mon_that_does_not_lead_restarts_first_and_alone():
    (step,) = restart_steps(rejected_mon())

    assert step.restarts == ("c",)
    assert (step.admin_host, [target.host for target in step.targets]) == ("store-c", ["store-c"])
    assert [
        (change.action, change.subject, change.host, change.reason) for change in step.changes
    ] == [
        (
            "restart",
            "mon.c",
            "store-c",
            "it has run since before the monmap changed, and mon.b is kept out",
        )
    ]


def test_the_leader_restarts_if_the_others_did_not_help():
    assert [step.restarts for step in restart_steps(rejected_mon(older="a"))] == [("a",)]


@pytest.mark.parametrize(
    "values",
    [
        {"older": ""},
        {"state": "synchronizing"},
        {"state": "peon"},
        {"active": "failed"},
        {"age": 4000.0, "out": 50.0},
        {"age": -1.0},
    ],
    ids=["all-are-younger", "copies", "was-in", "is-down", "went-out-later", "age-unknown"],
)
def test_no_mon_restarts_if_the_other_is_out_for_another_reason(values):
    assert restart_steps(rejected_mon(**values)) == []


def test_no_mon_restarts_if_the_network_of_the_other_is_cut():
    planned = make_plan(rejected_mon(unreached=("a", "c")))

    assert planned.steps == ()
    text = (
        "mon.b runs and its host cannot connect to mon.a, mon.c: look at the network between them, "
        "and at firewalls (ports 3300 and 6789)"
    )
    cut_off, pending = planned.notices
    assert (cut_off.code, cut_off.host, cut_off.message) == ("MonCutOff", "store-b", text)
    assert pending.code == "MonFailoverPending"


def test_only_mons_that_the_other_one_reaches_restart():
    assert [step.restarts for step in restart_steps(rejected_mon(unreached=("c",)))] == [("a",)]


def test_a_mon_that_only_some_others_hear_calls_elections_in_vain():
    assert [step.restarts for step in restart_steps(rejected_mon(state="electing", out=1.0))] == [
        ("c",)
    ]


def test_a_mon_that_is_still_starting_is_awaited():
    planned = make_plan(rejected_mon(age=10.0, out=8.0))

    assert planned.steps == ()
    assert [(reason.code, reason.transient, reason.host) for reason in planned.blocked] == [
        ("MonOutOfQuorum", True, "store-b")
    ]
    assert "mon.c, which has run for longer, is started again" in planned.blocked[0].message


@pytest.mark.parametrize(("age", "restarted"), [(10.0, []), (60.0, [("c",)])], ids=["soon", "now"])
def test_an_outdated_ceph_conf_waits_until_the_mon_is_back(age, restarted):
    cluster_facts = rejected_mon(age=age)
    for host in tuple(cluster_facts.hosts.values()):
        behind = replace(host.conf, mon_host="[v2:192.0.2.1:3300]")
        cluster_facts = facts.with_changes(cluster_facts, replace(host, conf=behind))

    steps = [step for step in make_plan(cluster_facts).steps if isinstance(step, MonStep)]

    assert [step.restarts for step in steps] == restarted


@pytest.mark.parametrize("name", ["store-b", "store-c"], ids=["of-the-mon", "of-a-peer"])
def test_after_a_restart_the_mon_gets_time_to_join(name):
    cluster_facts = facts.with_daemon_fields(
        rejected_mon(older="a"), name, DaemonType.MON, running_seconds=3.0
    )

    assert restart_steps(cluster_facts) == []
    assert [reason.code for reason in make_plan(cluster_facts).blocked] == ["MonOutOfQuorum"]


def test_no_mon_restarts_for_one_that_will_be_replaced():
    cluster_facts = rejected_mon()
    planned = make_plan(cluster_facts, healthCheck={"daemonHealth": {"mon": {"timeout": "40s"}}})

    assert not [step for step in planned.steps if isinstance(step, MonStep) and step.restarts]


def test_other_changes_of_addresses_wait_for_a_mon_out_of_quorum():
    network = {"connections": {"requireMsgr2": True}}

    planned = make_plan(rejected_mon(state="synchronizing"), network=network)

    assert not any(isinstance(step, MonStep) and step.readdressed for step in planned.steps)
    (reason,) = planned.blocked
    assert (reason.code, reason.transient) == ("MonOutOfQuorum", True)
    assert reason.message == (
        "no address of a mon is changed while mon.b is out of quorum: bring it back, or let it be "
        "replaced"
    )


def without_quorum(**values):
    """Return facts in which all mons probe, and were started before the monmap changed."""
    known = {"mon_state": "probing", "monmap_age": 60.0, "running_seconds": 900.0, **values}
    cluster_facts = replace(rejected_mon(), cluster=None, outages={})
    for letter in "abc":
        cluster_facts = facts.with_daemon_fields(
            cluster_facts, f"store-{letter}", DaemonType.MON, **known
        )
    return cluster_facts


def test_without_a_quorum_all_probing_mons_restart_together_once():
    (step,) = make_plan(without_quorum()).steps

    assert step.restarts == ("a", "b", "c")
    assert [(change.action, change.subject) for change in step.changes] == [
        ("restart", "mon.a"),
        ("restart", "mon.b"),
        ("restart", "mon.c"),
    ]
    assert make_plan(without_quorum(running_seconds=50.0)).steps == ()


@pytest.mark.parametrize(
    "values",
    [{"mon_state": "electing"}, {"monmap_age": 5.0}, {"monmap_age": -1.0}],
    ids=["elects", "just-changed", "age-unknown"],
)
def test_without_a_quorum_mons_that_may_recover_by_themselves_are_awaited(values):
    planned = make_plan(without_quorum(**values))

    assert planned.steps == ()
    assert [reason.code for reason in planned.blocked] == ["NoQuorum"]


def test_without_a_quorum_a_stopped_mon_is_started_and_no_other_restarts():
    cluster_facts = facts.with_daemon_fields(
        without_quorum(), "store-b", DaemonType.MON, active="failed"
    )

    steps = [step for step in make_plan(cluster_facts).steps if isinstance(step, MonStep)]
    assert [(change.action, change.subject) for step in steps for change in step.changes] == [
        ("start", "mon.b")
    ]


@pytest.mark.parametrize(("out", "expected"), [(89.0, []), (91.0, [("c",)])])
def test_no_mon_restarts_for_one_whose_node_may_just_have_died(out, expected):
    cluster_facts = rejected_mon(age=100.0, out=out)
    hosts = (replace(host, pods=True) for host in cluster_facts.hosts.values())

    planned_steps = restart_steps(facts.with_changes(cluster_facts, *hosts))

    assert [step.restarts for step in planned_steps] == expected


def test_a_mon_is_not_restarted_on_a_cordoned_node_even_to_let_another_in():
    cluster_facts = rejected_mon()
    cordon = Taint(key=UNSCHEDULABLE, effect="NoSchedule")
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-c"], taints=(cordon,))
    )

    assert restart_steps(cluster_facts) == []
    assert "NodeCordoned" in {reason.code for reason in make_plan(cluster_facts).blocked}


@pytest.mark.parametrize(("labelled", "restarts"), [("b", []), ("c", [("a",)])])
def test_a_labelled_mon_neither_restarts_nor_causes_a_restart(labelled, restarts):
    seen = facts.with_daemon_fields(
        rejected_mon(), f"store-{labelled}", DaemonType.MON, left_alone=True
    )
    assert [step.restarts for step in restart_steps(seen)] == restarts
