"""A device of the wrong type or with data is refused, even if the manifest names it.

In a decision, `wanted` has the settings of the new OSD. `is_skipped_despite_selection` means that
the disk is skipped although the manifest seems to select it, and `is_impossible` that the manifest
asks for something impossible. `selected_by` is the manifest's field that asks for the disk, and
`state_text` its state as the user sees it.
"""

from dataclasses import replace

import pytest

from orchestrator.model.disks import device_report
from orchestrator.model.facts import LvmOsd, OsdLabel
from tests.fakes import facts
from tests.fakes.facts import GIB, disk, osd_disk
from tests.fakes.selecting import (
    USE_ALL_DEVICES,
    decide_disks,
    decision_for_disk,
    reason_codes_by_disk,
    selected_disk_names,
)

BY_NAME = {"useAllNodes": True, "devices": [{"name": "sdb"}]}
BY_PATH = {"useAllNodes": True, "devices": [{"name": "/dev/sdb"}]}
FOREIGN = OsdLabel(id=4, uuid=facts.osd_uuid(4), fsid=facts.FOREIGN_FSID)


@pytest.mark.parametrize("storage", [USE_ALL_DEVICES, BY_NAME], ids=["all devices", "by name"])
@pytest.mark.parametrize(
    ("values", "code", "reason"),
    [
        ({"osd": FOREIGN}, "ForeignOsd", f"holds osd.4 of cluster {facts.FOREIGN_FSID}"),
        (
            {"osd": replace(FOREIGN, id=-1)},
            "ForeignOsd",
            f"holds BlueStore data of cluster {facts.FOREIGN_FSID}",
        ),
        (
            {"osd": replace(FOREIGN, id=-1, fsid=facts.OUR_FSID)},
            "BlueStore",
            "holds BlueStore data that names no OSD: an unfinished OSD, or its DB",
        ),
        ({"type": "rom"}, "TypeNotSupported", "type rom cannot hold an OSD"),
        ({"type": ""}, "TypeNotSupported", "type unknown cannot hold an OSD"),
        ({"type": "raid1"}, "TypeNotSupported", "type raid1 cannot hold an OSD"),
        ({"size": 0}, "NoSize", "has size 0"),
        ({"error": "did not answer in 5 s"}, "Unreadable", "did not answer in 5 s"),
        ({"read_only": True}, "ReadOnly", "is read-only"),
        ({"removable": True}, "Removable", "is a removable medium"),
        ({"mountpoints": ("/", "/boot")}, "Mounted", "is mounted on /, /boot"),
        ({"filesystem": "ext4"}, "Filesystem", "holds ext4"),
        ({"filesystem": "LVM2_member"}, "Filesystem", "holds LVM2_member"),
        ({"signatures": ("zfs_member",)}, "Filesystem", "holds zfs_member"),
        ({"filesystem": "ext4", "signatures": ("ext4", "dos")}, "Filesystem", "holds ext4, dos"),
        ({"partition_table": "gpt"}, "PartitionTable", "has a gpt partition table"),
        (
            {"children": ("sdb1", "sdb2")},
            "HasChildren",
            "has sdb1, sdb2; those are looked at instead",
        ),
        ({"holders": ("dm-0",)}, "InUse", "is used by dm-0"),
        (
            {"size": 5 * GIB - 1},
            "TooSmall",
            "5368709119 bytes are less than the 5 GiB that an OSD needs",
        ),
        (
            {"type": "loop"},
            "LoopNotAllowed",
            (
                "to use loop devices, set ceph_allow_loop_devices in the inventory, or the "
                "operator's ROOK_CEPH_ALLOW_LOOP_DEVICES"
            ),
        ),
        (
            {"multipath_member": True},
            "MultipathMember",
            "is one path to a multipath device, which is looked at instead",
        ),
    ],
)
def test_a_device_with_content_or_of_a_wrong_kind_is_refused_even_if_it_is_named(
    storage, values, code, reason
):
    decision = decision_for_disk(disk("sdb", **values), storage)

    assert (decision.state, decision.code, decision.reason) == ("skipped", code, reason)
    assert decision.wanted is None


@pytest.mark.parametrize("name", ["zram0", "ram1", "nbd3", "rbd0", "zd16"])
def test_devices_that_lose_their_content_are_left_out(name):
    assert decision_for_disk(disk(name)).code == "Volatile"


