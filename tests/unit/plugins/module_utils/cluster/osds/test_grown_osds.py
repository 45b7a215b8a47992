"""Test which OSDs are found to be larger than their CRUSH weight.

TIB is one TiB in KiB, the unit of `osd df`. The result has weights and sizes in TiB.
"""

import errno
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import grown_osds

TIB = 1024**3


class Mgr:
    """A fake client that returns or raises `answer` for `osd df`."""

    def __init__(self, answer: Any) -> None:
        self.answer = answer

    def command(self, prefix: str, *, target: str) -> Any:
        assert (prefix, target) == ("osd df", "mgr")
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer


def find_grown_osds(answer: Any, mgrs: Any = None) -> Any:
    """Return the grown OSDs for this answer of `osd df`. `mgrs` is the mgr map."""
    mgr_map = {"available": True} if mgrs is None else mgrs
    return grown_osds.query(Mgr(answer), mgr_map)  # type: ignore[arg-type]


def osd_df_entry(osd: Any, kib: Any, weight: Any) -> dict[str, Any]:
    """Return one OSD's entry in `osd df`."""
    return {"id": osd, "kb": kib, "crush_weight": weight}


@pytest.mark.parametrize(
    ("size", "weight", "grown"),
    [
        (2 * TIB, 1.0, True),
        (2 * TIB, 1.95, True),
        (2 * TIB, 1.99, False),
        (2 * TIB, 2.5, False),
        (2 * TIB, 0.0, False),
        (0, 1.0, False),
    ],
)
def test_more_than_one_percent_counts(size: int, weight: float, grown: bool) -> None:  # noqa: FBT001
    expected = [{"id": 3, "weight": weight, "size": 2.0}] if grown else []
    assert find_grown_osds({"nodes": [osd_df_entry(3, size, weight)]}) == expected


def test_an_unreadable_entry_costs_only_its_own_osd() -> None:
    nodes = [
        "odd",
        {},
        osd_df_entry("x", TIB, 0.5),
        osd_df_entry(1, "x", 0.5),
        osd_df_entry(2, TIB, None),
    ]
    assert find_grown_osds({"nodes": [*nodes, osd_df_entry(0, TIB, 0.5)]}) == [
        {"id": 0, "weight": 0.5, "size": 1.0}
    ]


@pytest.mark.parametrize("answer", [CephError(errno.EACCES, "no"), "odd", {}, {"nodes": "odd"}])
def test_an_unreadable_answer_is_unknown(answer: Any) -> None:
    assert find_grown_osds(answer) is None


@pytest.mark.parametrize("mgrs", [{"available": False}, {}, "odd"])
def test_nothing_is_asked_without_a_mgr(mgrs: Any) -> None:
    assert find_grown_osds(RuntimeError("asked"), mgrs) is None
