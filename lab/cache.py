"""The cache of the lab, in the user's cache folder."""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path


def folder(name: str) -> Path:
    base = os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    return Path(base) / "ceph-orchestrator" / name


@contextmanager
def one_at_a_time(path: Path, part: str = "") -> Iterator[None]:
    """Let only one process at a time fill the folder, or one named part of it."""
    path.mkdir(parents=True, exist_ok=True)
    with (path / f"{part}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
