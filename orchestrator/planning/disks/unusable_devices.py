"""Finds the reasons why a device cannot be used, even if the manifest asks for it.

The reasons depend on the device's type and content. Where a mistake would destroy data,
the rules are stricter than in Rook. Each reason has a code and a message. If several
reasons apply, the user sees the first reason.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import Host, LvmOsd, OsdLabel
from orchestrator.model.names import Fsid, OsdId
from orchestrator.planning.disks.selectors import Request, device_names

MINIMUM_BYTES = 5 * 1024**3
"""The smallest device size that ceph-volume accepts."""

DATA_TYPES = frozenset({"disk", "ssd", "part", "loop", "lvm", "mpath", "crypt", "linear"})

VOLATILE_NAME_PREFIXES = ("zram", "ram", "nbd", "rbd", "zd")
"""Name prefixes of devices that are refused as OSD disks.

Some, such as `zram`, lose their data at a reboot. Others, such as `rbd`, are virtual and store
their data elsewhere.
"""

ATARI = "atari"

UNFINISHED_OSD_CONTENT = frozenset(
    {"ceph_bluestore", "LVM2_member", "crypto_LUKS", "data of no known kind"}
)
"""The types of content that an interrupted OSD preparation can leave on a disk."""

LEVELS = 5
"""The maximum depth of stacked devices, such as dm-crypt on LVM on multipath on a disk."""

Finding = tuple[str, str]
"""A reason why a device cannot be used: a code and a message."""


@dataclass(frozen=True, kw_only=True)
class Tree:
    """The block devices of a host as a tree. For example, a volume is a child of its disk."""

    host: Host

    @cached_property
    def by_name(self) -> Mapping[str, Disk]:
        return {disk.name: disk for disk in self.host.devices}

    @cached_property
    def _labels_by_lvm_path(self) -> Mapping[str, Sequence[OsdLabel]]:
        """Maps each device path to the LVM-based OSDs on that device.

        The keys are the paths of logical volumes and of their physical disks. This mapping
        is needed because the physical disks have no OSD label.
        """
        labels_by_path: dict[str, list[OsdLabel]] = {}
        for osd in self.host.osds_lvm:
            label = OsdLabel(id=osd.id, uuid=osd.uuid, fsid=osd.fsid)
            for path in (osd.path, *osd.devices):
                labels_by_path.setdefault(path, []).append(label)
        return labels_by_path

    def parent(self, disk: Disk) -> Disk | None:
        return self.by_name.get(disk.parent)

    def children(self, disk: Disk) -> list[Disk]:
        return [self.by_name[name] for name in disk.children if name in self.by_name]

    def labels(self, disk: Disk, levels: int = LEVELS) -> tuple[OsdLabel, ...]:
        """Return the labels of the OSDs on the device itself or in its volumes.

        `disk.osd` is the BlueStore label on the device itself. OSDs on its partitions do not count.
        `levels` limits how many layers of volumes are searched.
        """
        if disk.osd is None and not disk.children and not self.host.osds_lvm:
            return ()
        by_uuid = {disk.osd.uuid: disk.osd} if disk.osd else {}
        if self._labels_by_lvm_path:
            labels_per_name = (
                self._labels_by_lvm_path.get(name, ()) for name in device_names(disk)
            )
            by_uuid |= {label.uuid: label for labels in labels_per_name for label in labels}
        if levels:
            for child in self.children(disk):
                if child.type in {"lvm", "crypt", "mpath"}:
                    by_uuid |= {label.uuid: label for label in self.labels(child, levels - 1)}
        return tuple(by_uuid.values())

    def db_or_wal_osds(self, disk: Disk) -> tuple[LvmOsd, ...]:
        """Return the OSDs that have their database or WAL on this device.

        The device has no label that shows these OSDs. So they are looked up in the host's list
        of logical volumes.
        """
        parent_device = self.parent(disk) if disk.type == "crypt" else None
        names_and_paths = set(device_names(disk))
        if parent_device:
            names_and_paths.update(device_names(parent_device))
        names_and_paths.discard("")
        return tuple(
            osd
            for osd in self.host.osds_lvm
            if names_and_paths & {osd.db, osd.wal, *osd.db_devices, *osd.wal_devices}
        )

    def our_osd_ids(self, disk: Disk, fsid: Fsid | None) -> tuple[OsdId, ...]:
        """Return the ids of this cluster's OSDs on the device."""
        ids = {label.id for label in self.labels(disk) if label.fsid == fsid and label.id >= 0}
        return tuple(sorted(ids))


