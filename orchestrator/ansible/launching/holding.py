"""Pauses a prestarted Ansible process before its first task (see `head_start.py`).

The command that started Ansible creates the file `go` or `stop` in the run's private folder.
"""

import os
import shutil
import signal
import time
from pathlib import Path

HOLDER = "CEPH_ORCHESTRATOR_HOLDER"
"""The environment variable with the command's pid and the run's private folder."""

_GO, _STOP = "go", "stop"
_PAUSE_SECONDS = 0.005


def release(folder: Path) -> None:
    (folder / _GO).touch()


def dismiss(folder: Path) -> None:
    (folder / _STOP).touch()


def wait() -> None:
    """Block until the run is released. Kill it if it is dismissed, or if its command has died."""
    pid, _, name = os.environ.pop(HOLDER, "").partition(":")
    folder = Path(name)
    while pid and not (folder / _GO).exists():
        is_orphan = os.getppid() != int(pid)
        if is_orphan:  # the command has not registered this run yet, so nobody else would clean up
            shutil.rmtree(folder, ignore_errors=True)
        if is_orphan or (folder / _STOP).exists():
            os.killpg(0, signal.SIGKILL)
        time.sleep(_PAUSE_SECONDS)
