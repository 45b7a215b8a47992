"""For 2,000 OSDs on 100 hosts, `plan` and `run` fit two screens."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from orchestrator.console import plans, progress
from orchestrator.model.facts import DaemonType, Osd, Restarts
from orchestrator.model.names import ClusterKey
from orchestrator.model.outcome import Outcome
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, OsdStep, Plan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.reconcile.one_round import Result
from tests.fakes import facts

KEY = ClusterKey(namespace="rook-ceph", name="large")
OSDS, OSDS_PER_HOST, BATCH = 2000, 20, 100


def host_of(osd):
    return f"store-{osd // OSDS_PER_HOST:03}"


def osd_changes(action, reason):
    """Return one change for each OSD. `{osd}` in the reason becomes the OSD's id."""
    return tuple(
        Change(
            action=action,
            subject=Subject(DaemonType.OSD, osd),
            host=host_of(osd),
            reason=reason.format(osd=osd),
        )
        for osd in range(OSDS)
    )


def osd_step(changes):
    return OsdStep(
        phase=Phase.OSD_RESTARTS, changes=changes, fsid=None, mons=(), admin_host="a", hosts=()
    )


def lines_of(plan, **options):
    """Return the printed lines of a plan, with single spaces."""
    return [" ".join(line.split()) for line in plans.plan_text(KEY, plan, **options).splitlines()]


RESTARTS = osd_changes(Action.RESTART, "osd_op_queue changed")
NEW_DISKS = tuple(
    Change(
        action=Action.PREPARE,
        subject=Subject(Noun.DEVICE, f"/dev/disk/by-id/wwn-{osd}").part("osd", "on"),
        host=host_of(osd),
        reason="16 TiB HDD" if osd % OSDS_PER_HOST else "4 TiB SSD",
    )
    for osd in range(OSDS)
)
STARTS = osd_changes(Action.START, "ceph-osd@{osd} is failed")


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (RESTARTS, ["restart 2000 OSDs 100 hosts osd_op_queue changed"]),
        (
            NEW_DISKS,
            [
                "prepare osd on 1900 devices 100 hosts 16 TiB HDD",
                "prepare osd on 100 devices 100 hosts 4 TiB SSD",
            ],
        ),
        (
            STARTS,
            [
                *(f"start osd.{osd} store-000 ceph-osd@{osd} is failed" for osd in range(4)),
                "start 1996 OSDs 100 hosts for osd.4: ceph-osd@4 is failed",
            ],
        ),
    ],
    ids=["one reason", "two reasons", "a reason for each"],
)
def test_equal_changes_share_a_line_unless_all_are_asked_for(changes, expected):
    plan = Plan(steps=(osd_step(changes),))
    assert lines_of(plan)[3:] == [*expected, "", "`orchestrator plan -v` lists each change"]
    assert len(lines_of(plan, verbose=True)) == 3 + OSDS


@pytest.mark.parametrize("danger", [{"action": Action.DESTROY}, {"risk": "one copy is left"}])
def test_a_dangerous_change_is_never_folded(danger):
    changes = tuple(replace(change, **danger) for change in RESTARTS[:40])
    lines = lines_of(Plan(steps=(osd_step((*changes, *RESTARTS[40:])),)))
    assert all(any(f" osd.{osd} " in line for line in lines) for osd in range(40))


def test_a_note_for_each_host_is_cut_to_examples():
    hosts = sorted({host_of(osd) for osd in range(OSDS)})
    notices = [Reason(code="DevicesSkipped", host=host, message=f"sda of {host}") for host in hosts]
    notices += [Reason(code="NoDevices", host=host, message="none") for host in hosts]
    notes = [line for line in lines_of(Plan(notices=tuple(notices))) if line.startswith("note")]
    assert notes[2:] == [
        "note: DevicesSkipped: store-002: sda of store-002",
        "note: DevicesSkipped: 97 more; `orchestrator plan -v` lists them",
        f"note: NoDevices: {', '.join(hosts[:8])} and 92 more: none",
    ]
    assert len(lines_of(Plan(notices=tuple(notices)), verbose=True)) > len(hosts)


def test_a_run_reports_each_tenth_with_the_time_that_is_left():
    clock, printed = SimpleNamespace(now=0), []
    view = progress.Plain(printed.append, clock=lambda: clock.now)
    osds = tuple(Osd(id=osd, uuid=facts.osd_uuid(osd), up=True) for osd in range(OSDS))
    gathered = replace(facts.healthy_cluster(), cluster=facts.ceph_state(osds=osds))

    def plan_from(first):
        """Return the plan when the OSDs with ids below `first` have restarted."""
        batch, later = RESTARTS[first : first + BATCH], RESTARTS[first + BATCH :]
        restarts = Restarts(waiting=tuple(range(first, OSDS)))
        return Plan(steps=(osd_step(batch),) if batch else (), postponed=later, restarts=restarts)

    with view.showing():
        for first in range(0, OSDS, BATCH):
            plan = plan_from(first)
            view.on_step(plan, plan.first)
            clock.now += 30
            outcome = Outcome(ok=True, run="1", playbook="")
            after = plan_from(first + BATCH)
            view.on_result(Result(plan=after, step=plan.first, outcome=outcome, facts=gathered))
            view.on_wait(Reason(code="RestartWaits", message="PGs recover", transient=True))

    # One line for the step, one for the wait, and one for each tenth.
    assert len(printed) == 12
    assert printed[1:3] == [
        "waiting: RestartWaits: PGs recover",
        "[ 200/2000] 200 OSDs on 10 hosts restarted; about 10 min left for the osd daemons",
    ]
    assert printed[-1] == "[2000/2000] 200 OSDs on 10 hosts restarted"
