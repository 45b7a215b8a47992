"""Limits how long Ansible waits for the facts of one host.

ssh has limits only for a host that is silent. It waits for ever if sshd answers, but the login or
the module hangs. Ansible's own `timeout` of a task leaves ssh running, and it reports a failed
task. Such a host is unreachable for us: nothing is known about it.
"""

from __future__ import annotations

import os
import signal
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action.normal import ActionModule as Normal

SECONDS = 120
QUERY_SECONDS = 1800
"""A host gets this much more time if it has to ask package repositories."""


class _TooLate(BaseException):
    """It is no `Exception`, because Ansible would then try ssh again."""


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
            raise AnsibleConnectionFailure(text) from None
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
    """End the ssh of this task. The ssh that keeps the connection open is not our child."""
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            if int(path.read_bytes().rpartition(b")")[2].split()[1]) == os.getpid():
                os.kill(int(path.parent.name), signal.SIGKILL)
    raise _TooLate
