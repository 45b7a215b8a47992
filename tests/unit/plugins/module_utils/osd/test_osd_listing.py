"""Test how a host's OSDs are listed from labels and LVM tags, also with two clusters.

`UUID_4` and `FIVE` are OSD uuids. An OSD's `below` lists the disks under its logical volume, and
`new` says that its device was just prepared.
"""

import dataclasses

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    devices,
    lvm_list,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    osd_listing,
    prepare_planner,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
UUID_4 = "44444444-0000-4000-8000-000000000004"
FIVE = "55555555-0000-4000-8000-000000000005"


def labelled_disk(
    name: str, osd_id: int, uuid: str, fsid: str = OUR_FSID, holders: tuple[str, ...] = ()
) -> devices.Device:
    """Return a disk with an OSD's BlueStore label."""
    return devices.Device(
        name=name,
        path=f"/dev/{name}",
        by_id=f"/dev/disk/by-id/{name}",
        type="disk",
        size=1,
        holders=holders,
        osd={"id": osd_id, "uuid": uuid, "fsid": fsid},
    )


def lvm_osd(osd_id: int, uuid: str, fsid: str = OUR_FSID) -> lvm_list.LvmOsd:
    """Return an OSD as its LVM tags describe it. Its logical volume is on /dev/sdz."""
    return lvm_list.LvmOsd(
        id=osd_id, uuid=uuid, fsid=fsid, path="/dev/vg/lv", devices=("/dev/sdz",)
    )


def test_an_osd_is_recognised_by_its_uuid_on_any_device() -> None:
    before = osd_listing.osds(
        [labelled_disk("sde", 4, UUID_4), labelled_disk("sdd", 5, FIVE)], [], OUR_FSID
    )
    after = osd_listing.osds(
        [labelled_disk("sdd", 4, UUID_4), labelled_disk("sde", 5, FIVE)], [], OUR_FSID
    )
    assert [(osd["id"], osd["uuid"]) for osd in before] == [(4, UUID_4), (5, FIVE)]
    assert [(osd["id"], osd["uuid"]) for osd in after] == [(4, UUID_4), (5, FIVE)]
    assert [osd["path"] for osd in after] == ["/dev/disk/by-id/sdd", "/dev/disk/by-id/sde"]


def test_osds_of_other_clusters_and_unfinished_ones_are_left_out() -> None:
    disks = [
        labelled_disk("sda", 0, UUID_4),
        labelled_disk("sdb", 0, FIVE, FOREIGN_FSID),
        labelled_disk("sdc", -1, FIVE),
    ]
    assert [
        osd["uuid"] for osd in osd_listing.osds(disks, [lvm_osd(7, FIVE, FOREIGN_FSID)], OUR_FSID)
    ] == [UUID_4]


def test_the_multipath_device_counts_and_not_its_disks() -> None:
    disks = [labelled_disk("sda", 4, UUID_4, holders=("dm-0",)), labelled_disk("dm-0", 4, UUID_4)]
    (osd,) = osd_listing.osds(disks, [], OUR_FSID)
    assert osd["path"] == "/dev/disk/by-id/dm-0"


def test_an_encrypted_osd_is_recognised_by_its_tags() -> None:
    (osd,) = osd_listing.osds([], [lvm_osd(4, UUID_4)], OUR_FSID)
    assert (osd["path"], osd["below"]) == ("/dev/vg/lv", ["/dev/sdz"])


def test_the_parts_of_an_osd_are_listed() -> None:
    encrypted_osd = dataclasses.replace(
        lvm_osd(5, FIVE), encrypted=True, db="/dev/fast/db-5", wal="/dev/fast/wal-5"
    )
    listed = osd_listing.osds(
        [labelled_disk("sda", 4, UUID_4), labelled_disk("dm-3", 5, FIVE)], [encrypted_osd], OUR_FSID
    )
    keys = ("mode", "metadata_device", "wal_device", "encrypted")
    assert [tuple(osd[key] for key in keys) for osd in listed] == [
        ("raw", "", "", False),
        ("lvm", "/dev/fast/db-5", "/dev/fast/wal-5", True),
    ]


def test_an_osd_with_tags_and_a_label_is_listed_once() -> None:
    (osd,) = osd_listing.osds([labelled_disk("dm-3", 4, UUID_4)], [lvm_osd(4, UUID_4)], OUR_FSID)
    assert (osd["path"], osd["below"]) == ("/dev/disk/by-id/dm-3", ["/dev/sdz"])


def test_an_osd_has_the_wishes_for_its_device(monkeypatch: pytest.MonkeyPatch) -> None:
    """A listed OSD includes the manifest's settings for its device, such as the device class."""
    lvm = devices.Device(name="dm-9", path="/dev/mapper/x-osd--block--y", type="lvm", size=1)
    monkeypatch.setattr(devices, "collect", lambda _seconds: [labelled_disk("sdb", 4, UUID_4), lvm])
    monkeypatch.setattr(prepare_planner, "list_lvm_osds", lambda: [lvm_osd(5, FIVE)])
    monkeypatch.setattr(blank, "resolve", lambda path: path.replace("/disk/by-id", ""))
    units = {
        f"ceph-osd@{osd_id}.service": systemctl.parse(
            f"Id=ceph-osd@{osd_id}.service\nLoadState=loaded\nActiveState=active\nSubState=running"
        )
        for osd_id in (4, 5)
    }
    monkeypatch.setattr(systemctl, "show", lambda _names: units)
    folders = {"/var/lib/ceph/osd/ceph-4/fsid": UUID_4 + "\n"}
    monkeypatch.setattr(managed_file, "read", lambda path: folders.get(path, ""))
    wanted = [
        {"path": "/dev/disk/by-id/sdb", "device_class": "ssd"},
        {"path": "/dev/sdz", "device_class": "", "initial_weight": "0.5"},
    ]
    four, five = osd_listing.collect({"fsid": OUR_FSID, "devices": wanted}, ["/dev/sdz"])
    assert (four["device_class"], four["new"], four["running"]) == ("ssd", False, True)
    assert (five["initial_weight"], five["new"], five["running"]) == ("0.5", True, False)
    assert "below" not in five
