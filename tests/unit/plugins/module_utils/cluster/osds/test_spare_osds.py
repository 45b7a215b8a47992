"""Test the search for OSDs that the cluster no longer needs."""

import errno
import json
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.osds import spare_osds

MGRS = {"available": True}


def osd_dump_entry(number: int, *, up: int = 0, in_: int = 0, state: tuple[str, ...] = ("exists",)):
    """Return one OSD's entry in `osd dump`."""
    return {"osd": number, "up": up, "in": in_, "state": list(state)}


DUMP = {
    "osds": [
        osd_dump_entry(0, up=1, in_=1, state=("exists", "up")),
        osd_dump_entry(1, in_=1),
        osd_dump_entry(2),
        osd_dump_entry(3, state=("exists", "new")),
        osd_dump_entry(4),
    ]
}


class Mgr:
    """A fake client for `osd safe-to-destroy`. `asked` lists the ids of each question."""

    def __init__(self, answer: Any) -> None:
        self.answer = answer
        self.asked: list[list[str]] = []

    def command(self, prefix: str, *, target: str, ids: list[str]) -> Any:
        assert (prefix, target) == ("osd safe-to-destroy", "mgr")
        self.asked.append(ids)
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer


def safe_to_destroy_answer(*osds: int, **more: Any) -> dict[str, Any]:
    """Return an answer in which these OSDs are safe to destroy."""
    return {"safe_to_destroy": list(osds), "active": [], "missing_stats": [], **more}


def refusal_error(output: object) -> CephError:
    """Return Ceph's refusal, with `output` as its JSON report."""
    return CephError(errno.EBUSY, "OSD(s) 4 have 12 pgs", json.dumps(output))


def test_one_question_covers_all_osds_that_are_down_and_out() -> None:
    mgr = Mgr(safe_to_destroy_answer(2, 4))
    assert spare_osds.query(mgr, DUMP, MGRS) == [2, 4]  # type: ignore[arg-type]
    assert mgr.asked == [["2", "4"]]


def test_an_osd_that_never_came_up_may_be_needed() -> None:
    assert spare_osds.candidates(DUMP) == [2, 4]


def test_a_needed_osd_does_not_hide_the_others() -> None:
    mgr = Mgr(refusal_error(safe_to_destroy_answer(2, active=[4])))
    assert spare_osds.query(mgr, DUMP, MGRS) == [2]  # type: ignore[arg-type]


def test_an_osd_that_was_not_asked_about_does_not_count() -> None:
    assert spare_osds.query(Mgr(safe_to_destroy_answer(0, 2)), DUMP, MGRS) == [2]  # type: ignore[arg-type]


def test_nothing_is_asked_without_candidates() -> None:
    mgr = Mgr(RuntimeError("asked"))
    dump = {"osds": DUMP["osds"][:2]}
    assert spare_osds.query(mgr, dump, None) == []  # type: ignore[arg-type]


@pytest.mark.parametrize(
    "answer",
    [refusal_error("no"), "odd", {}, safe_to_destroy_answer("2"), {"safe_to_destroy": "2"}],
)
def test_an_unreadable_answer_lists_no_osd(answer: Any) -> None:
    assert not spare_osds.query(Mgr(answer), DUMP, MGRS)  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("dump", "mgrs", "answer"),
    [
        (None, MGRS, safe_to_destroy_answer(2)),
        (DUMP, None, safe_to_destroy_answer(2)),
        (DUMP, {"available": False}, safe_to_destroy_answer(2)),
        (DUMP, MGRS, CephError(errno.EAGAIN, "68 pgs have unknown state")),
    ],
)
def test_the_result_is_unknown_without_an_answer(dump: Any, mgrs: Any, answer: Any) -> None:
    assert spare_osds.query(Mgr(answer), dump, mgrs) is None  # type: ignore[arg-type]
