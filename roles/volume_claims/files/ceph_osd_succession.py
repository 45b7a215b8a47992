#!/usr/bin/env python3
"""Lets the OSD that a Job is about to create succeed a destroyed one, and take its id.

This runs before the Job's own program, which finds the id by its uuid and needs blank volumes. So
on reused volumes, the remains of the destroyed OSD are erased first. Nothing else is: a volume must
have that OSD's uuid in its BlueStore label or LUKS header. Each step can be repeated.
"""

from __future__ import annotations

import argparse
import errno
import fcntl
import json
import os
import subprocess
import sys
import time
import uuid
from typing import Any

BLUESTORE, LUKS = b"bluestore block device\n", b"LUKS\xba\xbe"
LUKS_UUID = slice(168, 204)
BLOCK = 4096
HEAD = 16 << 20
"""The size of a LUKS2 header with its key slots."""

LABELS = tuple(gib << 30 for gib in (1, 10, 100, 1000))
"""The byte offsets of the copies of BlueStore's label."""

ROLES = ("data", "metadata", "wal")
ADMIN = "/etc/ceph/admin-keyring-store/keyring"
BUSY_SECONDS = 120


def ceph(*words: str, given: str = "") -> str:
    mons = f"--mon-host={os.environ['ROOK_CEPH_MON_HOST']}"
    command = ["ceph", "--name=client.admin", f"--keyring={ADMIN}", "--connect-timeout=60", mons]
    return subprocess.run(
        [*command, *words], input=given, check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def belongs_to(head: bytes, osd_uuid: str, role: str) -> bool:
    """Return whether a volume that begins with `head` is this part of the OSD."""
    if head.startswith(LUKS):
        return head[LUKS_UUID] == str(uuid.uuid5(uuid.UUID(osd_uuid), role)).encode()
    return head.startswith(BLUESTORE + osd_uuid.encode())


def open_unused(path: str) -> int:
    """Open a volume once no OSD and no dm-crypt mapping holds it. The old pod may still end."""
    deadline = time.monotonic() + BUSY_SECONDS
    while True:
        descriptor = -1
        try:
            descriptor = os.open(path, os.O_RDWR | os.O_EXCL)
            fcntl.lockf(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as error:
            if descriptor >= 0:
                os.close(descriptor)
            is_busy = error.errno in {errno.EBUSY, errno.EAGAIN, errno.EACCES}
            if not is_busy or time.monotonic() > deadline:
                sys.exit(f"{path} is left alone: {error.strerror}")
            time.sleep(1)
        else:
            return descriptor


def wipe(path: str, osd_uuid: str, role: str) -> None:
    """Erase the OSD's remains on a volume. The first block proves whose they are, so it is last."""
    descriptor = open_unused(path)
    try:
        os.posix_fadvise(descriptor, 0, 0, os.POSIX_FADV_DONTNEED)
        if not belongs_to(os.pread(descriptor, BLOCK, 0), osd_uuid, role):
            return
        size = os.lseek(descriptor, 0, os.SEEK_END)
        copies = ((position, BLOCK) for position in LABELS if position + BLOCK <= size)
        for position, count in (*copies, (BLOCK, min(HEAD, size) - BLOCK), (0, BLOCK)):
            os.pwrite(descriptor, bytes(count), position)
            os.fsync(descriptor)
    finally:
        os.close(descriptor)


def succeed(wanted: argparse.Namespace, osds: list[dict[str, Any]]) -> None:
    """Wipe the old OSD and register the new one. `osds` are the entries of the OSD map."""
    if wanted.wiped_uuid:
        if any(osd["uuid"] == wanted.wiped_uuid for osd in osds):
            sys.exit(f"Ceph still has the OSD {wanted.wiped_uuid}, so its volumes are left alone")
        for role in ROLES:
            if path := getattr(wanted, role):
                wipe(path, wanted.wiped_uuid, role)
    is_registered = any(osd["uuid"] == wanted.uuid for osd in osds)
    # If another new OSD has taken the id meanwhile, this one gets a free id as usual.
    is_free = any(osd["osd"] == wanted.id and "destroyed" in osd["state"] for osd in osds)
    if is_free and not is_registered:
        settings = {"crush_device_class": wanted.device_class} if wanted.device_class else {}
        ceph("osd", "new", wanted.uuid, str(wanted.id), "-i", "-", given=json.dumps(settings))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--id", type=int, required=True)
    for option in ("fsid", "uuid", "wiped-uuid", "device-class", *ROLES):
        parser.add_argument(f"--{option}", default="", required=option in {"fsid", "uuid"})
    wanted = parser.parse_args()
    osd_map = json.loads(ceph("osd", "dump", "--format=json"))
    if osd_map["fsid"] != wanted.fsid:
        sys.exit(f"the mons are those of the cluster {osd_map['fsid']}, not of {wanted.fsid}")
    succeed(wanted, osd_map["osds"])


if __name__ == "__main__":
    main()
