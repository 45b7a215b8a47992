"""Checks metadata devices. Such a device holds the databases of OSDs on other disks.

- The manifest may refer to the device by any of its names.
- The device is never used as the data device of an OSD.
- If the device is unusable, the plan reports that before anything is written.
- If a host lacks the device, no OSD is created on that host.

The same rules apply to a WAL device.

`tree` has the host's block devices, with partitions and volumes as children of their disk. A
`Finding` is a pair of a code and a message. `settings.other_devices` has the devices that the
manifest names for one data disk, such as `{"metadataDevice": "nvme0n1"}`.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import LvmOsd
from orchestrator.model.names import Fsid
from orchestrator.planning.disks.osd_settings import OsdSettings
from orchestrator.planning.disks.selectors import device_names, find_device
from orchestrator.planning.disks.unusable_devices import Finding, Tree

CEPH_VOLUME_PREFIX = "/dev/mapper/ceph--"
"""The path prefix of all logical volumes that ceph-volume creates.

The orchestrator can own a volume only if its path has this prefix.
"""

PARTS = frozenset({"part", "lvm"})
"""The device types that are only a part of a disk. Several data disks cannot share one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Metadata:
    """The metadata devices of one host.

    `disks` maps each device name in the manifest to a disk. The value is None if the host
    has no such disk.
    """

    disks: Mapping[str, Disk | None]

    def is_metadata_device(self, disk: Disk) -> bool:
        return any(disk is device for device in self.disks.values())


NONE = Metadata(disks={})


def resolve(names: Collection[str], tree: Tree) -> Metadata:
    if not names:
        return NONE
    return Metadata(disks={name: find_device(name, tree.host.devices) for name in names})


Draft = tuple[Decision, OsdSettings]
"""A selected disk's decision, before its metadata device is checked, and its OSD settings."""


def check_metadata_devices(
    metadata: Metadata, tree: Tree, fsid: Fsid | None, drafts: Sequence[Draft]
) -> Iterator[Decision]:
    """Check the metadata device of each selected disk, and yield a Decision for each disk.

    If the metadata device cannot be used, the Decision says that the disk is skipped, and why.
    """
    missing = next(_missing_devices(metadata, drafts), "")
    conflicts = _conflicts(metadata, drafts)
    for decision, settings in drafts:
        devices = _devices_by_key(metadata, settings)
        problems = (
            conflicts.get(disk.name) or next(device_problems(key, disk, settings, tree, fsid), None)
            for key, disk in devices.items()
        )
        if missing:
            text = f"{missing} is not on this host, so nothing is prepared here"
            yield _mark_skipped(decision, ("MetadataDeviceMissing", text))
        elif first_problem := next((problem for problem in problems if problem), None):
            yield _mark_skipped(decision, first_problem)
        else:
            paths = {key: disk.stable_path for key, disk in devices.items()}
            metadata_path = paths.get("metadataDevice", "")
            wal_path = paths.get("walDevice", "")
            wanted = settings.wanted_device(decision.disk, metadata_path, wal_path)
            yield replace(decision, wanted=wanted)


def _devices_by_key(metadata: Metadata, settings: OsdSettings) -> dict[str, Disk]:
    """Return the `metadataDevice` and the `walDevice` of one data disk, if the host has them."""
    disks = {key: metadata.disks.get(name) for key, name in settings.other_devices.items()}
    return {key: disk for key, disk in disks.items() if disk}


def _missing_devices(metadata: Metadata, drafts: Sequence[Draft]) -> Iterator[str]:
    for _, settings in drafts:
        for key, name in settings.other_devices.items():
            if metadata.disks.get(name) is None:
                yield f"{key} {name}"


def _mark_skipped(decision: Decision, finding: Finding) -> Decision:
    """Skip a disk that the manifest selects with impossible settings."""
    code, reason = finding
    return replace(
        decision,
        state=State.SKIPPED,
        code=code,
        reason=reason,
        is_skipped_despite_selection=True,
        is_impossible=True,
    )


