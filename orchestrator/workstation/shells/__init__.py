"""Builds command lines that run a program in the cluster: on a host over SSH, or in a pod.

The methods of a `Shell` only return the command line. `output` and `outputs` run it.
"""

from __future__ import annotations

import subprocess
from concurrent.futures import ThreadPoolExecutor
from importlib.resources import files
from typing import TYPE_CHECKING, Protocol, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable, Sequence

    from orchestrator.model.daemons.roster import Process, Row
    from orchestrator.model.names import HostName

Key = TypeVar("Key")
_TIMEOUT_SECONDS = 120
_MAX_PARALLEL = 8  # sshd allows 10 sessions in one connection


class UnreachableError(Exception):
    """A host or a pod cannot be reached."""


class Shell(Protocol):
    def connect(self, hosts: Collection[HostName]) -> None:
        """Prepare `on_host` and `log` for these hosts."""

    def on_host(self, host: HostName, argv: Sequence[str]) -> list[str]:
        """Return a command that runs `argv` as root, with access to the host's disks."""

    def as_admin(self, argv: Sequence[str], *, terminal: bool = False) -> list[str]:
        """Return a command that runs one of Ceph's programs as client.admin."""

    def log(self, daemon: Process, *, since: int, tail: int, follow: bool) -> list[str]:
        """Return a command that prints a daemon's log.

        `since` is in seconds, or 0 for no limit. `tail` is a number of lines, or -1 for no limit.
        """

    def add_details(self, rows: Sequence[Row]) -> list[Row]:
        """Return the daemon rows with details that the facts lack, such as a pod's memory use."""


def program(name: str, *argv: object) -> list[str]:
    """Return the command for a file of `programs/`. These need only Python 3.9."""
    source = (files(__package__) / "programs" / f"{name}.py").read_text("utf-8")
    return ["python3", "-I", "-c", source, *map(str, argv)]


def output(command: Sequence[str]) -> str:
    try:
        process = subprocess.run(
            command,
            input="",
            capture_output=True,
            errors="replace",
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise UnreachableError(f"no answer within {_TIMEOUT_SECONDS} s") from None
    if process.returncode:
        raise UnreachableError(process.stderr.strip()[-500:] or f"exit code {process.returncode}")
    return process.stdout


def outputs(
    keys: Iterable[Key], command: Callable[[Key], Sequence[str]]
) -> tuple[dict[Key, str], dict[Key, str]]:
    """Run a command for each key, in parallel. Return the outputs and the errors, both by key."""
    with ThreadPoolExecutor(_MAX_PARALLEL) as pool:
        jobs = {key: pool.submit(lambda key: output(command(key)), key) for key in keys}
    texts = {}
    errors = {}
    for key, job in jobs.items():
        error = job.exception()
        if isinstance(error, UnreachableError):
            errors[key] = str(error)
        else:
            texts[key] = job.result()
    return texts, errors
