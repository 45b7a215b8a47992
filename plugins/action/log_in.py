"""Logs in to a host, and reports to the orchestrator how Ansible would become root there.

The report may contain a password. So it is sent to the socket that the task names, and is not put
into the task's result.
"""

from __future__ import annotations

import json
import socket
from typing import Any

from ansible.plugins.action import ActionBase

_COMMAND = "{command}"


class ActionModule(ActionBase):  # type: ignore[misc]  # Ansible has no types
    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Any:  # noqa: ANN401
        super().run(tmp, task_vars)
        code, output, errors = self._connection.exec_command("id -un", sudoable=False)
        if code:
            return {"failed": True, "msg": (errors or output).decode(errors="replace")}
        user = output.decode(errors="replace").strip().rpartition("\n")[2]
        login = {"is_local": self._connection.transport == "local", "become": self._become(user)}
        with socket.socket(socket.AF_UNIX) as receiver:
            receiver.connect(self._task.args["socket"])
            message = {"name": str(self._task.args["name"]), "login": login}
            receiver.sendall(f"{json.dumps(message)}\n".encode())
            receiver.recv(1)  # wait until the orchestrator has stored the report
        return {"changed": False}

    def _become(self, user: str) -> dict[str, str] | None:
        """Return how Ansible wraps a command to become root, or None if `user` need not do so."""
        become = self._connection.become
        if not become or user == (self.get_become_option("become_user") or "root"):
            return None
        template = become.build_become_command(_COMMAND, self._connection._shell)  # noqa: SLF001
        return {
            "method": become.name.rpartition(".")[2],
            "template": str(template),
            "prompt": become.prompt if isinstance(become.prompt, str) else "",
            "success": become.success,
            "password": str(self.get_become_option("become_pass") or ""),
        }
