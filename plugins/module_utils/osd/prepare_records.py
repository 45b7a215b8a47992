"""Records each attempt to prepare an OSD device, so that a later run can clean up safely.

Each attempt has two files:

- The record is written before ceph-volume starts. It proves that the device was blank.
- The output of ceph-volume shows which OSDs were created.

Both files survive an interruption at any point. They are removed after the attempt has succeeded,
or after the cleanup.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import uuid
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from ..common import managed_file

FOLDER = Path("/var/lib/ceph-orchestrator/prepare")
_NEW_UUID = re.compile(r"\bosd new ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\b")
_NEW_GROUP = re.compile(r"(?<![\w-])vgcreate (?:-[\w-]+ )*(ceph-[0-9a-f-]{36}) /")
_NEW_VOLUME = re.compile(r"\blvcreate .{0,200}?-n (osd-[a-z]+-[0-9a-f-]{36}) (\S+)")


@dataclass(frozen=True)
class PrepareRecord:
    """One attempt to create OSDs on one device.

    - `by_id`, `size`: the device's stable path and its size. A later run recognizes the device
      by these two values.
    - `epoch`: the OSD map epoch before the attempt. It is set only when the new OSDs reuse
      the ids of destroyed OSDs.
    """

    name: str
    by_id: str
    device: str
    size: int
    fsid: str
    mode: str = "raw"
    epoch: int = 0

    @property
    def path(self) -> Path:
        return FOLDER / f"{self.name}.json"

    @property
    def output(self) -> Path:
        return FOLDER / f"{self.name}.out"

    def uuids(self) -> tuple[str, ...]:
        """Return the OSD uuids from the `osd new` commands in ceph-volume's output.

        ceph-volume prints each command before it runs it.
        """
        return tuple(dict.fromkeys(_NEW_UUID.findall(managed_file.read(str(self.output)))))

    def groups(self) -> tuple[str, ...]:
        """Return the volume groups from the `vgcreate` commands in ceph-volume's output."""
        return tuple(dict.fromkeys(_NEW_GROUP.findall(managed_file.read(str(self.output)))))

    def volumes(self) -> tuple[str, ...]:
        """Return the volumes (`vg/lv`) from the `lvcreate` commands in ceph-volume's output."""
        matches = _NEW_VOLUME.findall(managed_file.read(str(self.output)))
        return tuple(dict.fromkeys(f"{group}/{name}" for name, group in matches))

    def device_now(self) -> str:
        """Return the device's present path.

        The kernel may rename devices, but `by_id` stays the same.
        """
        return os.path.realpath(self.by_id)

    def result(self) -> dict[str, Any]:
        return {**asdict(self), "uuids": list(self.uuids())}


def write(  # noqa: PLR0913 - the fields of a record
    by_id: str, device: str, size: int, fsid: str, mode: str, *, epoch: int = 0
) -> PrepareRecord:
    """Record an attempt to prepare a device, sync the record to disk, and return it."""
    record = PrepareRecord(str(uuid.uuid4()), by_id, device, size, fsid, mode, epoch)
    managed_file.write(
        managed_file.ManagedFile(str(record.path), json.dumps(asdict(record)), 0o600)
    )
    _sync_folder()
    return record


def delete(record: PrepareRecord) -> None:
    """Delete the record of an OSD preparation, and the saved output of ceph-volume.

    The output is removed first, because it can only be found through the record.
    """
    for path in (record.output, record.path):
        with contextlib.suppress(FileNotFoundError):
            path.unlink()
    _sync_folder()


def all_records() -> list[PrepareRecord]:
    """Read the records of all unfinished OSD preparations. Skip invalid files."""
    records = (_read(path) for path in sorted(FOLDER.glob("*.json")))
    return [record for record in records if record]


def _read(path: Path) -> PrepareRecord | None:
    try:
        document = json.loads(managed_file.read(str(path)))
        return PrepareRecord(
            name=path.stem,
            by_id=str(document["by_id"]),
            device=str(document["device"]),
            size=int(document["size"]),
            fsid=str(document["fsid"]),
            mode=str(document["mode"]),
            epoch=int(document.get("epoch", 0)),
        )
    except (OSError, ValueError, TypeError, KeyError):
        return None


def _sync_folder() -> None:
    descriptor = os.open(FOLDER, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