ODD_DEVICES = (
    disk("sr0", type="rom", size=1073741312, removable=True),
    disk("nbd0", size=0),
    disk("nbd1", type="", size=0),
    disk("zram0", size=4294967296),
    disk("loop3", type="loop", size=66060288, read_only=True),
    disk("sdc", size=480103981056, read_only=True),
    disk("sdd", size=480103981056),
)


def test_only_the_real_disk_is_used_and_every_other_device_has_a_reason():
    assert reason_codes_by_disk(USE_ALL_DEVICES, *ODD_DEVICES) == {
        "sr0": "TypeNotSupported",
        "nbd0": "Volatile",
        "nbd1": "TypeNotSupported",
        "zram0": "Volatile",
        "loop3": "ReadOnly",
        "sdc": "ReadOnly",
        "sdd": "Selected",
    }


def test_an_impossible_name_is_only_a_mistake_of_its_own_entry():
    storage = {"useAllNodes": True, "devices": [{"name": "sr0"}, {"name": "sdd"}]}

    disk_decisions = decide_disks(storage, *ODD_DEVICES)

    assert [decision.disk.name for decision in disk_decisions if decision.is_impossible] == ["sr0"]
    assert selected_disk_names(storage, *ODD_DEVICES) == "sdd"


def disks_with_partitions(**sdg):
    """Return an OSD disk with two false Atari partitions, and a disk with a real partition."""
    parent = replace(osd_disk("sdg", osd_id=1), children=("sdg2", "sdg3"), **sdg)
    scheme = {"type": "part", "udev_partition_scheme": "atari"}
    return (
        parent,
        disk("sdg2", parent="sdg", size=48 * GIB, **scheme),
        disk("sdg3", parent="sdg", size=6606336, **scheme),
        disk("sdh", size=3576 * GIB, partition_table="gpt", children=("sdh1",)),
        disk("sdh1", type="part", parent="sdh", partition_table="gpt", size=1788 * GIB),
    )


@pytest.mark.parametrize("filesystem", ["ceph_bluestore", ""], ids=["a", "b"])
def test_false_partitions_on_an_osd_are_never_candidates(filesystem):
    disks = [
        replace(device, udev_partition_scheme="")
        for device in disks_with_partitions(filesystem=filesystem)
    ]

    for devices in (disks, disks_with_partitions(filesystem=filesystem)):
        assert reason_codes_by_disk(USE_ALL_DEVICES, *devices) == {
            "sdg": "ExistingOsd",
            "sdg2": "PartOfOsd",
            "sdg3": "PartOfOsd",
            "sdh": "HasChildren",
            "sdh1": "Selected",
        }


def test_the_partition_of_an_osd_names_its_disk_by_a_permanent_path():
    parent, part, *_ = disks_with_partitions()

    (decision,) = [
        decision
        for decision in decide_disks(USE_ALL_DEVICES, parent, part)
        if decision.code == "PartOfOsd"
    ]

    assert decision.reason == "/dev/disk/by-id/wwn-sdg is an OSD; its partitions are misread data"


def test_atari_partitions_are_false_even_if_the_label_cannot_be_read():
    unread = disk("sdg", children=("sdg2",), partition_table="atari")
    phantom = disk("sdg2", type="part", parent="sdg", udev_partition_scheme="atari")

    assert set(reason_codes_by_disk(USE_ALL_DEVICES, unread, phantom).values()) == {
        "PhantomPartition"
    }


def test_a_partition_is_not_refused_because_of_the_table_that_lists_it():
    parent = disk("sdb", children=("sdb1", "sdb2"), partition_table="gpt")
    blank = disk("sdb1", type="part", parent="sdb", partition_table="gpt")
    used = disk("sdb2", type="part", parent="sdb", partition_table="gpt", filesystem="xfs")

    assert reason_codes_by_disk(USE_ALL_DEVICES, parent, blank, used) == {
        "sdb": "HasChildren",
        "sdb1": "Selected",
        "sdb2": "Filesystem",
    }


