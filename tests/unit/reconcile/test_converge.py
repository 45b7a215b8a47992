"""Reconcile passes are repeated until nothing is left to do, and the loop always ends.

`machines` simulates the hosts and Ansible. Its `runs` lists the playbooks that ran, `broken` names
the hosts on which they fail, and `cut_after` makes the next one fail after that many operations.
`dependencies` has all that a reconcile depends on. A "look" is a run of facts.yml.
"""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.model.facts import Lock
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Cause, Failure, Outcome
from orchestrator.model.plan import Action, Change, CreationStep, Plan, Reason
from orchestrator.reconcile.converge import WaitLimit, converge
from orchestrator.reconcile.one_round import Result
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.machines import Disk, daemons
from tests.fakes.stores import make_dependencies

KEY = ClusterKey("rook-ceph", "test")


class FakeSleep:
    """A fake sleep that logs each pause and can call a function after it."""

    def __init__(self, seconds=10.0, after=None):
        self.pauses = []
        self.after = after
        self.wait_limit = WaitLimit(seconds=seconds, sleep=self._sleep)

    def _sleep(self, seconds):
        self.pauses.append(seconds)
        if self.after:
            self.after(len(self.pauses))


@pytest.fixture
def machines():
    return simulated_hosts(hosts=3, disks=1)


@pytest.fixture
def dependencies(machines):
    return make_dependencies(make_ceph_cluster(mon={"count": 3}, mgr={"count": 2}), machines)


def test_a_new_cluster_takes_one_look_and_one_run(dependencies, machines):
    sleep = FakeSleep()

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert result.plan.converged
    assert machines.runs == ["facts.yml", "site.yml"]
    assert sleep.pauses == []


def test_the_waits_of_an_upgrade_do_not_add_up(dependencies, monkeypatch):
    """Each upgrade step starts the timeout again, so many short waits do not exceed it."""
    waiting = Plan(blocked=(Reason(code="UpgradeWaits", message="", transient=True),))
    step = SimpleNamespace(changes=(Change(action=Action.UPGRADE, subject="osd.0", reason=""),))
    results = iter([Result(plan=waiting, step=step), Result(plan=waiting)] * 20)
    done = Result(plan=Plan())
    monkeypatch.setattr("orchestrator.reconcile.converge.reconcile", lambda *_: next(results, done))

    assert converge(KEY, dependencies, FakeSleep().wait_limit) is done


def test_a_failure_that_no_host_is_named_for_ends_it(dependencies, machines):
    failure = Failure(host="localhost", task="", message="ERROR! no such playbook")
    outcome = Outcome(ok=False, run="2", playbook="mon.yml", failures=(failure,))
    dependencies.ansible = SimpleNamespace(
        members=machines.members,
        observe=machines.observe,
        apply=lambda _variables: outcome,
        release=machines.release,
    )

    assert converge(KEY, dependencies, FakeSleep().wait_limit).failed
    assert machines.runs == ["facts.yml", "unlock.yml"]


def test_a_failed_host_does_not_stop_the_work_on_the_others(dependencies, machines):
    machines.broken = {"store-3"}
    dependencies.specs.cluster = make_ceph_cluster(mon={"count": 1}, mgr={"count": 1})

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert machines.runs == ["facts.yml", "site.yml", "facts.yml", "unlock.yml"]
    assert machines.lock is None
    assert len(machines.osds) == 2
    assert [str(failure) for failure in result.outcome.failures] == [
        "store-3: exit code 1: no space left"
    ]
    assert result.failed
    assert [(reason.code, reason.host) for reason in result.plan.blocked] == [
        ("HostFailed", "store-3")
    ]


def test_later_steps_go_on_without_a_failed_host(dependencies, machines):
    dependencies.specs.cluster = make_ceph_cluster(mon={"count": 1}, mgr={"count": 2})
    machines.broken = {"store-2"}

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert result.failed
    assert len(machines.osds) == 2
    machines.broken = set()
    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    assert len(machines.osds) == 3


