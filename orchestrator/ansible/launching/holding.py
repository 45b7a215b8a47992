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

_GO_FILE, _STOP_FILE = "go", "stop"
_OWN_PROCESS_GROUP = 0
_PAUSE_SECONDS = 0.005


def release(folder: Path) -> None:
    (folder / _GO_FILE).touch()


def dismiss(folder: Path) -> None:
    (folder / _STOP_FILE).touch()


def wait() -> None:
    """Block until the run is released. Kill it if it is dismissed, or if its command has died."""
    pid, _, folder_name = os.environ.pop(HOLDER, "").partition(":")
    if not pid:  # this process was not started early, or has waited already
        return
    folder = Path(folder_name)
    while not (folder / _GO_FILE).exists():
        is_orphan = os.getppid() != int(pid)
        if is_orphan:  # the command has not registered this run yet, so nobody else would clean up
            shutil.rmtree(folder, ignore_errors=True)
        if is_orphan or (folder / _STOP_FILE).exists():
            os.killpg(_OWN_PROCESS_GROUP, signal.SIGKILL)
        time.sleep(_PAUSE_SECONDS)