@pytest.mark.parametrize(
    ("values", "code", "reason"),
    [
        ({"filesystem": "linux_raid_member"}, "Filesystem", "holds linux_raid_member"),
        ({"filesystem": "isw_raid_member"}, "Filesystem", "holds isw_raid_member"),
        ({"filesystem": "zfs_member"}, "Filesystem", "holds zfs_member"),
        (
            {"multipath_member": True},
            "MultipathMember",
            "is one path to a multipath device, which is looked at instead",
        ),
        ({"holders": ("md126",)}, "InUse", "is used by md126"),
        ({"mountpoints": ("/media",)}, "Mounted", "is mounted on /media"),
    ],
)
@pytest.mark.parametrize(
    "storage", [USE_ALL_DEVICES, {"useAllNodes": True, "devices": [{"name": "sdb2"}]}]
)
def test_a_blank_partition_is_refused_if_its_whole_disk_is_in_use(storage, values, code, reason):
    """A blank partition must be refused if its parent disk is in use.

    With RAID metadata 1.0, each member disk seems to have the partitions that are inside
    the RAID.
    """
    whole = disk("sdb", children=("sdb1", "sdb2"), partition_table="gpt", **values)
    used = disk("sdb1", type="part", parent="sdb", filesystem="xfs")
    blank = disk("sdb2", type="part", parent="sdb")

    decision = {
        decision.disk.name: decision for decision in decide_disks(storage, whole, used, blank)
    }["sdb2"]

    assert (decision.code, decision.wanted) == (code, None)
    assert decision.reason == f"/dev/disk/by-id/wwn-sdb, the disk around it, {reason}"


def test_the_paths_below_a_multipath_device_are_refused():
    members = [
        disk(name, filesystem="mpath_member", children=("dm-0",), holders=("dm-0",))
        for name in ("sda", "sdb")
    ]
    whole = disk("dm-0", type="mpath", path="/dev/mapper/mpatha", parent="sda")

    assert reason_codes_by_disk(USE_ALL_DEVICES, *members, whole) == {
        "sda": "MultipathMember",
        "sdb": "MultipathMember",
        "dm-0": "Selected",
    }
    assert reason_codes_by_disk(
        {"useAllNodes": True, "devices": [{"name": "/dev/mapper/mpatha"}]}, whole
    ) == {"dm-0": "Selected"}


def test_a_multipath_osd_is_listed_once():
    label = osd_disk("sda", osd_id=1).osd
    member = disk("sda", osd=label, multipath_member=True, children=("dm-0",))
    whole = disk("dm-0", type="mpath", parent="sda", osd=label, filesystem="ceph_bluestore")

    assert reason_codes_by_disk(USE_ALL_DEVICES, member, whole) == {
        "sda": "MultipathMember",
        "dm-0": "ExistingOsd",
    }


@pytest.mark.parametrize("kind", ["crypt", "linear", "ssd"])
def test_other_types_of_devices_that_rook_uses_are_used(kind):
    assert decision_for_disk(disk("dm-1", type=kind)).code == "Selected"


@pytest.mark.parametrize(
    ("storage", "expected"),
    [(USE_ALL_DEVICES, "NotExplicit"), (BY_NAME, "Selected")],
)
def test_loop_devices_need_permission_and_a_name(storage, expected):
    assert (
        decision_for_disk(disk("sdb", type="loop"), storage, allow_loop_devices=True).code
        == expected
    )


@pytest.mark.parametrize(
    ("storage", "expected"),
    [
        (USE_ALL_DEVICES, "NotExplicit"),
        ({"useAllNodes": True, "deviceFilter": "sdb"}, "NotExplicit"),
        (BY_NAME, "NotExplicit"),
        (BY_PATH, "Selected"),
    ],
)
def test_logical_volumes_need_their_path(storage, expected):
    assert decision_for_disk(disk("sdb", type="lvm"), storage).code == expected


@pytest.mark.parametrize(
    ("kind", "config", "expected"),
    [
        ("disk", {"encryptedDevice": "true"}, "Selected"),
        ("part", {"encryptedDevice": "true"}, "Selected"),
        ("lvm", {"encryptedDevice": "true"}, "Selected"),
        ("disk", {"osdsPerDevice": "2"}, "Selected"),
        ("disk", {"osdsPerDevice": "3"}, "TooSmall"),
        ("lvm", {"osdsPerDevice": "2"}, "SeveralNotPossible"),
        ("part", {"osdsPerDevice": "2"}, "SeveralNotPossible"),
    ],
)
def test_partitions_and_volumes_refuse_what_only_whole_disks_can_do(kind, config, expected):
    storage = {**BY_PATH, "config": config}

    decision = decision_for_disk(disk("sdb", type=kind), storage)

    assert decision.code == expected
    assert decision.is_impossible is expected.endswith("NotPossible")


