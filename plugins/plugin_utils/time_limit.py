"""Limits how long Ansible waits for the facts of one host.

The timeouts of ssh work only if the host does not answer at all. If sshd answers but the login or
the module hangs, ssh waits forever.

Ansible's task keyword `timeout` does not help, because it leaves ssh running and reports a failed
task. This plugin reports the host as unreachable instead, because nothing is known about the host.
"""

from __future__ import annotations

import os
import signal
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

from ansible.plugins.action.normal import ActionModule as Normal

SECONDS = 120
QUERY_SECONDS = 1800
"""The extra time that a host gets if it must query package repositories."""


class _TooLate(BaseException):
    """Raised when the time limit for a host expires.

    This is not a subclass of `Exception`, because Ansible would catch that and retry ssh.
    """


class Look(Normal):  # type: ignore[misc]  # Ansible has no types
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:  # noqa: ANN401
        seconds = self._seconds()
        if seconds <= 0 or self._task.timeout:  # the task's own limit needs the same alarm
            return super().run(tmp, task_vars)
        before = signal.signal(signal.SIGALRM, _give_up)
        try:
            signal.alarm(seconds)
            return super().run(tmp, task_vars)
        except _TooLate:
            self._connection._shell.tmpdir = None  # noqa: SLF001 - to remove it would hang too
            text = (
                f"the host gave no facts within {seconds} seconds; see whether a login or a disk "
                "hangs there, or raise facts_timeout in the inventory"
            )
            failure = {"object": "host", "code": "TooLate", "message": text}
            return {"unreachable": True, "msg": text, "failures": [failure]}
        finally:
            signal.alarm(0)
            signal.signal(signal.SIGALRM, before)

    def _seconds(self) -> int:
        given = self._task.args
        try:
            seconds = int(given.get("timeout", SECONDS))
        except (TypeError, ValueError):  # the module names the mistake
            return SECONDS
        return seconds + QUERY_SECONDS if seconds > 0 and given.get("package_query") else seconds


def _give_up(_number: int, _frame: object) -> NoReturn:
    """Kill this task's ssh process, and raise `_TooLate`.

    Only child processes are killed. The ssh master process, which keeps the connection
    open, is not a child and keeps running.
    """
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            if int(path.read_bytes().rpartition(b")")[2].split()[1]) == os.getpid():
                os.kill(int(path.parent.name), signal.SIGKILL)
    raise _TooLate
