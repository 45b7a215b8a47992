"""Reads a host's addresses and names from the kernel, without `ip` or any other program.

The addresses come from a netlink socket. The constants below are those of rtnetlink(7).
"""

from __future__ import annotations

import contextlib
import ipaddress
import os
import socket
import struct
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from ..common import child

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

_NLMSGHDR = struct.Struct("=IHHII")
_IFADDRMSG = struct.Struct("=BBBBI")
_RTATTR = struct.Struct("=HH")
_RTM_GETADDR = 22
_RTM_NEWADDR = 20
_NLMSG_DONE = 3
_NLMSG_ERROR = 2
_NLM_F_REQUEST = 0x1
_NLM_F_DUMP = 0x300
_IFA_ADDRESS = 1
_IFA_LOCAL = 2
_RT_SCOPE_LINK = 253
_IFA_F_SECONDARY = 0x01
_IFA_F_DADFAILED = 0x08
_IFA_F_DEPRECATED = 0x20
_SECONDS = 2.0

_PROC = Path("/proc")
_MAX_ANCESTORS = 32
_SERVER_FIELD_INDEX = 2


class Address(NamedTuple):
    """An address with the length of its prefix, like 10.1.2.3/24.

    The flag `moves` marks an unstable address, which may soon disappear or move to another host.
    """

    text: str
    moves: bool
    interface: int


def collect() -> list[Address]:
    """List all addresses except loopback and link-local ones."""
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as kernel:
        kernel.settimeout(_SECONDS)
        body = _IFADDRMSG.pack(socket.AF_UNSPEC, 0, 0, 0, 0)
        size = _NLMSGHDR.size + len(body)
        kernel.send(_NLMSGHDR.pack(size, _RTM_GETADDR, _NLM_F_REQUEST | _NLM_F_DUMP, 1, 0) + body)
        return sorted({address for message in _messages(kernel) for address in _address(message)})


def _messages(kernel: socket.socket) -> Iterator[bytes]:
    while True:
        data = kernel.recv(1 << 18)
        while data:
            length, kind, *_rest = _NLMSGHDR.unpack_from(data)
            if kind in (_NLMSG_DONE, _NLMSG_ERROR):
                return
            if kind == _RTM_NEWADDR:
                yield data[_NLMSGHDR.size : length]
            data = data[_align_to_4_bytes(length) :]


def _address(message: bytes) -> Iterator[Address]:
    _family, prefix, flags, scope, interface = _IFADDRMSG.unpack_from(message)
    if scope >= _RT_SCOPE_LINK:
        return
    attributes = dict(_attributes(message[_IFADDRMSG.size :]))
    # On a point-to-point link IFA_ADDRESS is the address of the other end.
    raw = attributes.get(_IFA_LOCAL) or attributes.get(_IFA_ADDRESS)
    if raw:
        # For IPv6, the "secondary" bit marks temporary addresses, which change every day.
        moves = bool(flags & (_IFA_F_SECONDARY | _IFA_F_DADFAILED | _IFA_F_DEPRECATED))
        yield Address(f"{ipaddress.ip_address(raw)}/{prefix}", moves, interface)


def _attributes(data: bytes) -> Iterator[tuple[int, bytes]]:
    while len(data) >= _RTATTR.size:
        length, kind = _RTATTR.unpack_from(data)
        if length < _RTATTR.size:
            return
        yield kind, data[_RTATTR.size : length]
        data = data[_align_to_4_bytes(length) :]


def _align_to_4_bytes(length: int) -> int:
    return (length + 3) & ~3


def interface_names(known: Iterable[Address]) -> dict[str, str]:
    names = dict(socket.if_nameindex())
    return {address.text: names.get(address.interface, "") for address in known}


def connection_address(known: Iterable[Address]) -> str:
    """Return the IP address that Ansible used to connect to this host.

    If Ansible did not connect over a network, return an address of the default route's interface.
    Return "" if no address is found.
    """
    by_ip = {address.text.partition("/")[0]: address for address in known}
    server = next((_ssh_server_address(connection) for connection in _ssh_connections()), "")
    if server in by_ip:
        return server
    default_interfaces = {
        4: _default_interface(_ipv4_default_routes()),
        6: _default_interface(_ipv6_default_routes()),
    }
    for version, interface in default_interfaces.items():
        for ip, address in by_ip.items():
            is_stable_on_interface = address.interface == interface and not address.moves
            if is_stable_on_interface and ipaddress.ip_address(ip).version == version:
                return ip
    return ""


def boot_id() -> str:
    """Return the kernel's boot id, which changes at each boot.

    All containers of a machine have the same id.
    """
    try:
        return (_PROC / "sys" / "kernel" / "random" / "boot_id").read_text().strip()
    except OSError:
        return ""


def _ssh_connections() -> Iterator[str]:
    """Yield the value of SSH_CONNECTION for this process and for its ancestors.

    The ancestors matter because sudo and su remove the variable.
    """
    process = os.getpid()
    for __ in range(_MAX_ANCESTORS):
        with contextlib.suppress(OSError):
            for entry in (_PROC / str(process) / "environ").read_bytes().split(b"\0"):
                name, _equals, value = entry.partition(b"=")
                if name == b"SSH_CONNECTION":
                    yield value.decode(errors="replace")
        process = _parent_pid(process)
        if process <= 1:
            return


def _parent_pid(process: int) -> int:
    """Return the pid of a process's parent, or 0 if there is no parent.

    /proc/PID/stat has the program's name in parentheses, and the parent's pid comes later. The
    name may contain any character, so we read only the text after the last ")".
    """
    try:
        text = (_PROC / str(process) / "stat").read_text(errors="replace")
        return int(text.rpartition(")")[2].split()[1])
    except (OSError, ValueError, IndexError):
        return 0


def _ssh_server_address(connection: str) -> str:
    """Return the server's address from the variable SSH_CONNECTION.

    An address like ::ffff:10.1.2.3 is returned as 10.1.2.3, to match the kernel's address list.
    """
    try:
        address = ipaddress.ip_address(connection.split()[_SERVER_FIELD_INDEX])
    except (ValueError, IndexError):
        return ""
    return str(getattr(address, "ipv4_mapped", None) or address)


def _default_interface(routes: Iterator[tuple[int, str]]) -> int:
    """Return the interface index of the default route, or 0 if there is no default route."""
    with contextlib.suppress(OSError, ValueError):
        return next((socket.if_nametoindex(name) for _metric, name in sorted(routes)), 0)
    return 0


def _ipv4_default_routes() -> Iterator[tuple[int, str]]:
    """Yield the metric and the interface name of each default route of IPv4."""
    for line in (_PROC / "net" / "route").read_text().splitlines()[1:]:
        name, target, _gateway, _flags, _used, _uses, metric, mask, *_rest = line.split()
        if int(target, 16) == int(mask, 16) == 0:
            yield int(metric), name


def _ipv6_default_routes() -> Iterator[tuple[int, str]]:
    for line in (_PROC / "net" / "ipv6_route").read_text().splitlines():
        target, length, *_rest, metric, _used, _uses, _flags, name = line.split()
        if int(target, 16) == int(length, 16) == 0 and name != "lo":
            yield int(metric, 16), name


def hostname_and_fqdn(timeout: float) -> tuple[str, str]:
    """Return the hostname and the FQDN. If the resolver hangs, return the hostname twice."""
    hostname = os.uname().nodename
    try:
        return hostname, str(child.call(socket.getfqdn, timeout))
    except (OSError, UnicodeError, child.ChildGoneError):
        return hostname, hostname
