"""Formats, opens and rekeys LUKS2 volumes with cryptsetup. No key is ever on a command line."""

from __future__ import annotations

import contextlib
import os
import re
import stat
import subprocess
import time
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator

SLOTS = (30, 31)
"""The two LUKS key slots that we use for our key.

A key that an admin adds gets a low slot number, so we never remove that key.
"""

MAGIC = b"LUKS\xba\xbe\x00\x02"
UUID, SUBSYSTEM = slice(168, 208), slice(208, 256)
LONGEST_LABEL = 47
WRONG_KEY, BUSY = 2, 5
BUSY_SECONDS = 90
MAPPINGS = Path("/sys/devices/virtual/block")

# The key is random, so a slow hash would add no safety. Argon2 would need 1 GiB of memory.
QUICK_HASH = ("--pbkdf=pbkdf2", "--pbkdf-force-iterations=1000")


class LuksError(Exception):
    """Raised if a cryptsetup operation fails."""


@contextlib.contextmanager
def in_memory(secret: str) -> Iterator[str]:
    """Yield the path of an in-memory file that contains the secret.

    The file is never written to disk. Child processes can read it.
    """
    with os.fdopen(os.memfd_create("secret"), "w") as file:
        file.write(secret)
        file.flush()
        yield f"/proc/{os.getpid()}/fd/{file.fileno()}"


def cryptsetup(*words: str, allowed: tuple[int, ...] = ()) -> subprocess.CompletedProcess[str]:
    done = subprocess.run(
        ["cryptsetup", "--batch-mode", *words],
        env={**os.environ, "DM_DISABLE_UDEV": "1"},  # the node's udev cannot answer a container
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode not in (0, *allowed):
        raise LuksError(f"cryptsetup {words[0]} failed: {done.stderr.strip()}")
    return done


def is_ours(path: str, uuid: str, fsid: str) -> bool:
    """Return whether the volume has a LUKS2 header with the given uuid and cluster fsid."""
    with Path(path).open("rb") as volume:
        os.posix_fadvise(volume.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        head = volume.read(SUBSYSTEM.stop)
    found = [head[field].rstrip(b"\0").decode("ascii", "replace") for field in (UUID, SUBSYSTEM)]
    return head.startswith(MAGIC) and found == [uuid, f"ceph_fsid={fsid}"]


def format_volume(path: str, key: str, *, uuid: str, fsid: str, claim: str) -> None:
    """Write a new LUKS2 header to the volume, with the same label and subsystem as in Rook."""
    label = f"pvc_name={claim}"[:LONGEST_LABEL]
    marks = (f"--uuid={uuid}", f"--subsystem=ceph_fsid={fsid}", f"--label={label}")
    with in_memory(key) as file:
        first = (f"--key-slot={SLOTS[0]}", f"--key-file={file}")
        cryptsetup("luksFormat", "--type=luks2", *QUICK_HASH, *marks, *first, path)


def used_slots(path: str) -> set[int]:
    listed = cryptsetup("luksDump", path).stdout
    return {int(one) for one in re.findall(r"^ +(\d+): luks2$", listed, re.MULTILINE)}


def has_two_keys(path: str) -> bool:
    return used_slots(path).issuperset(SLOTS)


def slot_of(path: str, key: str) -> int | None:
    """Return the LUKS key slot that this key opens, or None. Only `SLOTS` are tried."""
    with in_memory(key) as file:
        for slot in sorted(used_slots(path).intersection(SLOTS)):
            trial = ("--test-passphrase", f"--key-slot={slot}", f"--key-file={file}")
            if cryptsetup("open", *trial, path, allowed=(WRONG_KEY,)).returncode == 0:
                return slot
    return None


def add_key(path: str, key: str, new_key: str) -> None:
    """Add a new key to whichever of our two LUKS key slots is free.

    Call `keep_only` first, to make sure that one slot is free.
    """
    slot = min(set(SLOTS) - used_slots(path))
    with in_memory(key) as file, in_memory(new_key) as new_file:
        known = (f"--key-slot={slot}", f"--key-file={file}")
        cryptsetup("luksAddKey", *QUICK_HASH, *known, path, new_file)


def keep_only(path: str, key: str) -> None:
    """Remove the other key from our two LUKS key slots, so that only the given key remains.

    If the given key does not open the volume, remove nothing and raise LuksError.
    """
    slot = slot_of(path, key)
    if slot is None:
        raise LuksError(f"the key in the key store does not open {path}")
    with in_memory(key) as file:
        for other in used_slots(path).intersection(SLOTS) - {slot}:
            cryptsetup("luksKillSlot", f"--key-file={file}", path, str(other))


def device_number(name: str) -> int | None:
    """Return the device number of the named dm-crypt mapping, or None if it is not open."""
    for file in MAPPINGS.glob("dm-*/dm/name"):
        with contextlib.suppress(OSError):  # another pod has just closed its mapping
            if file.read_text().strip() == name:
                return os.makedev(*map(int, (file.parents[1] / "dev").read_text().split(":")))
    return None


def close(name: str) -> None:
    """Close a dm-crypt mapping if it is open. Wait while a terminating pod still uses it."""
    deadline = time.monotonic() + BUSY_SECONDS
    while device_number(name) is not None:
        in_time = time.monotonic() < deadline
        if cryptsetup("close", name, allowed=(BUSY,) if in_time else ()).returncode:
            time.sleep(1)


def open_as(path: str, key: str, name: str, node: Path) -> None:
    """Open an encrypted volume, and create a device node for the decrypted data.

    An existing dm-crypt mapping is never reused, because it may be too small or point to a
    detached volume.
    """
    close(name)
    with in_memory(key) as file:
        cryptsetup("open", "--allow-discards", f"--key-file={file}", path, name)
    number = device_number(name)
    if number is None:
        raise LuksError(f"cryptsetup has opened {path}, but {MAPPINGS} does not show {name}")
    node.unlink(missing_ok=True)
    os.mknod(node, stat.S_IFBLK | 0o600, number)
