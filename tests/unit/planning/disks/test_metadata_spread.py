"""Filters choose the disks for databases and logs, and new OSDs are spread over them.

In a decision, `wanted` has the settings of the new OSD.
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
NVME0 = disk("nvme0n1", size=400 * GIB)
NVME1 = disk("nvme1n1", size=400 * GIB)


def hybrid_storage(**config):
    """Return a storage section that puts data on HDDs and databases on flash disks."""
    return {**USE_ALL_DEVICES, "config": {"rotational": "1", "metadataRotational": "0", **config}}


def database_disk_digits(storage, *disks, field="metadata_device", **host):
    """Return a digit for each new OSD: "0" if its database (or `field`) is on NVME0, else "1"."""
    selected_devices = (
        decision.wanted for decision in decide_disks(storage, *disks, **host) if decision.wanted
    )
    paths = [getattr(device, field) for device in selected_devices]
    return "".join(path[-3] for path in paths)  # A path ends with "nvme0n1" or "nvme1n1".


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
    assert database_disk_digits(hybrid_storage(), *HDDS, NVME0, NVME1) == "0101"
    assert (
        database_disk_digits(hybrid_storage(), *HDDS, NVME0, replace(NVME1, size=1300 * GIB))
        == "1110"
    )
    assert database_disk_digits(hybrid_storage(metadataLimit="1"), *HDDS, NVME0, NVME1) == "0000"


def test_the_verdicts_show_the_spread():
    reason_by_disk = {
        decision.disk.name: decision.reason
        for decision in decide_disks(hybrid_storage(), *HDDS, NVME0, NVME1)
    }
    assert reason_by_disk["nvme0n1"] == "is chosen for the databases of sda, sdc"
    assert reason_by_disk["sdb"].endswith(f"its database is on {NVME1.stable_path}")


def test_the_plan_shows_the_spread():
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), facts.host("store-d", devices=(*HDDS, NVME0, NVME1))
    )
    steps = plan_for(facts.make_spec(storage=hybrid_storage()), cluster_facts).steps
    text = " ".join(change.reason for step in steps for change in step.changes)
    for device in (NVME0, NVME1):
        assert text.count(f"its database is on {device.stable_path}") == 2


def test_logs_get_their_disks_before_databases():
    storage_section = hybrid_storage(walSize=":100Gi")
    disks = (*HDDS, NVME0, replace(NVME1, size=50 * GIB))
    assert database_disk_digits(storage_section, *disks) == "0000"
    assert database_disk_digits(storage_section, *disks, field="wal_device") == "1111"


def test_disks_beyond_the_limit_for_data_can_hold_databases():
    assert database_disk_digits(hybrid_storage(rotational="0", limit="1"), NVME0, NVME1) == "1"


@pytest.mark.parametrize(
    "other",
    [
        replace(NVME0, filesystem="xfs"),
        replace(NVME0, signatures=("data of no known kind",)),
        replace(NVME0, partition_table="gpt"),
        replace(NVME0, type="part"),
        replace(NVME0, name="zram0"),
        replace(NVME0, error="I/O error"),
        replace(NVME0, size=GIB),
    ],
)
def test_without_a_blank_disk_for_its_database_no_osd_is_made(other):
    assert reason_codes_by_disk(hybrid_storage(), HDDS[0], other)["sda"] == "MetadataDeviceMissing"


def test_the_databases_of_another_cluster_get_no_neighbours():
    disks, osds = in_use(NVME0, 100, fsid=facts.FOREIGN_FSID)
    assert (
        reason_codes_by_disk(hybrid_storage(), HDDS[0], *disks, osds_lvm=osds)["sda"]
        == "MetadataDeviceMissing"
    )


def test_an_interrupted_run_goes_on_with_the_same_shares():
    disks, osds = in_use(NVME0, 200)
    assert database_disk_digits(hybrid_storage(), *HDDS[1:], *disks, NVME1, osds_lvm=osds) == "101"


@pytest.mark.parametrize(("size", "expected_digits"), [("0", ""), (str(50 * 1024), "0")])
def test_a_full_disk_gets_no_more(size, expected_digits):
    """NVME0 has 60 GiB left: too little for another 170 GiB, but enough for one of 50 GiB."""
    disks, osds = in_use(NVME0, 170, 170)
    storage_section = hybrid_storage(databaseSizeMB=size)
    all_disks = (*HDDS[:2], *disks)
    assert database_disk_digits(storage_section, *all_disks, osds_lvm=osds) == expected_digits
    assert (
        reason_codes_by_disk(storage_section, *all_disks, osds_lvm=osds)["sdb"]
        == "MetadataDeviceFull"
    )


def test_a_second_path_to_a_disk_is_no_second_disk():
    paths = [replace(device, wwn="0x5") for device in (NVME0, NVME1)]
    assert database_disk_digits(hybrid_storage(), *HDDS, *paths) == "0000"


@pytest.mark.parametrize("config", [{}, {"metadataDevice": "nvme0n1"}])
def test_a_disk_that_two_hosts_reach_gets_no_databases(config):
    devices = (HDDS[0], replace(NVME0, wwn="0x5"))
    hosts = (facts.host(name, devices=devices) for name in ("store-a", "store-b"))
    cluster_facts = facts.with_changes(facts.empty_hosts(), *hosts)
    inventory = DiskInventory(
        spec=facts.make_spec(storage=hybrid_storage(**config)), facts=cluster_facts, fsid=None
    )
    assert {(decision.code, decision.wanted) for decision in inventory.devices} == {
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
