"""A line of the plan is ticked off only when it is true.

`Restarts.waiting` lists the OSDs that still have to restart.
"""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.ansible.results.events import EventCollector
from orchestrator.console.checklist import Checklist
from orchestrator.kinds.daemon_sets import rollout
from orchestrator.model.deltas import Delta
from orchestrator.model.facts import DaemonType, Restarts
from orchestrator.model.names import ObjectKey
from orchestrator.model.outcome import Outcome
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, ObjectStep, OsdStep, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.reconcile.one_round import Result
from tests.fakes import facts, retirement

HEALTHY = facts.healthy_cluster()


def make_change(action, noun, name, **values):
    return Change(action=action, subject=Subject(noun, name), reason="", **values)


MON = make_change(Action.CREATE, DaemonType.MON, "a", host="store-a")
POOL = make_change(Action.CREATE, Noun.POOL, "images")
OTHER_POOL = make_change(Action.CREATE, Noun.POOL, "other")


def make_step(*changes):
    return ObjectStep(
        phase=Phase.RESOURCES, changes=changes, roles={}, fsid=None, mons=(), admin_host="store-a"
    )


def checklist_after_playbook(*changes, ok=True):
    """Return the checklist after a playbook of four seconds, before new facts are gathered."""
    clock = SimpleNamespace(now=0)
    step = make_step(*changes)
    checklist = Checklist(lambda: clock.now)
    checklist.begin(Plan(steps=(step,)), step)
    clock.now = 4
    outcome = Outcome(ok=ok, run="1", playbook="")
    assert not list(checklist.after_round(Result(plan=Plan(), step=step, outcome=outcome)))
    return checklist


def feed_facts_and_plan(checklist, cluster_facts=HEALTHY, **plan):
    """Give the checklist new facts and the next plan. Return the lines that it ticks off."""
    return list(checklist.after_round(Result(plan=Plan(**plan), facts=cluster_facts)))


def test_a_mon_is_done_when_it_is_in_quorum():
    checklist = checklist_after_playbook(MON)

    assert (
        feed_facts_and_plan(checklist, retirement.with_ceph_state(HEALTHY, quorum_names=("b", "c")))
        == []
    )
    assert feed_facts_and_plan(checklist, replace(HEALTHY, cluster=None)) == []
    assert feed_facts_and_plan(checklist) == ["[1/1] mon.a on store-a: in quorum, 4 s"]
    assert feed_facts_and_plan(checklist) == []


def test_a_repair_says_what_was_wrong():
    checklist = checklist_after_playbook(
        replace(POOL, action=Action.REPAIR, reason="a schedule is gone")
    )
    assert feed_facts_and_plan(checklist) == ["[1/1] pool images: repaired (a schedule is gone)"]


def test_a_new_mon_does_not_wait_for_the_end_of_its_playbook():
    checklist = checklist_after_playbook(MON, make_change(Action.CREATE, DaemonType.MON, "b"))
    mons = [{"name": "a", "in_quorum": True}, {"name": "b", "in_quorum": False}]
    task = {"task_action": "ceph_orchestrator.ceph.ceph_ready_info", "res": {"mons": mons}}
    progress = EventCollector(run="1", playbook="").feed(
        {"event": "runner_on_ok", "event_data": task}
    )

    assert list(checklist.after_task(progress)) == ["[1/2] mon.a on store-a: in quorum, 4 s"]


def test_a_new_rgw_is_ticked_when_it_serves_and_a_restart_is_not():
    checklist = checklist_after_playbook(
        make_change(Action.CREATE, DaemonType.RGW, "a"),
        make_change(Action.RESTART, DaemonType.RGW, "b"),
    )
    task = {"task_action": "ceph_systemd_daemon", "res": {"serving": ["rgw.a", "rgw.b"]}}
    progress = EventCollector(run="1", playbook="").feed(
        {"event": "runner_on_ok", "event_data": task}
    )

    assert list(checklist.after_task(progress)) == ["[1/2] rgw.a: serves, 4 s"]


def test_a_gateway_is_done_when_it_answers():
    def with_gateway(problem):
        gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=1, not_serving=problem)
        return facts.with_changes(HEALTHY, facts.host("store-d", daemons=(gateway,)))

    checklist = checklist_after_playbook(
        make_change(Action.UPDATE, DaemonType.RGW, "s3.a", differs=(Delta("port", "81", "80"),))
    )

    assert feed_facts_and_plan(checklist, with_gateway("no answer")) == []
    assert feed_facts_and_plan(checklist, with_gateway("")) == [
        "[1/1] rgw.s3.a: updated (port 81, was 80), serves, 4 s"
    ]


