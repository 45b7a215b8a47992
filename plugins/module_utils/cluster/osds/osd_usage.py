"""Reads how full each OSD is, so that the planner can check whether drained data will fit."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...ceph.ceph_client import CephClient

NEARLY_EMPTY = 0.01
_MALFORMED_ANSWER = (AttributeError, KeyError, TypeError)


def query(client: CephClient, df: Any, mgrs: Any) -> dict[str, dict[str, int]] | None:  # noqa: ANN401 - JSON
    """Map the id of each OSD to its size and its used bytes. Return {} if no mgr answers.

    Skip the query and return None while all pools are nearly empty. The mgr of a new cluster
    restarts for each of its modules, and the question would wait for it.
    """
    if not _has_data(df):
        return None
    try:
        return parse(client.command("osd df", target="mgr")["nodes"]) if mgrs["available"] else {}
    except (CephError, *_MALFORMED_ANSWER):
        return {}


def _has_data(df: Any) -> bool:  # noqa: ANN401 - JSON
    try:
        return bool(sum(pool["stats"]["percent_used"] for pool in df["pools"]) >= NEARLY_EMPTY)
    except _MALFORMED_ANSWER:
        return False


def parse(nodes: Sequence[Mapping[str, Any]]) -> dict[str, dict[str, int]]:
    """Convert the nodes of `osd df` to sizes and used bytes, by OSD id.

    Ceph reports 0 bytes for an OSD that is out. We estimate its remaining data as its number of
    placement groups times the mean size of a placement group in its device class.
    """
    used_kib_by_class: Counter[str] = Counter()
    pgs_by_class: Counter[str] = Counter()
    for node in nodes:
        if not node["kb"]:
            continue
        used_kib_by_class[node.get("device_class", "")] += node["kb_used"]
        pgs_by_class[node.get("device_class", "")] += node["pgs"]

    def used_kib(node: Mapping[str, Any]) -> int:
        device_class = node.get("device_class", "")
        if node["kb"]:
            return int(node["kb_used"])
        return int(
            node["pgs"] * used_kib_by_class[device_class] / (pgs_by_class[device_class] or 1)
        )

    return {
        str(node["id"]): {"size": node["kb"] << 10, "used": used_kib(node) << 10} for node in nodes
    }
