"""Decides whether we may write to a device. Every check must find that the device is blank."""

from __future__ import annotations

import contextlib
import errno
import json
import os
import stat
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import child, program
from ..common.managed_file import HostError
from . import bluestore_label, device_head, device_lock, label_copies, probe

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

_SECONDS = 30.0
_INSPECTION_SECONDS = 60.0
_WORKERS = 8
_SYS = Path("/sys/class/block")
_MAPPER = Path("/dev/mapper")
_USABLE_TYPES = frozenset({"disk", "part", "mpath", "loop", "crypt", "linear", "lvm"})
_COLUMNS = "NAME,TYPE,SIZE,RO,FSTYPE,PTTYPE,MOUNTPOINT"


@dataclass(frozen=True)
class Inspection:
    """The result of inspecting a block device. If the inspection failed, `problem` says why."""

    path: str  # as the caller gave it
    device: str = ""  # the device node, with links followed
    problem: str = ""
    type: str = ""
    size: int = 0
    read_only: bool = False
    in_use: bool = False
    signatures: tuple[str, ...] = ()
    parent_signatures: tuple[str, ...] = ()  # signatures of the whole disk, if this is a partition
    mountpoint: str = ""
    children: tuple[str, ...] = ()
    label: bluestore_label.Label | None = None
    copies: tuple[str, ...] = ()  # describes the backup copies of a BlueStore label


def resolve(path: str) -> str:
    """Resolve symlinks in `path` and return the device node."""
    return os.path.realpath(path)


def mapper_path(device: str) -> str:
    """Return the device path that LVM and ceph-volume use: /dev/mapper/NAME, not /dev/dm-3."""
    name_file = _SYS / Path(device).name / "dm" / "name"
    with contextlib.suppress(FileNotFoundError):
        name = _MAPPER / name_file.read_text("utf-8").strip()
        if resolve(str(name)) == device:
            return str(name)
    return device


def inspect_device(path: str) -> Inspection:
    """Inspect a device without writing to it.

    If the device hangs or fails, the error is in the result's field `problem`.
    """
    return inspect_devices([path])[path]


def inspect_devices(paths: Iterable[str]) -> dict[str, Inspection]:
    """Examine several devices at the same time. A device that hangs does not delay the others."""
    answers = child.call_for_each(
        dict.fromkeys(paths), _inspect_device, _INSPECTION_SECONDS, _WORKERS
    )
    return {path: _inspection_result(path, answer) for path, answer in answers.items()}


def _inspection_result(path: str, answer: Any) -> Inspection:  # noqa: ANN401 - what a child sent
    if isinstance(answer, Inspection):
        return answer
    reason = str(answer) or type(answer).__name__
    return Inspection(path, resolve(path), problem=f"it cannot be read: {reason}")


def _inspect_device(path: str) -> Inspection:
    device = resolve(path)
    try:
        if not stat.S_ISBLK(Path(device).stat().st_mode):
            return Inspection(path, device, problem="it is not a block device")
        _drop_cache(device)
        label = bluestore_label.read(device) or _label_of_disk(device)
        node = _lsblk(device)
        return Inspection(
            path,
            device,
            type=str(node.get("type") or ""),
            size=int(node.get("size") or 0),
            read_only=node.get("ro") in (True, "1"),
            in_use=_is_in_use(device),
            signatures=_signatures_or_unknown_data(device, node),
            parent_signatures=_parent_disk_signatures(device),
            mountpoint=str(node.get("mountpoint") or ""),
            children=tuple(str(entry["name"]) for entry in node.get("children") or ()),
            label=label,
            copies=tuple(str(copy) for copy in label_copies.find(device)),
        )
    except FileNotFoundError:
        return Inspection(path, device, problem="it does not exist")
    except (OSError, bluestore_label.LabelError, HostError, ValueError) as error:
        return Inspection(path, device, problem=f"it cannot be read: {error}")


def refusal_reason(inspection: Inspection, *, allow_loop: bool) -> str:
    """Return why we must not write to the inspected device, or "" if it is blank.

    If there are several reasons, return the most certain reason.
    """
    if inspection.problem:
        return inspection.problem
    if inspection.label:
        return _describe_owner(inspection.label)
    return next(_reasons(inspection, allow_loop=allow_loop), "")


def unavailable_reasons(inspection: Inspection) -> Iterator[str]:
    """Yield a message if the device is read-only, is mounted, or has partitions or holders.

    The device's content is not checked here.
    """
    if inspection.read_only:
        yield "it is read-only"
    if inspection.mountpoint:
        yield f"it is mounted on {inspection.mountpoint}"
    if inspection.children:
        yield f"it has partitions or holders: {', '.join(inspection.children)}"


