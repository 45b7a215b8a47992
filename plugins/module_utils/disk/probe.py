"""Reads signatures directly from a device, because udev's data may be stale or missing.

The caller runs this in a child process with a timeout, and only for devices that look unused.
"""

from __future__ import annotations

import json
from dataclasses import dataclass

from ..common import child
from . import device_head

TABLES = frozenset({"dos", "gpt", "PMBR", "atari", "mac", "sun", "sgi", "bsd"})  # partition tables
_BLKID_NOTHING_FOUND = 2
_BLKID_AMBIVALENT = 8
_UNKNOWN = "an unknown signature"


@dataclass(frozen=True)
class Content:
    """The signatures on a device, with libblkid's names: ext4, LVM2_member, crypto_LUKS, gpt."""

    filesystem: str = ""
    partition_table: str = ""
    signatures: tuple[str, ...] = ()


def read_signatures(path: str) -> Content:
    """Ask blkid for the main signature on a device, and wipefs for all signatures.

    If neither finds a signature, check whether the device holds any other data.
    """
    probed = _blkid(path)
    signatures = {*_wipefs(path), *(probed[key] for key in ("TYPE", "PTTYPE") if probed.get(key))}
    if not signatures:
        # RAID, ZFS and GPT keep metadata at the end. If that is unreadable, the tools find nothing.
        device_head.check_end_readable(path)
        signatures = set() if device_head.is_zero(path) else {device_head.UNKNOWN}
    tables = sorted(signatures & TABLES)
    others = sorted(signatures - TABLES)
    return Content(
        filesystem=probed.get("TYPE") or next(iter(others), ""),
        partition_table=probed.get("PTTYPE") or next(iter(tables), ""),
        signatures=(*others, *tables),
    )


def read_luks_subsystem(path: str) -> str:
    """Return the field `subsystem` of a LUKS2 header, or "" if the device has none."""
    return _blkid(path).get("SUBSYSTEM", "")


def _blkid(path: str) -> dict[str, str]:
    code, out, errors = child.run(["blkid", "-p", "-o", "export", path])
    if code == _BLKID_AMBIVALENT:
        return {"TYPE": "ambivalent"}
    if code not in (0, _BLKID_NOTHING_FOUND):
        raise OSError(code, f"blkid: {errors.strip()}")
    return dict(line.split("=", 1) for line in out.splitlines() if "=" in line)


def _wipefs(path: str) -> list[str]:
    code, out, errors = child.run(["wipefs", "--no-act", "--json", path])
    if code:
        raise OSError(code, f"wipefs: {errors.strip()}")
    try:
        document = json.loads(out, strict=False) if out.strip() else {}
        listed = document.get("signatures") or ()
        return [str(signature.get("type") or _UNKNOWN) for signature in listed]
    except (ValueError, AttributeError):
        return [_UNKNOWN]
