"""Finds the mons that a mon without a quorum cannot reach, for example because of a firewall.

If the mon can reach all other mons, they may be ignoring it. Then a restart of one of them helps.
If the network is the problem, a restart does not help, and the cluster might lose its quorum.
"""

from __future__ import annotations

import re
import socket
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon.monmap import MonView

_SEARCHING = ("probing", "electing")
_SECONDS = 1.0
_ADDRESS = re.compile(r"^(?:v\d:|any:)?\[?([^\[\]]+?)\]?:(\d+)(?:/\d+)?$")


def unreached(mon_id: str, view: MonView) -> list[str]:
    """Name the other mons that accept no connection from this host.

    The list is empty if the mon `mon_id` is not looking for a quorum.
    """
    if view.state not in _SEARCHING:
        return []
    return [one.name for one in view.members if one.name != mon_id and not _is_reached(one.addrs)]


def _is_reached(addrs: Sequence[str]) -> bool:
    """Say whether a mon accepts a connection at one of its addresses.

    If an address cannot be read, the answer is also yes.
    """
    found = [_ADDRESS.match(address) for address in addrs]
    return not all(found) or any(_connects(one[1], int(one[2])) for one in found if one)


def _connects(host: str, port: int) -> bool:
    try:
        with socket.create_connection((host, port), _SECONDS):
            return True
    except OSError:
        return False
