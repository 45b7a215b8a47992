"""An OSD is known by its uuid and fsid, even on renamed, moved, cloned and shared disks.

`facts.healthy_cluster()` has osd.0 to osd.2 on store-a to store-c. Each OSD is on sdb. A plan is
`converged` if nothing is left to do. A step's `ignored_uuids` has the uuids of the OSDs that must
not start on that host.
"""

from dataclasses import replace

from orchestrator.model.facts import Osd
from orchestrator.planning.disks import osd_places
from orchestrator.planning.osds import osds
from tests.fakes import facts
from tests.fakes.plans import plan_for

SPEC = facts.make_spec(mgr={"count": 2})


def plan_osds(cluster_facts, **spec):
    """Return the OSD planner's part of the plan for these facts."""
    return osds.plan_osds(facts.planner_context(cluster_facts, **spec))


def change_lines(planned):
    """Return each planned change as "ACTION SUBJECT on HOST"."""
    return [
        f"{change.action} {change.subject} on {change.host}"
        for step in planned.steps
        for change in step.changes
    ]


def test_after_the_kernel_has_renamed_disks_there_is_nothing_to_do():
    cluster_facts = facts.healthy_cluster()
    host = cluster_facts.hosts["store-a"]
    second = facts.osd_disk("sdc", osd_id=3)
    known = (*facts.ceph_state().osds, Osd(id=3, uuid=facts.osd_uuid(3), up=True))
    before = replace(
        host,
        devices=(*host.devices, second),
        daemons=(*host.daemons, facts.osd(3, host)),
    )
    swapped = replace(
        before,
        devices=tuple(
            replace(device, name=name, path=f"/dev/{name}")
            for device, name in zip(before.devices, ("sdc", "sdb"), strict=True)
        ),
    )

    for state in (before, swapped):
        plan = plan_for(
            SPEC, facts.with_changes(cluster_facts, state, cluster=facts.ceph_state(osds=known))
        )
        assert plan.converged
        assert plan.notices == ()


def moved_disk(*, running=False, up=False, reported="store-a"):
    """Return the facts after the disk of osd.0 was moved from store-a to store-b.

    The systemd unit of osd.0 is still on store-a.
    """
    cluster_facts = facts.healthy_cluster()
    old, new = cluster_facts.hosts["store-a"], cluster_facts.hosts["store-b"]
    state = "active" if running else "failed"
    daemons = tuple(
        replace(daemon, active=state) if daemon.type == "osd" else daemon for daemon in old.daemons
    )
    view = facts.ceph_state(
        osds=(
            replace(facts.ceph_state().osds[0], up=up, host=reported),
            *facts.ceph_state().osds[1:],
        )
    )
    return facts.with_changes(
        cluster_facts,
        replace(old, devices=(), daemons=daemons),
        replace(new, devices=(*new.devices, *old.devices)),
        cluster=view,
    )


def test_an_osd_starts_on_the_new_host_of_its_disk_and_the_old_unit_is_mentioned():
    planned = plan_osds(moved_disk())

    assert change_lines(planned) == ["activate osd.0 on store-b"]
    assert [(reason.code, reason.host) for reason in planned.notices] == [
        ("OsdMoved", "store-a"),
        ("NoDevices", "store-a"),
    ]
    assert planned.notices[0].message == (
        "the disk of osd.0 is now /dev/disk/by-id/wwn-sdb on store-b; when it runs there, "
        "ceph-osd@0 is removed here"
    )


def test_a_moved_osd_is_not_started_while_it_still_runs_on_the_old_host():
    planned = plan_osds(moved_disk(running=True, up=True))

    assert change_lines(planned) == []
    assert [(reason.code, reason.host) for reason in planned.blocked] == [
        ("OsdMoved", "store-a"),
        ("OsdStillUp", "store-b"),
    ]