def _reasons(inspection: Inspection, *, allow_loop: bool) -> Iterator[str]:
    if inspection.type not in _USABLE_TYPES:
        yield f"its type is {inspection.type or 'unknown'}"
    if inspection.type == "loop" and not allow_loop:
        yield "it is a loop device (ceph_allow_loop_devices is off)"
    if inspection.size == 0:
        yield "its size is 0"
    yield from unavailable_reasons(inspection)
    if inspection.signatures:
        yield f"it holds {', '.join(inspection.signatures)}"
    if inspection.parent_signatures:
        yield f"the disk around it holds {', '.join(inspection.parent_signatures)}"
    if inspection.copies:
        yield f"it holds an OSD whose head is damaged: {'; '.join(inspection.copies)}"
    if inspection.in_use:
        yield "another program uses it"


def _describe_owner(label: bluestore_label.Label) -> str:
    cluster_text = (
        f"of the cluster {label.fsid}" if label.fsid else "of no cluster (an unfinished mkfs?)"
    )
    return f"it holds the OSD {label.osd_uuid} {cluster_text}"


def _drop_cache(device: str) -> None:
    descriptor = os.open(device, os.O_RDONLY | os.O_CLOEXEC)
    try:
        device_head.drop_cache(descriptor)
    finally:
        os.close(descriptor)


def _label_of_disk(device: str) -> bluestore_label.Label | None:
    """Read the BlueStore label of a partition's parent disk.

    An OSD may use the whole parent disk. The kernel can mistake the OSD's data for a partition
    table, and then shows partitions that do not exist.
    """
    disk = _disk_of(device)
    return bluestore_label.read(disk) if disk else None


def _parent_disk_signatures(device: str) -> tuple[str, ...]:
    """Return the signatures on a partition's parent disk, except partition tables.

    A partition may look blank although its disk is a RAID member. This happens if the RAID
    superblock is at the end of the disk: the kernel then also shows the partitions inside the RAID.
    """
    disk = _disk_of(device)
    return tuple(sorted(set(_wipefs_signatures(disk)) - probe.TABLES)) if disk else ()


def _disk_of(device: str) -> str:
    folder = (_SYS / Path(device).name).resolve()
    return f"/dev/{folder.parent.name}" if (folder / "partition").exists() else ""


def _lsblk(device: str) -> Mapping[str, Any]:
    command = ["lsblk", "--json", "--bytes", "--paths", "--output", _COLUMNS, device]
    nodes = json.loads(program.run(command, _SECONDS), strict=False).get("blockdevices") or [{}]
    node = nodes[0]
    return node if isinstance(node, dict) else {}


def _signatures_or_unknown_data(device: str, node: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the device's signatures. Without any, data at its start counts as an unknown one."""
    signatures = {*_wipefs_signatures(device), *_lsblk_signatures(node)}
    if signatures:
        return tuple(sorted(signatures))
    device_head.check_end_readable(device)
    if not device_head.is_zero(device):
        return (f"{device_head.UNKNOWN} in its first {device_head.SIZE >> 20} MiB",)
    return ()


def _lsblk_signatures(node: Mapping[str, Any]) -> Iterator[str]:
    if node.get("fstype"):
        yield str(node["fstype"])
    # For a partition, lsblk reports the parent disk's partition table, which we ignore. An Atari
    # table is the exception: the kernel has misread other data, and the partition is not real.
    if node.get("pttype") and (node.get("type") != "part" or node["pttype"] == "atari"):
        yield f"a partition table ({node['pttype']})"


def _wipefs_signatures(device: str) -> Iterator[str]:
    """Read signatures from the device itself, because udev's data may be old."""
    output = program.run(["wipefs", "--no-act", "--json", device], _SECONDS).strip()
    if not output:
        return
    for signature in json.loads(output).get("signatures") or ():
        yield str(signature.get("type") or "an unknown signature")


def _is_in_use(device: str) -> bool:
    """Return whether a program uses the device.

    The test is an open with O_EXCL, which fails if another program has exclusive access. An OSD may
    hold only BlueStore's file lock, so that lock is checked too.
    """
    try:
        descriptor = os.open(device, os.O_RDONLY | os.O_EXCL | os.O_CLOEXEC)
    except OSError as error:
        if error.errno == errno.EBUSY:
            return True
        raise
    try:
        return device_lock.is_locked_by_others(descriptor)
    finally:
        os.close(descriptor)
