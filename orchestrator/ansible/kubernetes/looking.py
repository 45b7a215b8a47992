"""Reads the state of a namespace and its Ceph cluster in a separate process.

Ceph's library librados may hang in spite of its time limits. A separate process can then be killed.
The process runs code of the Ansible collection.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from orchestrator.ansible import content

MODULE = "ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.views.kubernetes_view"
GRACE_SECONDS = 45.0
"""The extra time that the subprocess gets in addition to the timeouts of Ceph.

It covers the start of the process and the requests to the API server.
"""

PAUSE_SECONDS = 0.3
"""How often to check for cancellation while the subprocess runs."""


class LookError(OSError):
    """The state of the cluster couldn't be read. The message says why."""


class Looker:
    """Starts the processes that read the state of a cluster.

    `home` is a private folder in memory.
    """

    def __init__(self, home: Path, environment: Mapping[str, str]) -> None:
        self._home = home
        self._path = content.link_for_import(home / "collections")
        self._environment = environment

    def look(
        self, parameters: Mapping[str, Any], canceled: Callable[[], bool] = lambda: False
    ) -> Mapping[str, Any]:
        """Read the state of a cluster. The result has the keys `hosts` and `cluster`.

        This may take long if the mons don't answer. It ends early if `canceled` returns true.
        """
        seconds = 3 * float(parameters.get("timeout") or 10.0) + GRACE_SECONDS
        with self._start_process(parameters) as process:
            try:
                told, said = _wait_for_output(process, seconds, canceled)
            except BaseException:
                process.kill()
                raise
        if process.returncode != 0:
            raise LookError(_last_line(said))
        answer: Mapping[str, Any] = json.loads(told)
        if answer.get("error"):
            raise LookError(str(answer["error"]))
        return answer

    def _start_process(self, parameters: Mapping[str, Any]) -> "subprocess.Popen[str]":
        """Start the process. It reads its parameters from a file.

        A pipe can't be used, because `communicate` stops writing to a pipe after its first timeout.
        """
        with tempfile.TemporaryFile("w+", dir=self._home) as asked:
            json.dump(parameters, asked)
            asked.seek(0)
            return subprocess.Popen(
                [sys.executable, "-m", MODULE],
                stdin=asked,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                env={**os.environ, **self._environment, "PYTHONPATH": str(self._path)},
                text=True,
                start_new_session=True,
                cwd=tempfile.gettempdir(),
            )


def _wait_for_output(
    process: "subprocess.Popen[str]", seconds: float, canceled: Callable[[], bool]
) -> tuple[str, str]:
    """Wait for the process and return its output.

    Raises LookError if the timeout expires or the run is cancelled.
    """
    until = time.monotonic() + seconds
    while True:
        try:
            return process.communicate(timeout=PAUSE_SECONDS)
        except subprocess.TimeoutExpired:
            pass
        if canceled():
            raise LookError("the look was cancelled")
        if time.monotonic() > until:
            raise LookError(f"the cluster did not answer within {seconds:.0f} s")


def _last_line(text: str) -> str:
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return lines[-1] if lines else "the program that asks Ceph ended without a message"