def test_a_mon_host_that_fails_first_begins_no_second_cluster(dependencies, machines):
    machines.broken = {"store-1"}

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert result.failed
    assert len(machines.fsids) == 1


def test_a_lasting_block_ends_the_run(dependencies, machines):
    machines.machines["store-1"].reachable = False
    sleep = FakeSleep()

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert [reason.code for reason in result.plan.blocked] == ["ClusterStateUnknown"]
    assert sleep.pauses == []


def lose_quorum(machines, monkeypatch):
    """Make no host report Ceph's state, as if the mons had no quorum."""
    monkeypatch.setattr(type(machines), "speaker", lambda _self, _names: "")


def test_mons_that_are_electing_are_waited_for(dependencies, machines, monkeypatch):
    converge(KEY, dependencies, FakeSleep().wait_limit)
    dependencies.cache.facts.clear()
    lose_quorum(machines, monkeypatch)
    sleep = FakeSleep(after=lambda count: monkeypatch.undo() if count == 2 else None)

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert result.plan.converged
    assert sleep.pauses == [2.0, 2.0]


def test_the_wait_ends_at_its_time_limit(dependencies, machines, monkeypatch):
    converge(KEY, dependencies, FakeSleep().wait_limit)
    dependencies.cache.facts.clear()
    lose_quorum(machines, monkeypatch)
    sleep = FakeSleep(seconds=5)

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert [reason.code for reason in result.plan.blocked] == ["NoQuorum"]
    assert sleep.pauses == [2.0, 2.0, 2.0]


def make_mgr_b_crash(monkeypatch, states):
    """Make mgr.b go down again right after each start."""
    real = daemons.start

    def start(ceph, machine, kind, name, record, **options):
        real(ceph, machine, kind, name, record, **options)
        if (kind, name) == ("mgr", "b"):
            machine.units["mgr.b"].active = next(states)

    monkeypatch.setattr(daemons, "start", start)


def test_work_without_effect_ends_after_a_second_try(dependencies, machines, monkeypatch):
    make_mgr_b_crash(monkeypatch, iter(["failed", "activating", "failed", "activating"]))

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert result.failed
    assert machines.runs == ["facts.yml", "site.yml", "mgr.yml", "facts.yml", "mgr.yml"]
    assert [str(failure) for failure in result.outcome.failures] == [
        "store-2: no task failed, yet start mgr.b is still needed: ceph-mgr@b is failed"
    ]


def test_two_steps_that_undo_each_other_end_the_run(dependencies, machines, monkeypatch):
    with_a_new_disk(dependencies, machines, debug_osd="5")
    real_start, real_set = daemons.start, type(machines.store).set

    def start(ceph, machine, kind, *names, **options):
        real_start(ceph, machine, kind, *names, **options)
        if kind == "mgr":
            machines.config.pop(("osd", "debug_osd"), None)

    def set_option(store, setting):
        assert len(machines.runs) < 50, "the run does not end"
        real_set(store, setting)
        machines.machines["store-2"].units["mgr.b"].active = "failed"

    monkeypatch.setattr(daemons, "start", start)
    monkeypatch.setattr(type(machines.store), "set", set_option)
    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert "is still needed" in str(result.outcome.failures[0])
    assert len(machines.osds) == 4


def with_a_new_disk(dependencies, machines, **config):
    """Build a cluster, then add an option to its manifest and a disk to one host.

    The plan sets the option first.
    """
    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    machines.machines["store-1"].disks.append(Disk("sdz"))
    changed = {"mon": {"count": 3}, "mgr": {"count": 2}, "cephConfig": {"osd": config}}
    dependencies.specs.cluster = make_ceph_cluster(**changed)
    dependencies.cache.facts.clear()
    machines.runs.clear()


