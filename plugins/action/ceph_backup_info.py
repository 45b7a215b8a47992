"""Runs the module `ceph_backup_info`, and writes the backup to `dest` on this machine."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ..module_utils.cluster import backup_folder
from ..plugin_utils import in_process


class ActionModule(in_process.action("ceph_backup_info")):  # type: ignore[misc]
    """Writes the file before the task returns, so a successful task means a saved backup."""

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dest = self._task.args.get("dest")
        archive = result.pop("archive", "") if dest else ""
        if archive and not self._task.check_mode:
            try:
                result["file"] = self._write(dest, archive, result["summary"])
            except OSError as error:
                return {"failed": True, "msg": f"cannot write {dest}: {error.strerror}"}
        return result

    def _write(self, dest: str, archive: str, summary: dict[str, Any]) -> str:
        path = Path(dest).expanduser()
        if dest.endswith("/"):
            return backup_folder.save_if_changed(
                path, archive, summary, self._task.args["recipients"]
            )
        backup_folder.write_new(path, archive)
        return str(path)
