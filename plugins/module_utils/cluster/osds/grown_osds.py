"""Finds OSDs that have grown: their disk or volume is now larger than their CRUSH weight says.

Other OSDs are not listed, because a cluster can have thousands of them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError

if TYPE_CHECKING:
    from ...ceph.ceph_client import CephClient

_COMMAND = "osd df"
_KIB_PER_TIB = 1024**3
_GROWTH_THRESHOLD = 1.01
"""An OSD counts as grown if its size is more than 1 % above its CRUSH weight, as in Rook.

A smaller difference is ignored. It may come from Ceph's rounding, and correcting it would
move almost no data.
"""


def query(client: CephClient, mgrs: object) -> list[dict[str, Any]] | None:
    """List the OSDs that are larger than their CRUSH weight, with weight and size in TiB.

    Return None if no mgr answers.
    """
    if not isinstance(mgrs, dict) or not mgrs.get("available"):
        return None
    try:
        osd_df = client.command(_COMMAND, target="mgr")
    except CephError:
        return None
    nodes = osd_df.get("nodes") if isinstance(osd_df, dict) else None
    return parse_osd_df(nodes) if isinstance(nodes, list) else None


def parse_osd_df(nodes: list[object]) -> list[dict[str, Any]]:
    """Find the OSDs in the output of `ceph osd df` that are larger than their CRUSH weight.

    Skip unreadable entries, OSDs without a size (never up), and OSDs with weight 0 (taken out of
    use).
    """
    osds = (_osd(node) for node in nodes if isinstance(node, dict))
    return [osd for osd in osds if osd and 0 < osd["weight"] * _GROWTH_THRESHOLD < osd["size"]]


def _osd(node: dict[str, Any]) -> dict[str, Any] | None:
    osd = node.get("id")
    kib = node.get("kb")
    weight = node.get("crush_weight")
    if not isinstance(osd, int) or not isinstance(kib, int) or not isinstance(weight, (int, float)):
        return None
    return {"id": osd, "weight": float(weight), "size": kib / _KIB_PER_TIB}
