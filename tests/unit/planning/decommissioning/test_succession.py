"""Test that `osd replace` begins only if a new OSD can follow.

The cluster has three hosts with one OSD each. osd.2 is on the host store-c. `predict_facts` gives
the facts after a request was stored. `ADMINS_VOLUME` is a logical volume that an admin made, and
`GENERATED_VOLUME` one that ceph-volume made.
"""

from dataclasses import replace

import pytest

from orchestrator.adoption import storage
from orchestrator.model.disks.forecast import Move
from orchestrator.model.facts import LvmOsd, OsdLabel
from orchestrator.model.plan import Plan
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.planning.decommissioning import host_requests, osd_requests, succession
from orchestrator.planning.decommissioning.request_change import RefusedError
from orchestrator.planning.disks import retired_disks
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.fakes.retirement import (
    BASE_SPEC,
    planned_changes,
    three_host_facts,
    with_ceph_state,
    with_osd2,
    with_osd2_destroyed,
    with_osd2_request,
    with_store_c,
)

ADMINS_VOLUME = "/dev/db-vg1/db-lv1"
GENERATED_VOLUME = f"/dev/ceph-1/osd-db-{facts.osd_uuid(2)}"
DATABASE_LABEL = OsdLabel(id=-1, uuid=facts.osd_uuid(2), fsid="")


def with_database(path, *, kind="lvm", dead=False):
    """Return a cluster whose osd.2 has its data on sdb, and its database in a part of sdc."""
    fast_disk = facts.disk("sdc", filesystem="LVM2_member", children=("db",))
    database = facts.disk(
        "db",
        type=kind,
        parent="sdc",
        links=(path,),
        osd=DATABASE_LABEL,
        filesystem="ceph_bluestore",
    )
    others = (fast_disk, database, facts.disk("sdd", filesystem="xfs"))
    if dead:
        return with_store_c(three_host_facts(), devices=others)
    osd = LvmOsd(id=2, uuid=facts.osd_uuid(2), fsid=facts.OUR_FSID, devices=("/dev/sdb",), db=path)
    return with_store_c(three_host_facts(), devices=(facts.disk("sdb"), *others), osds_lvm=(osd,))


def replacement_notes(cluster_facts, node="store-c", **config):
    """Return the notes that validating the replacement of osd.2 adds; `config` is for sdb."""
    nodes = [{"name": node, "devices": [{"name": "sdb", "config": config}]}]
    proposal = osd_requests.decommission(cluster_facts, [2], OsdGoal.REPLACE)
    validated = succession.validate_replacement(
        facts.make_spec(storage={"nodes": nodes}), cluster_facts, proposal
    )
    return "".join(validated.lines[len(proposal.lines) :])


@pytest.mark.parametrize("dead", [False, True])
def test_an_admins_volume_must_be_named_itself(dead):
    with pytest.raises(RefusedError, match=f"Name {ADMINS_VOLUME} as metadataDevice"):
        replacement_notes(with_database(ADMINS_VOLUME, dead=dead), metadataDevice="sdc")
    assert (
        replacement_notes(
            with_database(ADMINS_VOLUME, dead=dead),
            metadataDevice=ADMINS_VOLUME,
            encryptedDevice="true",
        )
        == ""
    )


def test_a_partition_and_the_room_of_a_generated_volume_are_used_again():
    assert (
        replacement_notes(with_database("/dev/sdc1", kind="part"), metadataDevice="/dev/sdc1") == ""
    )
    assert (
        replacement_notes(
            with_database(GENERATED_VOLUME), metadataDevice="sdc", databaseSizeMB="10240"
        )
        == ""
    )


@pytest.mark.parametrize(
    ("arguments", "why"),
    [
        ({"node": "store-a"}, "store-c gets no new OSDs: this host is not in storage.nodes"),
        ({"metadataDevice": "sdd"}, "metadataDevice sdd holds xfs"),
        ({"metadataDevice": "sdc", "databaseSizeMB": "20480"}, "will have 10240 MiB free"),
    ],
)
def test_what_no_new_disk_would_mend_is_refused(arguments, why):
    """The command is refused if no new OSD could be created even after the disk is swapped."""
    with pytest.raises(RefusedError, match=why):
        replacement_notes(with_database(GENERATED_VOLUME), **arguments)