def lvm_osd(number, fsid, path, device):
    """Return an OSD on the logical volume `path`, which is on the disk `device`."""
    return LvmOsd(id=number, uuid=facts.osd_uuid(number), fsid=fsid, path=path, devices=(device,))


TWO_CLUSTERS = (
    lvm_osd(0, facts.OUR_FSID, "/dev/ceph-aa11/osd-block-1", "/dev/sdb"),
    lvm_osd(0, facts.FOREIGN_FSID, "/dev/ceph-zz99/osd-block-9", "/dev/sdc"),
)


@pytest.mark.parametrize("listed", [TWO_CLUSTERS, TWO_CLUSTERS[::-1]], ids=["in order", "reversed"])
def test_volumes_of_two_clusters_with_the_same_osd_id_are_distinguished(listed):
    disks = (disk("sdb", filesystem="LVM2_member"), disk("sdc", filesystem="LVM2_member"))

    assert reason_codes_by_disk(USE_ALL_DEVICES, *disks, osds_lvm=listed) == {
        "sdb": "ExistingOsd",
        "sdc": "ForeignOsd",
    }


@pytest.mark.parametrize(
    ("fsid", "code", "reason"),
    [
        (facts.OUR_FSID, "OsdDatabase", "holds the database of osd.1"),
        (
            facts.FOREIGN_FSID,
            "ForeignOsd",
            f"holds the database of osd.1 of cluster {facts.FOREIGN_FSID}",
        ),
    ],
)
@pytest.mark.parametrize("sealed", [False, True], ids=["plain", "encrypted"])
def test_a_database_belongs_to_the_cluster_of_its_osd(fsid, code, reason, sealed):
    """A DB device must be assigned to the cluster of its OSD.

    The label of a DB device names neither an OSD id nor a cluster.
    """
    label = OsdLabel(id=-1, uuid=facts.osd_uuid(1), fsid="")
    whole = disk("nvme0n1", filesystem="LVM2_member", children=("dm-1",))
    volume = disk("dm-1", type="lvm", parent="nvme0n1", links=("/dev/ceph-aa11/osd-db-1",))
    opened = disk("dm-2", type="crypt", parent="dm-1", osd=label)
    osd = LvmOsd(
        id=1,
        uuid=facts.osd_uuid(1),
        fsid=fsid,
        db="/dev/ceph-aa11/osd-db-1",
        db_devices=("/dev/nvme0n1",),
    )
    below = (
        (replace(volume, children=("dm-2",)), opened) if sealed else (replace(volume, osd=label),)
    )

    disk_decisions = decide_disks(USE_ALL_DEVICES, whole, *below, osds_lvm=(osd,))

    assert {
        (decision.code, decision.reason, decision.is_skipped_despite_selection)
        for decision in disk_decisions
    } == {(code, reason, code != "OsdDatabase")}
    assert device_report.drop_redundant_volumes(disk_decisions)[0].disk.name == "nvme0n1"


def test_a_disk_shows_the_osds_on_its_volumes():
    whole = disk("sdb", filesystem="LVM2_member", children=("dm-0", "dm-1"))
    volumes = [
        replace(osd_disk(f"dm-{number}", osd_id=number), type="lvm", parent="sdb")
        for number in (0, 1)
    ]

    disk_decisions = decide_disks(USE_ALL_DEVICES, whole, *volumes)

    assert [decision.state_text for decision in disk_decisions] == [
        "osd.0, osd.1",
        "osd.0",
        "osd.1",
    ]
    assert all(decision.selected_by == "useAllDevices" for decision in disk_decisions)


def test_an_interrupted_preparation_may_be_repeated_if_nothing_else_is_on_the_disk():
    half = disk("sdb", unfinished=True, filesystem="ceph_bluestore")

    assert decision_for_disk(half).code == "Unfinished"
    assert (
        decision_for_disk(half).reason
        == "its preparation was interrupted; matched by useAllDevices"
    )
    for values, code in [
        ({"mountpoints": ("/x",)}, "Mounted"),
        ({"signatures": ("xfs",)}, "Filesystem"),
        ({"osd": FOREIGN}, "ForeignOsd"),
        ({"error": "I/O error"}, "Unreadable"),
    ]:
        assert decision_for_disk(replace(half, **values)).code == code
