"""Test what happens to an OSD's unit on the old host after its disk was moved.

`REMOVED_OSD0` is the expected removal of the unit that was left behind on store-a.
"""

from dataclasses import replace

from orchestrator.model.facts import Osd
from orchestrator.model.plan import DataPolicy, RemovedDaemon
from orchestrator.planning.osds import osd_moves
from tests.fakes import facts


def with_moved_disk(*, old="failed", new="", up=False, error="", osds=None):
    """Return the facts after the disk of osd.0 was moved from store-a to store-b.

    `old` is the state of the OSD's unit on store-a. `new` is its state on store-b, or "" if there
    is no unit. `error` is that of another disk on store-a, and `osds` replaces Ceph's list of OSDs.
    """
    cluster_facts = facts.healthy_cluster()
    old_host, new_host = cluster_facts.hosts["store-a"], cluster_facts.hosts["store-b"]
    daemons = tuple(
        replace(daemon, active=old) if daemon.type == "osd" else daemon
        for daemon in old_host.daemons
    )
    moved = (facts.osd(0, new_host, active=new),) if new else ()
    known = (Osd(id=0, uuid=facts.osd_uuid(0), up=up, host="store-a"), *facts.ceph_state().osds[1:])
    return facts.with_changes(
        cluster_facts,
        replace(old_host, devices=(facts.disk("sdq", error=error),), daemons=daemons),
        replace(
            new_host,
            devices=(*new_host.devices, *old_host.devices),
            daemons=(*new_host.daemons, *moved),
        ),
        cluster=facts.ceph_state(osds=known if osds is None else osds),
    )


def removed_daemons(cluster_facts):
    """Return the daemons that the plan removes."""
    return [
        daemon
        for step in osd_moves.steps(facts.planner_context(cluster_facts))
        for daemon in step.daemons
    ]


REMOVED_OSD0 = RemovedDaemon(type="osd", id="0", host="store-a", data=DataPolicy.ASIDE)


def test_the_old_unit_is_removed_once_the_osd_runs_on_the_new_host():
    assert removed_daemons(with_moved_disk(new="active", up=True)) == [REMOVED_OSD0]
    assert removed_daemons(with_moved_disk(old="activating", new="active", up=True)) == [
        REMOVED_OSD0
    ]
    (step,) = osd_moves.steps(facts.planner_context(with_moved_disk(new="active", up=True)))
    assert [change.reason for change in step.changes] == [
        "its disk is /dev/disk/by-id/wwn-sdb on store-b now"
    ]


def test_the_old_unit_stays_while_the_osd_does_not_run_on_the_new_host():
    assert removed_daemons(with_moved_disk()) == []
    assert removed_daemons(with_moved_disk(new="failed")) == []


def test_a_unit_that_runs_without_its_disk_is_stopped():
    assert removed_daemons(with_moved_disk(old="active")) == [REMOVED_OSD0]


def test_a_unit_whose_osd_is_up_may_have_its_disk_and_stays():
    assert removed_daemons(with_moved_disk(old="active", up=True)) == []


def test_a_unit_stays_if_too_little_is_known():
    assert removed_daemons(with_moved_disk(old="active", error="cannot be read")) == []
    assert removed_daemons(with_moved_disk(old="active", osds=())) == []
    stranger = Osd(id=0, uuid=facts.osd_uuid(9), up=False)
    assert removed_daemons(with_moved_disk(old="active", osds=(stranger,))) == []
    cluster_facts = with_moved_disk(old="active")
    assert (
        removed_daemons(replace(cluster_facts, cluster=facts.ceph_state(unanswered=("osds",))))
        == []
    )


def test_no_unit_is_removed_if_the_disk_is_on_no_other_host():
    assert removed_daemons(facts.healthy_cluster()) == []
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", "osd", active="failed"
    )
    assert removed_daemons(cluster_facts) == []
