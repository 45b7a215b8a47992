"""Finds the processes of an Ansible run, even after the orchestrator itself was killed.

The processes are identified in two ways:

- Each process has a token in its environment.
- The main process writes its pid and start time to a file before it execs Ansible. The
  start time is needed because pids are reused.

A process group would not be enough, because each Ansible worker has its own session,
and Ansible's main process ignores SIGHUP.
"""

import json
import os
import shutil
import signal
import time
import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from orchestrator.stores import AccessError

TOKEN = "CEPH_ORCHESTRATOR_RUN"  # noqa: S105 - a name, and no secret
PROC = Path("/proc")
BOOT_ID_FILE = PROC / "sys" / "kernel" / "random" / "boot_id"
END_SECONDS = 5.0
PRIVATE = "ceph-orchestrator-"
"""The name prefix of a "private directory": a temporary directory that belongs to one run."""

NOT_LINUX = (
    "this workstation has no /proc, and the orchestrator needs Linux; "
    "run it in a virtual machine or a container with Linux, or on one of the hosts"
)

_RECORD_PID_AND_EXEC = 'read -r line < /proc/$$/stat && printf "%s\\n" "$line" > "$0"; exec "$@"'
_START_TIME_FIELD = 19  # counted after the process name, which may contain blanks and brackets


@dataclass(frozen=True, slots=True, kw_only=True)
class Process:
    """A process, identified by its pid and its start time in clock ticks since boot."""

    pid: int
    started: int


