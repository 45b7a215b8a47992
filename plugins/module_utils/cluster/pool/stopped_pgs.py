"""Counts the PGs of each pool that serve no client."""

from __future__ import annotations

import re
from collections import Counter
from typing import TYPE_CHECKING

from ...shared.gate_facts import STOPPED_PG_STATES

if TYPE_CHECKING:
    from ...ceph.ceph_client import CephClient

_PG_ROW = re.compile(r"^ {0,20}(\d+)\.[0-9a-f]+ (.*)", re.MULTILINE)
_OSD_SET = re.compile(r"\[([\w,]{0,2000})\]p")


def query(
    client: CephClient, status: object, mgrs: object, osd_map: object
) -> dict[str, int] | None:
    """Map the id of each pool that has stopped PGs to their number. Return None if unknown.

    The mgr is asked only if `ceph status` shows such PGs. Its table is a tenth of its JSON.
    """
    if not (isinstance(status, dict) and isinstance(mgrs, dict) and mgrs.get("available")):
        return None
    counts = status.get("pgmap", {}).get("pgs_by_state") or ()
    states = {word for count in counts for word in count["state_name"].split("+")}
    if states.isdisjoint(STOPPED_PG_STATES):
        return {}
    table = client.read_bytes("pg ls", target="mgr", states=list(STOPPED_PG_STATES))
    osds = osd_map.get("osds", ()) if isinstance(osd_map, dict) else ()
    up = {str(osd["osd"]) for osd in osds if osd.get("up")}
    rows = _PG_ROW.findall(table.decode())
    return dict(Counter(pool for pool, row in rows if not _is_changing_primary(row, up)))


def _is_changing_primary(row: str, up: set[str]) -> bool:
    """Return whether a PG is stale only until another of its OSDs reports, as in any restart."""
    acting = ",".join(_OSD_SET.findall(row)[-1:]).split(",")
    return "stale+active" in row and not up.isdisjoint(acting)
