"""Finds the listening TCP ports of this host, and the programs that own them."""

from __future__ import annotations

import contextlib
import ipaddress
import sys
from dataclasses import asdict, dataclass, replace
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import layout
from ..shared.rgw_frontends import plain_address
from ..systemd import unit_states

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

PROC = Path("/proc")
PORTS = (3300, 6789)  # the ports of a mon
_TCP_STATE_LISTEN = "0A"
_HEX_DIGITS_PER_WORD = 8
_MAX_OSD_DESCRIPTORS = 256
"""How many of an OSD's file descriptors we check. It has thousands, but its sockets come early."""
_UNKNOWN_OWNER = ("", "")


@dataclass(frozen=True, order=True)
class HeldPort:
    """A port that a program uses. The module ceph_host_info documents it under `held_ports`."""

    port: int
    address: str = ""
    program: str = ""
    daemon: str = ""
    listens: bool = True

    def result(self) -> dict[str, Any]:
        return asdict(self)


def collect() -> list[dict[str, Any]]:
    """List the programs that listen on port 3300 or 6789, except `ceph-mon@` systemd units.

    Processes are examined only if one of these ports is in use.
    """
    return [
        {"address": listener.address, "port": listener.port, "program": listener.program}
        for listener in _listening(PORTS)
        if not listener.daemon.startswith("mon.")
    ]


def held_ports() -> list[HeldPort]:
    """List all ports on which something listens."""
    all_listeners = _listening(range(1 << 16))
    return sorted(
        {replace(listener, address=plain_address(listener.address)) for listener in all_listeners}
    )


def _listening(ports: Collection[int]) -> Iterator[HeldPort]:
    all_sockets = (*_sockets("tcp"), *_sockets("tcp6"))
    sockets = sorted(
        (address, port, inode) for address, port, inode in all_sockets if port in ports
    )
    owners = _owners({inode for _address, _port, inode in sockets}) if sockets else {}
    for address, port, inode in sockets:
        program, daemon = owners.get(inode, _UNKNOWN_OWNER)
        yield HeldPort(port, address, program, daemon)


def _sockets(name: str) -> Iterator[tuple[str, int, str]]:
    """Yield the address, port and inode of each listening socket in /proc/net/<name>.

    Column 1 has the local address, 3 the state, and 9 the inode. The kernel lists listeners before
    connections, so we stop at the first other row.
    """
    # A kernel without IPv6 has no tcp6.
    with contextlib.suppress(OSError), (PROC / "net" / name).open(encoding="ascii") as table:
        for fields in map(str.split, islice(table, 1, None)):
            if fields[3] != _TCP_STATE_LISTEN:
                return
            address, _colon, port = fields[1].partition(":")
            yield decode_address(address), int(port, 16), fields[9]


def decode_address(address: str) -> str:
    """Convert an address from the form in /proc/net/tcp to the usual form, such as 10.1.2.3."""
    hex_words = [
        address[start : start + _HEX_DIGITS_PER_WORD]
        for start in range(0, len(address), _HEX_DIGITS_PER_WORD)
    ]
    raw = b"".join(int(word, 16).to_bytes(4, sys.byteorder) for word in hex_words)
    return str(ipaddress.ip_address(raw))


def _owners(inodes: set[str]) -> dict[str, tuple[str, str]]:
    """Map each socket to the names of the program and of the Ceph daemon that have it open."""
    inode_by_link = {f"socket:[{inode}]": inode for inode in inodes}
    owners: dict[str, tuple[str, str]] = {}
    # The processes of these containers are not in the cgroup of their unit.
    unit_by_pid = {
        pid: unit for unit, pids in unit_states.docker_pids_by_unit().items() for pid in pids
    }
    for process in PROC.glob("[0-9]*"):
        with contextlib.suppress(OSError):  # the process has ended
            program = (process / "comm").read_text("utf-8", "replace").strip()
            limit = _MAX_OSD_DESCRIPTORS if program == "ceph-osd" else None
            links = islice(_links(process / "fd"), limit)
            if open_inodes := {inode_by_link[link] for link in links if link in inode_by_link}:
                owners.update(
                    dict.fromkeys(open_inodes, (program, _daemon_name(process, unit_by_pid)))
                )
        if len(owners) == len(inode_by_link):
            break
    return owners


def _links(folder: Path) -> Iterator[str]:
    for entry in folder.iterdir():
        with contextlib.suppress(OSError):
            yield str(entry.readlink())


def _daemon_name(process: Path, unit_by_pid: dict[str, str]) -> str:
    """Return the daemon to which a process belongs, such as `osd.3`, or "".

    `unit_by_pid` maps the processes that are outside of their unit's cgroup to that unit.
    """
    cgroup_parts = (process / "cgroup").read_text("utf-8", "replace").replace("/", " ").split()
    unit_names = [unit_by_pid[process.name]] if process.name in unit_by_pid else cgroup_parts
    for unit in unit_names:
        if type_and_id := layout.parse_unit_name(unit):
            return ".".join(type_and_id)
    return ""
