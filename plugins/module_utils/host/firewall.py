"""Finds the Ceph ports that firewalld or ufw blocks, and opens them.

firewalld is active by default on RHEL and related distributions. The rules of ufw are treated like
an additional firewalld zone.
"""

from __future__ import annotations

import re
from ipaddress import ip_address
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import managed_file, program
from ..shared import daemon_types
from . import ufw

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Sequence

_FIREWALLD_RUNNING_MARKER = Path("/run/systemd/units/invocation:firewalld.service")
_SERVICES = {
    "ceph-mon": daemon_types.MON_PORTS,
    "ceph": daemon_types.OTHER_PORTS,
    "http": ("80/tcp",),
    "https": ("443/tcp",),
}
"""Maps a firewalld service, such as `ceph-mon` or `https`, to its ports."""

_MAX_PORT = 65535
_SECONDS = 20.0
_ZONE_HEADING = re.compile(r"(\S+) \(([^)]*)\)")
_PORTS = re.compile(r"(\d+)(?:-(\d+))?/tcp")


def is_running() -> bool:
    return _FIREWALLD_RUNNING_MARKER.is_symlink()


def running_firewalls() -> list[str]:
    """Return the names of the host's firewalls."""
    is_on = {"firewalld": is_running(), "ufw": ufw.is_enabled()}
    return [name for name in is_on if is_on[name]]


def closed_ports(errors: list[str], ports: Iterable[str]) -> list[str]:
    """Return each port in `ports` that is closed in at least one active zone."""
    zones = _read_active_zones(errors)
    return [port for port in ports if not _is_open_in_all(port, zones)]


def _is_open_in_all(port: str, zones: Iterable[list[str]]) -> bool:
    return all(_is_open(port, allowed_items) for allowed_items in zones)


def closed_ranges(errors: list[str]) -> list[str]:
    """List all TCP ports that are closed in at least one active zone, as ranges."""
    zones = _read_active_zones(errors)
    closed_in_any_zone = [gap for allowed in zones for gap in _gaps(_allowed_ranges(allowed))]
    # Taking the complement twice merges the ranges that overlap.
    open_in_all_zones = _gaps(closed_in_any_zone)
    return [f"{first}-{last}/tcp" for first, last in _gaps(open_in_all_zones)]


def _read_active_zones(errors: list[str]) -> list[list[str]]:
    """List the ports and services of each active zone. Without a firewall there is no zone."""
    zones: list[list[str]] = []
    for name in running_firewalls():
        try:
            if name == "ufw":
                zones.append(ufw.open_port_ranges())
            else:
                zones.extend(_zones().values())
        except managed_file.HostError as error:  # noqa: PERF203 - the call takes far longer
            errors.append(f"{name}: {error}")
    return zones


def open_ports(ports: Sequence[str]) -> None:
    """Open `ports` in each active zone that blocks them, both at runtime and permanently."""
    for zone, allowed_items in _zones().items():
        lacking = [f"--add-port={port}" for port in ports if not _is_open(port, allowed_items)]
        if not lacking:
            continue
        for permanent_option in ([], ["--permanent"]):
            program.run(["firewall-cmd", f"--zone={zone}", *permanent_option, *lacking], _SECONDS)
    if ports and ufw.is_enabled():
        _open_in_ufw(ports)


def _open_in_ufw(ports: Sequence[str]) -> None:
    """Open the ports in ufw. Raise HostError if an earlier `deny` rule still blocks them."""
    before = ufw.open_port_ranges()
    lacking = [port for port in ports if not _is_open(port, before)]
    for port in lacking:
        ufw.allow(port)
    after = ufw.open_port_ranges() if lacking else before
    if denied := [port for port in lacking if not _is_open(port, after)]:
        raise managed_file.HostError(
            f"an earlier rule of ufw denies {', '.join(denied)}; find it with "
            "`ufw status numbered`, and delete it"
        )


def allow_protocol(name: str, peers: Collection[str]) -> None:
    """Allow an IP protocol, such as VRRP, only from the addresses in `peers`."""
    if ufw.is_enabled():
        ufw.allow_protocol(name, peers)
    rules = [
        f'--add-rich-rule=rule family="ipv{ip_address(peer).version}" source address="{peer}" '
        f'protocol value="{name}" accept'
        for peer in peers
    ]
    if not rules:
        return
    for zone in _zones():
        for permanent_option in ([], ["--permanent"]):
            program.run(["firewall-cmd", f"--zone={zone}", *permanent_option, *rules], _SECONDS)


def _zones() -> dict[str, list[str]]:
    """Map each active zone to the ports and services that it opens.

    Interfaces without a zone belong to the default zone, but firewalld before version 2 does not
    list that zone as "active". So we use the default zone if no zone is active.
    """
    if not is_running():
        return {}
    listed = program.run(["firewall-cmd", "--list-all-zones"], _SECONDS)
    if active_zones := parse(listed):
        return active_zones
    default_zone = program.run(["firewall-cmd", "--get-default-zone"], _SECONDS).strip()
    return parse(listed, default_zone)


def parse(text: str, default: str = "") -> dict[str, list[str]]:
    """Map each active zone of firewalld to the ports and services that it opens.

    For a zone that accepts everything, all ports are listed.
    """
    zones: dict[str, list[str]] = {}
    zone = ""
    for line in text.splitlines():
        if line and not line.startswith(" "):
            heading = _ZONE_HEADING.match(line)
            if line.split()[:1] == [default]:
                zone = default
            elif heading and "active" in re.split(r"[, ]+", heading[2]):
                zone = heading[1]
            else:
                zone = ""  # skip the lines of an inactive zone
        name, _colon, value = line.strip().partition(":")
        if zone and name in {"ports", "services"}:
            zones.setdefault(zone, []).extend(value.split())
        elif zone and (name, value.strip()) == ("target", "ACCEPT"):
            zones.setdefault(zone, []).append("1-65535/tcp")
    return zones


def _is_open(port: str, allowed: Iterable[str]) -> bool:
    """Return whether a port or a port range is open in a firewalld zone.

    `allowed` lists the ports and services that the zone allows.
    """
    first, last = _parse_range(port)
    return not any(low <= last and first <= high for low, high in _gaps(_allowed_ranges(allowed)))


def _allowed_ranges(allowed: Iterable[str]) -> list[tuple[int, int]]:
    ports = (port for item in allowed for port in (item, *_SERVICES.get(item, ())))
    return [_parse_range(port) for port in ports if _PORTS.fullmatch(port)]


def _gaps(ranges: Iterable[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Yield the port ranges that the given ranges do not cover."""
    first = 1
    for low, high in sorted(ranges):
        if first < low:
            yield first, low - 1
        first = max(first, high + 1)
    if first <= _MAX_PORT:
        yield first, _MAX_PORT


def _parse_range(port: str) -> tuple[int, int]:
    match = _PORTS.fullmatch(port)
    if not match:
        raise managed_file.HostError(f"{port} is not a port such as 80/tcp or 6800-7568/tcp")
    return int(match[1]), int(match[2] or match[1])
