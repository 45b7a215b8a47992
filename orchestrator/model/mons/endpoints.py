"""Reads and writes mon addresses as Ceph's address vectors and `mon_host` have them.

A mon has one port for each protocol, usually 3300 for msgr2 and 6789 for msgr1. The msgr1 port
is optional. Never split an address at the first colon: IPv6 addresses contain colons.
"""

import ipaddress
import re
from collections.abc import Sequence
from dataclasses import dataclass

from orchestrator.shared.ips import bracket_ipv6

MSGR2_PORT = 3300
MSGR1_PORT = 6789

_ADDRESS = re.compile(
    r"(?:(v[12]|any):)?(\[[^\[\]]+\]|(?<![^:,\[\]\s])[^:,\[\]\s]+):(\d+)(?:/\d+)?"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ports:
    """The ports of a mon for msgr2 and msgr1. Port 0 means that the protocol is not used."""

    v2: int = MSGR2_PORT
    v1: int = MSGR1_PORT


BOTH = Ports()
"""The default mon ports for msgr2 and msgr1."""


def address_vector(address: str, ports: Ports) -> str:
    """Return all addresses of a mon as a Ceph address vector.

    An example is `[v2:[fd00::1]:3300,v1:[fd00::1]:6789]`.
    """
    host = bracket_ipv6(address)
    protocols = (("v2", ports.v2), ("v1", ports.v1))
    return "[" + ",".join(f"{kind}:{host}:{port}" for kind, port in protocols if port) + "]"


def parse_address_vector(text: str) -> tuple[tuple[str, str, int], ...]:
    """Parse an address vector or a `mon_host` value into (messenger, IP, port) tuples."""
    parts = _ADDRESS.findall(text)
    return tuple((kind or "any", host.strip("[]"), int(port)) for kind, host, port in parts)


def parse_ip_and_ports(addrs: Sequence[str]) -> tuple[str, Ports]:
    """Parse the addresses of one mon, such as `v2:192.0.2.1:3300/0`, into its IP and ports."""
    parsed = [part for text in addrs for part in parse_address_vector(text)]
    if not parsed:
        return "", BOTH
    ports = {kind: port for kind, _, port in reversed(parsed)}  # the first of a kind wins
    _, ip, _ = parsed[0]
    msgr1_port = ports.get("v1", ports.get("any", 0))
    return ip, Ports(v2=ports.get("v2", 0), v1=msgr1_port)


def is_address(text: str) -> bool:
    """Return whether the text is an IP address and not a name."""
    if ":" not in text and not text[:1].isdigit():  # most names; a failed parsing is slow
        return False
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True
