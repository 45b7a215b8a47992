"""Requested restarts come one at a time, and wait for the daemon's peers.

`plan.changes` happen now, and `plan.postponed` follow. A daemon is pinned to its version during an
upgrade, and one that is `left_alone` has Rook's label `do-not-reconcile`.
"""

from dataclasses import replace

from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.plans import plan_for

HEALTHY = facts.healthy_cluster()


def plan_restarts(seen, *names):
    """Return the plan of `orchestrator restart`, with a stored request for each named daemon."""
    cluster = replace(seen.cluster, intents={f"restart/{name}": {} for name in names})
    return plan_for(
        facts.make_spec(mgr={"count": 2}),
        replace(seen, cluster=cluster),
        memory=planner.Memory(mode=planner.Restarts()),
    )


def test_the_active_mgr_follows_its_standby():
    planned = plan_restarts(HEALTHY, "osd.0", "mgr.a", "mgr.b")
    assert [change.subject for change in planned.changes] == ["mgr.b"]
    assert [change.subject for change in planned.postponed] == ["mgr.a", "osd.0"]


def test_only_the_mon_that_is_out_of_quorum_may_restart():
    cluster_facts = replace(HEALTHY, cluster=facts.ceph_state(quorum_names=("a", "b")))
    assert plan_restarts(cluster_facts, "mon.a").steps == ()
    assert plan_restarts(cluster_facts, "mon.a", "mon.c").changes[0].subject == "mon.c"


def test_no_daemon_gets_a_version_out_of_turn_or_starts_in_maintenance():
    held = replace(HEALTHY, directives={("store-a", "osd.0"): Directive(is_pinned=True)})
    for cluster_facts in (
        held,
        facts.with_daemon_fields(HEALTHY, "store-a", DaemonType.OSD, left_alone=True),
    ):
        planned = plan_restarts(cluster_facts, "osd.0")
        assert (planned.steps, planned.blocked[0].code) == ((), "RestartWaits")
