"""Whatever the manifest says, no device with content is selected, and no device is used twice.

`decide_disks(storage, *disks)` returns a `Decision` for each device of one host, given the
manifest's `spec.storage`. Its `wanted` has the OSD settings of a selected device, and `osds` the
OSDs already on it. A device's `osd` is its OSD label.
"""

from dataclasses import replace

from hypothesis import given, settings
from hypothesis import strategies as st

from orchestrator.model.disks.decisions import Decision, Mode, State
from orchestrator.model.facts import Device, OsdLabel
from orchestrator.model.names import OsdId
from tests.fakes import facts
from tests.fakes.facts import GIB, disk
from tests.fakes.selecting import USE_ALL_DEVICES, decide_disks

LABELS = st.builds(
    OsdLabel,
    id=st.integers(-1, 3),
    uuid=st.sampled_from([facts.osd_uuid(1), facts.osd_uuid(2)]),
    fsid=st.sampled_from([facts.OUR_FSID, facts.FOREIGN_FSID, ""]),
)
NAMES = ("sda", "sdb", "sdb1", "dm-0", "loop1", "sr0", "nvme0n1")
DEVICES = st.builds(
    disk,
    st.sampled_from(NAMES),
    type=st.sampled_from(["disk", "part", "lvm", "loop", "rom", "mpath", "crypt", ""]),
    size=st.sampled_from([0, GIB, 10 * GIB, 4000 * GIB]),
    filesystem=st.sampled_from(["", "", "", "ext4", "LVM2_member", "crypto_LUKS"]),
    signatures=st.sampled_from([(), (), ("gpt",), ("zfs_member",)]),
    partition_table=st.sampled_from(["", "", "gpt", "atari"]),
    mountpoints=st.sampled_from([(), (), ("/",)]),
    holders=st.sampled_from([(), (), ("dm-9",)]),
    children=st.sampled_from([(), (), ("sdb1",), ("dm-0",)]),
    parent=st.sampled_from(["", "sda", "sdb"]),
    error=st.sampled_from(["", "", "", "I/O error"]),
    read_only=st.booleans(),
    removable=st.booleans(),
    wwn=st.sampled_from(["", "0x5"]),
    osd=st.none() | LABELS,
)
CONFIGS = st.dictionaries(
    st.sampled_from(["osdsPerDevice", "limit"]), st.sampled_from(["1", "2"])
) | st.sampled_from([{}, {"metadataDevice": "sdb"}, {"encryptedDevice": "true"}, {"size": "1G:"}])
STORAGES = st.one_of(
    st.builds(lambda config: {**USE_ALL_DEVICES, "config": config}, CONFIGS),
    st.builds(lambda config: {"useAllNodes": True, "deviceFilter": ".", "config": config}, CONFIGS),
    st.builds(
        lambda config: {
            "useAllNodes": True,
            "config": config,
            "devices": [{"name": name} for short in NAMES for name in (short, f"/dev/{short}")],
        },
        CONFIGS,
    ),
)


@settings(max_examples=600)
@given(
    storage=STORAGES,
    disks=st.lists(DEVICES, max_size=5, unique_by=lambda one: one.name),
    loops=st.booleans(),
)
def test_a_device_with_any_content_is_never_selected(
    *, storage: dict[str, object], disks: list[Device], loops: bool
) -> None:
    by_name = {device.name: device for device in disks}
    for decision in decide_disks(storage, *disks, allow_loop_devices=loops):
        if decision.state is not State.SELECTED:
            assert decision.wanted is None
            continue
        device = decision.disk
        assert decision.wanted
        assert not any((*device.mountpoints, device.error, device.read_only, device.removable))
        assert device.size >= 5 * GIB
        assert device.osd is None or device.osd.fsid == facts.OUR_FSID
        # Only a device whose preparation is to be continued may have content.
        if decision.code != "PartlyPrepared":
            assert not any((device.osd, device.filesystem, *device.signatures, *device.holders))
            assert not device.children
            assert not device.partition_table or device.type == "part"
        parent = by_name.get(device.parent)
        assert not (parent and parent.osd and device.type == "part")


BLANK = st.builds(
    disk,
    st.sampled_from(["sda", "sdb", "sdc", "sdd", "nvme0n1"]),
    size=st.sampled_from([10 * GIB, 40 * GIB, 4000 * GIB]),
    rotational=st.booleans(),
    wwn=st.sampled_from(["", "", "0x5"]),
)
SETTINGS = st.fixed_dictionaries(
    {},
    optional={
        "osdsPerDevice": st.sampled_from(["1", "2", "3"]),
        "limit": st.sampled_from(["1", "2", "3"]),
        "metadataDevice": st.sampled_from(["nvme0n1", "/dev/disk/by-id/wwn-sdb"]),
        "rotational": st.sampled_from(["0", "1"]),
        "size": st.sampled_from(["20G:", ":50G"]),
    },
)


@settings(max_examples=300)
@given(config=SETTINGS, disks=st.lists(BLANK, max_size=5, unique_by=lambda one: one.name))
def test_after_preparing_the_same_manifest_selects_nothing_more(
    config: dict[str, str], disks: list[Device]
) -> None:
    storage = {**USE_ALL_DEVICES, "config": config}
    first = decide_disks(storage, *disks)

    second = decide_disks(storage, *after_prepare(first))

    assert [decision for decision in second if decision.state is State.SELECTED] == []
    osd_ids = {osd for decision in second for osd in decision.osds}
    assert len(osd_ids) == sum(
        decision.wanted.osds_per_device for decision in first if decision.wanted
    )


def after_prepare(found: tuple[Decision, ...]) -> list[Device]:
    """Return the devices as they are after ceph-volume has prepared them."""
    after: list[Device] = []
    number = 0
    for decision in found:
        count = decision.wanted.osds_per_device if decision.wanted else 0
        labels = [osd_label(number + index) for index in range(count)]
        number += count
        if decision.wanted and decision.wanted.mode is Mode.LVM:
            after += in_volumes(decision.disk, labels)
        elif decision.wanted:
            after.append(replace(decision.disk, osd=labels[0], filesystem="ceph_bluestore"))
        else:
            after.append(decision.disk)
    return after


def osd_label(number: int) -> OsdLabel:
    """Return the label of an OSD of this cluster."""
    return OsdLabel(id=OsdId(number), uuid=facts.osd_uuid(number), fsid=facts.OUR_FSID)


def in_volumes(whole: Device, labels: list[OsdLabel]) -> list[Device]:
    """Return the disk as an LVM physical volume, and a logical volume for each OSD label."""
    volumes = [
        disk(
            f"dm-{osd_label.id}",
            type="lvm",
            parent=whole.name,
            osd=osd_label,
            size=whole.size // len(labels),
            filesystem="ceph_bluestore",
        )
        for osd_label in labels
    ]
    names = tuple(volume.name for volume in volumes)
    physical_volume = replace(whole, filesystem="LVM2_member", children=names, holders=names)
    return [physical_volume, *volumes]
