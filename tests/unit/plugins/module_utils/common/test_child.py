"""Test the calls that run in child processes with a time limit.

SECONDS is a generous time limit.
"""

import os
import time
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child

from tests.meeting import SECONDS, wait_for_all_processes


def _act(item: str) -> str:
    """Hang, raise or exit if the item says so. Return any other item in upper case."""
    if item == "hang":
        time.sleep(60)
    if item == "raise":
        raise OSError(5, "Input/output error")
    if item == "die":
        os._exit(9)
    return item.upper()


def test_one_child_does_all_quick_work(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(child, "_SLOW_SECONDS", SECONDS)
    pids = child.call_for_each("abc", lambda _item: str(os.getpid()), SECONDS)
    assert len(set(pids.values())) == 1
    assert str(os.getpid()) not in pids.values()


def test_a_hang_a_crash_and_an_exception_cost_only_one_item() -> None:
    results = child.call_for_each(["a", "hang", "raise", "die", "b"], _act, 5.0)
    assert (results["a"], results["b"]) == ("A", "B")
    assert isinstance(results["hang"], TimeoutError)
    assert isinstance(results["raise"], OSError)
    assert isinstance(results["die"], child.ChildGoneError)


def test_slow_items_do_not_wait_for_each_other(tmp_path: Path) -> None:
    results = child.call_for_each(
        "abcd", lambda item: wait_for_all_processes(tmp_path, item, 4), SECONDS
    )
    assert results == dict.fromkeys("abcd")


def test_each_of_several_hanging_items_times_out() -> None:
    results = child.call_for_each([f"hang{n}" for n in range(8)], lambda _item: time.sleep(60), 0.5)
    assert [type(result) for result in results.values()] == [TimeoutError] * 8


def test_no_child_is_started_without_items() -> None:
    assert child.call_for_each([], _act, 1.0) == {}


def test_call_raises_what_the_function_raised() -> None:
    with pytest.raises(OSError, match="Input/output error"):
        child.call(lambda: _act("raise"), SECONDS)
    with pytest.raises(TimeoutError):
        child.call(lambda: _act("hang"), 0.2)


def test_a_child_does_not_write_to_the_parents_streams(capfd: pytest.CaptureFixture[str]) -> None:
    child.call(lambda: os.write(1, b"noise"), SECONDS)
    assert capfd.readouterr().out == ""


def test_output_decodes_any_bytes_and_ends_a_hanging_command() -> None:
    code, out, errors = child.run_with_timeout(["printf", r"a\377b"], SECONDS)
    assert (code, out, errors) == (0, r"a\xffb", "")
    with pytest.raises(TimeoutError):
        child.run_with_timeout(["sleep", "60"], 0.2)


def test_large_values_pass_the_channel() -> None:
    assert len(child.call(lambda: "x" * 5_000_000, SECONDS)) == 5_000_000
