"""Gathers facts about a host's crash collector and log rotation services."""

from __future__ import annotations

import shutil
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import child, keyring_record, records

if TYPE_CHECKING:
    from collections.abc import Mapping

CRASH_KEYRING = Path("/etc/ceph/ceph.client.crash.keyring")
UNITS = {"crash": "ceph-crash.service", "logrotate": "ceph-orchestrator-logrotate.timer"}
_KIND = "service"
_PROPERTIES = "Id,LoadState,ActiveState,UnitFileState"
_SECONDS = 10.0


@dataclass
class Service:
    """One service on a host, as the Ansible module ceph_host_info reports it.

    The documentation of ceph_host_info explains the fields.
    """

    name: str
    installed: bool
    active: str
    enabled: bool
    keyring: bool = False
    record: str = ""
    described: dict[str, str] = field(default_factory=dict)
    drifted: list[str] = field(default_factory=list)
    stays: list[str] = field(default_factory=list)


def collect(errors: list[str]) -> list[dict[str, Any]]:
    """Describe our services `crash` and `logrotate` on this host.

    If systemd does not answer, the list is empty and `errors` says why.
    """
    command = ["systemctl", "show", "--property", _PROPERTIES, "--", *UNITS.values()]
    try:
        code, out, said = child.run_with_timeout(command, _SECONDS)
    except (OSError, child.ChildGoneError) as error:
        errors.append(f"systemctl: {error}")
        return []
    if code:
        errors.append(f"systemctl show failed ({code}): {said.strip()[-500:]}")
        return []
    blocks = [
        dict(line.partition("=")[::2] for line in one.splitlines()) for one in out.split("\n\n")
    ]
    units = {block.get("Id", ""): block for block in blocks}
    return [asdict(_service(name, units.get(unit, {}))) for name, unit in UNITS.items()]


def _has_program(program: str) -> bool:
    return bool(shutil.which(program, path="/usr/sbin:/usr/bin:/sbin:/bin"))


def _service(name: str, unit: Mapping[str, str]) -> Service:
    record = records.read(_KIND, name)
    keyring = name == "crash" and CRASH_KEYRING.is_file()
    others = keyring and keyring_record.content_after_removal(name, str(CRASH_KEYRING)) is not None
    return Service(
        name=name,
        installed=unit.get("LoadState") == "loaded" or _has_program(name),
        active=unit.get("ActiveState", ""),
        enabled=unit.get("UnitFileState", "").startswith("enabled"),
        keyring=keyring,
        record=record.text,
        described=record.described,
        drifted=record.drifted(),
        stays=[
            *([UNITS[name]] if record.was_on else []),
            *([str(CRASH_KEYRING)] if others else []),
        ],
    )
