#!/usr/bin/env python3
"""Finds an OSD's device by its label and prepares the OSD's folder. This runs before every start.

The kernel may rename devices at each boot, so a given path may be wrong. The uuid in the label
shows which device is the OSD's. Only Python's standard library is needed.
"""

from __future__ import annotations

import argparse
import contextlib
import grp
import hashlib
import json
import os
import pwd
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterator

MAGIC = b"bluestore block device\n"
HEAD = 4096
FSID = re.compile(rb"ceph_fsid\x24\x00\x00\x00([0-9a-f-]{36})")
SYS = Path("/sys/class/block")
OSDS = Path("/var/lib/ceph/osd")
ADMIN = Path("/etc/ceph/admin-keyring-store/keyring")
KEY = re.compile(rb"^\s*key\s*=\s*(\S+)", re.MULTILINE)
LAST_WORD = Path("/dev/termination-log")
GROW = Path("/usr/local/libexec/ceph-orchestrator/ceph-osd-grow")
MONS = "ROOK_CEPH_MON_HOST"


def label(path: str) -> tuple[str, str] | None:
    """Return the OSD uuid and the cluster fsid from a device's BlueStore label.

    Return None if the device has no label.
    """
    try:
        with Path(path).open("rb", buffering=0) as device:
            head = device.read(HEAD)
    except OSError:
        return None
    if not head.startswith(MAGIC):
        return None
    uuid = head[len(MAGIC) :][:36].decode("ascii", "replace")
    fsid = FSID.search(head)
    return uuid, fsid.group(1).decode() if fsid else ""


def devices() -> Iterator[str]:
    """List the block devices that are not part of another device.

    For example, a disk that belongs to a multipath device or a logical volume is left out.
    """
    for entry in sorted(SYS.iterdir()):
        holders = entry / "holders"
        if not (holders.is_dir() and any(holders.iterdir())):
            yield f"/dev/{entry.name.replace('!', '/')}"


def find(uuid: str, fsid: str, hint: str) -> str:
    """Return the device that holds this OSD. Exit with an error unless exactly one is found."""
    if hint and label(hint) == (uuid, fsid):
        return hint
    found = [path for path in devices() if label(path) == (uuid, fsid)]
    if len(found) == 1:
        return found[0]
    if found:
        sys.exit(f"several devices hold the OSD {uuid}: {', '.join(found)}: none is used")
    held = label(hint) if hint else None
    other = f"; {hint} holds the OSD {held[0]} of the cluster {held[1]}" if held else ""
    sys.exit(f"no device holds the OSD {uuid} of the cluster {fsid}{other}")


def on_disk(uuid: str, fsid: str, hint: str) -> bool:
    """Return whether the path `hint` is a plain disk that holds this OSD.

    If so, the caller does not need to search other devices.
    """
    name = Path(os.path.realpath(hint)).name
    return label(hint) == (uuid, fsid) and not (SYS / name / "dm").exists()


def on_volumes(uuid: str, fsid: str) -> bool:
    """Return whether this OSD is on logical volumes, as with encryption or a separate DB.

    The LVM tags identify the OSD. ceph-volume is slow to read the tags, so it runs only if
    the host has logical volumes.
    """
    if not any(mark.read_text().startswith("LVM-") for mark in SYS.glob("*/dm/uuid")):
        return False
    command = ["ceph-volume", "lvm", "list", "--format", "json"]
    said = subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout
    listed = answer(said.decode("utf-8", "replace"))
    tags = [volume.get("tags", {}) for volumes in listed.values() for volume in volumes]
    return any(
        tag.get("ceph.osd_fsid") == uuid and tag.get("ceph.cluster_fsid") == fsid for tag in tags
    )


def answer(said: str) -> dict[str, Any]:
    """Find the JSON object in ceph-volume's output `said`.

    The object starts at the beginning of a line. Other lines may surround it.
    """
    for begin in re.finditer(r"^{", said, re.MULTILINE):
        with contextlib.suppress(ValueError):
            listed: dict[str, Any] = json.JSONDecoder().raw_decode(said, begin.start())[0]
            return listed
    sys.exit(f"ceph-volume lvm list gave no list: {said.strip()[:200] or 'nothing'}")


