"""Moves the secrets from a task's result into a named pipe, which the caller reads.

Ansible never receives the secrets. So they cannot appear in a callback, a log or a file,
however Ansible is configured. A named pipe keeps its data only in memory.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from . import in_process


class _HandingOver:
    SECRET = "credentials"  # noqa: S105 - the name of the part, not a secret

    def _execute_module(self, *args: Any, **options: Any) -> dict[str, Any]:  # noqa: ANN401
        task_result: dict[str, Any] = super()._execute_module(*args, **options)  # type: ignore[misc]
        pipe = self._task.args.get("pipe")  # type: ignore[attr-defined]
        if pipe and self.SECRET in task_result:
            secret = json.dumps(task_result.pop(self.SECRET))
            with Path(pipe).open("a", encoding="utf-8") as file:
                file.write(secret)
        return task_result


def action(name: str) -> type[Any]:
    """Return an action plugin that moves a module's `credentials` result into a named pipe."""
    return type("ActionModule", (_HandingOver, in_process.action(name)), {})