def test_an_mds_that_runs_is_not_done_while_the_mons_do_not_list_it():
    mds = facts.daemon(DaemonType.MDS, "files-a", running_seconds=1)
    host = facts.host("store-d", daemons=(mds,))
    checklist = checklist_after_playbook(make_change(Action.CREATE, mds.type, mds.id))
    cluster_facts = facts.with_changes(HEALTHY, host)

    assert (
        feed_facts_and_plan(
            checklist, cluster_facts, blocked=(rollout.outage(host, mds, "not listed", "ceph"),)
        )
        == []
    )
    assert feed_facts_and_plan(checklist, cluster_facts) == ["[1/1] mds.files-a: serves, 4 s"]


def test_what_the_next_plan_still_has_is_not_done():
    assert feed_facts_and_plan(
        checklist_after_playbook(POOL, OTHER_POOL), steps=(make_step(OTHER_POOL),)
    ) == ["[1/2] pool images: created"]


@pytest.mark.parametrize(
    ("code", "subject", "expected"),
    [
        ("StepFailed", OTHER_POOL.subject, ["[1/2] pool images: created"]),
        ("StepFailed", OTHER_POOL.subject.part("quota"), ["[1/2] pool images: created"]),
        ("HostUnreachable", None, []),
    ],
)
def test_after_a_failure_only_what_was_compared_again_is_done(code, subject, expected):
    """A change of a failed step is done only if the next plan has checked it and accepts it."""
    reason = Reason(code=code, message="", subject=subject)

    assert (
        feed_facts_and_plan(checklist_after_playbook(POOL, OTHER_POOL, ok=False), blocked=(reason,))
        == expected
    )


def test_an_osd_that_is_up_does_not_prove_a_restart_that_failed():
    checklist = checklist_after_playbook(make_change(Action.RESTART, DaemonType.OSD, 0), ok=False)

    assert feed_facts_and_plan(checklist, blocked=(Reason(code="NotOkToStop", message=""),)) == []


def test_an_osd_that_still_awaits_its_restart_is_not_done():
    checklist = checklist_after_playbook(make_change(Action.RESTART, DaemonType.OSD, 0))

    assert feed_facts_and_plan(checklist, restarts=Restarts(waiting=(0,))) == []
    assert feed_facts_and_plan(checklist) == ["[1/1] osd.0: restarted, up, 4 s"]


def test_a_rolling_restart_counts_all_osds_and_learns_its_pace():
    clock = SimpleNamespace(now=0)
    checklist = Checklist(lambda: clock.now)
    estimates = []
    for osd in (0, 1):
        batch = make_step(make_change(Action.RESTART, DaemonType.OSD, osd))
        checklist.begin(
            Plan(steps=(batch,), restarts=Restarts(waiting=tuple(range(osd, 10)))), batch
        )
        estimates.append((checklist.total, checklist.time_left))
        clock.now += 20

    assert estimates == [(10, ""), (10, "about 3 min left for the osd daemons")]


def test_a_host_is_named_once():
    back = make_change(Action.RELEASE, Noun.HOST, "store-a", host="store-a")
    checklist = checklist_after_playbook(replace(back, reason="it is back from maintenance"))
    assert feed_facts_and_plan(checklist) == [
        "[1/1] host store-a: released (it is back from maintenance)"
    ]


def test_no_time_is_left_after_the_last_restart():
    checklist = checklist_after_playbook(POOL)
    checklist.time_left = "about 26 s left for the osd daemons"
    feed_facts_and_plan(checklist)
    assert not checklist.time_left


def test_a_setting_is_ticked_off_with_its_value():
    checklist = checklist_after_playbook(
        replace(POOL, action=Action.SET, reason="off instead of on")
    )
    assert feed_facts_and_plan(checklist) == ["[1/1] pool images: set (off instead of on)"]


@pytest.mark.parametrize(
    ("code", "host", "expected"),
    [
        ("HostUnreachable", "store-c", ["[1/1] osd.0 on store-a: restarted, up, 0 s"]),
        ("HostFailed", "store-a", []),
        ("Locked", None, []),
    ],
)
def test_an_osd_is_done_although_its_step_failed_on_another_host(code, host, expected):
    update = make_change(Action.UPDATE, DaemonType.OSD, 0, host="store-a")
    step = OsdStep(
        phase=Phase.OSDS, changes=(update,), hosts=(), fsid=None, mons=(), admin_host="store-a"
    )
    checklist = Checklist(lambda: 0)
    checklist.begin(Plan(steps=(step,), restarts=Restarts(waiting=(0,))), step)

    blocked = (Reason(code=code, message="", host=host),)
    assert feed_facts_and_plan(checklist, restarts=Restarts(), blocked=blocked) == expected


@pytest.mark.parametrize(("kind", "ticks"), [("CephBlockPool", 1), ("CephObjectStore", 0)])
def test_a_gateway_that_failed_does_not_hold_up_the_line_of_a_block_pool(kind, ticks):
    checklist = checklist_after_playbook(
        replace(POOL, object=ObjectKey(kind=kind, namespace="ceph", name="x")), ok=False
    )

    assert (
        len(feed_facts_and_plan(checklist, blocked=(Reason(code="NotServing", message=""),)))
        == ticks
    )
