"""An OSD whose device has grown restarts, if Ceph allows it.

In the role's variables, `osd_restarts` has the OSDs that may restart, and `osd_renewed` those that
must restart although their configuration is unchanged.
"""

from dataclasses import replace

from orchestrator.ansible.arguments import host_variables
from orchestrator.model.facts import DaemonType, StopAnswer
from orchestrator.model.names import HostName, OsdId
from tests.fakes import facts
from tests.fakes.plans import plan_for


def plan_and_facts(*, stoppable=True, **fields):
    """Return the plan and its facts. `fields` describe osd.0; `stoppable` is Ceph's answer."""
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.OSD, **fields
    )
    why = "" if stoppable else "3 PGs"
    answer = StopAnswer(osd=OsdId(0), ok=stoppable, osds=(OsdId(0),), reason=why)
    cluster_facts = replace(
        cluster_facts, cluster=replace(cluster_facts.cluster, ok_to_stop=(answer,))
    )
    return plan_for(facts.make_spec(mgr={"count": 2}), cluster_facts), cluster_facts


def test_the_role_is_told_to_restart_it():
    plan, cluster_facts = plan_and_facts(grown=True)
    (step,) = plan.steps
    role_variables = host_variables.variables_by_host(step, cluster_facts)[HostName("store-a")]
    assert [(change.action, change.subject) for change in step.changes] == [("restart", "osd.0")]
    assert (role_variables["osd_renewed"], role_variables["osd_restarts"]) == ([0], [0])


def test_it_waits_for_ceph():
    plan, _ = plan_and_facts(grown=True, stoppable=False)
    assert (plan.steps, [reason.code for reason in plan.blocked]) == ((), ["NotOkToStop"])


def test_a_failure_is_named_and_restarts_nothing():
    plan, _ = plan_and_facts(growth_error="lvextend: rc 5")
    (notice,) = (notice for notice in plan.notices if notice.code == "OsdNotGrown")
    assert plan.steps == ()
    assert "lvextend: rc 5" in notice.message
