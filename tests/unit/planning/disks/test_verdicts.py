"""Each device gets exactly one decision about its use.

The type and content of the device have priority over the manifest.

In a decision, `wanted` has the settings of the new OSD. `missed` means that the disk is skipped
although the manifest seems to select it, and `mistaken` that the manifest asks for something
impossible. `selected_by` is the manifest's field that asks for the disk, and `state_text` its state
as the user sees it.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import OsdLabel
from orchestrator.planning.disks import selection
from tests.fakes import facts
from tests.fakes.facts import GIB, disk, osd_disk
from tests.fakes.selecting import (
    USE_ALL_DEVICES,
    decide_disks,
    decision_for_disk,
    selector_for_host,
)

BY_NAME = {"useAllNodes": True, "devices": [{"name": "sdb"}]}
FOREIGN = OsdLabel(id=4, uuid=facts.osd_uuid(4), fsid=facts.FOREIGN_FSID)


def test_an_osd_of_this_cluster_stays_whatever_the_manifest_says():
    decision = decision_for_disk(
        osd_disk("sdb", osd_id=3), {"useAllNodes": True, "useAllDevices": False}
    )

    assert (decision.state, decision.code, decision.state_text) == ("osd", "ExistingOsd", "osd.3")
    assert decision.reason == f"osd.3, uuid {facts.osd_uuid(3)}"
    assert decision.selected_by == ""


@pytest.mark.parametrize(
    ("storage", "code"),
    [
        ({"useAllNodes": True}, "NotSelected"),
        ({"nodes": [{"name": "store-b"}]}, "HostNotSelected"),
    ],
)
def test_a_blank_device_that_the_manifest_does_not_ask_for_has_that_reason(storage, code):
    assert decision_for_disk(disk("sdb"), storage).code == code


NOT_SELECTED_REASON = "the manifest's storage section does not ask for it"


@pytest.mark.parametrize(
    ("pattern", "others", "reason"),
    [
        (
            "^rook",
            (),
            (
                "deviceFilter ^rook matches no kernel name, but the link /dev/rook1: "
                "use devicePathFilter"
            ),
        ),
        ("^nvme", (), NOT_SELECTED_REASON),
        ("^sdb$|^rook", (disk("sdb"),), NOT_SELECTED_REASON),
    ],
)
def test_a_filter_that_only_fits_a_link_is_explained(pattern, others, reason):
    linked = disk("sdh", links=("/dev/disk/by-path/x", "/dev/rook1"))

    disk_decisions = decide_disks({"useAllNodes": True, "deviceFilter": pattern}, linked, *others)

    assert (disk_decisions[0].code, disk_decisions[0].reason) == ("NotSelected", reason)


@pytest.mark.parametrize(
    ("storage", "device", "missed"),
    [
        (USE_ALL_DEVICES, disk("sdb"), False),
        (USE_ALL_DEVICES, disk("sdb", filesystem="ext4"), True),
        (USE_ALL_DEVICES, disk("sdb", osd=FOREIGN), True),
        (USE_ALL_DEVICES, disk("sdb", mountpoints=("/",)), False),
        (USE_ALL_DEVICES, disk("sdb", type="rom"), False),
        (USE_ALL_DEVICES, disk("sdb", partition_table="gpt", children=("sdb1",)), False),
        (BY_NAME, disk("sdb", mountpoints=("/",)), True),
        (BY_NAME, disk("sdc", filesystem="ext4"), False),
        ({**USE_ALL_DEVICES, "config": {"rotational": "1"}}, disk("sdb"), False),
        ({**BY_NAME, "config": {"rotational": "1"}}, disk("sdb"), True),
    ],
)
def test_a_device_is_reported_if_a_user_would_expect_it_to_be_used(storage, device, missed):
    other = disk("sdb1", type="part", parent="sdb", filesystem="xfs")
    disk_decisions = decide_disks(storage, device, *([other] if device.children else []))

    assert disk_decisions[0].is_skipped_despite_selection is missed


def half_prepared(volume=5 * GIB):
    """Return a disk of 10 GiB, and its only logical volume, which holds osd.7."""
    label = replace(osd_disk("dm-0", osd_id=7), type="lvm", parent="sdb", size=volume)
    return disk("sdb", filesystem="LVM2_member", children=("dm-0",)), label


TWO_OSDS_PER_DEVICE = {**USE_ALL_DEVICES, "config": {"osdsPerDevice": "2"}}


def test_a_device_with_one_of_two_osds_and_enough_space_gets_the_other():
    decision, volume = decide_disks(TWO_OSDS_PER_DEVICE, *half_prepared())

    assert (decision.state, decision.code) == ("selected", "PartlyPrepared")
    assert decision.reason == "holds 1 of 2 OSDs; useAllDevices"
    assert decision.wanted.osds_per_device == 2
    assert volume.code == "ExistingOsd"


@pytest.mark.parametrize(
    "storage", [USE_ALL_DEVICES, {**USE_ALL_DEVICES, "config": {"osdsPerDevice": "4"}}]
)
def test_a_device_without_space_for_more_osds_is_left_as_it_is(storage):
    assert decide_disks(storage, *half_prepared())[0].code == "ExistingOsd"
    assert (
        decide_disks(TWO_OSDS_PER_DEVICE, *half_prepared(volume=10 * GIB))[0].code == "ExistingOsd"
    )


def test_a_device_with_another_volume_is_left_as_it_is():
    whole, label = half_prepared()
    foreign = disk("dm-1", type="lvm", parent="sdb", size=GIB)

    disk_decisions = decide_disks(
        TWO_OSDS_PER_DEVICE, replace(whole, children=("dm-0", "dm-1")), label, foreign
    )

    assert disk_decisions[0].code == "ExistingOsd"


@pytest.mark.parametrize(
    "state",
    [{"removable": True}, {"read_only": True}, {"error": "I/O error"}, {"mountpoints": ("/mnt",)}],
)
def test_a_device_that_could_not_be_selected_now_gets_no_more_osds(state):
    whole, volume = half_prepared()

    disk_decisions = decide_disks(TWO_OSDS_PER_DEVICE, replace(whole, **state), volume)

    assert (disk_decisions[0].state, disk_decisions[0].code) == ("osd", "ExistingOsd")


def test_an_osd_on_two_devices_is_reported_as_a_duplicate():
    host = facts.host("store-a", devices=(osd_disk("sdb", osd_id=3),))

    (decision,) = selection.decide(
        host,
        selector_for_host(USE_ALL_DEVICES, host),
        facts.OUR_FSID,
        cloned=frozenset({facts.osd_uuid(3)}),
    )

    assert (decision.state, decision.code) == ("osd", "DuplicateOsd")