def test_an_option_that_osds_take_back_keeps_no_disk_unused(dependencies, machines, monkeypatch):
    """An option that never stays set is reported, and the new disk still becomes an OSD."""
    with_a_new_disk(dependencies, machines, osd_max_scrubs="2", debug_osd="5")
    real = type(machines.store).set

    def take_back(store, setting):
        if setting["name"] != "osd_max_scrubs":
            real(store, setting)

    monkeypatch.setattr(type(machines.store), "set", take_back)
    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert len(machines.osds) == 4
    assert machines.config["osd", "debug_osd"] == "5"
    assert machines.runs == [
        *("facts.yml", "config.yml", "config.yml", "facts.yml", "config.yml", "osd.yml")
    ]
    again = "its run succeeded, and it is needed again"
    text = "no task failed, yet set config osd/osd_max_scrubs is still needed: 2 instead of"
    assert result.failed
    assert [str(failure) for failure in result.outcome.failures] == [f"cluster: {text} nothing"]
    assert [(reason.code, reason.message) for reason in result.plan.blocked] == [
        (
            "StepFailed",
            f"set config osd/osd_max_scrubs is left out, as its step has failed: {again}",
        )
    ]


def make_store_2_fail(
    monkeypatch, machines, *playbooks, message="EINVAL: unrecognized option", causes=()
):
    """Make these playbooks fail on store-2 with this message and these causes."""
    real = type(machines).apply

    def apply(self, variables, *, check=False):
        if variables.playbook not in playbooks:
            return real(self, variables, check=check)
        self.runs.append(variables.playbook)
        failure = Failure(
            host="store-2", task="Keep the cluster's settings", message=message, causes=causes
        )
        return Outcome(ok=False, run="9", playbook=variables.playbook, failures=(failure,))

    monkeypatch.setattr(type(machines), "apply", apply)


def test_a_refusal_of_ceph_is_named_at_the_end_and_the_rest_is_done(
    dependencies, machines, monkeypatch
):
    with_a_new_disk(dependencies, machines, osd_max_scrubs="2")
    make_store_2_fail(monkeypatch, machines, "config.yml")

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert len(machines.osds) == 4
    assert machines.runs == ["facts.yml", "config.yml", "facts.yml", "osd.yml"]
    assert result.failed
    assert [str(failure) for failure in result.outcome.failures] == [
        "store-2: EINVAL: unrecognized option"
    ]


def test_a_failure_that_comes_again_with_the_next_step_ends_the_run(
    dependencies, machines, monkeypatch
):
    with_a_new_disk(dependencies, machines, osd_max_scrubs="2")
    machines.modules.clear()
    make_store_2_fail(
        monkeypatch, machines, "config.yml", "osd.yml", "mgr.yml", message="no answer"
    )

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert machines.runs == ["facts.yml", "config.yml", "facts.yml", "osd.yml", "unlock.yml"]
    assert [failure.message for failure in result.outcome.failures] == ["no answer", "no answer"]


FOREIGN_LOCK = {"owner": "root@there", "id": "theirs", "seconds_left": 250.0}


def test_the_lock_of_another_is_waited_for(dependencies, machines):
    machines.lock = dict(FOREIGN_LOCK)
    waited = []
    dependencies.on_wait = lambda reason: waited.append(reason.code)

    def release_lock(pause_count):
        if pause_count == 2:
            machines.lock = None

    result = converge(KEY, dependencies, FakeSleep(after=release_lock).wait_limit)

    assert result.plan.converged
    assert waited == ["Locked", "Locked"]
    assert machines.runs[:3] == ["facts.yml"] * 3
    assert machines.lock is None


def test_a_lock_that_does_not_end_is_a_refusal_with_its_owners_name(dependencies, machines):
    machines.lock = dict(FOREIGN_LOCK)

    result = converge(KEY, dependencies, FakeSleep(seconds=2.0).wait_limit)

    assert machines.runs == ["facts.yml", "facts.yml"]
    assert [reason.code for reason in result.plan.blocked] == ["Locked"]
    assert "root@there is working on this cluster" in result.plan.blocked[0].message
    assert not result.failed


def test_slow_looks_count_as_waiting(dependencies, machines):
    """The clock advances 30 s at each reading, so the 120 s end after four pauses of 2 s."""
    machines.lock = dict(FOREIGN_LOCK)
    clock = iter(range(0, 1000, 30))
    sleep = FakeSleep(seconds=120.0)

    converge(KEY, dependencies, replace(sleep.wait_limit, clock=lambda: next(clock)))

    assert len(sleep.pauses) == 4


