"""Passes secret options to a module from an in-memory file, instead of Ansible variables."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from . import in_process


class _SecretOptions:
    def _execute_module(self, *args: Any, **options: Any) -> dict[str, Any]:  # noqa: ANN401
        variables = options["task_vars"]
        arguments = dict(self._task.args)  # type: ignore[attr-defined]
        if path := variables.get("ceph_secret_options"):
            secrets_by_host = json.loads(Path(path).read_bytes())
            arguments |= secrets_by_host.get(variables["inventory_hostname"], {})
        return dict(super()._execute_module(*args, **options, module_args=arguments))  # type: ignore[misc]


def action(name: str) -> type[Any]:
    """Return an action class that adds secret options to the module `name`.

    The variable `ceph_secret_options` names the file. It has the options for each host.
    """
    return type("ActionModule", (_SecretOptions, in_process.action(name)), {})
