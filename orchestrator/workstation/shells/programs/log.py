"""Prints a daemon's log file, merged with its journal, where starts and crashes are logged."""

from __future__ import annotations

import gzip
import heapq
import os
import shutil
import subprocess
import sys
import time
from collections import deque
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

_FSID_LENGTH = 36
_TIMESTAMP_LENGTH = len("2026-01-31T12:00:00.000")


def _lines(*command: str) -> Iterator[bytes]:
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        yield from process.stdout or ()


def _file_of(unit: str, entity: str) -> Path:
    """Return the log file of a daemon, from its systemd unit and its Ceph name, such as osd.1."""
    if not entity:  # a program that is not a Ceph daemon logs only to the journal
        return Path(os.devnull)
    fsid = unit.partition("@")[0].partition("-")[2]
    if len(fsid) == _FSID_LENGTH:  # a container
        return Path(f"/var/log/ceph/{fsid}/ceph-{entity}.log")
    if not shutil.which("ceph-conf"):
        return Path(f"/var/log/ceph/ceph-{entity}.log")
    configured = b"".join(_lines("ceph-conf", f"--name={entity}", "--lookup", "log_file")).strip()
    return Path(os.fsdecode(configured) or f"/var/log/ceph/ceph-{entity}.log")


def _file_lines(file: Path, start: float, tail: int) -> Iterator[bytes]:
    """Yield the last `tail` lines, or all lines of the rotated files changed since `start`."""
    last = list(_lines("tail", f"--lines={tail}", str(file))) if tail >= 0 else []
    if len(last) == tail:  # enough lines; avoid reading gigabytes of logs
        yield from last
        return
    paths = (*file.parent.glob(f"{file.name}[.-]*"), file)
    # The oldest file comes first, and the current one last.
    dated = sorted((path == file, path.stat().st_mtime, path) for path in paths if path.is_file())
    for _is_current, changed_at, path in dated:
        if changed_at < start:
            continue
        with gzip.open(path) if path.suffix == ".gz" else path.open("rb") as stream:
            yield from stream


def _stamped(lines: Iterable[bytes]) -> Iterator[tuple[bytes, bytes]]:
    """Yield each line with its timestamp. A line that has no timestamp inherits the previous one.

    The journal and the log file both use the local time.
    """
    stamp = b"1970-02"  # after the Unix epoch in every time zone
    for line in lines:
        has_timestamp = line[:4].isdigit() and line[10:11] == b"T"
        if has_timestamp:
            stamp = line[:_TIMESTAMP_LENGTH]
        yield stamp, line


def main(unit: str, entity: str, since: int, tail: int, follow: int) -> None:
    """Print the log. `since` is in seconds (0: no limit), and `tail` in lines (-1: no limit)."""
    start = int(time.time()) - since if since else 0
    file = _file_of(unit, entity)
    journal = ("journalctl", "--quiet", "--no-hostname", "--output=short-iso-precise", "-u", unit)
    journal_lines = _lines(
        *journal, f"--lines={tail}" if tail >= 0 else f"--since=@{max(start, 0)}"
    )
    start_stamp = time.strftime("%Y-%m-%dT%H:%M:%S", time.localtime(start)).encode()
    stamped_logs = map(_stamped, (journal_lines, _file_lines(file, start, tail)))
    merged = heapq.merge(*stamped_logs, key=lambda pair: pair[0])
    lines = (line for stamp, line in merged if stamp >= start_stamp)
    sys.stdout.buffer.writelines(deque(lines, tail) if tail >= 0 else lines)
    sys.stdout.flush()
    if follow:
        commands = ((*journal, "--follow", "--lines=0"), ("tail", "-F", "--lines=0", str(file)))
        followers = [subprocess.Popen(command, stderr=subprocess.DEVNULL) for command in commands]
        # Returns when the connection closes; the followers notice that only when they write.
        sys.stdin.read()
        for follower in followers:
            follower.kill()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], *map(int, sys.argv[3:]))
