"""Writes a backup file after each change of the cluster, and deletes expired backups.

A file's name has its time and a fingerprint of its content, so pruning needs no private key.
"""

from __future__ import annotations

import hashlib
import os
import re
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from pathlib import Path

NEWEST = 10
GRACE = timedelta(days=14)
"""How long a backup is retained after the next backup. A bad change may be noticed late."""
_TIME_FORMAT = "%Y%m%dT%H%M%SZ"
_NAME_SUFFIX = re.compile(r"-(\d{8}T\d{6}Z)-[0-9a-f]{12}\.age")


def write_new(path: Path, text: str) -> None:
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    try:
        with os.fdopen(descriptor, "w", encoding="ascii") as file:
            file.write(text)
            file.flush()
            os.fsync(descriptor)
    except OSError:
        path.unlink()
        raise


def save_if_changed(
    folder: Path, archive: str, summary: Mapping[str, Any], recipients: Sequence[str]
) -> str:
    """Save a backup, delete the expired ones, and return the new file.

    Do nothing and return "" if the newest backup has the same digest and recipients.
    """
    prefix = f"ceph-{summary['fsid']}"
    fingerprint = hashlib.sha256(
        repr((summary["digest"], sorted(recipients))).encode()
    ).hexdigest()[:12]
    files = _by_time(folder, prefix)
    created = _parse_time(re.sub("[-:]", "", summary["made"]))
    if files:
        newest = max(files)
        if files[newest].name.endswith(f"-{fingerprint}.age"):
            return ""
        created = max(created, newest + timedelta(seconds=1))  # a clock may have been set back
    files[created] = folder / f"{prefix}-{created:{_TIME_FORMAT}}-{fingerprint}.age"
    _write_atomically(files[created], folder / f".{prefix}.partial", archive)
    for moment in _expired(sorted(files)):
        files[moment].unlink(missing_ok=True)
    return str(files[created])


def _expired(times: Sequence[datetime]) -> list[datetime]:
    """Return the times of the backups to delete. The last backup of each month never expires.

    The `NEWEST` backups are retained too, and those whose successor is younger than `GRACE`.
    """
    return [
        created
        for created, next_created in zip(times[:-NEWEST], times[1:])
        if times[-1] - next_created > GRACE and f"{created:%Y%m}" == f"{next_created:%Y%m}"
    ]


def _by_time(folder: Path, prefix: str) -> dict[datetime, Path]:
    files = {}
    for path in folder.iterdir():
        suffix = _NAME_SUFFIX.fullmatch(path.name, pos=len(prefix))
        if path.name.startswith(prefix) and suffix:
            files[_parse_time(suffix[1])] = path
    return files


def _parse_time(text: str) -> datetime:
    return datetime.strptime(text, "%Y%m%dT%H%M%S%z")


def _write_atomically(path: Path, partial: Path, text: str) -> None:
    partial.unlink(missing_ok=True)
    write_new(partial, text)
    partial.rename(path)
    descriptor = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
