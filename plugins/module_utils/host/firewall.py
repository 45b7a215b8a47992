"""Finds the Ceph ports that firewalld blocks, and opens them.

firewalld is active by default on RHEL and related distributions.
"""

from __future__ import annotations

import re
from pathlib import Path
from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    daemon_types,
    managed_file,
    program,
)

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

_RUNS = Path("/run/systemd/units/invocation:firewalld.service")
_SERVICES = {"ceph-mon": daemon_types.MON_PORTS, "ceph": daemon_types.OTHER_PORTS}
"""Maps firewalld's services for Ceph to the ports that they open."""

_EVERY = tuple(daemon_types.ports(daemon_types.TYPES))
_SECONDS = 20.0
_HEAD = re.compile(r"(\S+) \(([^)]*)\)")
_PORTS = re.compile(r"(\d+)(?:-(\d+))?/tcp")


def runs() -> bool:
    return _RUNS.is_symlink()


def closed(errors: list[str], ports: Iterable[str] = _EVERY) -> list[str]:
    """List the ports that are closed in at least one active zone of firewalld."""
    if not runs():
        return []
    try:
        zones = _zones()
    except managed_file.HostError as error:
        errors.append(f"firewalld: {error}")
        return []
    return [port for port in ports if any(not _is_open(port, words) for words in zones.values())]


def open_ports(ports: Sequence[str]) -> None:
    """Open `ports` in each active zone that blocks them, both at runtime and permanently."""
    for zone, words in _zones().items():
        lacking = [f"--add-port={port}" for port in ports if not _is_open(port, words)]
        for lasting in ([], ["--permanent"]) if lacking else ():
            program.run(["firewall-cmd", f"--zone={zone}", *lasting, *lacking], _SECONDS)


def _zones() -> dict[str, list[str]]:
    """Map each active zone to the ports and services that it opens."""
    return parse(program.run(["firewall-cmd", "--list-all-zones"], _SECONDS))


def parse(text: str) -> dict[str, list[str]]:
    """Map each active zone of firewalld to the ports and services that it opens.

    For a zone that accepts everything, all ports are listed.
    """
    found: dict[str, list[str]] = {}
    zone = ""
    for line in text.splitlines():
        if line and not line.startswith(" "):
            head = _HEAD.match(line)
            zone = head[1] if head and "active" in re.split(r"[, ]+", head[2]) else ""
        name, _colon, value = line.strip().partition(": ")
        if zone and name in {"ports", "services"}:
            found.setdefault(zone, []).extend(value.split())
        elif zone and (name, value) == ("target", "ACCEPT"):
            found.setdefault(zone, []).append("1-65535/tcp")
    return found


def _is_open(port: str, words: Iterable[str]) -> bool:
    """Return whether a zone opens `port`, which may also be a range of ports.

    `words` are the ports and services that the zone opens. One of them must cover the whole range.
    """
    first, last = _range(port)
    allowed = (one for word in words for one in (word, *_SERVICES.get(word, ())))
    ranges = (_range(one) for one in allowed if _PORTS.fullmatch(one))
    return any(low <= first and last <= high for low, high in ranges)


def _range(port: str) -> tuple[int, int]:
    found = _PORTS.fullmatch(port)
    if not found:
        raise ValueError(port)
    return int(found[1]), int(found[2] or found[1])