def activate(osd_id: str, uuid: str, folder: Path) -> None:
    """Run ceph-volume to open all volumes of the OSD and link them into the OSD's folder.

    For an encrypted OSD, some Ceph releases mount a tmpfs on the folder despite
    `--no-tmpfs`. Each command of a systemd unit may have its own mounts, so the daemon
    could see an empty folder. To avoid this, copy the files from the tmpfs into the real
    folder.
    """
    folder.mkdir(mode=0o750, parents=True, exist_ok=True)
    # ceph-volume writes this keyring only if it is missing. An existing file may belong to an older
    # OSD with the same id.
    (folder / "lockbox.keyring").unlink(missing_ok=True)
    below = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    options = ["--bluestore", "--no-systemd", "--no-tmpfs"]
    subprocess.run(["ceph-volume", "lvm", "activate", *options, osd_id, uuid], check=True)
    if not os.path.samestat(folder.stat(), os.fstat(below)):
        keep(folder, below)
        subprocess.run(["umount", "--lazy", str(folder)], check=True)
    os.close(below)


def keep(folder: Path, target: int) -> None:
    """Copy the files of an OSD's folder into another folder, and preserve their owners.

    `target` is the file descriptor of the other folder. Only the owner can read the
    copies, because some files contain keys.
    """
    os.umask(0o077)
    for path in folder.iterdir():
        copy = Path(f"/proc/self/fd/{target}", path.name)
        copy.unlink(missing_ok=True)
        shutil.copy2(path, copy, follow_symlinks=False)
        owner = path.lstat()
        os.chown(copy, owner.st_uid, owner.st_gid, follow_symlinks=False)
    os.fchown(target, folder.stat().st_uid, folder.stat().st_gid)


def prime(device: str, folder: Path) -> None:
    """Fill the OSD's folder from the device's label, and link `block` to the device."""
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o750)
    block = folder / "block"
    if block.is_symlink():
        block.unlink()
    subprocess.run(
        [
            "ceph-bluestore-tool",
            "prime-osd-dir",
            "--dev",
            device,
            "--path",
            str(folder),
            "--no-mon-config",
        ],
        check=True,
        stdout=subprocess.DEVNULL,
    )
    if not os.path.lexists(block):
        block.symlink_to(device)
    for path in (folder, *folder.iterdir()):
        os.chown(path, *ceph(), follow_symlinks=False)
    os.chown(os.path.realpath(device), *ceph())


def rekey(folder: Path, osd_id: str, uuid: str) -> None:
    """Write the OSD's current cephx key into the file `keyring` in the OSD's folder.

    The key in the disk label is outdated after a key rotation. On a host, use the key that
    the Ansible role saved in `keyring.<uuid>`. In a pod, ask Ceph for the key, as Rook does.
    """
    written = folder / f"keyring.{uuid}"
    if ADMIN.is_file() and (told := ask(osd_id)):
        written.touch(mode=0o600)
        written.write_bytes(told)
    if written.is_file():
        shutil.copy2(written, folder / "keyring")
        os.chown(folder / "keyring", *ceph())


def ask(osd_id: str) -> bytes:
    """Ask Ceph for the OSD's keyring. The result is empty if the mons don't answer."""
    command = ["ceph", "--name=client.admin", f"--keyring={ADMIN}", "--connect-timeout=15"]
    command += [f"--mon-host={os.environ.get(MONS, '')}", "auth", "get"]
    done = subprocess.run([*command, f"osd.{osd_id}"], check=False, stdout=subprocess.PIPE)
    return b"" if done.returncode else done.stdout


def tell(folder: Path) -> None:
    """Write a digest of the OSD's cephx key into the container's termination message.

    This is needed because the OSD's folder cannot be read from outside the pod. If the
    write fails, the OSD still starts.
    """
    if MONS not in os.environ or not LAST_WORD.exists():
        return
    with contextlib.suppress(OSError):
        found = KEY.search((folder / "keyring").read_bytes())
        LAST_WORD.write_text(f"sha256:{hashlib.sha256(found[1]).hexdigest()}" if found else "")


def grow(osd_id: str) -> None:
    """Run the script that expands the OSD if its devices have grown.

    If the script fails, the OSD still starts. A pod does not have the script, and uses an
    init container instead.
    """
    if GROW.exists():
        with contextlib.suppress(OSError):
            subprocess.run([GROW, osd_id], check=False)


def ceph() -> tuple[int, int]:
    """Return the uid of the user `ceph` and the gid of the group `ceph`."""
    return pwd.getpwnam("ceph").pw_uid, grp.getgrnam("ceph").gr_gid


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("--id", "--uuid", "--fsid"):
        parser.add_argument(option, required=True)
    parser.add_argument("--hint", default="")
    wanted = parser.parse_args()
    folder = OSDS / f"ceph-{wanted.id}"
    osd = (wanted.uuid, wanted.fsid)
    if not on_disk(*osd, wanted.hint) and on_volumes(*osd):
        activate(wanted.id, wanted.uuid, folder)
    else:
        prime(find(*osd, wanted.hint), folder)
    rekey(folder, wanted.id, wanted.uuid)
    tell(folder)
    grow(wanted.id)


if __name__ == "__main__":
    main()
