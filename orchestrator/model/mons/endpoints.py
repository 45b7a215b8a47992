"""Converts mon addresses between Rook's endpoints, Ceph's address vectors and `mon_host`.

A mon has one port for each protocol, usually 3300 for msgr2 and 6789 for msgr1. The msgr1 port
is optional. Never split an address at the first colon: IPv6 addresses contain colons.
"""

import ipaddress
import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

MSGR2_PORT = 3300
MSGR1_PORT = 6789

_PARTS = re.compile(r"(?:(v[12]|any):)?(\[[^\[\]]+\]|(?<![^:,\[\]\s])[^:,\[\]\s]+):(\d+)(?:/\d+)?")
_ENDPOINT = re.compile(r"(\[[^\[\]]+\]|[^:\[\]]+):(\d+)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Ports:
    """The ports of a mon for msgr2 and msgr1. Port 0 means that the protocol is not used."""

    v2: int = MSGR2_PORT
    v1: int = MSGR1_PORT


BOTH = Ports()
"""The default mon ports for msgr2 and msgr1."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoint:
    """A mon's name and address in Rook's format, such as `a=[2001:db8::10]:6789`.

    Port 3300 means that the mon uses only msgr2.
    """

    name: str
    address: str
    port: int

    @property
    def ports(self) -> Ports:
        """The mon's ports for the protocols msgr2 (v2) and msgr1 (v1).

        If `port` is 3300, the mon only uses v2. Otherwise `port` belongs to v1, and the mon also
        uses v2 on port 3300.
        """
        return Ports(v1=0) if self.port == MSGR2_PORT else Ports(v1=self.port)

    @property
    def addrs(self) -> str:
        return address_vector(self.address, self.ports)


def address_vector(address: str, ports: Ports) -> str:
    """Return all addresses of a mon as a Ceph address vector.

    An example is `[v2:[fd00::1]:3300,v1:[fd00::1]:6789]`.
    """
    host = bracket_ipv6(address)
    spoken = (("v2", ports.v2), ("v1", ports.v1))
    return "[" + ",".join(f"{kind}:{host}:{port}" for kind, port in spoken if port) + "]"


def bracket_ipv6(address: str) -> str:
    return f"[{address}]" if ":" in address else address


def parse_address_vector(text: str) -> tuple[tuple[str, str, int], ...]:
    """Parse an address vector or a `mon_host` value into (messenger, IP, port) tuples."""
    found = _PARTS.findall(text)
    return tuple((kind or "any", host.strip("[]"), int(port)) for kind, host, port in found)


def parse_ip_and_ports(addrs: Sequence[str]) -> tuple[str, Ports]:
    """Parse the addresses of one mon, such as `v2:192.0.2.1:3300/0`, into its IP and ports."""
    found = [part for text in addrs for part in parse_address_vector(text)]
    if not found:
        return "", BOTH
    ports = {kind: port for kind, _, port in reversed(found)}
    legacy = ports.get("v1", ports.get("any", 0))
    return found[0][1], Ports(v2=ports.get("v2", 0), v1=legacy)


def parse(text: str) -> tuple[tuple[Endpoint, ...], tuple[str, ...]]:
    """Parse Rook's list of mon endpoints. Return the mons, and a warning for each invalid entry."""
    mons: list[Endpoint] = []
    warnings: list[str] = []
    for element in text.split(","):
        name, _, where = element.strip().partition("=")
        found = _ENDPOINT.fullmatch(where)
        if name and found and is_address(found[1].strip("[]")):
            mons.append(Endpoint(name=name, address=found[1].strip("[]"), port=int(found[2])))
        else:
            warnings.append(f"{element.strip()!r} is no endpoint of a mon and is ignored")
    return tuple(mons), tuple(warnings)


def mon_host(mons: Iterable[Endpoint], out_of_quorum: Collection[str] = ()) -> str:
    """Return the value for the Ceph option `mon_host`. Mons in `out_of_quorum` are left out."""
    return ",".join(mon.addrs for mon in mons if mon.name not in out_of_quorum)


def bind_address(address: str, *, require_msgr2: bool, dual_stack: bool = False) -> str:
    """Return the value for a mon's option `--public-bind-addr`.

    On a dual-stack network, this is always the plain address, because Ceph refuses a port
    there. On other networks, port 3300 is added if msgr2 is required, as in `[fd00::1]:3300`.
    """
    if dual_stack or not require_msgr2:
        return address
    return f"{bracket_ipv6(address)}:{MSGR2_PORT}"


def with_msgr2(endpoint: str) -> str:
    """Replace the msgr1 port 6789 in `endpoint` with the msgr2 port 3300."""
    return re.sub(rf":{MSGR1_PORT}$", f":{MSGR2_PORT}", endpoint)


def is_address(text: str) -> bool:
    """Return whether the text is an IP address and not a name."""
    if ":" not in text and not text[:1].isdigit():  # most names; a failed parsing is slow
        return False
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True
