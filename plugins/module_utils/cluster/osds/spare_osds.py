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
_NEW = "new"
"""The state of an OSD that never came up. It has no data yet, and the cluster may still need it."""


def candidates(osd_dump: Mapping[str, Any]) -> list[int]:
    """Return the OSDs that are down and out but were up before."""
    return [
        int(one["osd"])
        for one in osd_dump["osds"]
        if not one["up"] and not one["in"] and _NEW not in (one.get("state") or ())
    ]


def query(client: CephClient, dump: object, mgrs: object) -> list[int] | None:
    """List the ids of the OSDs that the cluster no longer needs.

    Return None if no mgr answers. Ceph is asked only if some OSDs are down and out, which is rare.
    """
    if not isinstance(dump, dict):
        return None
    wanted = candidates(dump)
    if not wanted:
        return []
    if not isinstance(mgrs, dict) or not mgrs.get("available"):
        return None
    found = safe_to_destroy(client, wanted)
    return None if found is None else [one for one in found if one in wanted]


def safe_to_destroy(client: CephClient, osds: Sequence[int]) -> list[int] | None:
    """Ask Ceph which of the given OSDs are safe to destroy.

    The command fails if any OSD is not safe, but its output still lists the safe OSDs.
    """
    try:
        found = client.command(_COMMAND, target="mgr", ids=[str(one) for one in osds])
    except CephError as error:
        found = decode_output(error.output.encode())
    listed = found.get("safe_to_destroy") if isinstance(found, dict) else None
    return [one for one in listed if isinstance(one, int)] if isinstance(listed, list) else None
