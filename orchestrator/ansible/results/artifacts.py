"""Writes the files of a run on the workstation: its events, Ansible's output and its result.

Users and the HTML report read these files. The run itself doesn't need them, so it
continues when the disk is full. The files of an active run are never removed.
"""

import json
import os
import re
import shutil
from collections import deque
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from orchestrator.ansible import processes
from orchestrator.shared import redact

KEPT_RUNS = 20
MOST_REPORTED = 200
"""The maximum number of playbook runs whose log files are kept for the HTML report."""

_KEPT_LINES = 50
_SHORT_HASH = re.compile(r"[0-9a-f]{6}")
"""The hash that stands for a secret in the stored settings of a daemon."""


def write_error_message(path: Path, error: OSError) -> str:
    """Return a one-line error message for a file that cannot be written."""
    return f"cannot write {error.filename or path}: {error.strerror or error}"


class Artifacts:
    """Writes the files of one run into its folder.

    If a file can't be written, `problem` says why. Otherwise `problem` is empty.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._last_output: deque[str] = deque(maxlen=_KEPT_LINES)
        self.problem = ""

    def begin(self, command: Iterable[str]) -> None:
        """Record the command line at the start of a run.

        The environment of the command isn't written, because it may hold secrets.
        """
        try:
            processes.make_private_directory(self._folder / "job_events")
        except OSError as error:
            self.problem = write_error_message(self._folder, error)
        self._write("command", json.dumps({"command": list(command), "cwd": str(Path.cwd())}))

    def keep(self, event: Mapping[str, Any]) -> None:
        """Write an event to the run's files. Digests of secrets are removed first."""
        event = _without_digests(event)
        text = str(event.get("stdout") or "")
        if text:
            self._last_output.append(text)
            self._write("stdout", f"{text}\n")
        name = f"job_events/{event.get('counter', 0)}-{event.get('uuid', '')}.json"
        self._write(name, json.dumps(dict(event)))

    def end(self, status: str, rc: int | None) -> None:
        self._write("status", status)
        self._write("rc", str(rc))

    def output(self) -> str:
        """Return the last lines that Ansible printed."""
        return "\n".join(self._last_output)

    def _write(self, name: str, text: str) -> None:
        """Append text to a file of the run. After a write has failed, nothing more is written."""
        path = self._folder / name
        if self.problem:
            return
        try:
            with open(path, "a", encoding="utf-8", opener=_open_private) as file:
                file.write(text)
        except OSError as error:
            self.problem = write_error_message(path, error)


def _without_digests(value: Any, name: str = "") -> Any:  # noqa: ANN401 - any JSON
    if isinstance(value, str):
        is_short_hash = _SHORT_HASH.fullmatch(value) and redact.is_secret(name)
        return redact.UNSHOWN if is_short_hash else redact.without_digests(value)
    if isinstance(value, Mapping):
        return {key: _without_digests(inner, str(key)) for key, inner in value.items()}
    if isinstance(value, list):
        return [_without_digests(element) for element in value]
    return value


def _open_private(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)


def rotate(folder: Path, active_runs: Iterable[str]) -> None:
    """Remove the folders of old runs.

    Keep the newest runs, the active runs, and the runs that appear in the last report.
    It is no error if another process has already removed a folder.
    """
    protected_runs = {*active_runs, *_runs_in_report(folder.with_name("last-run.json"))}
    try:
        other_runs = sorted(path for path in folder.iterdir() if path.name not in protected_runs)
    except OSError:
        return
    for path in other_runs[:-KEPT_RUNS]:
        shutil.rmtree(path, ignore_errors=True)


def _runs_in_report(record: Path) -> list[str]:
    try:
        runs = json.loads(record.read_text())["runs"]
        return [str(run["run"]) for run in runs][-MOST_REPORTED:]
    except (OSError, ValueError, LookupError, TypeError):
        return []
