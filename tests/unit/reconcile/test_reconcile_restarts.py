"""Test OSD restarts over several reconcile passes.

Ceph must allow each restart, and may refuse for 10 minutes.

`machines.refusals` has Ceph's reason for each OSD that may not stop, and `machines.together` says
how many may stop at once. `machines.restarted` lists the batches of restarted OSDs, and
`machines.runs` the playbooks. facts.yml (a "look") gathers facts and can ask Ceph which OSDs may
stop; `plan.needs_ok_to_stop` means that this answer is needed.
"""

from datetime import timedelta

import pytest

from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.reconcile.one_round import compute_plan, get_or_gather_facts, reconcile
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk
from tests.fakes.stores import NOW, make_dependencies

KEY = ClusterKey("rook-ceph", "test")
THREE_MONS_SPEC = {"mon": {"count": 3}, "mgr": {"count": 2}}


@pytest.fixture
def machines():
    """Return three simulated hosts, store-1 to store-3, with one blank disk each."""
    return simulated_hosts(hosts=3, disks=1)


def reconcile_times(dependencies, count):
    """Call `reconcile` `count` times, and return the results. Each call runs at most one step."""
    return [reconcile(KEY, dependencies) for _ in range(count)]


def make_outdated(machines, *osds):
    """Mark the given OSDs as running with outdated settings."""
    for _, unit in machines.units("osd"):
        if int(unit.id) in osds:
            # `record` is the config hash with which the daemon was started.
            unit.record = "0000.net"


@pytest.fixture
def outdated(machines):
    """Build a complete cluster whose OSDs all run with outdated settings."""
    dependencies = make_dependencies(make_ceph_cluster(**THREE_MONS_SPEC), machines)
    reconcile_times(dependencies, 4)
    make_outdated(machines, 0, 1, 2)
    dependencies.cache.facts.clear()
    machines.runs.clear()
    return dependencies


WHY = "pg 11.3 would become inactive"


def test_ceph_is_asked_once_and_then_with_each_run(outdated, machines):
    machines.together = 2

    reconcile_times(outdated, 3)

    assert machines.restarted == [(0,), (1, 2)]  # one tries the new description first
    assert machines.runs == ["facts.yml", "facts.yml", "osd.yml", "osd.yml"]


def test_an_osd_that_may_never_stop_is_named_with_the_progress(outdated, machines):
    machines.refusals[1] = WHY

    *_, last = reconcile_times(outdated, 4)

    assert machines.restarted == [(0,), (2,)]
    (reason,) = last.plan.blocked
    assert reason.message.startswith(f"OSDs restarted so far: 2 of 3; osd.1: {WHY}; wait, or set ")
    assert f"2 of 3; osd.1: {WHY}" in outdated.statuses.status["message"]


def test_it_is_tried_again_later_and_asked_with_the_look(outdated, machines):
    machines.refusals[1] = WHY
    reconcile_times(outdated, 4)
    machines.refusals.clear()
    outdated.cache.facts.clear()
    machines.runs.clear()

    (result,) = reconcile_times(outdated, 1)

    assert machines.restarted[-1] == (1,)
    assert machines.runs == ["facts.yml", "osd.yml"]
    assert result.plan.converged


def going_on(outdated):
    """Edit the manifest so that an OSD restarts anyway after ten minutes of refusals."""
    outdated.specs.cluster = make_ceph_cluster(
        **THREE_MONS_SPEC, continueUpgradeAfterChecksEvenIfNotHealthy=True
    )


def reconcile_after(outdated, minutes):
    """Run one reconcile pass the given number of minutes later.

    The caches are cleared first, like in a new orchestrator that knows only the status.
    """
    outdated.now = lambda: NOW + timedelta(minutes=minutes)
    for cache in (
        outdated.cache.facts,
        outdated.cache.pending_restarts,
        outdated.cache.restarts_refused_since,
    ):
        cache.clear()
    return reconcile(KEY, outdated)


def test_after_ten_minutes_of_refusals_one_osd_restarts(outdated, machines):
    going_on(outdated)
    machines.refusals = dict.fromkeys(range(3), WHY)

    assert reconcile_after(outdated, 0).step is None
    assert outdated.statuses.status["storage"]["restartsRefusedSince"] == "2030-01-02T03:04:05Z"
    assert "restarts anyway in 1 min" in reconcile_after(outdated, 9).plan.blocked[0].message
    assert machines.restarted == []
    reconcile_after(outdated, 10)
    assert machines.restarted == [(0,)]


def test_the_next_refusal_counts_for_ten_minutes_too(outdated, machines):
    going_on(outdated)
    machines.refusals = dict.fromkeys(range(3), WHY)
    for minutes in (0, 10, 11, 19):
        reconcile_after(outdated, minutes)
    assert machines.restarted == [(0,)]

    reconcile_after(outdated, 20)
    assert machines.restarted == [(0,), (1,)]


def test_a_yes_in_between_ends_the_count(outdated, machines):
    """When Ceph lets one OSD stop, the ten minutes begin anew for the others."""
    going_on(outdated)
    machines.refusals = dict.fromkeys(range(3), WHY)
    reconcile_after(outdated, 0)
    machines.refusals = {1: WHY, 2: WHY}
    reconcile_after(outdated, 5)
    assert machines.restarted == [(0,)]

    reconcile_after(outdated, 14)
    assert machines.restarted == [(0,)]


def test_new_osds_come_before_the_question(outdated, machines):
    """A new disk gets its OSD before Ceph is asked whether other OSDs may stop."""
    machines.refusals = dict.fromkeys(range(3), WHY)
    machines.machines["store-2"].disks.append(Disk("sdz"))

    first, second = reconcile_times(outdated, 2)

    assert machines.runs == ["facts.yml", "osd.yml", "facts.yml"]
    assert [change.action for change in first.step.changes] == ["prepare"]
    assert machines.restarted == []
    assert [reason.code for reason in second.plan.blocked] == ["NotOkToStop"]


def test_a_plan_shows_restarts_behind_other_steps_too(outdated, machines):
    machines.machines["store-2"].disks.append(Disk("sdz"))
    facts, _ = get_or_gather_facts(KEY, outdated, None)

    _, plan = compute_plan(outdated.specs.cluster, outdated, facts, all_steps=True)

    assert [len(step.hosts) for step in plan.steps] == [1, 1]
    assert machines.runs == ["facts.yml", "facts.yml"]


def test_without_an_answer_of_ceph_nothing_restarts(outdated, machines, monkeypatch):
    facts, _ = get_or_gather_facts(KEY, outdated, None)
    broken = Outcome(ok=False, run="1", playbook="facts.yml", canceled=True)
    monkeypatch.setattr(type(machines), "observe", lambda *_: broken)

    _, plan = compute_plan(outdated.specs.cluster, outdated, facts)

    assert (plan.steps, plan.needs_ok_to_stop) == ((), True)
