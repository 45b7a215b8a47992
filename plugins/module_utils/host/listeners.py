"""Finds programs that occupy the mon ports 3300 and 6789.

Mons that run in a systemd unit `ceph-mon@` are expected on these ports, so they are not listed.
"""

from __future__ import annotations

import contextlib
import ipaddress
import sys
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterator

PROC = Path("/proc")
PORTS = (3300, 6789)
_LISTENS = "0A"
_OWN_UNIT = "/ceph-mon@"
_WORD = 8


@dataclass(frozen=True)
class Listener:
    """A process that listens on a mon port and does not belong to a `ceph-mon@` systemd unit.

    `program` is its name, or "" if the name is unknown.
    """

    address: str
    port: int
    program: str = ""

    def result(self) -> dict[str, Any]:
        return asdict(self)


def collect() -> list[dict[str, Any]]:
    """List the programs that listen on port 3300 or 6789, except `ceph-mon@` systemd units.

    Processes are examined only if one of these ports is in use.
    """
    sockets = {inode: found for name in ("tcp", "tcp6") for inode, found in _sockets(name)}
    owners = _owners(set(sockets)) if sockets else {}
    return [
        Listener(address, port, owners.get(inode, "")).result()
        for inode, (address, port) in sorted(sockets.items(), key=lambda one: one[1])
        if owners.get(inode) != _OWN_UNIT
    ]


def _sockets(name: str) -> Iterator[tuple[str, tuple[str, int]]]:
    with contextlib.suppress(OSError):  # a kernel without IPv6 has no tcp6
        for line in (PROC / "net" / name).read_text("ascii").splitlines()[1:]:
            fields = line.split()
            address, _colon, port = fields[1].partition(":")
            if fields[3] == _LISTENS and int(port, 16) in PORTS:
                yield fields[9], (decode_address(address), int(port, 16))


def decode_address(address: str) -> str:
    """Convert an address from the form in /proc/net/tcp to the usual form, such as 10.1.2.3."""
    words = [address[at : at + _WORD] for at in range(0, len(address), _WORD)]
    raw = b"".join(int(word, 16).to_bytes(4, sys.byteorder) for word in words)
    return str(ipaddress.ip_address(raw))


def _owners(inodes: set[str]) -> dict[str, str]:
    """Map each socket to the name of the program that has it open.

    A process in a `ceph-mon@` systemd unit gets the marker `_OWN_UNIT` instead of a name.
    """
    wanted = {f"socket:[{inode}]": inode for inode in inodes}
    found: dict[str, str] = {}
    for process in PROC.glob("[0-9]*"):
        held = {wanted[link] for link in _links(process / "fd") if link in wanted}
        if held:
            found.update(dict.fromkeys(held, _name(process)))
        if len(found) == len(wanted):
            break
    return found


def _links(folder: Path) -> Iterator[str]:
    with contextlib.suppress(OSError):  # the process has ended
        for entry in folder.iterdir():
            with contextlib.suppress(OSError):
                yield str(entry.readlink())


def _name(process: Path) -> str:
    with contextlib.suppress(OSError):
        if _OWN_UNIT in (process / "cgroup").read_text("utf-8", "replace"):
            return _OWN_UNIT
        return (process / "comm").read_text("utf-8", "replace").strip()
    return ""
