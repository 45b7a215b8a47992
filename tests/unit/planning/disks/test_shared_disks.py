"""Test a disk that two hosts can reach.

Both hosts see it as empty, so neither host uses it unless the manifest names it.

`LUN` and `SAME_LUN` are that disk under its two kernel names. In a decision, `wanted` has the
settings of the new OSD, and `is_skipped_despite_selection` means that the disk is skipped although
the manifest seems to select it.
"""

from dataclasses import replace
from types import MappingProxyType

import pytest

from orchestrator.model.facts import Facts
from orchestrator.planning.disks.disk_inventory import DiskInventory
from tests.fakes import facts
from tests.fakes.facts import disk, osd_disk

USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}
LUN = disk("sdb", wwn="0x600a0b80", serial="600A0B80", model="LUN")
SAME_LUN = replace(LUN, name="sdx", path="/dev/sdx")


def decide_shared_disks(storage, **devices):
    """Return the decisions about disks. The keyword `store_a` gives the disks of store-a."""
    hosts = [facts.host(name.replace("_", "-"), devices=disks) for name, disks in devices.items()]
    cluster_facts = Facts(hosts=MappingProxyType({host.name: host for host in hosts}))
    return DiskInventory(
        spec=facts.make_spec(storage=storage), facts=cluster_facts, fsid=facts.OUR_FSID
    )


def decision_codes(storage, **devices):
    """Return (host, disk name, decision code) for each disk."""
    return [
        (decision.host, decision.disk.name, decision.code)
        for decision in decide_shared_disks(storage, **devices).devices
    ]


def test_a_disk_that_two_hosts_would_use_is_used_by_neither():
    own = disk("sdc", wwn="0x5001", serial="S1")
    disk_decisions = decide_shared_disks(
        USE_ALL_DEVICES, store_a=(LUN, own), store_b=(SAME_LUN,)
    ).devices

    assert [
        (decision.disk.name, decision.code, decision.wanted is None) for decision in disk_decisions
    ] == [
        ("sdb", "SharedDisk", True),
        ("sdc", "Selected", False),
        ("sdx", "SharedDisk", True),
    ]
    assert disk_decisions[0].is_skipped_despite_selection
    assert disk_decisions[0].reason == (
        "store-b would use the same disk, as its WWN shows; name it only for the host that should "
        "use it"
    )


def test_the_host_that_the_manifest_names_uses_the_disk():
    storage = {"useAllNodes": False, "nodes": [{"name": "store-a", "devices": [{"name": "sdb"}]}]}

    assert decision_codes(storage, store_a=(LUN,), store_b=(SAME_LUN,)) == [
        ("store-a", "sdb", "Selected"),
        ("store-b", "sdx", "HostNotSelected"),
    ]


def test_a_partition_or_multipath_device_counts_as_the_disk_below():
    whole = replace(LUN, partition_table="gpt", children=("sdb1",))
    part = disk("sdb1", type="part", parent="sdb", wwn=LUN.wwn)
    path = replace(SAME_LUN, multipath_member=True, children=("dm-0",), holders=("dm-0",))
    multi = disk("dm-0", type="mpath", parent="sdx", wwn=LUN.wwn)

    assert decision_codes(USE_ALL_DEVICES, store_a=(whole, part), store_b=(path, multi)) == [
        ("store-a", "sdb", "HasChildren"),
        ("store-a", "sdb1", "SharedDisk"),
        ("store-b", "sdx", "MultipathMember"),
        ("store-b", "dm-0", "SharedDisk"),
    ]


@pytest.mark.parametrize(
    "other",
    [
        replace(SAME_LUN, wwn="0x600a0b81"),
        replace(SAME_LUN, serial="600A0B81"),
        replace(SAME_LUN, size=2 * SAME_LUN.size),
    ],
)
def test_disks_with_any_difference_are_two_disks(other):
    assert {
        code for *_, code in decision_codes(USE_ALL_DEVICES, store_a=(LUN,), store_b=(other,))
    } == {"Selected"}


@pytest.mark.parametrize(
    "wwn",
    [
        "",
        "nvme.1b36-6465616462656566-51454d55-00000001",
        "t10.ATA     QEMU HARDDISK                           QM00001",
    ],
)
def test_a_wwn_that_several_disks_may_share_proves_nothing(wwn):
    first, other = replace(LUN, wwn=wwn), replace(SAME_LUN, wwn=wwn)

    assert {
        code for *_, code in decision_codes(USE_ALL_DEVICES, store_a=(first,), store_b=(other,))
    } == {"Selected"}


def test_an_existing_osd_is_only_judged_by_its_label():
    osd = replace(osd_disk("sdb", osd_id=1), wwn=LUN.wwn, serial=LUN.serial, model=LUN.model)

    assert decision_codes(USE_ALL_DEVICES, store_a=(osd,), store_b=(SAME_LUN,)) == [
        ("store-a", "sdb", "ExistingOsd"),
        ("store-b", "sdx", "Selected"),
    ]
