"""A stopped OSD is started before the mons are replaced."""

from dataclasses import replace

from orchestrator.model.facts import DaemonType
from orchestrator.model.phases import Phase
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mon={"count": 3}, mgr={"count": 2})
STOPPED = facts.with_daemon_fields(
    facts.healthy_cluster(), "store-c", DaemonType.OSD, active="failed"
)


def test_the_osd_of_a_host_with_a_new_address_starts_first_and_with_the_present_mons():
    host = replace(STOPPED.hosts["store-c"], address="10.0.0.99", addresses=("10.0.0.99/24",))
    gathered = facts.with_changes(STOPPED, host, cluster=facts.ceph_state(quorum_names=("a", "b")))

    first, second, *_ = plan_for(SPEC, gathered).steps

    assert [(change.action, change.subject) for change in first.changes] == [("start", "osd.2")]
    assert [mon.name for mon in first.mons] == ["a", "b", "c"]
    assert second.phase is Phase.MONS


def test_a_mon_that_only_needs_a_start_comes_first():
    gathered = facts.with_daemon_fields(STOPPED, "store-c", DaemonType.MON, active="failed")
    gathered = replace(gathered, cluster=facts.ceph_state(quorum_names=("a", "b")))

    assert [step.phase for step in plan_for(SPEC, gathered).steps] == [Phase.MONS, Phase.OSDS]