class Processes:
    """Tracks the active Ansible runs on disk. Each run has its own directory in `folder`."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    @contextmanager
    def noted(self, run: str, private: Path | None = None, token: str = "") -> Iterator["Run"]:
        """Register an Ansible run and its private directory on disk, for the `with` body.

        - If the body ends normally, the ssh connections stay open for the next run.
        - If the body raises an exception, the run's processes are killed immediately.
        - If the orchestrator is killed, the next orchestrator process stops the run and removes
          the directory.
        """
        registered = self._register_run(token or new_token(run), private)
        try:
            yield registered
        except BaseException:
            registered.end()
            raise
        registered.unregister()

    def register_directory(self, private: Path) -> "Run":
        """Register a long-lived private directory, so that it is removed after a crash.

        If the caller removes the directory itself, it must call `unregister` on the returned Run.
        """
        return self._register_run(new_token("home"), private)

    def _register_run(self, token: str, private: Path | None = None) -> "Run":
        """Register a run on disk. If the disk is full, the run continues unregistered."""
        run = Run(self._folder / token)
        this_process = find_process(os.getpid())
        parent_info = {"boot": _boot_id(), "parent": asdict(this_process) if this_process else None}
        if private:
            parent_info["private"] = str(private)
        # Create the folder under a hidden name. Without parent.json, another command would consider
        # it abandoned and remove it.
        hidden = self._folder / f".{token}"
        with suppress(OSError):
            make_private_directory(hidden)
            (hidden / "parent.json").write_text(json.dumps(parent_info))
        with suppress(OSError):
            hidden.rename(run.folder)
        return run

    def _runs(self) -> list["Run"]:
        return [Run(path) for path in self._folder.glob("[!.]*") if path.is_dir()]

    def at_work(self) -> tuple[str, ...]:
        """Return the names of all active runs, including the runs of other processes."""
        return tuple(run.name for run in self._runs() if not run.is_abandoned())

    def end_leftovers(self) -> int:
        """Stop Ansible runs that were left behind when their orchestrator process exited.

        Return the number of stopped processes. Raise AccessError if there is no /proc, because
        every active run would then look abandoned.
        """
        if find_process(os.getpid()) is None:
            raise AccessError(NOT_LINUX)
        return sum(run.end(private=True) for run in self._runs() if run.is_abandoned())


@dataclass(frozen=True, slots=True)
class Run:
    """A directory that records one Ansible run, so that its processes can be found later."""

    folder: Path

    @property
    def token(self) -> str:
        return self.folder.name

    @property
    def name(self) -> str:
        """The name that the caller gave to the run."""
        return self.folder.name.rpartition("-")[0]

    def command(self, command: list[str]) -> list[str]:
        """Wrap a command in a shell that records its own pid and then execs the command."""
        return ["/bin/sh", "-c", _RECORD_PID_AND_EXEC, str(self.folder / "main"), *command]

    def is_abandoned(self) -> bool:
        """Return whether the orchestrator process that started this run no longer exists."""
        parent_info = _read_json_object(self.folder / "parent.json")
        parent = parent_info.get("parent") or {}
        process = find_process(int(parent.get("pid", 0)))
        return process is None or parent_info.get("boot") != _boot_id() or asdict(process) != parent

    def end(self, *, private: bool = False) -> int:
        """Kill the run's processes and unregister the run. Returns the number of processes.

        If `private` is true, the private directory of the run is removed too.
        """
        killed: set[int] = set()
        until = time.monotonic() + END_SECONDS
        while (live_pids := list(self._live_pids())) and time.monotonic() < until:
            for pid in live_pids:
                _kill(pid)
            killed.update(live_pids)
            time.sleep(0.02)
        if private:
            self._remove_private_directory()
        self.unregister()
        return len(killed)

    def _remove_private_directory(self) -> None:
        """Remove the run's private directory, whose path is stored in parent.json.

        The directory is removed only if its name starts with PRIVATE. This protects other
        directories if somebody has edited parent.json.
        """
        path = Path(str(_read_json_object(self.folder / "parent.json").get("private", "")))
        if path.name.startswith(PRIVATE):
            shutil.rmtree(path, ignore_errors=True)

    def unregister(self) -> None:
        """Unregister the run: remove its directory. This kills no process."""
        for name in ("main", "parent.json"):
            (self.folder / name).unlink(missing_ok=True)
        with suppress(OSError):
            self.folder.rmdir()

    def _live_pids(self) -> Iterator[int]:
        main = self._main_process()
        if main and find_process(main.pid) == main:
            yield main.pid
        token_entry = f"{TOKEN}={self.token}".encode()
        for path in PROC.glob("[0-9]*/environ"):
            pid = int(path.parent.name)
            if pid != os.getpid() and token_entry in _read_bytes_or_empty(path).split(b"\0"):
                yield pid

    def _main_process(self) -> Process | None:
        """Return the run's main process, as recorded in the file `main`.

        Returns None if the machine has rebooted since the run started.
        """
        if _read_json_object(self.folder / "parent.json").get("boot") != _boot_id():
            return None
        text = _read_bytes_or_empty(self.folder / "main").decode(errors="replace")
        return _parse_proc_stat(text)


def new_token(run: str) -> str:
    """Return the value of TOKEN for the processes of a run with this name."""
    return f"{run}-{uuid.uuid4().hex[:8]}"


def make_private_directory(directory: Path) -> None:
    """Make a directory and its missing parents, all with mode 0700.

    `Path.mkdir` would give this mode only to the last directory.
    """
    missing = [path for path in (directory, *directory.parents) if not path.exists()]
    for path in reversed(missing):
        path.mkdir(exist_ok=True, mode=0o700)


def find_process(pid: int) -> Process | None:
    """Return the process that has this pid now, or None if there is none or it has ended."""
    text = _read_bytes_or_empty(PROC / str(pid) / "stat").decode(errors="replace")
    # The state follows the process name, which is in parentheses. "Z" is a zombie.
    fields = text.rpartition(")")[2].split()
    is_zombie = bool(fields) and fields[0] == "Z"
    return None if is_zombie else _parse_proc_stat(text)


def _parse_proc_stat(text: str) -> Process | None:
    fields = text.rpartition(")")[2].split()
    if len(fields) <= _START_TIME_FIELD:
        return None
    return Process(pid=int(text.split(maxsplit=1)[0]), started=int(fields[_START_TIME_FIELD]))


def _kill(pid: int) -> None:
    """Kill a process. If it leads a process group, kill the whole group."""
    with suppress(ProcessLookupError, PermissionError):
        if os.getpgid(pid) == pid:
            os.killpg(pid, signal.SIGKILL)
        os.kill(pid, signal.SIGKILL)


def _boot_id() -> str:
    return _read_bytes_or_empty(BOOT_ID_FILE).decode().strip()


def _read_json_object(path: Path) -> Mapping[str, Any]:
    try:
        document = json.loads(path.read_text())
    except (OSError, ValueError):
        return {}
    return document if isinstance(document, dict) else {}


def _read_bytes_or_empty(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError:
        return b""
