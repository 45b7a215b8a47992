"""Runs Ansible modules without a new Python process, if CEPH_ORCHESTRATOR_IN_PROCESS is set.

Usually Ansible starts a new Python for each task, and this Python imports all packages again. A
short local task spends most of its time on this startup. Nearly all tasks of the operator are short
and local.

Ansible already forks a worker process for each task. This plugin runs the module in that worker.
The packages are imported only once, in the parent process.
"""

from __future__ import annotations

import contextlib
import importlib
import io
import json
import os
from typing import Any

from ansible import release
from ansible.module_utils import basic
from ansible.plugins.action.normal import ActionModule as Normal

from ..module_utils.shared.well_known import IN_PROCESS

SWITCH = "CEPH_ORCHESTRATOR_PLAIN_ANSIBLE"
"""The environment variable that turns off our patches of Ansible, including this plugin."""
TESTED = ("2.19.", "2.22.")
"""The releases of Ansible that the tests run. This plugin uses private names of them."""

_MODULES = "ansible_collections.ceph_orchestrator.ceph.plugins.modules"
_SERIALIZATION_PROFILE = "legacy"


def action(name: str) -> type[InProcess]:
    """Import the module `name`, and return the base class for the module's action plugin.

    Ansible loads action plugins before it forks, so each worker inherits the imported module.
    """
    InProcess.load(name)
    return InProcess


def _is_in_process_enabled() -> bool:
    """Return whether modules should run inside Ansible's worker process."""
    is_requested = bool(os.environ.get(IN_PROCESS)) and not os.environ.get(SWITCH)
    return is_requested and str(release.__version__).startswith(TESTED)


class InProcess(Normal):  # type: ignore[misc]  # Ansible has no types
    @staticmethod
    def load(task_action: str) -> Any:  # noqa: ANN401 - a module
        """Import a task's module and its client. Return None if modules run in the usual way."""
        if not _is_in_process_enabled():
            return None
        name = task_action.rpartition(".")[2]
        client_library = "kubernetes.dynamic" if name.startswith("ceph_kubernetes_") else "rados"
        with contextlib.suppress(ImportError):  # the module itself reports a missing package
            importlib.import_module(client_library)
        return importlib.import_module(f"{_MODULES}.{name}")

    def _execute_module(self, *args: Any, **options: Any) -> dict[str, Any]:  # noqa: ANN401
        is_async_or_remote = options.get("wrap_async") or self._connection.transport != "local"
        if is_async_or_remote or not _is_in_process_enabled():
            task_result: dict[str, Any] = super()._execute_module(*args, **options)
            return task_result
        arguments = dict(options.get("module_args") or self._task.args)
        self._update_module_args(self._task.action, arguments, options.get("task_vars") or {})
        answer = {"stdout": self._run_in_process(arguments), "stderr": ""}
        result: Any = self._parse_returned_data(answer, _SERIALIZATION_PROFILE)
        if hasattr(result, "as_result_dict"):  # since Ansible 2.21
            result = result.as_result_dict(for_round_trip=True)
        return dict(result)

    def _run_in_process(self, arguments: dict[str, Any]) -> str:
        """Run the module in this process with the given arguments, and return its stdout.

        Changing global state is safe here: this process is a fork that ends with the task.
        """
        from ansible.module_utils.common import json as profiles  # noqa: PLC0415 - may be missing

        encoder = profiles.get_module_encoder(
            _SERIALIZATION_PROFILE, profiles.Direction.CONTROLLER_TO_MODULE
        )
        text = json.dumps({"ANSIBLE_MODULE_ARGS": arguments}, cls=encoder)
        # `AnsibleModule` reads its arguments from these globals of Ansible's `basic` module.
        vars(basic).update(_ANSIBLE_ARGS=text.encode(), _ANSIBLE_PROFILE=_SERIALIZATION_PROFILE)
        stdout = io.StringIO()
        with contextlib.redirect_stdout(stdout), contextlib.suppress(SystemExit):
            self.load(self._task.action).main()
        return stdout.getvalue()
