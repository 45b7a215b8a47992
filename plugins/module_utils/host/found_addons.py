"""Gathers facts about add-ons (services beside Ceph, such as haproxy), and probes them."""

from __future__ import annotations

import http.client
import json
from contextlib import closing, suppress
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ..common import records
from ..shared import probes
from ..systemd import unit_states
from . import loaded_rules

KIND = "addon"
_SECONDS = 3.0


def unit(name: str) -> str:
    return f"ceph-orchestrator-{name}.service"


def names() -> list[str]:
    return sorted(path.stem.partition(".")[2] for path in records.FOLDER.glob(f"{KIND}.*.json"))


def read_state_file(name: str) -> dict[str, Any]:
    """Return the content of the add-on's state file, or {} if it cannot be read."""
    with suppress(OSError, ValueError, TypeError):
        return {**json.loads(records.state_file_path(KIND, name).read_bytes())}
    return {}


def collect(errors: list[str]) -> list[dict[str, Any]]:
    addons = names()
    try:
        states = unit_states.properties(map(unit, addons)) if addons else []
    except unit_states.UnitsError as error:
        errors.append(str(error))
        states = []
    by_unit = {state.get("Id"): state for state in states}
    return [_describe(name, unit_states.as_unit(by_unit.get(unit(name), {}))) for name in addons]


def _describe(name: str, state: unit_states.Unit) -> dict[str, Any]:
    """Return the facts about one add-on.

    `record` is the hash of the settings that we applied, and `described` has these settings.
    `drifted` lists the files that have changed or disappeared since, and those of others that the
    program has not loaded.
    """
    record = records.read(KIND, name)
    state_file = read_state_file(name)
    not_serving = _why_not_serving(state, state_file.get("probe", ""))
    unloaded = unloaded_files(name) if state.active == "active" and not not_serving else []
    return {
        "name": name,
        "active": state.active,
        "enabled": state.enabled,
        "uptime": state.running_seconds(),
        "memory_bytes": state.resident_bytes(),
        "record": record.config_hash,
        "described": record.applied_settings,
        "drifted": [*record.describe_drift(), *missing_programs(name), *unloaded],
        "peers": state_file.get("peers", {}),
        "ports": state_file.get("ports", []),
        "not_serving": not_serving,
    }


def _why_not_serving(state: unit_states.Unit, url: str) -> str:
    if state.active != "active":
        return ""
    return unit_states.FROZEN if state.is_frozen() else probe_url(url)


def unloaded_files(name: str) -> list[str]:
    """Describe the files that others write, and that the running program has not loaded.

    Only Prometheus is set up to read such files.
    """
    if name != "prometheus":
        return []
    state_file = read_state_file(name)
    metrics = loaded_rules.read_metrics(state_file.get("probe", ""))
    return loaded_rules.unloaded(metrics, state_file.get("files", ()))


def missing_programs(name: str) -> list[str]:
    """List the add-on's programs that were uninstalled. The add-on fails at its next restart."""
    with suppress(OSError):
        lines = (unit_states.ETC / unit(name)).read_text("utf-8", "replace").splitlines()
        paths = (
            line.split()[0].partition("=")[2] for line in lines if line.startswith("ExecStart=")
        )
        return [f"{path} is missing" for path in paths if not Path(path).exists()]
    return []


def probe_url(url: str) -> str:
    """Probe the server at `url`. Return the problem, or "" if the server works."""
    if not url:
        return ""
    parts = urlsplit(url)
    if parts.scheme == "nfs":
        problem = probes.nfs_problem(parts.hostname or "", parts.port or 0)
        return f"at {parts.hostname}, {problem}" if problem else ""
    try:
        with closing(http.client.HTTPConnection(parts.netloc, timeout=_SECONDS)) as connection:
            connection.request("GET", parts.path)
            status = connection.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return f"{url} gives no answer ({type(error).__name__})"
    return f"{url} answers with {status}" if status >= HTTPStatus.INTERNAL_SERVER_ERROR else ""
