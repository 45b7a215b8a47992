"""Asks a running daemon for its Ceph version.

After a package upgrade, a daemon runs the old version until it restarts.
"""

from __future__ import annotations

import contextlib
import re

from ..ceph import admin_socket
from ..ceph.ceph_client import CephError
from ..common import layout
from ..shared import daemon_types


def ask_daemon(kind: str, daemon_id: str) -> str:
    """Return the daemon's Ceph version, such as `20.2.4`, or "" if it does not answer.

    An RGW can have several admin socket files: the file name contains the process id, and
    files of dead processes may remain. So we try each file until the daemon answers.
    """
    entity = daemon_types.by_name(kind).entity(daemon_id)
    socket_name = re.compile(rf"ceph-{re.escape(entity)}(\.\d+\.\d+)?\.asok")
    for path in layout.find_daemon(kind, daemon_id).socket_folder.glob("*.asok"):
        if socket_name.fullmatch(path.name):
            with contextlib.suppress(CephError, KeyError, TypeError):
                return str(admin_socket.send_command(str(path), {"prefix": "version"})["version"])
    return ""
