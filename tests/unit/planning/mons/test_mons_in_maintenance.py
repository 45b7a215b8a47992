"""Test what a change of the mons says while it waits for a mon whose host is in maintenance."""

import pytest

from orchestrator.model.facts import DaemonType
from tests.fakes import facts
from tests.fakes import gate_cases as cases
from tests.fakes.plans import plan_for

FIVE = {"hosts": "abcde", "mons": "abcde"}
SWITCHED_OFF = cases.set_host_fields("c", reachable=False, daemons=())


def fail_restart_of_mon_a(cluster):
    """Leave mon.a down after a restart that mon.b still needs."""
    failed = facts.with_daemon_fields(cluster, "store-a", DaemonType.MON, active="failed")
    return cases.make_outdated("mon.b")(failed)


@pytest.mark.parametrize("is_in_maintenance", [True, False])
@pytest.mark.parametrize(
    ("consequence", "cluster", "spec"),
    [
        (
            "no mon is added",
            cases.make_facts("abcde", out_of_quorum="c"),
            {"mon": {"count": 5}},
        ),
        (
            "no address of a mon is changed",
            cases.make_facts(out_of_quorum="c"),
            {"network": {"connections": {"requireMsgr2": True}}},
        ),
        (
            "mon.b cannot start again",
            fail_restart_of_mon_a(cases.make_facts(**FIVE, out_of_quorum="ac")),
            {"mon": {"count": 5}},
        ),
    ],
    ids=["addition", "ports", "restart"],
)
def test_a_mon_in_maintenance_is_not_said_to_be_replaced(
    consequence, cluster, spec, is_in_maintenance
):
    ending = "mon.c is out of quorum: bring it back, or let it be replaced"
    if is_in_maintenance:
        cluster = cases.start_maintenance("c")(cluster)
        ending = "mon.c is out of quorum, and store-c is in maintenance"

    planned = plan_for(facts.make_spec(**spec), SWITCHED_OFF(cluster))

    (reason,) = (why for why in planned.blocked if why.message.startswith(consequence))
    assert reason.message.endswith(ending)
    assert reason in planned.worth_waiting_for


STOPPED = cases.set_daemon_fields("mon.b", active="inactive")
UNREACHABLE = cases.set_host_fields("b", reachable=False, daemons=())
IN_MAINTENANCE = cases.start_maintenance("b")


def plan_for_count(count, mons, out_of_quorum, *edits):
    cluster = cases.make_facts("abcdefg", mons=mons, mgrs="ac", out_of_quorum=out_of_quorum)
    for edit in edits:
        cluster = edit(cluster)
    return plan_for(facts.make_spec(mon={"count": count}), cluster)


def changes_of_mons(planned):
    changes = (change for step in planned.steps for change in step.changes)
    return [
        f"{change.action} {change.subject}"
        for change in changes
        if change.subject.startswith("mon.") and change.action != "update"
    ]


@pytest.mark.parametrize(
    ("mons", "count", "newest"),
    [("abc", 1, "c"), ("abcde", 3, "ed"), ("abcde", 1, "edc"), ("abcdefg", 5, "gf")],
    ids=["3 to 1", "5 to 3", "5 to 1", "7 to 5"],
)
@pytest.mark.parametrize(
    ("out_of_quorum", "edits", "is_started"),
    [
        ("b", [STOPPED], True),
        ("b", [UNREACHABLE], False),
        ("", [IN_MAINTENANCE], False),
        ("b", [IN_MAINTENANCE, STOPPED], False),
        ("b", [IN_MAINTENANCE, UNREACHABLE], False),
    ],
    ids=["down", "unreachable", "in maintenance", "stopped in maintenance", "off in maintenance"],
)
def test_a_lower_count_keeps_only_mons_that_will_run(
    *, mons, count, newest, out_of_quorum, edits, is_started
):
    planned = plan_for_count(count, mons, out_of_quorum, *edits)

    starts, removed = (["start mon.b"], newest) if is_started else ([], "b" + newest[:-1])
    assert changes_of_mons(planned) == [*starts, *(f"remove mon.{name}" for name in removed)]


@pytest.mark.parametrize(
    ("count", "edits", "consequence"),
    [(7, [], "no mon is added"), (3, [cases.mons_belong_on("abcd")], "no mon is removed")],
    ids=["a higher count", "a running mon must leave its host"],
)
def test_other_changes_of_the_monmap_wait_for_a_mon_that_is_stopped_in_maintenance(
    count, edits, consequence
):
    planned = plan_for_count(count, "abcde", "b", IN_MAINTENANCE, STOPPED, *edits)

    assert changes_of_mons(planned) == []
    (reason,) = (why for why in planned.blocked if why.message.startswith(consequence))
    assert reason.message.endswith("mon.b is out of quorum, and store-b is in maintenance")
    assert reason not in planned.worth_waiting_for
