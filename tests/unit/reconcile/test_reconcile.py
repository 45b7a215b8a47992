"""Test one reconcile pass: collect facts, plan, run one step, collect facts again.

The tests also check the status at every stage.

`machines.runs` lists the playbooks that ran, and `machines.cut_after = n` interrupts the next one
after n actions. `identities.made` counts the generated fsids; an identity is `established` once its
mons had a quorum. A result has the `step` that ran, its Ansible `outcome`, and the `plan` that
remains. A "look" is a run of facts.yml.
"""

from dataclasses import replace
from datetime import timedelta

import pytest

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Failure, Outcome
from orchestrator.model.plan import CreationStep, MgrStep
from orchestrator.reconcile.one_round import (
    GONE,
    dry_run,
    failed_before_any_result,
    reconcile,
    refresh_status,
)
from tests.fakes.clusters import make_ceph_cluster, simulated_hosts
from tests.fakes.stores import NOW, make_dependencies

KEY = ClusterKey("rook-ceph", "test")
THREE_MONS_SPEC = {"mon": {"count": 3}, "mgr": {"count": 2}}
DASHBOARD = {"dashboard": {"enabled": True}}
"""The dashboard needs an active mgr, so a second Ansible run sets it up.

The first run creates the cluster.
"""


@pytest.fixture
def machines():
    """Return three simulated hosts, store-1 to store-3, with one blank disk each."""
    return simulated_hosts(hosts=3, disks=1)


@pytest.fixture
def dependencies(machines):
    """Return the dependencies of a round whose manifest asks for three mons and two mgrs."""
    return make_dependencies(make_ceph_cluster(**THREE_MONS_SPEC), machines)


def reconcile_times(dependencies, count):
    """Call `reconcile` `count` times, and return the results. Each call runs at most one step."""
    return [reconcile(KEY, dependencies) for _ in range(count)]


def written_phases(dependencies):
    """Return the phase and the message of each status that was written."""
    return [(status["phase"], status["message"]) for status in dependencies.statuses.history]


@pytest.fixture
def with_dashboard(machines):
    """Return `dependencies` with a manifest that also enables the dashboard."""
    return make_dependencies(make_ceph_cluster(**THREE_MONS_SPEC, **DASHBOARD), machines)


def test_a_pass_runs_one_step_and_plans_again(with_dashboard, machines):
    (result,) = reconcile_times(with_dashboard, 1)

    assert isinstance(result.step, CreationStep)
    assert isinstance(result.plan.first, MgrStep)
    assert machines.runs == ["facts.yml", "site.yml"]
    assert len(machines.quorum()) == 3


def test_facts_of_a_run_are_enough_for_the_next_pass(with_dashboard, machines):
    results = reconcile_times(with_dashboard, 3)

    assert machines.runs == ["facts.yml", "site.yml", "mgr.yml"]
    assert results[2].plan.converged
    assert results[2].step is None


def test_the_status_is_written_before_and_after_each_step(with_dashboard):
    reconcile_times(with_dashboard, 3)

    assert written_phases(with_dashboard) == [
        ("Progressing", "Configuring the Ceph cluster"),
        ("Progressing", "Configuring Ceph Mgr(s)"),
        ("Progressing", "Configuring Ceph Mgr(s)"),
        ("Ready", "Cluster created successfully"),
        ("Ready", "Cluster created successfully"),
    ]


def test_steps_are_announced_before_they_run(with_dashboard, machines):
    announcements = []
    with_dashboard.on_step = lambda plan, step: announcements.append(
        (len(plan.steps), type(step), machines.runs[-1])
    )

    reconcile_times(with_dashboard, 2)

    assert announcements == [(2, CreationStep, "facts.yml"), (1, MgrStep, "site.yml")]


def test_an_identity_is_made_for_a_new_cluster_and_established_by_its_quorum(dependencies):
    reconcile_times(dependencies, 1)

    identities = dependencies.identities
    assert identities.made == 1
    assert identities.stored.established


def test_an_empty_workstation_reads_the_identity_back_from_the_hosts(dependencies, machines):
    reconcile_times(dependencies, 4)
    new_workstation = make_dependencies(make_ceph_cluster(**THREE_MONS_SPEC), machines)

    result = reconcile(KEY, new_workstation)

    assert result.plan.converged
    assert new_workstation.identities.stored.fsid == next(iter(machines.fsids))
    assert new_workstation.identities.made == 0


def test_another_clusters_stored_identity_is_not_written_over(dependencies, machines):
    reconcile_times(dependencies, 4)
    new_workstation = make_dependencies(make_ceph_cluster(**THREE_MONS_SPEC), machines)
    new_workstation.identities.stored = StoredIdentity(fsid="ffffffff", established=False)

    result = reconcile(KEY, new_workstation)

    assert [reason.code for reason in result.plan.blocked] == ["FsidMismatch"]
    assert new_workstation.identities.stored == StoredIdentity(fsid="ffffffff", established=False)


def test_after_a_failed_run_the_status_says_so_and_hosts_are_looked_at_again(
    dependencies, machines
):
    machines.cut_after = 2

    (result,) = reconcile_times(dependencies, 1)

    assert result.failed
    assert KEY not in dependencies.cache.facts
    last = dependencies.statuses.status
    assert (last["phase"], last["state"]) == ("Progressing", "Error")
    assert last["message"] == "store-1: interrupted"
    assert len(result.plan.steps) == 1

    assert not reconcile_times(dependencies, 1)[0].failed
    assert machines.runs == ["facts.yml", "site.yml", "facts.yml", "site.yml"]
    assert len(machines.fsids) == 1


