"""Runs programs for the benchmark. If a program fails, the benchmark ends."""

import os
import shlex
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from lab.proc import LabError

LONGEST_COMMAND, LONGEST_OUTPUT = 200, 4000
"""The maximum lengths of the command and of its last output in an error message, in characters."""


def run(
    words: Sequence[str],
    *,
    environment: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout: float,
) -> str:
    """Run a program and return its stdout and stderr. Raise LabError if it fails.

    `environment` is added to the environment of this process. `timeout` is in seconds.
    """
    done = subprocess.run(
        words,
        check=False,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        cwd=cwd,
        env={**os.environ, **(environment or {})},
        timeout=timeout,
    )
    if done.returncode != 0:
        what = shlex.join(words)[:LONGEST_COMMAND]
        raise LabError(f"{what} failed ({done.returncode}):\n{done.stdout[-LONGEST_OUTPUT:]}")
    return done.stdout


def timed(
    words: Sequence[str],
    *,
    environment: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout: float,
) -> float:
    """Run a program and return how many seconds it took."""
    start = time.monotonic()
    run(words, environment=environment, cwd=cwd, timeout=timeout)
    return time.monotonic() - start
