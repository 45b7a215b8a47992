"""Runs `ceph-volume raw list` for a device whose BlueStore label we cannot read ourselves.

If we can read the label, we skip this command. It would tell us nothing new, and it takes
a second per host.
"""

from __future__ import annotations

import os
import time
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..common import answer, child
from ..shared import redact

if TYPE_CHECKING:
    from collections.abc import Iterator

_UNSET = "None"


class RawListError(Exception):
    """`ceph-volume raw list` failed or printed no valid JSON."""


@dataclass(frozen=True)
class RawOsd:
    """An OSD in the list of `ceph-volume raw list`.

    `db` and `wal` are its separate DB and WAL devices, or "".
    """

    id: int
    uuid: str
    fsid: str
    device: str
    db: str = ""
    wal: str = ""

    def __str__(self) -> str:
        return f"osd.{self.id}, uuid {self.uuid}, of the cluster {self.fsid or 'unknown'}"


def find_osd(path: str, seconds: float) -> RawOsd | None:
    """Return the OSD that ceph-volume finds on a device. Return None if it finds no OSD.

    If the query for `path` fails, list all devices instead. In Ceph 17.2.7, ceph-volume sometimes
    crashes on a query for a single device.
    """
    deadline = time.monotonic() + seconds
    try:
        return next(iter(_run_raw_list([path], seconds)), None)
    except RawListError:
        seconds_left = deadline - time.monotonic()
        if seconds_left <= 0:
            raise
        device = os.path.realpath(path)
        all_osds = _run_raw_list(devices=[], seconds=seconds_left)
        return next((osd for osd in all_osds if os.path.realpath(osd.device) == device), None)


def _run_raw_list(devices: list[str], seconds: float) -> list[RawOsd]:
    command = ["ceph-volume", "raw", "list", "--format", "json", *devices]
    try:
        code, out, errors = child.run_with_timeout(command, seconds)
    except (OSError, TimeoutError, child.ChildGoneError) as error:
        raise RawListError(f"ceph-volume raw list: {error}") from error
    if code:
        lines = errors.strip().splitlines()
        last_line = lines[-1] if lines else f"rc {code}"
        raise RawListError(f"ceph-volume raw list: {redact.redact(last_line)}")
    return parse(out)


def parse(text: str) -> list[RawOsd]:
    """Read the output of `ceph-volume raw list`.

    An entry without an OSD's id, uuid or device is ignored.
    """
    try:
        return list(_entries(answer.find_json(text, dict)))
    except answer.AnswerError as error:
        raise RawListError(f"ceph-volume raw list: {error}") from error


def _entries(document: dict[str, Any]) -> Iterator[RawOsd]:
    for entry in document.values():
        if not isinstance(entry, dict):
            continue
        osd_id = str(entry.get("osd_id", ""))
        uuid = _text(entry, "osd_uuid")
        if osd_id.isdecimal() and uuid and _text(entry, "device"):
            yield RawOsd(
                id=int(osd_id),
                uuid=uuid,
                fsid=_text(entry, "ceph_fsid"),
                device=_text(entry, "device"),
                db=_text(entry, "device_db"),
                wal=_text(entry, "device_wal"),
            )


def _text(entry: dict[str, Any], key: str) -> str:
    value = entry.get(key)
    return "" if value is None or value == _UNSET else str(value)