def test_ready_survives_a_later_failure(dependencies, machines):
    reconcile_times(dependencies, 4)
    machines.machines["store-1"].units["mgr.a"].active = "failed"
    dependencies.cache.facts.clear()
    machines.cut_after = 0

    reconcile_times(dependencies, 1)

    assert [
        (condition["type"], condition["status"])
        for condition in dependencies.statuses.status["conditions"]
    ] == [
        ("Healthy", "True"),
        ("Ready", "True"),
        ("UpToDate", "False"),
        ("Progressing", "False"),
    ]


def test_a_blocked_pass_runs_nothing(dependencies, machines):
    machines.machines["store-2"].reachable = False

    (result,) = reconcile_times(dependencies, 1)

    assert machines.runs == ["facts.yml"]
    assert [reason.code for reason in result.plan.blocked] == ["ClusterStateUnknown"]
    assert dependencies.statuses.status["state"] == "Error"
    assert dependencies.statuses.status["message"].startswith("store-2: cluster state unknown: ")


@pytest.mark.parametrize("canceled", [True, False])
def test_a_look_without_any_answer_plans_nothing(dependencies, machines, monkeypatch, canceled):
    broken = Outcome(
        ok=False,
        run="1",
        playbook="facts.yml",
        canceled=canceled,
        failures=() if canceled else (Failure(host="localhost", task="", message="ERROR!"),),
    )
    monkeypatch.setattr(type(machines), "observe", lambda *_: broken)

    (result,) = reconcile_times(dependencies, 1)

    assert result.failed
    assert result.outcome is broken
    assert result.step is None
    assert dependencies.statuses.status["message"] == ("canceled" if canceled else "ERROR!")


def test_a_cluster_that_is_gone_needs_nothing(dependencies, machines):
    assert reconcile(ClusterKey("a", "b"), dependencies) is GONE
    assert machines.runs == []


def test_a_look_changes_nothing_but_facts_and_status(dependencies, machines):
    outcome = refresh_status(KEY, dependencies)

    assert outcome.ok
    assert machines.runs == ["facts.yml"]
    assert dependencies.statuses.status["message"] == (
        "next in the plan of `orchestrator run`: Configuring the Ceph cluster"
    )
    assert dependencies.identities.made == 0


def test_a_look_that_was_cut_short_says_nothing_new(dependencies, machines, monkeypatch):
    reconcile_times(dependencies, 4)
    before = dependencies.statuses.status
    dependencies.cache.facts.clear()
    canceled_outcome = replace(machines.observe(), ok=False, canceled=True, reports={})
    monkeypatch.setattr(type(machines), "observe", lambda *_: canceled_outcome)

    assert refresh_status(KEY, dependencies) is canceled_outcome
    assert dependencies.statuses.status is before


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"ok": True}, False),
        ({"ok": False}, True),
        ({"ok": False, "reports": {"store-a": {}}}, False),
        (
            {
                "ok": False,
                "failures": (Failure(host="a", task="", message="x", unreachable=True),),
            },
            False,
        ),
    ],
)
def test_asked_nobody_is_true_if_no_host_answered_or_refused(values, expected):
    """A run counts as failed before any result if no host reported or was found unreachable."""
    assert failed_before_any_result(Outcome(run="1", playbook="facts.yml", **values)) is expected


def test_how_long_a_mon_is_out_is_kept_in_the_status_and_dropped_when_it_is_back(
    dependencies, machines
):
    reconcile_times(dependencies, 4)
    machines.machines["store-3"].reachable = False
    for minute in (0, 0.5, 1, 1.5):
        dependencies.now = lambda minute=minute: NOW + timedelta(minutes=minute)
        dependencies.cache.facts.clear()
        result = reconcile(KEY, dependencies)
    assert dependencies.statuses.status["mon"]["outOfQuorum"] == [
        {"name": "c", "since": "2030-01-02T03:04:05Z"}
    ]
    assert result.facts.outages["c"].seconds == 90

    machines.machines["store-3"].reachable = True
    dependencies.cache.facts.clear()
    assert not reconcile(KEY, dependencies).facts.outages
    assert "mon" not in dependencies.statuses.status


def test_a_rehearsal_checks_each_step_and_remembers_nothing(with_dashboard, machines):
    rehearsed = [type(step) for _, step, _ in dry_run(KEY, with_dashboard)]

    assert rehearsed == [CreationStep, MgrStep]
    assert machines.runs == ["facts.yml", "site.yml --check", "mgr.yml --check"]
    assert with_dashboard.identities.stored is None
    assert with_dashboard.statuses.history == []
    assert machines.lock is None


@pytest.mark.parametrize(
    ("storage", "asked"),
    [({}, {}), ({"allowOsdCrushWeightUpdate": True}, {"facts_grown_osds": True})],
)
def test_sizes_of_osds_are_asked_for_only_where_the_manifest_needs_them(machines, storage, asked):
    ceph_cluster = make_ceph_cluster(
        **THREE_MONS_SPEC, storage={"useAllNodes": True, "useAllDevices": True, **storage}
    )
    refresh_status(KEY, make_dependencies(ceph_cluster, machines))
    # `machines.asked` has the extra variables of the last playbook.
    assert machines.asked == asked
