"""Finds OSDs that the cluster no longer needs.

Such OSDs are down and out, and Ceph says that they are safe to destroy.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError, decode_output

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...ceph.ceph_client import CephClient

_COMMAND = "osd safe-to-destroy"
_NEW_STATE = "new"
"""The state of an OSD that never came up. It has no data yet, and the cluster may still need it."""


def candidates(osd_dump: Mapping[str, Any]) -> list[int]:
    """Return the OSDs that are down and out but were up before."""
    return [
        int(osd["osd"])
        for osd in osd_dump["osds"]
        if not osd["up"] and not osd["in"] and _NEW_STATE not in (osd.get("state") or ())
    ]


def query(client: CephClient, dump: object, mgrs: object) -> list[int] | None:
    """List the ids of the OSDs that the cluster no longer needs.

    Return None if no mgr answers. Ceph is asked only if some OSDs are down and out, which is rare.
    """
    if not isinstance(dump, dict):
        return None
    down_and_out = candidates(dump)
    if not down_and_out:
        return []
    if not isinstance(mgrs, dict) or not mgrs.get("available"):
        return None
    safe = safe_to_destroy(client, down_and_out)
    return None if safe is None else [osd for osd in safe if osd in down_and_out]


def safe_to_destroy(client: CephClient, osds: Sequence[int]) -> list[int] | None:
    """Ask Ceph which of the given OSDs are safe to destroy.

    The command fails if any OSD is not safe, but its output still lists the safe OSDs.
    """
    try:
        answer = client.command(_COMMAND, target="mgr", ids=[str(osd) for osd in osds])
    except CephError as error:
        answer = decode_output(error.output.encode())
    listed = answer.get("safe_to_destroy") if isinstance(answer, dict) else None
    return [osd for osd in listed if isinstance(osd, int)] if isinstance(listed, list) else None
