"""Limits how long Ansible waits for the facts of one host.

The timeouts of ssh work only if the host does not answer at all. If sshd answers but the login or
the module hangs, ssh waits forever.

Ansible's task keyword `timeout` does not help, because it leaves ssh running and reports a failed
task. This plugin reports the host as unreachable instead, because nothing is known about the host.
"""

from __future__ import annotations

import os
import signal
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from ansible.plugins.action.normal import ActionModule as Normal

if TYPE_CHECKING:
    from collections.abc import Iterator

SECONDS = 120
QUERY_SECONDS = 1800
"""The extra time that a host gets if it must query package repositories."""


class TooLate(BaseException):
    """Raised when the time limit for a host expires.

    This is not a subclass of `Exception`, because Ansible would catch that and retry ssh.
    """


@contextmanager
def limited(seconds: int) -> Iterator[None]:
    """Raise `TooLate` in the block after the timeout. An outer time limit resumes afterwards."""
    outer_handler = signal.signal(signal.SIGALRM, _give_up)
    outer_seconds_left = signal.alarm(seconds)
    try:
        yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, outer_handler)
        signal.alarm(outer_seconds_left)


class FactGathering(Normal):  # type: ignore[misc]  # Ansible has no types
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:  # noqa: ANN401
        seconds = self._seconds()
        if seconds <= 0 or self._task.timeout:  # the task's own limit needs the same alarm
            return self._gather(tmp, task_vars)
        try:
            with limited(seconds):
                return self._gather(tmp, task_vars)
        except TooLate:
            self._connection._shell.tmpdir = None  # noqa: SLF001 - removing it would hang too
            text = (
                f"the host gave no facts within {seconds} seconds; see whether a login or a disk "
                "hangs there, or raise facts_timeout in the inventory"
            )
            failure = {"object": "host", "code": "TooLate", "message": text}
            return {"unreachable": True, "msg": text, "failures": [failure]}

    def _gather(self, tmp: None, task_vars: dict[str, Any] | None) -> Any:  # noqa: ANN401
        """Run the module, and once more if it has died after a query of the repositories.

        The query waits for an installation, which may replace Python's libraries under the module.
        """
        result = super().run(tmp, task_vars)
        has_died = result.get("failed") and "module_stderr" in result
        if has_died and self._task.args.get("package_query"):
            return super().run(tmp, task_vars)
        return result

    def _seconds(self) -> int:
        arguments = self._task.args
        try:
            seconds = int(arguments.get("timeout", SECONDS))
        except (TypeError, ValueError):  # the module itself reports the invalid value
            return SECONDS
        return (
            seconds + QUERY_SECONDS if seconds > 0 and arguments.get("package_query") else seconds
        )


def _give_up(_number: int, _frame: object) -> NoReturn:
    """Kill what this task has started, such as ssh, and raise `TooLate`.

    The ssh master process, which keeps the connection open, is no descendant and keeps running.
    """
    parents = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            # The file has `PID (NAME) STATE PARENT_PID ...`.
            fields_after_name = path.read_bytes().rpartition(b")")[2].split()
            parents[int(path.parent.name)] = int(fields_after_name[1])
    generation = {os.getpid()}
    while generation := {pid for pid, parent in parents.items() if parent in generation}:
        for pid in generation:  # ssh may run below a wrapper, or below sshpass
            with suppress(OSError):
                os.kill(pid, signal.SIGKILL)
    raise TooLate
