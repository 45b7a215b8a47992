"""Makes folders that only this user can read. They are in memory (tmpfs) if possible."""

import os
import shutil
import tempfile
import weakref
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from orchestrator.ansible.processes import PRIVATE, Processes, Run

TMPFS = Path("/dev/shm")  # noqa: S108 - a fresh 0700 directory is made inside it


@contextmanager
def directory() -> Iterator[Path]:
    """Create a private folder for one run. It is removed when the `with` statement ends."""
    with tempfile.TemporaryDirectory(prefix=PRIVATE, dir=base_directory()) as name:
        yield Path(name)


def long_lived_directory(owner: object, processes: Processes) -> Path:
    """Create a private directory that is removed when `owner` is garbage-collected.

    A killed orchestrator process can leave Ansible runs and directories behind. This function
    cleans them up first.
    """
    processes.end_leftovers()
    path = Path(tempfile.mkdtemp(prefix=PRIVATE, dir=base_directory()))
    # The next process can then remove the directory after a crash.
    weakref.finalize(owner, _remove, path, processes.register_directory(path))
    return path


def base_directory() -> Path:
    """Return the parent directory for private directories. This is a tmpfs if possible."""
    return TMPFS if os.access(TMPFS, os.W_OK) else Path(tempfile.gettempdir())


def _remove(path: Path, registration: Run) -> None:
    shutil.rmtree(path, ignore_errors=True)
    registration.unregister()
