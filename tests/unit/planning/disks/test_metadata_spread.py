"""Filters choose the disks for databases and logs, and new OSDs are spread over them.

In a decision, `wanted` has the settings of the new OSD. `missed` means that the disk is skipped
although the manifest seems to select it, and `mistaken` that the manifest asks for something
impossible.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import LvmOsd
from orchestrator.planning.disks.disk_inventory import DiskInventory
from tests.fakes import facts
from tests.fakes.facts import GIB, disk
from tests.fakes.plans import plan_for
from tests.fakes.selecting import USE_ALL_DEVICES, decide_disks, reason_codes_by_disk

HDDS = [disk(f"sd{letter}", rotational=True, size=4000 * GIB) for letter in "abcd"]
FIRST, SECOND = (disk(f"nvme{number}n1", size=400 * GIB) for number in range(2))


def hybrid_storage(**config):
    """Return a storage section that puts data on HDDs and databases on flash disks."""
    return {**USE_ALL_DEVICES, "config": {"rotational": "1", "metadataRotational": "0", **config}}


def database_disk_digits(wanted, *disks, field="metadata_device", **host):
    """Return a digit for each new OSD: "0" if its database (or `field`) is on FIRST, else "1"."""
    selected_devices = (
        decision.wanted for decision in decide_disks(wanted, *disks, **host) if decision.wanted
    )
    return "".join(getattr(device, field)[-3] for device in selected_devices)


def in_use(device, *sizes, fsid=facts.OUR_FSID):
    """Return (the disk and its database volumes, their OSDs). `sizes` are in GiB."""
    volumes = [
        disk(f"dm-{n}", type="lvm", size=size * GIB, path=f"/dev/mapper/ceph--db--{n}")
        for n, size in enumerate(sizes)
    ]
    osds = tuple(
        LvmOsd(id=n, uuid=facts.osd_uuid(n), fsid=fsid, db=volume.path, db_devices=(device.path,))
        for n, volume in enumerate(volumes)
    )
    children = tuple(volume.name for volume in volumes)
    return [replace(device, filesystem="LVM2_member", children=children), *volumes], osds


def test_databases_are_spread_by_the_sizes_of_the_disks():
    assert database_disk_digits(hybrid_storage(), *HDDS, FIRST, SECOND) == "0101"
    assert (
        database_disk_digits(hybrid_storage(), *HDDS, FIRST, replace(SECOND, size=1300 * GIB))
        == "1110"
    )
    assert database_disk_digits(hybrid_storage(metadataLimit="1"), *HDDS, FIRST, SECOND) == "0000"


def test_the_verdicts_show_the_spread():
    reason_by_disk = {
        decision.disk.name: decision.reason
        for decision in decide_disks(hybrid_storage(), *HDDS, FIRST, SECOND)
    }
    assert reason_by_disk["nvme0n1"] == "is chosen for the databases of sda, sdc"
    assert reason_by_disk["sdb"].endswith(f"its database is on {SECOND.stable_path}")


def test_the_plan_shows_the_spread():
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.host("store-d", devices=(*HDDS, FIRST, SECOND))
    )
    steps = plan_for(facts.make_spec(storage=hybrid_storage()), cluster_facts).steps
    text = " ".join(change.reason for step in steps for change in step.changes)
    assert [
        text.count(f"its database is on {device.stable_path}") for device in (FIRST, SECOND)
    ] == [
        2,
        2,
    ]


def test_logs_get_their_disks_before_databases():
    storage_section, disks = (
        hybrid_storage(walSize=":100Gi"),
        (*HDDS, FIRST, replace(SECOND, size=50 * GIB)),
    )
    assert (
        database_disk_digits(storage_section, *disks),
        database_disk_digits(storage_section, *disks, field="wal_device"),
    ) == ("0000", "1111")


def test_disks_beyond_the_limit_for_data_can_hold_databases():
    assert database_disk_digits(hybrid_storage(rotational="0", limit="1"), FIRST, SECOND) == "1"


@pytest.mark.parametrize(
    "other",
    [
        replace(FIRST, filesystem="xfs"),
        replace(FIRST, signatures=("data of no known kind",)),
        replace(FIRST, partition_table="gpt"),
        replace(FIRST, type="part"),
        replace(FIRST, name="zram0"),
        replace(FIRST, error="I/O error"),
        replace(FIRST, size=GIB),
    ],
)
def test_without_a_blank_disk_for_its_database_no_osd_is_made(other):
    assert reason_codes_by_disk(hybrid_storage(), HDDS[0], other)["sda"] == "MetadataDeviceMissing"


def test_the_databases_of_another_cluster_get_no_neighbours():
    disks, osds = in_use(FIRST, 100, fsid=facts.FOREIGN_FSID)
    assert (
        reason_codes_by_disk(hybrid_storage(), HDDS[0], *disks, osds_lvm=osds)["sda"]
        == "MetadataDeviceMissing"
    )


def test_an_interrupted_run_goes_on_with_the_same_shares():
    disks, osds = in_use(FIRST, 200)
    assert database_disk_digits(hybrid_storage(), *HDDS[1:], *disks, SECOND, osds_lvm=osds) == "101"


@pytest.mark.parametrize(("size", "made"), [("0", ""), (str(50 * 1024), "0")])
def test_a_full_disk_gets_no_more(size, made):
    """FIRST has 60 GiB left: too little for another 170 GiB, but enough for one of 50 GiB."""
    disks, osds = in_use(FIRST, 170, 170)
    storage_section, given = hybrid_storage(databaseSizeMB=size), (*HDDS[:2], *disks)
    assert database_disk_digits(storage_section, *given, osds_lvm=osds) == made
    assert (
        reason_codes_by_disk(storage_section, *given, osds_lvm=osds)["sdb"] == "MetadataDeviceFull"
    )


def test_a_second_path_to_a_disk_is_no_second_disk():
    paths = [replace(device, wwn="0x5") for device in (FIRST, SECOND)]
    assert database_disk_digits(hybrid_storage(), *HDDS, *paths) == "0000"


@pytest.mark.parametrize("config", [{}, {"metadataDevice": "nvme0n1"}])
def test_a_disk_that_two_hosts_reach_gets_no_databases(config):
    devices = (HDDS[0], replace(FIRST, wwn="0x5"))
    hosts = (facts.host(name, devices=devices) for name in ("store-a", "store-b"))
    cluster_facts = facts.with_changes(facts.empty_hosts(), *hosts)
    survey = DiskInventory(
        spec=facts.make_spec(storage=hybrid_storage(**config)), facts=cluster_facts, fsid=None
    )
    assert {(decision.code, decision.wanted) for decision in survey.devices} == {
        ("SharedDisk", None)
    }


def test_whole_disks_leaves_a_blank_partition_alone():
    storage_section = {**USE_ALL_DEVICES, "config": {"wholeDisks": "true"}}
    assert reason_codes_by_disk(storage_section, disk("sda3", type="part"), HDDS[1]) == {
        "sda3": "NotMatched",
        "sdb": "Selected",
    }


@pytest.mark.parametrize(
    ("links", "code"),
    [
        (["by-id/ata-ST4000_Z1", "by-path/pci-0000:00:17.0-ata-2"], "Selected"),
        (["by-id/ata-ST4000_Z1", "by-path/pci-0000:00:14.0-usb-0:2:1.0-scsi-0:0:0:0"], "Removable"),
        (["by-id/usb-Flash_1-0:0"], "Removable"),
        ([], "Removable"),
    ],
)
def test_a_disk_in_a_hot_plug_bay_is_no_removable_medium(links, code):
    device = disk("sdb", removable=True, links=tuple(f"/dev/disk/{link}" for link in links))
    assert reason_codes_by_disk(USE_ALL_DEVICES, device) == {"sdb": code}
