#!/usr/bin/env python3
"""Makes one OSD on the blank volumes of a Job's pod, and writes its id into the pod's status.

The OSD's uuid is fixed before the first write. So a later attempt knows what an interrupted one has
left, and clears nothing else. Only Python's standard library is needed.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable

MAGIC = b"bluestore block device\n"
BLOCK = 4096
HEAD, END = 4 << 20, 1 << 20
LABELS = (0, *(gib << 30 for gib in (1, 10, 100, 1000)))
"""The byte offsets of BlueStore's label. Newer Ceph releases keep copies beyond offset 0."""

FSID = re.compile(rb"ceph_fsid\x24\x00\x00\x00([0-9a-f-]{36})")
WHOAMI = re.compile(rb"whoami([\x01-\x0a])\x00\x00\x00([0-9]+)")
"""Finds the length of the OSD's id, and the digits from there on.

The label's checksum follows the id, and its bytes can look like more digits.
"""
READY = b"ready\x05\x00\x00\x00ready"
FILES = {"data": "block", "metadata": "block.db", "wal": "block.wal"}
CAPS = ("mon", "allow profile osd", "mgr", "allow profile osd", "osd", "allow *")
ADMIN = "/etc/ceph/admin-keyring-store/keyring"
LAST_WORD = Path("/dev/termination-log")
REFUSED = 77


class RefusedError(Exception):
    """Raised if it is not safe to write to a volume."""