def _conflicts(metadata: Metadata, drafts: Sequence[Draft]) -> dict[str, Finding]:
    """Map each metadata device that has conflicting settings to a description of the conflict.

    As in Rook, all disks that share a metadata device must have the same number of OSDs and the
    same database size. It is also a conflict if a metadata device is used as a `walDevice`.
    """
    paths: dict[str, str] = {}
    shapes_by_disk: dict[str, set[tuple[int, int]]] = {}  # (osdsPerDevice, databaseSizeMB)
    wal_disks = set()
    for _, settings in drafts:
        if disk := metadata.disks.get(settings.metadata_device):
            paths.setdefault(disk.name, disk.stable_path)
            shape = (settings.osds_per_device, settings.database_size_mb)
            shapes_by_disk.setdefault(disk.name, set()).add(shape)
        if wal_disk := metadata.disks.get(settings.wal_device):
            wal_disks.add(wal_disk.name)
    both = "is both metadataDevice and walDevice; a log on the database's device needs no walDevice"
    conflicts = {}
    for name, shapes in shapes_by_disk.items():
        if name in wal_disks:
            conflicts[name] = "MetadataConflict", f"{paths[name]} {both}"
        elif len(shapes) > 1:
            conflicts[name] = "MetadataConflict", _conflict_message(paths[name], shapes)
    return conflicts


def _conflict_message(path: str, shapes: set[tuple[int, int]]) -> str:
    counts = sorted({count for count, _ in shapes})
    if len(counts) > 1:
        values = "osdsPerDevice " + " and ".join(map(str, counts))
    else:
        values = "databaseSizeMB " + " and ".join(map(str, sorted({size for _, size in shapes})))
    return f"devices that share the metadata device {path} ask for {values}; give them one value"


def device_problems(
    key: str, disk: Disk, settings: OsdSettings, tree: Tree, fsid: Fsid | None
) -> Iterator[Finding]:
    """Yield why `disk` cannot be the `metadataDevice` or `walDevice` (`key`) of a new OSD."""
    named = f"{key} {settings.other_devices[key]}"
    # A device is shared if the manifest sets it for all disks, and not in one `devices` entry.
    is_shared = settings.shared_wal if key == "walDevice" else settings.shared_metadata
    if disk.type in PARTS and is_shared:
        kind = "a partition" if disk.type == "part" else "a logical volume"
        yield "MetadataPartition", f"{named} is {kind}, which only one devices entry can name"
    reason = next(unusable_reasons(disk, tree, fsid), "")
    if reason:
        yield "MetadataDeviceUnusable", f"{named} {reason}"


def unusable_reasons(disk: Disk, tree: Tree, fsid: Fsid | None) -> Iterator[str]:
    if disk.osd and disk.osd.id >= 0:  # the id is -1 if its BlueStore label names no finished OSD
        yield f"holds osd.{disk.osd.id}"
    if disk.error:
        yield f"cannot be read: {disk.error}"
    if disk.read_only or disk.is_removable_medium or not disk.size:
        yield "is read-only, removable or without a medium"
    if any(disk.mountpoints):
        yield f"is mounted on {', '.join(disk.mountpoints)}"
    foreign_fsids = {osd.fsid for osd in tree.host.osds_lvm if _holds_db_of(disk, osd)} - {fsid}
    if foreign_fsids:
        yield f"holds databases of cluster {', '.join(sorted(foreign_fsids)) or 'unknown'}"
    has_our_volumes = _holds_our_volumes(disk, tree)
    contents = [name for name in (disk.filesystem, *disk.signatures) if name]
    if any(name != "LVM2_member" or not has_our_volumes for name in contents):
        yield f"holds {', '.join(dict.fromkeys(contents))}"
    if disk.partition_table and disk.type != "part":
        yield f"has a {disk.partition_table} partition table"
    if (disk.children or disk.holders) and not has_our_volumes:
        yield f"is used by {', '.join((*disk.children, *disk.holders))}"


def _holds_db_of(disk: Disk, osd: LvmOsd) -> bool:
    return any(name in (*osd.db_devices, *osd.wal_devices) for name in device_names(disk))


def _holds_our_volumes(disk: Disk, tree: Tree) -> bool:
    children = tree.children(disk)
    return bool(children) and all(
        child.type == "lvm" and child.path.startswith(CEPH_VOLUME_PREFIX) for child in children
    )
