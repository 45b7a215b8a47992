"""Lists the block devices of a host: with lsblk, or from sysfs if lsblk fails.

Without udev, lsblk reads the devices itself and may hang if a device is broken. Reading sysfs never
hangs.
"""

from __future__ import annotations

import json
import re
from dataclasses import asdict, dataclass, field
from typing import TYPE_CHECKING, Any

from ..common import child
from . import sysfs

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

_OLD_COLUMNS = (
    "NAME,KNAME,TYPE,SIZE,FSTYPE,PTTYPE,MOUNTPOINT,RO,RM,ROTA,MODEL,SERIAL,VENDOR,MAJ:MIN,WWN"
)
_COLUMNS = f"{_OLD_COLUMNS},PATH,MOUNTPOINTS"
_RAM_DISK_MAJOR = "1"
_SECONDS = 5.0


class DeviceError(Exception):
    """Neither lsblk nor the kernel gave a list of this host's devices."""


@dataclass
class Device:
    """One block device, as the Ansible module ceph_host_info reports it.

    The documentation of ceph_host_info explains the fields.
    """

    name: str
    path: str
    type: str
    size: int
    by_id: str = ""
    links: tuple[str, ...] = ()
    rotational: bool = False
    read_only: bool = False
    removable: bool = False
    model: str = ""
    serial: str = ""
    vendor: str = ""
    wwn: str = ""
    filesystem: str = ""
    partition_table: str = ""
    udev_partition_scheme: str = ""
    signatures: tuple[str, ...] = ()
    multipath_member: bool = False
    mountpoints: tuple[str, ...] = ()
    holders: tuple[str, ...] = ()
    children: tuple[str, ...] = ()
    parent: str = ""
    osd: dict[str, Any] | None = None
    unfinished: bool = False
    error: str = ""
    number: str = field(default="", repr=False)

    @property
    def is_partition(self) -> bool:
        return self.type == "part"

    def result(self) -> dict[str, Any]:
        return {name: value for name, value in asdict(self).items() if name != "number"}


def collect(errors: list[str]) -> list[Device]:
    """List all devices. Raise DeviceError if both lsblk and sysfs fail."""
    try:
        return parse(_lsblk())
    except DeviceError as error:
        devices = parse(json.dumps({"blockdevices": sysfs.tree()}))
        if not devices:
            raise
        errors.append(f"{error}; the devices are those that the kernel lists")
        return devices


def _lsblk() -> str:
    """Run lsblk and return its output.

    An older util-linux does not know two of the columns. If there is no output, lsblk is therefore
    run again without these columns.

    The exit code is ignored, because lsblk reports an error even if only one device could not be
    read.
    """
    failures = []
    for columns in (_COLUMNS, _OLD_COLUMNS):
        command = ["lsblk", "--json", "--bytes", "--all", "--exclude", _RAM_DISK_MAJOR]
        try:
            _code, out, errors = child.run_with_timeout([*command, "--output", columns], _SECONDS)
        except (OSError, child.ChildGoneError) as error:
            raise DeviceError(f"lsblk: {error}") from error
        if out.strip():
            return out
        failures.append(errors.strip())
    raise DeviceError(f"lsblk gave no list: {'; '.join(failures)}")


def parse(text: str) -> list[Device]:
    """Turn lsblk's tree into a list.

    A device on top of several others (multipath, RAID) appears once.
    """
    devices: dict[str, Device] = {}
    for node, parent in _walk(_loads(text).get("blockdevices") or (), parent=""):
        name = _text(node, "kname") or _text(node, "name")
        if name and name not in devices:
            devices[name] = _device(node, name, parent)
    return list(devices.values())


def _loads(text: str) -> dict[str, Any]:
    try:
        document = json.loads(text, strict=False)
    except ValueError:  # some releases print a model's \\x20 unescaped
        try:
            document = json.loads(re.sub(r"\\x", r"\\\\x", text), strict=False)
        except ValueError as error:
            raise DeviceError(f"lsblk's output is not JSON: {error}") from error
    if not isinstance(document, dict):
        raise DeviceError("lsblk's output is not an object")
    return document


def _walk(
    nodes: Sequence[Mapping[str, Any]], parent: str
) -> Iterator[tuple[Mapping[str, Any], str]]:
    for node in nodes:
        if not isinstance(node, dict):  # lsblk printed an empty entry
            continue
        yield node, parent
        yield from _walk(_child_nodes(node), _text(node, "kname") or _text(node, "name"))


def _child_nodes(node: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    return [entry for entry in node.get("children") or () if isinstance(entry, dict)]


def _device(node: Mapping[str, Any], name: str, parent: str) -> Device:
    child_nodes = _child_nodes(node)
    kind = _text(node, "type")
    table = _text(node, "pttype")
    is_partition = kind == "part"
    return Device(
        name=name,
        path=_text(node, "path") or f"/dev/{name}",
        type=kind,
        size=_number(node.get("size")),
        rotational=_flag(node.get("rota")),
        read_only=_flag(node.get("ro")),
        removable=_flag(node.get("rm")),
        model=_text(node, "model"),
        serial=_text(node, "serial"),
        vendor=_text(node, "vendor"),
        wwn=_text(node, "wwn"),
        filesystem=_text(node, "fstype"),
        # For a partition, lsblk reports the partition table of its parent disk.
        partition_table="" if is_partition else table,
        udev_partition_scheme=table if is_partition else "",
        mountpoints=_mountpoints(node),
        holders=tuple(
            _text(child_node, "kname")
            for child_node in child_nodes
            if _text(child_node, "type") != "part"
        ),
        children=tuple(_text(child_node, "kname") for child_node in child_nodes),
        multipath_member=any(_text(child_node, "type") == "mpath" for child_node in child_nodes),
        parent=parent,
        number=_text(node, "maj:min"),
    )


def _text(node: Mapping[str, Any], key: str) -> str:
    value = node.get(key)
    return "" if value is None else str(value).strip()


def _number(value: object) -> int:
    text = str(value)
    return int(text) if text.isdecimal() else 0


def _flag(value: object) -> bool:
    return value in (True, "1")


def _mountpoints(node: Mapping[str, Any]) -> tuple[str, ...]:
    mountpoints = node.get("mountpoints") or [node.get("mountpoint")]
    return tuple(str(point) for point in mountpoints if point)