def unusable_findings(disk: Disk, tree: Tree, fsid: Fsid | None) -> Iterator[Finding]:
    """Yield all reasons why a device cannot be used.

    The most important reason comes first.
    """
    yield from _osd_data_problems(disk, tree, fsid)
    yield from _hardware_problems(disk)
    if disk.error:
        yield "Unreadable", disk.error
    yield from _parent_disk_problems(disk, tree)
    yield from _content_problems(disk, tree)


def _osd_data_problems(disk: Disk, tree: Tree, fsid: Fsid | None) -> Iterator[Finding]:
    """Yield why the device cannot be used because of BlueStore data on it or on its parent.

    A label with a negative id belongs to a DB, a WAL or an unfinished OSD. `disk.unfinished` means
    that we began to prepare this device and were interrupted, so that data is no blocker.
    """
    parent = tree.parent(disk)
    osds_with_db_here = tree.db_or_wal_osds(disk)
    if osds_with_db_here:
        yield _database_problem(osds_with_db_here, fsid)
    elif disk.osd and disk.osd.id < 0 and disk.osd.fsid in {"", fsid}:
        if not disk.unfinished:
            yield (
                "BlueStore",
                "holds BlueStore data that names no OSD: an unfinished OSD, or its DB",
            )
    else:
        for label in tree.labels(disk):
            if label.fsid != fsid:
                what = f"osd.{label.id}" if label.id >= 0 else "BlueStore data"
                yield "ForeignOsd", f"holds {what} of cluster {label.fsid or 'unknown'}"
    if parent and (parent.osd or parent.filesystem == "ceph_bluestore") and disk.type == "part":
        yield "PartOfOsd", f"{parent.stable_path} is an OSD; its partitions are misread data"
    if ATARI in {disk.udev_partition_scheme, disk.partition_table}:
        text = "the kernel sees atari partitions here, as it does when it misreads a large OSD"
        yield "PhantomPartition", text


def _database_problem(osds: Sequence[LvmOsd], fsid: Fsid | None) -> Finding:
    foreign = [osd for osd in osds if osd.fsid != fsid]
    text = f"holds the database of {', '.join(f'osd.{osd.id}' for osd in foreign or osds)}"
    if foreign:
        return "ForeignOsd", f"{text} of cluster {foreign[0].fsid or 'unknown'}"
    return "OsdDatabase", text


def _hardware_problems(disk: Disk) -> Iterator[Finding]:
    if disk.type not in DATA_TYPES:
        yield "TypeNotSupported", f"type {disk.type or 'unknown'} cannot hold an OSD"
    if disk.name.startswith(VOLATILE_NAME_PREFIXES):
        yield "Volatile", "it loses its content at a reboot, or keeps it on another device"
    if disk.size == 0:
        yield "NoSize", "has size 0"
    if disk.read_only:
        yield "ReadOnly", "is read-only"
    if disk.is_removable_medium:
        yield "Removable", "is a removable medium"


