"""Generates cephx keys, and renders and parses keyrings.

Keys are never passed on a command line, because all users of a host can see command lines.
"""

from __future__ import annotations

import base64
import secrets
import struct
import time
import uuid
from typing import TYPE_CHECKING

from ..common import program
from ..conf import ceph_conf
from ..shared import conf_syntax

if TYPE_CHECKING:
    from collections.abc import Mapping

_SECONDS = 20.0

_NEED_RESTART_FOR_NEW_KEY = (
    *("mgr.", "mds.", "client.rgw."),
    *("client.rbd-mirror.", "client.fs-mirror", "client.nfs-ganesha."),
)


def new_key() -> str:
    """Generate a key with `ceph-authtool`, which picks the right key type for its Ceph release."""
    return program.run(["ceph-authtool", "--gen-print-key"], _SECONDS).strip()


def new_aes_key() -> str:
    """Generate a key of the type `aes`, which every version of Ceph can read."""
    secret = secrets.token_bytes(16)
    header = struct.pack("<HIIH", 1, int(time.time()), 0, len(secret))  # type, time, length
    return base64.b64encode(header + secret).decode()


def generate_identity(mon_key: str, admin_key: str, *, only_aes: bool = False) -> dict[str, str]:
    """Generate an fsid, a mon key and an admin key for a new cluster.

    If a key exists already, pass it as `mon_key` or `admin_key`. The result then has "" instead of
    a new key. Set `only_aes` if the mons support only the key type `aes`.
    """
    generate = new_aes_key if only_aes else new_key
    return {
        "fsid": str(uuid.uuid4()),
        "mon_key": "" if mon_key else generate(),
        "admin_key": "" if admin_key else generate(),
    }


def key_of(text: str, entity: str) -> str:
    """Find the key of `entity` in the text of a keyring. Return "" if the key is not there."""
    return ceph_conf.parse(text).get(entity, {}).get("key", "")


def render(entity: str, key: str, caps: Mapping[str, str] | None = None) -> str:
    """Return the section of a keyring for one user."""
    lines = [conf_syntax.heading(entity), "\t" + conf_syntax.option("key", key.strip())]
    for service, cap in sorted((caps or {}).items()):
        in_one_line = " ".join(cap.strip().splitlines())  # in caps, a line break is a blank
        lines.append("\t" + conf_syntax.option(f"caps {service}", in_one_line, quoted=True))
    return "\n".join(lines) + "\n"


def needs_restart_for_key(text: str, entity: str, key: str) -> bool:
    """Return whether a daemon that has read this keyring must restart to log in with `key`."""
    if not key or not entity.startswith(_NEED_RESTART_FOR_NEW_KEY):
        return False
    current_key = key_of(text, entity)
    return bool(current_key) and current_key != key
