"""Reads and adds the rules of ufw, the firewall of Ubuntu."""

from __future__ import annotations

import re
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import managed_file, program

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

_PROGRAM = Path("/usr/sbin/ufw")
_CONF = Path("/etc/ufw/ufw.conf")
_SECONDS = 20.0
_ALL_PORTS = range(1, 65536)
_ACTION = re.compile(r" (ALLOW|LIMIT|DENY|REJECT) IN ")
_PORTS = re.compile(r"(\d{1,5})(?::(\d{1,5}))?")


def is_enabled() -> bool:
    """Return whether ufw is on. This reads its file, because the command `ufw` is slow."""
    text = managed_file.read(str(_CONF)) if _PROGRAM.exists() else ""
    return "enabled=yes" in text.replace('"', "").lower().splitlines()


def open_port_ranges() -> list[str]:
    return parse(program.run(["ufw", "status", "verbose"], _SECONDS))


def parse(status: str) -> list[str]:
    """Return the TCP ports that ufw opens for everybody, as ranges such as `22-22/tcp`.

    The first rule that matches a port wins. Rules limited to a source, address or interface are
    ignored, because they may not cover the other Ceph hosts.
    """
    undecided = set(_ALL_PORTS)
    opened: set[int] = set()
    for ports, accepts in _rules(status):
        if accepts:
            opened |= undecided.intersection(ports)
        undecided.difference_update(ports)
    if "Status: inactive" in status or "allow (incoming)" in status:
        opened |= undecided
    range_starts = sorted(port for port in opened if port - 1 not in opened)
    range_ends = sorted(port for port in opened if port + 1 not in opened)
    return [f"{first}-{last}/tcp" for first, last in zip(range_starts, range_ends)]


def _rules(status: str) -> Iterator[tuple[range, bool]]:
    """Yield the TCP ports of each rule for all sources, and whether the rule accepts them.

    A rule without an address is listed again for IPv6, so the lines with `(v6)` add nothing.
    """
    for line in status.splitlines():
        target, *action_and_source = _ACTION.split(line.partition("#")[0], maxsplit=1)
        if not action_and_source or "(v6)" in target or " on " in target:
            continue
        action, source = action_and_source
        ports, _slash, protocol = target.partition(" (")[0].strip().partition("/")
        is_for_everybody = source.split()[:1] in (["Anywhere"], ["Anywhere/tcp"])
        if is_for_everybody and protocol in {"", "tcp"}:
            yield from ((port_range, action in {"ALLOW", "LIMIT"}) for port_range in _ranges(ports))


def _ranges(ports: str) -> list[range]:
    if ports == "Anywhere":
        return [_ALL_PORTS]
    matches = (_PORTS.fullmatch(item) for item in ports.split(","))
    return [range(int(match[1]), int(match[2] or match[1]) + 1) for match in matches if match]


def allow(port: str) -> None:
    program.run(["ufw", "allow", port.replace("-", ":")], _SECONDS)


def allow_protocol(name: str, peers: Iterable[str]) -> None:
    """Allow an IP protocol from the peers.

    ufw before 0.36.2 does not support VRRP. With such a version, allow all traffic from the peers.
    """
    for peer in peers:
        try:
            program.run(["ufw", "allow", "from", peer, "proto", name], _SECONDS)
        except program.ProgramError as error:  # noqa: PERF203 - the call takes far longer
            if "Unsupported protocol" not in error.output:
                raise
            program.run(["ufw", "allow", "from", peer], _SECONDS)