def _parent_disk_problems(disk: Disk, tree: Tree) -> Iterator[Finding]:
    """Yield the reasons to refuse a partition whose parent disk is in use as a whole.

    For example, a RAID member may seem to have partitions. But these partitions belong to
    the RAID array, not to the disk.
    """
    parent_disk = tree.parent(disk)
    if parent_disk is None or disk.type != "part":
        return
    if parent_disk.multipath_member or parent_disk.filesystem == "mpath_member":
        text = "is one path to a multipath device, which is looked at instead"
        yield "MultipathMember", f"{parent_disk.stable_path}, the disk around it, {text}"
    contents = [name for name in (parent_disk.filesystem, *parent_disk.signatures) if name]
    contents = [name for name in contents if name != parent_disk.partition_table]
    if contents:
        text = ", ".join(dict.fromkeys(contents))
        yield "Filesystem", f"{parent_disk.stable_path}, the disk around it, holds {text}"
    if any(parent_disk.mountpoints):
        text = ", ".join(parent_disk.mountpoints)
        yield "Mounted", f"{parent_disk.stable_path}, the disk around it, is mounted on {text}"
    if parent_disk.holders:
        text = ", ".join(parent_disk.holders)
        yield "InUse", f"{parent_disk.stable_path}, the disk around it, is used by {text}"


def _content_problems(disk: Disk, tree: Tree) -> Iterator[Finding]:
    if any(disk.mountpoints):
        yield "Mounted", f"is mounted on {', '.join(disk.mountpoints)}"
    if disk.multipath_member or disk.filesystem == "mpath_member":
        yield "MultipathMember", "is one path to a multipath device, which is looked at instead"
    contents = [name for name in (disk.filesystem, *disk.signatures) if name]
    if disk.unfinished:
        contents = [name for name in contents if name not in UNFINISHED_OSD_CONTENT]
    partitions = [child for child in disk.children if _is_partition(tree, child)]
    if partitions:
        yield "HasChildren", f"has {', '.join(partitions)}; those are looked at instead"
    if contents:
        yield "Filesystem", f"holds {', '.join(dict.fromkeys(contents))}"
    if disk.partition_table and disk.type != "part":
        yield "PartitionTable", f"has a {disk.partition_table} partition table"
    if disk.unfinished:
        return
    if disk.children and not partitions:
        yield "HasChildren", f"has {', '.join(disk.children)}; those are looked at instead"
    if disk.holders:
        yield "InUse", f"is used by {', '.join(disk.holders)}"


def _is_partition(tree: Tree, name: str) -> bool:
    child = tree.by_name.get(name)
    return child is not None and child.type == "part"


def request_mismatches(disk: Disk, host: Host, request: Request) -> Iterator[Finding]:
    """Yield the reasons why a device cannot be used in the way that the manifest asks for."""
    if disk.type == "loop" and not host.allow_loop_devices:
        yield (
            "LoopNotAllowed",
            (
                "to use loop devices, set ceph_allow_loop_devices in the inventory, or the "
                "operator's ROOK_CEPH_ALLOW_LOOP_DEVICES"
            ),
        )
    # `request.name` is the name in the manifest's `devices` list. It is empty for any other field.
    if disk.type == "loop" and not request.name:
        yield "NotExplicit", "loop devices are used only when a devices entry names them"
    if disk.type == "lvm" and "/" not in request.name:
        text = "logical volumes are used only when a devices entry gives their path"
        yield "NotExplicit", text
    bytes_per_osd = disk.size // request.settings.osds_per_device
    if bytes_per_osd < MINIMUM_BYTES:
        text = f"{bytes_per_osd} bytes are less than the 5 GiB that an OSD needs"
        yield "TooSmall", text
    yield from _settings_problems(disk, request)


def _settings_problems(disk: Disk, request: Request) -> Iterator[Finding]:
    settings = request.settings
    kind = {"lvm": "a logical volume", "part": "a partition"}.get(disk.type)
    if kind and settings.osds_per_device > 1:
        text = f"is {kind}, and osdsPerDevice {settings.osds_per_device} needs a whole disk"
        yield "SeveralNotPossible", text
