"""Explains why Ceph cannot open a mon's store. There are two kinds of problem.

- `refused`: the cause can be fixed, for example a full disk.
- `broken`: parts of the store are missing or damaged. The mon needs a new store.
"""

from __future__ import annotations

import errno
import re
import shutil

REFUSED = errno.ENOSPC
BROKEN = errno.EUCLEAN
_STATES = {REFUSED: "refused", BROKEN: "broken"}

_OPEN_ERROR = "error opening mon data directory"
_DAMAGED = re.compile(r"(?m)^(?=.*rocksdb: ).*(?:Corruption: |No such file or directory)")
_LOCKED = re.compile(r"LOCK: Resource temporarily unavailable")
_FULL = re.compile(r"No space left|concerning levels of available storage")
_CAUSE = re.compile(r"^.* -1 (?:rocksdb: )?(?:verify_sharding [a-z ]+: )?(.+)", re.MULTILINE)
_MEGABYTE = 1000**2


def classify_errno(error_number: int) -> str:
    """Classify a mon store's errno as `refused` (repairable) or `broken` (needs a new store).

    Return "" for any other error, which may be temporary.
    """
    return _STATES.get(error_number, "")


def explain_failure(output: str, folder: str) -> tuple[int, str]:
    """Derive an errno and an explanation from the output of a failed `ceph-mon`."""
    if _FULL.search(output):
        return REFUSED, f"no space left on {folder}{_free_space_text(folder)}"
    if _LOCKED.search(output):
        return errno.EBUSY, "another process has its store open"
    if _OPEN_ERROR not in output:  # it failed earlier, perhaps because of its configuration
        return errno.EIO, f"ceph-mon failed: {output.strip()[-300:]}"
    cause = _CAUSE.search(output)
    text = f"its store cannot be opened: {cause.group(1) if cause else output.strip()[-300:]}"
    return (BROKEN if _DAMAGED.search(output) else REFUSED), text


def _free_space_text(folder: str) -> str:
    try:
        usage = shutil.disk_usage(folder)
    except OSError:
        return ""
    return f" ({usage.free // _MEGABYTE} of {usage.total // _MEGABYTE} MB are free)"