def test_a_link_that_the_wipe_deletes_is_not_relied_on():
    """The link lvm-pv-uuid-* disappears with the LVM signature, so another name is needed."""
    link = "/dev/disk/by-id/lvm-pv-uuid-a"
    lasting_link = "/dev/disk/by-partuuid/b"
    host = with_database(GENERATED_VOLUME).hosts["store-c"]
    data, fast_disk, *others = host.devices
    fast_disk = replace(fast_disk, by_id=link, links=(link, lasting_link))
    osd = replace(host.osds_lvm[0], db_devices=(fast_disk.path,))
    cluster_facts = with_store_c(
        three_host_facts(), devices=(data, fast_disk, *others), osds_lvm=(osd,)
    )
    with pytest.raises(RefusedError, match=f"Name {lasting_link} as metadataDevice"):
        replacement_notes(cluster_facts, metadataDevice=link)
    (adopted,) = storage.build_storage(cluster_facts, cluster_facts.cluster)["nodes"][2]["devices"]
    assert adopted["config"]["metadataDevice"] == lasting_link
    assert list(retired_disks.identities([fast_disk])) == ["/dev/sdc"]


def test_what_can_end_well_gets_a_note():
    assert "its database will be on its data device" in replacement_notes(
        with_database(ADMINS_VOLUME)
    )
    assert "waits for its metadataDevice sdx" in replacement_notes(
        with_database(ADMINS_VOLUME), metadataDevice="sdx"
    )


@pytest.mark.parametrize(
    ("content", "expected_text"),
    [("crypto_LUKS", "is encrypted and closed"), ("xfs", "holds something else now")],
)
def test_the_command_and_the_plan_name_a_partition_that_the_wipe_may_leave(content, expected_text):
    cluster_facts = with_database("/dev/sdc1", kind="part")
    data, fast_disk, database, _ = cluster_facts.hosts["store-c"].devices
    cluster_facts = with_store_c(
        cluster_facts, devices=(data, fast_disk, replace(database, osd=None, filesystem=content))
    )
    assert f"/dev/db {expected_text}" in replacement_notes(
        cluster_facts, metadataDevice="/dev/sdc1"
    )
    cluster_facts = with_osd2_destroyed(
        osd_requests.decommission(cluster_facts, [2], OsdGoal.REPLACE).predict_facts(cluster_facts)
    )
    steps = plan_for(facts.make_spec(**BASE_SPEC), cluster_facts).steps
    reasons = {change.subject: change.reason for step in steps for change in step.changes}
    assert f"/dev/db {expected_text}" in reasons["database of osd.2"]


def test_a_disk_is_replaced_during_the_maintenance_of_its_host():
    cluster_facts = host_requests.maintenance(three_host_facts(), "store-c").predict_facts(
        three_host_facts()
    )
    assert replacement_notes(cluster_facts) == ""


def test_the_new_osd_keeps_running_although_its_folder_shows_the_old_uuid():
    disk = facts.osd_disk("sdb", osd_id=2)
    disk = replace(disk, osd=replace(disk.osd, uuid=facts.osd_uuid(9)))
    cluster_facts = with_store_c(
        with_osd2(with_osd2_request("replace"), uuid=facts.osd_uuid(9)), devices=(disk,)
    )
    assert planned_changes(cluster_facts) == ["release request for osd.2"]


@pytest.mark.parametrize("has_new_disk", [False, True])
def test_a_replacement_is_not_done_while_its_new_disk_lacks_the_metadata_device(has_new_disk):
    proposal = osd_requests.decommission(three_host_facts(), [2], OsdGoal.REPLACE)
    cluster_facts = with_osd2_destroyed(proposal.predict_facts(three_host_facts()))
    cluster_facts = with_store_c(
        cluster_facts, devices=(facts.disk("sdb"),) if has_new_disk else ()
    )
    storage = {**BASE_SPEC["storage"], "config": {"metadataDevice": "sdz"}}
    plan = plan_for(facts.make_spec(storage=storage), cluster_facts)
    assert ("MetadataDeviceMissing" in {reason.code for reason in plan.blocked}) is has_new_disk
    assert proposal.is_carried_out(plan, cluster_facts) is not has_new_disk


def test_a_cancelled_drain_is_not_done_while_its_gentle_move_lasts():
    """A gentle move is a throttled backfill. `due` means that it still has work to do."""
    proposal = osd_requests.cancel(with_osd2_request("drain"), [2])
    plan = Plan()
    assert proposal.is_carried_out(plan, three_host_facts())
    assert not proposal.is_carried_out(
        plan, with_ceph_state(three_host_facts(), move=Move(due=True))
    )


def test_a_release_that_would_give_the_new_osd_another_id_is_refused():
    cluster_facts = with_store_c(three_host_facts(), ceph_version="19.2.0")
    with pytest.raises(RefusedError, match=r"19\.2\.0 gives a new OSD without LVM another id"):
        replacement_notes(cluster_facts)
    assert replacement_notes(cluster_facts, encryptedDevice="true") == ""
