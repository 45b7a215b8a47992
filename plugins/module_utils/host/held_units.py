"""Keeps Ceph's units from starting while the cluster is shut down, also across a boot.

Each unit gets a drop-in with a condition: it does not start while the shutdown file exists. That
JSON file has a `note` for people, and the `units`, each with its `type` and whether it `ran`.
"""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import managed_file
from ..common.managed_file import HostError, ManagedFile
from ..systemd import systemctl
from . import file_paths

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

_STOP_SECONDS = 600.0


def read() -> dict[str, Any]:
    """Return the shutdown file's content, or {} if it is missing. A damaged file still counts."""
    if not file_paths.SHUTDOWN.exists():
        return {}
    with suppress(ValueError, TypeError):
        return {**json.loads(managed_file.read(str(file_paths.SHUTDOWN)))}
    return {"note": "by somebody"}


def hold(note: str, types_by_unit: Mapping[str, str]) -> None:
    """Keep these units from starting. Running units are not stopped."""
    earlier_units = read().get("units", {})
    states = systemctl.show([f"{unit}.service" for unit in types_by_unit])
    units = {
        unit: {"type": kind, "ran": states[f"{unit}.service"].active not in {"inactive", "failed"}}
        for unit, kind in types_by_unit.items()
    }
    _write({"note": note, "units": {**units, **earlier_units}})
    condition = f"[Unit]\nConditionPathExists=!{file_paths.SHUTDOWN}\n"
    for unit in types_by_unit:
        managed_file.write(ManagedFile(str(_drop_in(unit)), condition))
    systemctl.run("daemon-reload")


def of_types(types: Collection[str]) -> dict[str, Any]:
    """Return the blocked units of these daemon types, or all of them if `types` is empty."""
    units = read().get("units", {})
    return {unit: entry for unit, entry in units.items() if not types or entry["type"] in types}


def stop(types: Collection[str]) -> None:
    systemctl.run("stop", of_types(types), seconds=_STOP_SECONDS)


def start(types: Collection[str]) -> None:
    """Unblock the units and start those that ran. Empty `types` also deletes the shutdown file."""
    units = of_types(types)
    for unit in units:
        managed_file.remove(_drop_in(unit))
    systemctl.run("daemon-reload")
    to_start = [unit for unit, entry in units.items() if entry["ran"]]
    with suppress(HostError):  # a unit that is not loaded has no count of failures
        systemctl.run("reset-failed", to_start)
    # A daemon that was removed meanwhile, as by a mon's failover, must not keep the others stopped.
    for unit in to_start:
        with suppress(HostError):
            systemctl.run("start", [unit], "--no-block")
    if not types:
        file_paths.SHUTDOWN.unlink(missing_ok=True)


def _drop_in(unit: str) -> Path:
    return Path(systemctl.FOLDER, f"{unit}.service.d", "zz-shutdown.conf")


def _write(content: Mapping[str, Any]) -> None:
    managed_file.write(ManagedFile(str(file_paths.SHUTDOWN), json.dumps(content, sort_keys=True)))