def test_a_lock_taken_between_look_and_run_is_waited_for(dependencies, machines):
    dependencies.on_step = lambda _plan, _step: setattr(machines, "lock", dict(FOREIGN_LOCK))
    sleep = FakeSleep(seconds=2.0)

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert not machines.fsids
    assert [reason.code for reason in result.plan.blocked] == ["Locked"]
    assert dependencies.identities.stored is None  # the other's cluster has another fsid
    dependencies.on_step = lambda _plan, _step: None
    machines.lock = None
    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged


def test_a_run_whose_lock_was_taken_over_waits_and_keeps_the_identity(
    dependencies, machines, monkeypatch
):
    apply = type(machines).apply
    other = Lock(**FOREIGN_LOCK)

    def taken_over(self, variables):
        self.cut_after = 2
        outcome = apply(self, variables)
        self.lock = dict(FOREIGN_LOCK)
        return replace(outcome, ok=False, canceled=True, foreign_lock=other)

    monkeypatch.setattr(type(machines), "apply", taken_over)
    result = converge(KEY, dependencies, FakeSleep(seconds=2.0).wait_limit)
    monkeypatch.undo()

    assert [reason.code for reason in result.plan.blocked] == ["Locked"]
    assert machines.lock == FOREIGN_LOCK
    assert dependencies.identities.stored is not None  # hosts may have its fsid already
    machines.lock = None
    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    assert len(machines.fsids) == 1


def test_a_cut_run_keeps_its_lock_and_goes_on_with_it_at_once(dependencies, machines, monkeypatch):
    """A canceled run leaves its lock, and the next run of the same owner does not wait for it."""
    machines.cut_after = 2
    apply = type(machines).apply

    def apply_and_cancel(self, variables):
        return replace(apply(self, variables), canceled=True)

    monkeypatch.setattr(type(machines), "apply", apply_and_cancel)

    assert converge(KEY, dependencies, FakeSleep().wait_limit).failed
    assert machines.lock["id"] == "ours"
    monkeypatch.undo()
    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    assert machines.lock is None


@pytest.mark.parametrize(("owner", "lock_remains"), [("ours", False), ("theirs", True)])
def test_a_run_with_nothing_to_do_releases_only_its_own_lock(
    dependencies, machines, owner, lock_remains
):
    converge(KEY, dependencies, FakeSleep().wait_limit)
    machines.lock = {"owner": "root@killed", "id": owner, "seconds_left": 200.0}
    machines.runs.clear()
    dependencies.cache.facts.clear()

    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    assert (machines.lock is not None) == lock_remains
    assert ("unlock.yml" in machines.runs) != lock_remains


def test_a_failed_run_releases_the_lock(dependencies, machines):
    machines.cut_after = 2

    assert converge(KEY, dependencies, FakeSleep().wait_limit).failed
    assert machines.runs == ["facts.yml", "site.yml", "facts.yml", "unlock.yml"]
    assert machines.lock is None


def test_a_blocked_run_releases_the_lock(dependencies, machines, monkeypatch):
    dependencies.specs.cluster = make_ceph_cluster(mon={"count": 3}, dashboard={"enabled": True})

    def lose_quorum_at_creation(_plan, step):
        if isinstance(step, CreationStep):
            lose_quorum(machines, monkeypatch)

    dependencies.on_step = lose_quorum_at_creation

    result = converge(KEY, dependencies, FakeSleep(seconds=2).wait_limit)

    assert [reason.code for reason in result.plan.blocked] == ["NoQuorum"]
    assert machines.runs == ["facts.yml", "site.yml", "facts.yml", "unlock.yml"]
    assert machines.lock is None


