#!/usr/bin/env python3
"""Gives an OSD the room by which its disk or volume has grown. This runs before every start.

It goes upwards through the layers: the disk below LVM, the logical volume, dm-crypt, BlueStore.
Each step compares two sizes first, so the next start continues after an interruption. If a step
fails, the OSD starts all the same. In a pod only BlueStore grows. Only Python's standard library
is needed.
"""

from __future__ import annotations

import fcntl
import json
import os
import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import IO, TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from collections.abc import Iterator

OSDS = Path("/var/lib/ceph/osd")
NOTES = Path("/run/ceph-orchestrator")
SYS = Path("/sys/dev/block")
LAST_WORD = Path("/dev/termination-log")
LEAST = 128 << 20  # more than the headers of LVM and dm-crypt
SECTOR, BLOCK = 512, 4096
SIZE_IN_LABEL = 82
SHARE = "ceph-orchestrator.share="
NO_BACKUP = ("--config", "backup { backup = 0 archive = 0 }")  # /etc is read-only in an OSD's unit
SECONDS = 120
LONGEST_ERROR = 300
TOOL_SECONDS = 3000  # it may read the list of all objects; three calls fit into the unit's limit
TOOL = "ceph-bluestore-tool"
# After an OSD crash, ceph-bluestore-tool adds the new space twice. Only the bitmap allocator
# tolerates this.
ALLOCATOR = "--bluestore_allocator=bitmap"
MAP_IN_DATABASE = "--bluestore_allocation_from_file=false"
MAP_FROM_OBJECTS = "--bluestore_debug_inject_allocation_from_file_failure=1"
EXTENT_FIELD = re.compile(rb'"(?:offset|length)": "(0x[0-9a-f]+)"')
ROOM_FOR_TOOL = 256 << 20
BROKEN_RELEASES = ((19, 2, 0), (19, 2, 1), (19, 2, 2))


class GrowthError(Exception):
    """Raised if a command fails, or if it is not safe to expand the OSD."""


FAILURES = (GrowthError, OSError, ValueError, subprocess.TimeoutExpired)


class Layers(NamedTuple):
    """One device of an OSD, with the devices below it. Each layer is a folder in sysfs.

    - `volume`: the device below Ceph's dm-crypt device; the same as `top` without encryption
    - `disk`: the disk below the data volume, if Ceph created this logical volume
    """

    link: Path
    top: Path
    volume: Path
    disk: Path | None


def find_layers(link: Path) -> Layers:
    number = link.stat().st_rdev
    top = volume = (SYS / f"{os.major(number)}:{os.minor(number)}").resolve()
    if mapper(top, "uuid").startswith("CRYPT-") and (link.parent / "lockbox.keyring").exists():
        (volume,) = below(top)
    name, disks = mapper(volume, "name"), below(volume)
    ours = name.startswith("ceph--") and "-osd--block--" in name and len(disks) == 1
    return Layers(link, top, volume, disks[0] if ours else None)


def mapper(device: Path, field: str) -> str:
    """Return the name or uuid of a device-mapper device, or "" for any other device."""
    path = device / "dm" / field
    return path.read_text().strip() if path.exists() else ""


def below(device: Path) -> list[Path]:
    return [one.resolve() for one in device.glob("slaves/*")]


def size(device: Path) -> int:
    return int((device / "size").read_text()) * SECTOR


