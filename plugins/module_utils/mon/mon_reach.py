"""Checks whether a mon that is out of quorum can reach the other mons over the network.

The result helps to decide whether to restart one of the other mons:

- If that mon is reachable but hangs, a restart can help.
- If the network is the problem, for example a firewall, a restart only puts the quorum at risk.
"""

from __future__ import annotations

import re
import socket
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .monmap import MonView

_SEARCHING_STATES = ("probing", "electing")
_SECONDS = 1.0
_ADDRESS = re.compile(r"^(?:v\d:|any:)?\[?([^\[\]]+?)\]?:(\d+)(?:/\d+)?$")


def unreachable_peers(mon_id: str, view: MonView) -> list[str]:
    """List the other mons that do not accept a TCP connection from this host.

    The check runs only while the mon `mon_id` is `probing` or `electing`. In any other state,
    the list is empty.
    """
    if view.state not in _SEARCHING_STATES:
        return []
    return [mon.name for mon in view.members if mon.name != mon_id and not _is_reachable(mon.addrs)]


def _is_reachable(addrs: Sequence[str]) -> bool:
    """Return whether a mon accepts a connection at one of its addresses.

    Also return True if an address cannot be parsed.
    """
    matches = [_ADDRESS.match(address) for address in addrs]
    if not all(matches):
        return True
    return any(_can_connect(match[1], int(match[2])) for match in matches if match)


def _can_connect(host: str, port: int) -> bool:
    try:
        with socket.create_connection((host, port), _SECONDS):
            return True
    except OSError:
        return False
