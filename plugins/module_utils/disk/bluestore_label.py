"""Reads the label at the start of a BlueStore device.

Only this label proves to which OSD a disk belongs. It has a line `bluestore block device`, a line
with the uuid, and then Ceph's encoding of bluestore_bdev_label_t. We don't read it with Ceph's
tools, because they take a lock, must match the release, and need one process for each disk.
"""

from __future__ import annotations

import struct
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

MAGIC = b"bluestore block device\n"
BLOCK = 4096
_UUID_TEXT_LENGTH = 36
_SECRETS = frozenset({"osd_key"})


class LabelError(ValueError):
    """The device starts like a BlueStore device, but its label cannot be read.

    It may hold an OSD.
    """


@dataclass(frozen=True)
class Label:
    osd_uuid: str
    size: int
    description: str
    meta: Mapping[str, str] = field(default_factory=dict)

    @property
    def fsid(self) -> str:
        return self.meta.get("ceph_fsid", "")

    @property
    def osd_id(self) -> int:
        """The OSD's id, or -1 if the label has none.

        The id is missing on a DB device, and after an interrupted mkfs.
        """
        whoami = self.meta.get("whoami", "")
        return int(whoami) if whoami.isdecimal() else -1

    @property
    def finished(self) -> bool:
        """Whether the OSD's mkfs has completed. mkfs writes the label field `ready` last."""
        return self.meta.get("ready") == "ready"


def read(path: str) -> Label | None:
    """Read the label of a device or file. Return None if there is no label.

    Raise LabelError if the label is damaged, and OSError if the device cannot be read.
    """
    with open(path, "rb", buffering=0) as device:  # noqa: PTH123 - this may run in a bare child
        head = device.read(BLOCK)
    return parse(head)


def uuid_of(head: bytes) -> str:
    """Return the OSD uuid from a label's text header, even if the rest of the label is damaged.

    Return "" if there is no label.
    """
    if not head.startswith(MAGIC):
        return ""
    return head[len(MAGIC) :][:_UUID_TEXT_LENGTH].decode("ascii", "replace")


def parse(head: bytes) -> Label | None:
    if not head.startswith(MAGIC):
        return None
    cursor = _Cursor(head, len(MAGIC) + _UUID_TEXT_LENGTH + 1)
    try:
        label = _decode(cursor)
        _verify_checksum(cursor, head[: cursor.position])
    except (struct.error, UnicodeDecodeError, LabelError) as error:
        raise LabelError(f"the BlueStore label is damaged: {error}") from error
    return label


def _verify_checksum(cursor: _Cursor, checksummed_data: bytes) -> None:
    (stored,) = cursor.unpack("<I")
    if stored != _crc32c(checksummed_data):
        raise LabelError("its checksum is wrong")


def _crc32c(data: bytes) -> int:
    """Compute Ceph's checksum: CRC-32C that starts with all ones and is not inverted at the end."""
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _bit in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc


def _decode(cursor: _Cursor) -> Label:
    _version, compat, length = cursor.unpack("<BBI")
    if compat > 2:  # noqa: PLR2004 - the newest format that this code can read
        raise LabelError(f"unknown version {compat}")
    end = cursor.position + length
    osd_uuid = cursor.take(16).hex()
    (size,) = cursor.unpack("<Q")
    cursor.unpack("<II")  # skip the creation time: seconds and nanoseconds
    description = cursor.string()
    meta: dict[str, str] = {}
    if cursor.position < end:
        (count,) = cursor.unpack("<I")
        for _entry in range(count):
            key = cursor.string()
            value = cursor.string()
            if key not in _SECRETS:
                meta[key] = value
    cursor.position = end
    return Label(osd_uuid=_format_uuid(osd_uuid), size=size, description=description, meta=meta)


def _format_uuid(digits: str) -> str:
    return "-".join((digits[:8], digits[8:12], digits[12:16], digits[16:20], digits[20:]))


class _Cursor:
    """Reads values from bytes, one after the other. Raises LabelError when no bytes are left."""

    def __init__(self, data: bytes, position: int) -> None:
        self._data = data
        self.position = position

    def take(self, count: int) -> bytes:
        part = self._data[self.position : self.position + count]
        if len(part) < count:
            raise LabelError("it ends too early")
        self.position += count
        return part

    def unpack(self, layout: str) -> tuple[int, ...]:
        return struct.unpack(layout, self.take(struct.calcsize(layout)))

    def string(self) -> str:
        (length,) = self.unpack("<I")
        return self.take(length).decode("utf-8", "backslashreplace")