def test_a_run_interrupted_between_steps_releases_the_lock(dependencies, machines, monkeypatch):
    dependencies.specs.cluster = make_ceph_cluster(mon={"count": 3}, dashboard={"enabled": True})
    lose_quorum(machines, monkeypatch)
    cut = Outcome(ok=False, run="3", playbook="facts.yml", canceled=True)

    def cancel_next_run(_count):
        monkeypatch.setattr(type(machines), "observe", lambda *_: cut)

    sleep = FakeSleep(after=cancel_next_run)

    result = converge(KEY, dependencies, sleep.wait_limit)

    assert result.outcome == cut
    assert machines.runs == ["facts.yml", "site.yml", "unlock.yml"]
    assert machines.lock is None


def test_a_mon_that_leads_on_a_host_that_left_moves_as_any_other():
    """The leading mon is replaced when its host is no longer in the inventory."""
    machines = simulated_hosts(hosts=4, disks=1)
    dependencies = make_dependencies(make_ceph_cluster(mon={"count": 3}), machines)
    converge(KEY, dependencies, FakeSleep().wait_limit)
    machines.machines[machines.leader()].listed = False
    dependencies.cache.facts.clear()

    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.converged
    assert sorted(machines.members_in_map) == ["b", "c", "d"]
    assert len(machines.quorum()) == 3


def test_each_failed_change_gets_only_its_own_error(dependencies, machines, monkeypatch):
    with_a_new_disk(dependencies, machines, osd_max_scrubs="2", debug_osd="5")
    errors = {"config osd/osd_max_scrubs": "too many", "config osd/debug_osd": "too loud"}
    causes = tuple(Cause(subject, "", text) for subject, text in errors.items())
    make_store_2_fail(monkeypatch, machines, "config.yml", causes=causes)

    blocked = converge(KEY, dependencies, FakeSleep().wait_limit).plan.blocked

    assert {reason.subject: reason.message.split(": ")[1] for reason in blocked} == errors


def results_of_a_roll(monkeypatch, subjects):
    """Let each round restart one of the subjects and then wait. Return the converged result."""
    waiting = Plan(blocked=(Reason(code="NotOkToStop", message="", transient=True),))
    results = []
    for subject in subjects:
        step = SimpleNamespace(changes=(Change(action=Action.UPDATE, subject=subject, reason=""),))
        results += [Result(plan=waiting, step=step), Result(plan=waiting)]
    remaining = iter(results)
    done = Result(plan=Plan())
    monkeypatch.setattr(
        "orchestrator.reconcile.converge.reconcile", lambda *_: next(remaining, done)
    )
    return done


def test_any_progress_starts_the_timeout_again(dependencies, monkeypatch):
    done = results_of_a_roll(monkeypatch, [f"osd.{osd}" for osd in range(200)])

    assert converge(KEY, dependencies, FakeSleep().wait_limit) is done


def test_the_same_change_again_and_again_is_no_progress(dependencies, monkeypatch):
    results_of_a_roll(monkeypatch, ["osd.0"] * 200)

    assert converge(KEY, dependencies, FakeSleep().wait_limit).plan.blocked[0].code == "NotOkToStop"


def test_an_osd_that_cannot_start_does_not_make_the_run_skip_its_host(dependencies, machines):
    converge(KEY, dependencies, FakeSleep().wait_limit)
    host = machines.machines["store-1"]
    host.units["osd.0"].active = "failed"
    dead_disk = Failure(host="store-1", task="Wait for the OSDs", message="osd.0 is not up")
    apply = machines.apply

    def apply_but_fail_for_osds(variables):
        if variables.playbook != "osd.yml":
            return apply(variables)
        return Outcome(ok=False, run="9", playbook="osd.yml", failures=(dead_disk,))

    machines_with_dead_disk = SimpleNamespace(
        members=machines.members,
        observe=machines.observe,
        apply=apply_but_fail_for_osds,
        release=machines.release,
    )
    dependencies.ansible = machines_with_dead_disk
    dependencies.cache.facts.clear()

    result = converge(KEY, dependencies, FakeSleep().wait_limit)

    assert result.outcome.failures == (dead_disk,)
    assert [(reason.code, reason.subject) for reason in result.plan.blocked] == [
        ("StepFailed", "osd.0")
    ]
