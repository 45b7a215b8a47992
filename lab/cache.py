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
    """Lock a cache folder, or a named part of it, so that only one process fills it."""
    path.mkdir(parents=True, exist_ok=True)
    with (path / f"{part}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