def read_label(link: Path) -> bytes:
    with link.open("rb", buffering=0) as device:
        # Drop the cached copy, which may be outdated because Ceph bypasses the page cache.
        os.posix_fadvise(device.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        return device.read(BLOCK)


def number_in(label: bytes, key: bytes) -> int:
    """Return the number stored under `key` in a BlueStore label, or 0 if the key is missing."""
    found = re.search(key + rb"([^\0])\0\0\0(\d+)", label)
    # The first byte is the value's length. The bytes after the value can look like more digits.
    return int(found[2][: ord(found[1])]) if found else 0


def size_in_label(link: Path) -> int:
    """Return the device size that is stored in the BlueStore label.

    Prefer the size of the free-space map (`bfm_size`). Older Ceph releases update only
    this value when a data device grows.
    """
    label = read_label(link)
    return number_in(label, b"bfm_size") or int(struct.unpack_from("<Q", label, SIZE_IN_LABEL)[0])


def run(*command: str, given: bytes = b"", output: IO[bytes] | None = None) -> bytes:
    done = subprocess.run(
        command,
        check=False,
        input=given,
        stdout=output or subprocess.PIPE,
        stderr=subprocess.PIPE,
        timeout=TOOL_SECONDS if command[0] == TOOL else SECONDS,
    )
    if done.returncode:
        lines = done.stderr.decode("utf-8", "replace").strip().splitlines() or [""]
        aborts = (one for one in lines if "ceph_assert" in one or "ceph_abort" in one)
        said = next(aborts, lines[-1]).strip()
        raise GrowthError(f"{command[0]}: rc {done.returncode}: {said[:LONGEST_ERROR]}")
    return done.stdout


def report(kind: str, fields: str, subject: str) -> list[dict[str, str]]:
    options = ("--reportformat", "json", "--units", "b", "--nosuffix", "--options", fields)
    rows: list[dict[str, str]] = json.loads(run(f"{kind}s", *options, subject))["report"][0][kind]
    return rows


def volumes(group: str) -> list[dict[str, str]]:
    return report("lv", "lv_path,lv_dm_path,lv_size,lv_tags,vg_size,vg_free,vg_extent_size", group)


def share(volume: dict[str, str]) -> float:
    """Return the fraction of the disk that is reserved for a logical volume.

    The fraction is read from an LVM tag. Return 0 if the volume has no such tag.
    """
    tags = (tag for tag in volume["lv_tags"].split(",") if tag.startswith(SHARE))
    return float(next(tags, "0").removeprefix(SHARE))


def grow_volume(name: str, disk: str) -> None:
    """Extend a logical volume after its disk has grown, so that it keeps its share of the disk.

    The volume must not take all free space. Other OSDs may use the same disk, and some space
    may be reserved for a replacement OSD. Each volume's share is saved in an LVM tag before
    the volume group grows.
    """
    (found,) = report("pv", "vg_name,pv_count,pv_size,dev_size", disk)
    group = found["vg_name"]
    if found["pv_count"] == "1" and int(found["dev_size"]) - int(found["pv_size"]) >= LEAST:
        for one in volumes(group):
            if not share(one):
                tag = f"{SHARE}{int(one['lv_size']) / int(one['vg_size']):.9f}"
                run("lvchange", *NO_BACKUP, "--addtag", tag, one["lv_path"])
        run("pvresize", *NO_BACKUP, disk)
    (own,) = (one for one in volumes(group) if Path(one["lv_dm_path"]).name == name)
    more = min(int(share(own) * int(own["vg_size"])) - int(own["lv_size"]), int(own["vg_free"]))
    if more >= LEAST:
        extents = more // int(own["vg_extent_size"])
        run("lvextend", *NO_BACKUP, "--extents", f"+{extents}", own["lv_path"])


def grow_encryption(name: str, folder: Path) -> None:
    """Resize an open dm-crypt device.

    The key is fetched from the mons and passed to cryptsetup through a pipe.
    """
    uuid = (folder / "fsid").read_text().strip()
    user = (f"--name=client.osd-lockbox.{uuid}", f"--keyring={folder / 'lockbox.keyring'}")
    key = run("ceph", *user, "config-key", "get", f"dm-crypt/osd/{uuid}/luks")
    run("cryptsetup", "resize", "--key-file", "-", name, given=key.strip())


def release() -> tuple[int, ...]:
    found = re.search(rb"version (\d+)\.(\d+)\.(\d+)", run("ceph-osd", "--version"))
    if not found:
        raise GrowthError("ceph-osd does not tell its version")
    return tuple(map(int, found.groups()))


def tool(action: str, folder: Path, *options: str, output: IO[bytes] | None = None) -> None:
    run(TOOL, "--command", action, "--path", str(folder), ALLOCATOR, *options, output=output)


def has_map_in_database(folder: Path) -> bool:
    """Return whether BlueStore stores its free-space map in RocksDB, as it does on HDDs.

    To find out, try to open BlueStore with the option `MAP_IN_DATABASE`. This fails on other
    disks, where BlueStore saves the map in a file at shutdown.
    """
    try:
        tool("free-score", folder, "--allocator", "block", MAP_IN_DATABASE)
    except GrowthError:
        return False
    return True


def free_extents(folder: Path) -> Iterator[range]:
    """Yield the byte ranges of the data device that no object uses.

    The whole device is covered. Nothing is written to the device.
    """
    with tempfile.TemporaryFile() as listed:  # the list can be large
        tool("free-dump", folder, "--allocator", "block", MAP_FROM_OBJECTS, output=listed)
        listed.seek(0)
        numbers = (int(found, 16) for line in listed for found in EXTENT_FIELD.findall(line))
        for start in numbers:
            yield range(start, start + next(numbers, 0))


def check_new_room(folder: Path, old: int, new: int) -> None:
    """Raise GrowthError unless ceph-bluestore-tool can safely add the new space.

    After a crash, BlueStore rebuilds its free-space map for the whole device. So an OSD
    that has already run on the larger device may have data in the new space. The tool
    would mark that space as free, and write a copy of the label into it.
    """
    before = inside = 0
    for extent in free_extents(folder):
        before += len(range(extent.start, min(extent.stop, old)))
        inside += len(range(max(extent.start, old), min(extent.stop, new)))
    if inside != new - old:
        raise GrowthError("it has data in the new room already, and Ceph's tool would destroy that")
    # Before Ceph 19, the tool first writes to the database and then marks all new space as free. So
    # the write must fit into the old space.
    if before < ROOM_FOR_TOOL and release() < (19,):
        raise GrowthError(f"Ceph's tool needs {ROOM_FOR_TOOL >> 20} MiB free in the old room")


def grow_bluestore(folder: Path, data_size: int) -> None:
    """Expand BlueStore to the full size of its devices."""
    if release() in BROKEN_RELEASES:
        raise GrowthError("Ceph 19.2.0 to 19.2.2 can break an OSD that grows; upgrade Ceph")
    # Without this option, the tool may move the free-space map into a file, even if the cluster's
    # settings forbid that.
    options = [MAP_IN_DATABASE] if has_map_in_database(folder) else []
    unit = number_in(read_label(folder / "block"), b"bfm_bytes_per_block") or BLOCK
    old, new = size_in_label(folder / "block"), data_size - data_size % unit
    if new > old and not options:
        check_new_room(folder, old, new)
    tool("bluefs-bdev-expand", folder, *options)


def unused(disk: Path) -> int:
    return size(disk) - sum(map(size, disk.glob("holders/*")))


def grow(devices: list[Layers], folder: Path) -> None:
    """Expand all layers of an OSD: LVM, dm-crypt and BlueStore.

    The first item of `devices` must be the data device.
    """
    for one in devices:
        if one.disk and unused(one.disk) >= LEAST:
            with (NOTES / "growth.lock").open("w") as lock:  # OSDs of one disk may start together
                fcntl.flock(lock, fcntl.LOCK_EX)
                grow_volume(mapper(one.volume, "name"), f"/dev/{one.disk.name}")
        if size(one.volume) - size(one.top) >= LEAST:
            grow_encryption(mapper(one.top, "name"), folder)
    if any(size(one.top) - size_in_label(one.link) >= LEAST for one in devices):
        grow_bluestore(folder, size(devices[0].top))


def links(folder: Path) -> list[Path]:
    found = (folder / name for name in ("block", "block.db", "block.wal"))
    return [link for link in found if link.exists()]


def device_size(link: Path) -> int:
    with link.open("rb") as device:
        return device.seek(0, os.SEEK_END)


def grow_in_pod(folder: Path) -> None:
    """Expand BlueStore if its devices have grown.

    Write any error into the container's termination message, where the operator reads it.
    """
    try:
        if any(device_size(link) - size_in_label(link) >= LEAST for link in links(folder)):
            grow_bluestore(folder, device_size(folder / "block"))
    except FAILURES as error:
        LAST_WORD.write_text(str(error))


def grow_on_host(osd_id: str) -> None:
    """Expand the OSD, and save its device sizes in a file.

    The orchestrator compares the saved sizes with the current sizes to detect later growth.
    """
    folder, note = OSDS / f"ceph-{osd_id}", NOTES / f"osd.{osd_id}.sizes"
    NOTES.mkdir(mode=0o700, exist_ok=True)
    note.unlink(missing_ok=True)
    devices, problem = [find_layers(link) for link in links(folder) if link.is_block_device()], ""
    try:
        grow(devices, folder)
    except FAILURES as error:
        problem = str(error)
    watched = (layer for one in devices for layer in (one.volume, one.disk) if layer)
    note.write_text(
        json.dumps({"sizes": {str(one): size(one) for one in watched}, "error": problem})
    )
    sys.exit(problem or None)


def main() -> None:
    """Expand the OSD that the command-line arguments name.

    On a host, the only argument is the OSD id. In a pod, the arguments are the same that
    Rook passes to ceph-bluestore-tool.
    """
    *tools_words, last = sys.argv[1:]
    if tools_words:
        grow_in_pod(Path(last))
    else:
        grow_on_host(last)


if __name__ == "__main__":
    main()
