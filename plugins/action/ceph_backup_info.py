"""Runs the module `ceph_backup_info`, and writes the backup to `dest` on this machine."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from ..plugin_utils import in_process


class ActionModule(in_process.action("ceph_backup_info")):  # type: ignore[misc]
    """When the task has succeeded, the file is on the disk."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dest = self._task.args.get("dest")
        archive = result.pop("archive", "") if dest else ""
        if archive and not self._task.check_mode:
            try:
                _write_new(Path(dest).expanduser(), archive)
            except OSError as error:
                return {"failed": True, "msg": f"cannot write {dest}: {error.strerror}"}
        return result


def _write_new(path: Path, text: str) -> None:
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    try:
        with os.fdopen(descriptor, "w", encoding="ascii") as file:
            file.write(text)
            file.flush()
            os.fsync(descriptor)
    except OSError:
        path.unlink()
        raise
