"""Lists every block device of a host, with its udev links and its detected content.

Each device has its own time limit. If a disk is broken, its entry has an error, and the rest of the
host is still listed.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from ..common import child
from . import bluestore_label, label_copies, lsblk, probe, raw_list, udev

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

Device = lsblk.Device
DeviceError = lsblk.DeviceError

_BLUESTORE = "ceph_bluestore"
_MULTIPATH = "mpath_member"
_ATARI = "atari"
_WORKERS = 8
_TIMEOUT_SHARE = 0.8


class DeviceContents(NamedTuple):
    """The data found on one device: its BlueStore label, or else other signs of use.

    If there is no label, `content` has the signatures (such as ext4), and `copies` describes
    any backup copies of a BlueStore label.
    """

    label: bluestore_label.Label | None = None
    content: probe.Content = probe.Content()
    copies: tuple[str, ...] = ()


def collect(timeout: float, errors: list[str] | None = None) -> list[Device]:
    """List all block devices of this host. The timeout applies to each device separately."""
    devices = lsblk.collect([] if errors is None else errors)
    records = {device.name: udev.read_record(device.number) for device in devices}
    _add_udev_facts(devices, records)
    _read_all_devices(devices, timeout)
    return devices


def _add_udev_facts(devices: Sequence[Device], records: Mapping[str, udev.UdevEntry]) -> None:
    links = udev.links_by_target(link for entry in records.values() for link in entry.links)
    ambiguous = udev.ambiguous_links(records.values())
    for device in devices:
        properties = records[device.name].properties
        device.links = links.get(f"/dev/{device.name}", ())
        device.by_id = udev.stable_name(device.path, device.links, ambiguous)
        device.wwn = device.wwn or properties.get("ID_WWN", "")
        device.multipath_member = (
            device.multipath_member
            or device.filesystem == _MULTIPATH
            or properties.get("DM_MULTIPATH_DEVICE_PATH") == "1"
        )
        if device.is_partition:
            scheme = properties.get("ID_PART_ENTRY_SCHEME", "")
            device.udev_partition_scheme = scheme or device.udev_partition_scheme


def _read_all_devices(devices: Sequence[Device], timeout: float) -> None:
    """Inspect the disks first, and then their partitions and volumes.

    If an OSD uses a whole disk, skip the partitions of that disk. They are not real: the kernel
    can mistake the OSD's data for a partition table.
    """
    by_name = {device.name: device for device in devices}
    level = [device for device in devices if not device.parent]
    while level:
        readable = [
            device for device in level if _check_readable(device, by_name.get(device.parent))
        ]
        _read_and_store(readable, timeout)
        parent_names = {device.name for device in level}
        level = [device for device in devices if device.parent in parent_names]


def _check_readable(device: Device, parent: Device | None) -> bool:
    """Return whether the device may be read. If not, set `device.error` (except for a CD-ROM)."""
    if device.size == 0:
        device.error = "size 0: no medium, or not attached"
    elif parent and device.is_partition:
        device.error = _partition_skip_reason(parent, device.udev_partition_scheme)
    return not device.error and device.type != "rom"


def _partition_skip_reason(disk: Device, scheme: str) -> str:
    """Return why a disk's partitions must not be read, or "" if they may be read."""
    if disk.osd or disk.filesystem == _BLUESTORE:
        return f"not looked at: {disk.path} as a whole holds an OSD"
    if disk.error:
        return f"not looked at: {disk.path}: {disk.error}"
    if _ATARI in (scheme, disk.partition_table):
        return (
            f"not looked at: the kernel sees an Atari partition table on {disk.path}, which is "
            "a known misreading of an OSD's data"
        )
    return ""


def _read_and_store(devices: Sequence[Device], timeout: float) -> None:
    """Read the devices in child processes, and store what was found in each `Device`."""
    paths_to_probe = {device.path for device in devices if not _is_visibly_in_use(device)}
    paths = [device.path for device in devices]
    results = child.call_for_each(
        paths,
        lambda path: _inspect_device(path, path in paths_to_probe, timeout),
        timeout,
        _WORKERS,
    )
    for device in devices:
        _store_read_result(device, results[device.path])


def _is_visibly_in_use(device: Device) -> bool:
    """Return whether lsblk already shows that `device` is in use.

    For a device in use, the caller reads only the BlueStore label and does not probe signatures.
    """
    in_use = device.children or device.mountpoints or device.multipath_member
    return bool(device.filesystem or device.partition_table or in_use)


def _inspect_device(path: str, probe_signatures: bool, timeout: float) -> DeviceContents:  # noqa: FBT001 - for the child alone
    """Read a device's label or signatures.

    If the BlueStore label is damaged, also ask ceph-volume, within the same time limit.
    """
    try:
        return _read_head(path, probe_signatures)
    except bluestore_label.LabelError as error:
        raise bluestore_label.LabelError(f"{error}; {_ask_ceph_volume(path, timeout)}") from error


def _ask_ceph_volume(path: str, timeout: float) -> str:
    """Ask ceph-volume which OSD it finds on a device whose label we cannot read.

    The answer is used only in an error message.
    """
    try:
        return f"ceph-volume sees {raw_list.find_osd(path, timeout * _TIMEOUT_SHARE) or 'no OSD'}"
    except raw_list.RawListError as error:
        return str(error)


def _read_head(path: str, probe_signatures: bool) -> DeviceContents:  # noqa: FBT001 - for the child alone
    label = bluestore_label.read(path)
    if label or not probe_signatures:
        return DeviceContents(label)
    return DeviceContents(
        content=probe.read_signatures(path),
        copies=tuple(str(copy) for copy in label_copies.find(path)),
    )


def _store_read_result(device: Device, result: Any) -> None:  # noqa: ANN401 - what a child sent
    if isinstance(result, Exception):
        device.error = str(result) or type(result).__name__
        if isinstance(result, bluestore_label.LabelError):
            device.filesystem = _BLUESTORE
        return
    device.signatures = result.content.signatures
    device.filesystem = device.filesystem or result.content.filesystem
    device.partition_table = device.partition_table or result.content.partition_table
    if result.copies:
        device.filesystem = device.filesystem or _BLUESTORE
        device.error = f"holds an OSD whose head is damaged: {'; '.join(result.copies)}"
    if result.label:
        device.filesystem = device.filesystem or _BLUESTORE
        device.osd = {
            "id": result.label.osd_id if result.label.finished else -1,
            "uuid": result.label.osd_uuid,
            "fsid": result.label.fsid,
            "description": result.label.description,
        }