def read(path: str, position: int, count: int) -> bytes:
    with Path(path).open("rb") as device:
        os.posix_fadvise(device.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        size = device.seek(0, os.SEEK_END)
        device.seek(min(size, position) if position >= 0 else max(0, size + position))
        return device.read(count)


def labels(path: str) -> dict[int, str]:
    """Map the offset of each BlueStore label on a volume to the OSD uuid in that label."""
    blocks = {position: read(path, position, BLOCK) for position in LABELS}
    return {
        position: block[len(MAGIC) :][:36].decode("ascii", "replace")
        for position, block in blocks.items()
        if block.startswith(MAGIC)
    }


def finished_osd(volumes: dict[str, str], fsid: str) -> dict[str, Any] | None:
    """Return the OSD's id and uuid if the volumes hold a complete OSD of this cluster."""
    head = read(volumes["data"], 0, BLOCK)
    cluster, number = FSID.search(head), WHOAMI.search(head)
    if not (head.startswith(MAGIC) and READY in head and cluster and number):
        return None
    uuid = labels(volumes["data"])[0]
    if cluster[1].decode() != fsid:
        raise RefusedError(f"it holds the OSD {uuid} of the cluster {cluster[1].decode()}")
    for role, path in volumes.items():
        if labels(path).get(0) != uuid:
            raise RefusedError(f"it holds the OSD {uuid}, but the {role} volume is no part of that")
    return {"id": int(number[2][: ord(number[1])]), "uuid": uuid}


def content(path: str, uuid: str) -> str:
    """Describe the existing data on a volume.

    Return "" if the volume is blank, or holds only an unfinished OSD with this uuid.
    """
    found = labels(path)
    if others := sorted(set(found.values()) - {uuid}):
        return f"a part of the OSD {others[0]}"
    listed = run("wipefs", "--no-act", "--noheadings", "--output=TYPE", path).split()
    if signatures := sorted(set(listed) - ({"ceph_bluestore"} if found else set())):
        return ", ".join(signatures)
    read(path, -END, END)  # wipefs reports nothing if it cannot read the end
    return "" if found or not any(read(path, 0, HEAD)) else "data of no known kind"


def clear_attempt(path: str) -> None:
    """Erase the data that an interrupted OSD creation left on a volume.

    The BlueStore label is erased last, because only the label proves that we wrote the data.
    """
    found = labels(path)
    if not found:
        return
    with Path(path).open("r+b", buffering=0) as device:
        for position, count in (
            (BLOCK, HEAD - BLOCK),
            *((one, BLOCK) for one in sorted(found)[::-1]),
        ):
            os.pwrite(device.fileno(), bytes(count), position)
            os.fsync(device.fileno())


def run(*command: str, given: str = "") -> str:
    return subprocess.run(
        command, input=given, check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def mon_host() -> str:
    return f"--mon-host={os.environ['ROOK_CEPH_MON_HOST']}"


def ceph(*words: str, given: str = "") -> str:
    login = ("--name=client.admin", f"--keyring={ADMIN}", "--connect-timeout=60")
    return run("ceph", *login, mon_host(), *words, given=given)


def osd_map() -> list[dict[str, Any]]:
    return list(json.loads(ceph("osd", "dump", "--format=json"))["osds"])


def require_blank(volumes: dict[str, str], uuid: str) -> None:
    for role, path in volumes.items():
        if held := content(path, uuid):
            raise RefusedError(f"the {role} volume holds {held}")
    for osd in osd_map():
        # The successor of a destroyed OSD inherits `up_from`, and is `new` until it gets data.
        if osd["uuid"] == uuid and osd["up_from"] and "new" not in osd.get("state", ()):
            raise RefusedError(f"osd.{osd['osd']} has run on it, but its label is gone or damaged")


def make(volumes: dict[str, str], fsid: str, uuid: str, device_class: str) -> None:
    """Register the OSD with the mons, and create its BlueStore on the volumes.

    Both mon commands are safe to repeat, because they return the same answer each time.
    """
    settings = json.dumps({"crush_device_class": device_class} if device_class else {})
    number = ceph("osd", "new", uuid, "-i", "-", given=settings).strip()
    key = ceph("auth", "get-or-create-key", f"osd.{number}", *CAPS).strip()
    with tempfile.TemporaryDirectory() as folder:
        for role, path in volumes.items():
            clear_attempt(path)
            Path(folder, FILES[role]).symlink_to(path)
        osd = (f"--id={number}", f"--osd-uuid={uuid}", f"--fsid={fsid}", f"--osd-data={folder}")
        # Let ceph-osd fetch its options from the mons, because some options apply only at mkfs.
        more = (mon_host(), "--log-to-file=false", "--osd-objectstore=bluestore")
        run("ceph-osd", "--mkfs", *osd, *more, "--keyfile", "-", given=key)


def prepare(
    volumes: dict[str, str], fsid: str, uuid: str, device_class: str, *, encrypted: bool = False
) -> dict[str, Any]:
    """Create the OSD unless it already exists, and return its id and uuid.

    Unencrypted volumes must be blank. Encrypted volumes are not checked here, because they
    were checked before they got their LUKS header.
    """
    if osd := finished_osd(volumes, fsid):
        if osd["uuid"] not in {one["uuid"] for one in osd_map()}:
            raise RefusedError(f"it holds osd.{osd['id']}, which was removed from the cluster")
        return osd
    require_blank({} if encrypted else volumes, uuid)
    make(volumes, fsid, uuid, device_class)
    return finished_osd(volumes, fsid) or sys.exit("ceph-osd --mkfs has left no finished OSD")


def report(work: Callable[[], dict[str, Any]]) -> None:
    """Run `work`, and write its result into the container's termination message."""
    try:
        osd = work()
    except RefusedError as error:
        LAST_WORD.write_text(str(error))
        sys.exit(REFUSED)
    except subprocess.CalledProcessError as error:
        sys.exit(f"{error.cmd[0]} ended with {error.returncode}")
    LAST_WORD.write_text(json.dumps(osd))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("fsid", "uuid", "device-class", *FILES):
        parser.add_argument(f"--{option}", default="", required=option in {"fsid", "uuid", "data"})
    wanted = parser.parse_args()
    volumes = {role: path for role in FILES if (path := getattr(wanted, role))}
    report(lambda: prepare(volumes, wanted.fsid, wanted.uuid, wanted.device_class))


if __name__ == "__main__":
    main()
