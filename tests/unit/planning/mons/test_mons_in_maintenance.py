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
