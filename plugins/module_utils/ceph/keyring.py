"""Makes and reads Ceph's keyrings and keys.

A key is never an argument of a process, because all users of a host can see arguments.
"""

from __future__ import annotations

import uuid
from typing import TYPE_CHECKING

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import ceph_conf

if TYPE_CHECKING:
    from collections.abc import Mapping

_SECONDS = 20.0


def new_key() -> str:
    """Make a key with Ceph's own tool, which knows the type of key that its release needs."""
    return program.run(["ceph-authtool", "--gen-print-key"], _SECONDS).strip()


def offer(mon_key: str, admin_key: str) -> dict[str, str]:
    """Propose a new fsid and new keys for a cluster: one for the mons and one for the admin.

    If a key is given, it exists already. Then no new key is made, and its field in the result is
    "".
    """
    return {
        "fsid": str(uuid.uuid4()),
        "mon_key": "" if mon_key else new_key(),
        "admin_key": "" if admin_key else new_key(),
    }


def key_of(text: str, entity: str) -> str:
    """Find the key of `entity` in the text of a keyring. Give "" if the key is not there."""
    return ceph_conf.parse(text).get(entity, {}).get("key", "")


def render(entity: str, key: str, caps: Mapping[str, str] | None = None) -> str:
    lines = [f"[{entity}]", f"\tkey = {key}"]
    lines += [f'\tcaps {service} = "{cap}"' for service, cap in sorted((caps or {}).items())]
    return "\n".join(lines) + "\n"
