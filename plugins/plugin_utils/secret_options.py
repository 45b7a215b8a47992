"""Gives a module secret options from a file in the caller's memory, and not from variables."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase


class SecretOptions(ActionBase):  # type: ignore[misc]
    """The variable `ceph_secret_options` names the file. It has the options for each host."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        super().run(tmp, task_vars)
        known, options = task_vars or {}, dict(self._task.args)
        if path := known.get("ceph_secret_options"):
            options |= json.loads(Path(path).read_bytes()).get(known["inventory_hostname"], {})
        try:
            return dict(self._execute_module(module_args=options, task_vars=known))
        finally:
            self.cleanup()
