"""An OSD whose device has grown restarts, if Ceph allows it."""

from dataclasses import replace

from orchestrator.ansible.arguments import host_variables
from orchestrator.model.facts import DaemonType, StopAnswer
from orchestrator.model.names import HostName, OsdId
from tests.fakes import facts
from tests.fakes.plans import plan_for


def planned(*, stoppable=True, **fields):
    found = facts.with_daemon(facts.healthy(), "store-a", DaemonType.OSD, **fields)
    why = "" if stoppable else "3 PGs"
    answer = StopAnswer(osd=OsdId(0), ok=stoppable, osds=(OsdId(0),), reason=why)
    found = replace(found, cluster=replace(found.cluster, ok_to_stop=(answer,)))
    return plan_for(facts.spec(mgr={"count": 2}), found), found


def test_the_role_is_told_to_restart_it():
    plan, found = planned(grown=True)
    (step,) = plan.steps
    given = host_variables.variables_by_host(step, found)[HostName("store-a")]
    assert [(one.action, one.subject) for one in step.changes] == [("restart", "osd.0")]
    assert (given["osd_renewed"], given["osd_restarts"]) == ([0], [0])


def test_it_waits_for_ceph():
    plan, _ = planned(grown=True, stoppable=False)
    assert (plan.steps, [one.code for one in plan.blocked]) == ((), ["NotOkToStop"])


def test_a_failure_is_named_and_restarts_nothing():
    plan, _ = planned(growth_error="lvextend: rc 5")
    (notice,) = (one for one in plan.notices if one.code == "OsdNotGrown")
    assert plan.steps == ()
    assert "lvextend: rc 5" in notice.message
