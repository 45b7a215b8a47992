"""Gathers facts about a host's crash collector and log rotation services."""

from __future__ import annotations

import shutil
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import keyring_record, records
from ..systemd import unit_states

if TYPE_CHECKING:
    from collections.abc import Mapping

CRASH_KEYRING = Path("/etc/ceph/ceph.client.crash.keyring")
UNITS = {"crash": "ceph-crash.service", "logrotate": "ceph-orchestrator-logrotate.timer"}
_KIND = "service"


@dataclass
class Service:
    """One service on a host, as the Ansible module ceph_host_info reports it.

    - `keyring`: whether the crash collector's keyring exists
    - `record` and `described`: the hash of the settings that we applied, and these settings
    - `drifted`: the files that have changed since we wrote them
    - `stays`: the unit and the keyring, if they were here before us. A removal leaves them alone.
    """

    name: str
    installed: bool
    active: str
    enabled: bool
    unit: str = ""
    uptime: float = -1.0
    not_serving: str = ""
    keyring: bool = False
    record: str = ""
    described: dict[str, str] = field(default_factory=dict)
    drifted: list[str] = field(default_factory=list)
    stays: list[str] = field(default_factory=list)


def collect(errors: list[str], crash_unit: str = "") -> list[dict[str, Any]]:
    """Describe our services `crash` and `logrotate` on this host.

    If systemd does not answer, the list is empty and `errors` says why. `crash_unit` is for a
    collector in a container, which needs no package.
    """
    names = {**UNITS, "crash": crash_unit or UNITS["crash"]}
    try:
        units = {unit.get("Id"): unit for unit in unit_states.properties(names.values())}
    except unit_states.UnitsError as error:
        errors.append(str(error))
        return []
    if crash_unit in units:
        units[crash_unit]["LoadState"] = "loaded"  # a container always counts as installed
    return [asdict(_service(name, units.get(unit, {}))) for name, unit in names.items()]


def _has_program(program: str) -> bool:
    return bool(shutil.which(program, path="/usr/sbin:/usr/bin:/sbin:/bin"))


def _service(name: str, unit: Mapping[str, str]) -> Service:
    record = records.read(_KIND, name)
    has_keyring = name == "crash" and CRASH_KEYRING.is_file()
    state = unit_states.as_unit(dict(unit))
    preexisting = []
    if record.was_on_before_setup:
        preexisting.append(UNITS[name])
    if has_keyring and keyring_record.content_after_removal(name, str(CRASH_KEYRING)) is not None:
        preexisting.append(str(CRASH_KEYRING))
    return Service(
        name=name,
        installed=unit.get("LoadState") == "loaded" or _has_program(name),
        active=unit.get("ActiveState", ""),
        enabled=unit.get("UnitFileState", "").startswith("enabled"),
        unit=unit.get("Id", ""),
        uptime=state.running_seconds(),
        not_serving=unit_states.FROZEN if state.is_frozen() else "",
        keyring=has_keyring,
        record=record.config_hash,
        described=record.applied_settings,
        drifted=record.describe_drift(),
        stays=preexisting,
    )