def test_a_moved_osd_waits_until_ceph_no_longer_sees_it_elsewhere():
    cluster_facts = moved_disk(up=True, reported="store-a")
    cluster_facts = facts.with_changes(cluster_facts, facts.unreachable_host("store-a"))

    planned = plan_osds(cluster_facts)

    assert change_lines(planned) == []
    assert [(reason.code, reason.host, reason.transient) for reason in planned.blocked] == [
        ("OsdStillUp", "store-b", True)
    ]


def with_cloned_disk():
    """Return the facts in which store-b has a copy of the disk of osd.0 from store-a."""
    cluster_facts = facts.healthy_cluster()
    host = cluster_facts.hosts["store-b"]
    clone = replace(
        cluster_facts.hosts["store-a"].devices[0], name="sdx", by_id="/dev/disk/by-id/wwn-sdx"
    )
    return facts.with_changes(cluster_facts, replace(host, devices=(*host.devices, clone)))


def test_an_osd_that_two_hosts_show_starts_on_neither():
    cluster_facts = facts.with_daemon_fields(with_cloned_disk(), "store-a", "osd", active="failed")

    planned = plan_osds(cluster_facts)

    assert change_lines(planned) == []
    assert [(reason.code, reason.host) for reason in planned.blocked] == [("DuplicateOsd", None)]
    assert planned.blocked[0].message == (
        f"osd.0, uuid {facts.osd_uuid(0)}, is on /dev/disk/by-id/wwn-sdb on store-a and "
        "/dev/disk/by-id/wwn-sdx on store-b: a cloned disk, or one that both reach. "
        "Neither is started; remove one of them"
    )


def test_the_step_of_a_host_is_told_which_osds_must_not_run():
    cluster_facts = with_cloned_disk()
    host = cluster_facts.hosts["store-b"]
    orphan = facts.osd_disk("sdo", osd_id=9)
    disks = (*host.devices, orphan, facts.disk("sdn"))
    cluster_facts = facts.with_changes(cluster_facts, replace(host, devices=disks))

    (step,) = plan_osds(cluster_facts).steps

    assert [(host.host, host.ignored_uuids) for host in step.hosts] == [
        ("store-b", (facts.osd_uuid(0), facts.osd_uuid(9)))
    ]


def test_a_blocked_osd_is_not_started_by_a_step_for_other_work():
    cluster_facts = moved_disk(running=True, up=True)
    host = cluster_facts.hosts["store-b"]
    cluster_facts = facts.with_changes(
        cluster_facts, replace(host, devices=(*host.devices, facts.disk("sdn")))
    )

    (step,) = plan_osds(cluster_facts).steps

    assert step.hosts[0].ignored_uuids == (facts.osd_uuid(0),)


def test_several_paths_to_one_disk_are_one_place():
    label = facts.osd_disk("sda", osd_id=1).osd
    paths = [facts.disk(name, osd=label, wwn="0x5") for name in ("sda", "sdb")]
    whole = facts.disk("dm-0", osd=label, parent="sda", type="mpath")
    host = facts.host("store-a", devices=(*paths, whole))
    cluster_facts = facts.with_changes(facts.empty_hosts(), host)

    assert len(osd_places.locate_osds(cluster_facts, facts.OUR_FSID)[facts.osd_uuid(1)]) == 1


def test_two_disks_of_one_host_with_one_label_are_a_clone():
    label = facts.osd_disk("sda", osd_id=1).osd
    disks = [facts.disk(name, osd=label) for name in ("sda", "sdb")]
    cluster_facts = facts.with_changes(
        facts.empty_hosts(), facts.host("store-a", devices=tuple(disks))
    )

    assert osd_places.duplicate_uuids(osd_places.locate_osds(cluster_facts, facts.OUR_FSID)) == {
        facts.osd_uuid(1)
    }


def test_labels_of_another_cluster_are_ignored():
    disks = (
        facts.osd_disk("sda", osd_id=1, fsid=facts.FOREIGN_FSID),
        facts.osd_disk("sdb", osd_id=1, fsid=facts.FOREIGN_FSID),
    )
    cluster_facts = facts.with_changes(facts.empty_hosts(), facts.host("store-a", devices=disks))

    assert osd_places.locate_osds(cluster_facts, facts.OUR_FSID) == {}
