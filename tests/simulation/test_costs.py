"""Work on a large cluster asks few hosts, and still rests on fresh facts.

`LargeLife(16, 2)` is a converged cluster of 16 simulated hosts with two OSDs each. Its
`ceph.visited` has the hosts of each playbook run. `make bench PART=scale` measures larger ones.
"""

import copy
from dataclasses import replace

import pytest

from orchestrator.model.outcome import TOO_LATE, Cause, Failure
from orchestrator.planning import ok_to_stop
from orchestrator.planning.osds import osd_restarts
from orchestrator.reconcile import fresh_facts
from tests.fakes.machines.large import Large
from tests.simulation import costs

HOSTS, DISKS = 16, 2
LAST = f"store-{HOSTS:03}"
MONS_AND_MGRS = 5


@pytest.fixture(scope="module")
def converged():
    life = costs.LargeLife(HOSTS, DISKS)
    life.ceph.visited.clear()
    return life


@pytest.fixture
def life(converged):
    return copy.deepcopy(converged)


def after_each_play(life, event):
    life.ceph.after_play = lambda _variables: event()


@pytest.mark.parametrize(
    ("operation", "most_playbooks", "most_wide_looks"),
    [
        ("unchanged", 1, 1),
        ("new_host", 3, 1),
        ("osd_option", 7 * HOSTS, 2),
        ("upgrade", 8 * HOSTS, 2),
        ("key_rotation", 2 * HOSTS, 3),
        ("reboot", 37 * HOSTS, 1),
    ],
)
def test_an_operation_asks_most_hosts_only_at_its_beginning_and_end(
    life, operation, most_playbooks, most_wide_looks
):
    began, restarts_before = life.ceph.clock, life.ceph.plain_seconds

    getattr(life, operation)()

    visited, plain_seconds = life.ceph.visited, life.ceph.plain_seconds - restarts_before
    assert len(visited) <= most_playbooks
    assert sum(len(hosts) > MONS_AND_MGRS + 2 for hosts in visited) <= most_wide_looks
    if operation in {"osd_option", "upgrade", "reboot"}:
        assert life.ceph.clock - began <= 1.2 * plain_seconds


def test_only_the_step_with_the_last_osds_lists_the_users_of_all_osds(life):
    steps = []
    life.ceph.after_play = lambda variables: steps.append(variables.extra)

    life.key_rotation()

    assert sum("osd" in extra["keys_groups"] for extra in steps) == 1


def test_no_osd_stops_on_old_facts_of_its_host(life, monkeypatch):
    """Without recoveries there are no waits, which would have asked the next host."""
    monkeypatch.setattr(Large, "is_recovering", False)
    report, reported_at, ages = Large.report, {}, []
    stop = Large.stop_for_restart

    def noted_report(ceph, machine):
        reported_at[machine.name] = ceph.clock
        return report(ceph, machine)

    def noted_stop(ceph, unit):
        host = next(host for host, other in ceph.units(unit.type) if other is unit)
        ages.append(ceph.clock - reported_at[host.name])
        stop(ceph, unit)

    monkeypatch.setattr(Large, "report", noted_report)
    monkeypatch.setattr(Large, "stop_for_restart", noted_stop)

    life.osd_option()

    assert len(ages) == HOSTS * DISKS
    assert max(ages) < fresh_facts.MAX_AGE.total_seconds() + 10


def test_a_host_that_dies_on_the_way_is_noticed_and_holds_up_nobody(life):
    after_each_play(life, lambda: life.host_fails(sorted(life.ceph.machines).index(LAST)))
    life.timeout = 60
    life.edit_osds(0)

    result = life.run()

    assert not result.failed
    assert ("HostUnreachable", LAST) in {(why.code, why.host) for why in result.plan.blocked}
    assert sum(LAST in hosts for hosts in life.ceph.visited) <= 3
    assert len({osd for batch in life.ceph.restarted for osd in batch}) >= (HOSTS - 5) * DISKS


def test_a_host_that_returns_on_the_way_catches_up(life):
    life.ceph.machines[LAST].reachable = False
    after_each_play(life, lambda: life.ceph.boot(LAST))
    life.timeout = 60

    life.osd_option()

    assert len({osd for batch in life.ceph.restarted for osd in batch}) == HOSTS * DISKS


def test_a_host_that_hangs_is_asked_once(life, monkeypatch):
    outcome_of = Large._outcome

    def with_hanging_host(ceph, playbook, names, failures):
        outcome = outcome_of(ceph, playbook, names, failures)
        if LAST not in names:
            return outcome
        cause = Cause(object=LAST, code=TOO_LATE, message="no answer")
        late = Failure(host=LAST, task="", message="no answer", unreachable=True, causes=(cause,))
        reports = {name: report for name, report in outcome.reports.items() if name != LAST}
        return replace(outcome, ok=False, failures=(late,), reports=reports)

    monkeypatch.setattr(Large, "_outcome", with_hanging_host)
    life.edit_osds(0)

    life.run()

    assert sum(LAST in hosts for hosts in life.ceph.visited) == 1
    assert len({osd for batch in life.ceph.restarted for osd in batch}) == (HOSTS - 1) * DISKS


def test_ceph_is_asked_about_some_whole_hosts_and_each_gets_its_turn(life, monkeypatch):
    monkeypatch.setattr(ok_to_stop, "ASKED_AT_ONCE", 5)
    monkeypatch.setattr(osd_restarts, "_BATCHES_TO_CHOOSE_FROM", 0)
    answers, sizes = Large._stop_answers, []

    def counted(ceph):
        sizes.append(len(ceph.asked.get("facts_restarting_osds", ())))
        return answers(ceph)

    monkeypatch.setattr(Large, "_stop_answers", counted)

    life.osd_option()

    assert max(sizes) == 3 * DISKS
    assert len(life.ceph.restarted) == HOSTS + 1  # the canary goes alone
