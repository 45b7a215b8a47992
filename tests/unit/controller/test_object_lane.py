"""Test when the objects of a cluster, such as pools, are reconciled next.

`make_pass` gets the bucket claims to reconcile (None for all). It returns the seconds until the
next pass, or None after a failure. `run_once` returns the pause that follows a pass.
"""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.resources.resource_thread import LONGEST_PAUSE, ResourceThread
from orchestrator.controller.tokens import CanceledError
from orchestrator.stores import StoreError
from tests.waiting import eventually


def make_lane(make_pass):
    """Return the thread that reconciles a cluster's objects with `make_pass`. It is not started."""
    managed = SimpleNamespace(key="ns/c1", stopped=threading.Event())
    return ResourceThread(managed=managed, run_pass=make_pass)


@pytest.mark.parametrize(
    "error", [StoreError("x"), OSError("x"), CanceledError("x"), KeyError("x")]
)
def test_the_pause_grows_with_each_failure_until_an_object_changes(error):
    def fail(_managed, _claims):
        raise error

    thread = make_lane(fail)
    assert [thread.run_once() for _ in range(3)] == [2.0, 4.0, 8.0]
    assert [thread.run_once() for _ in range(9)][-1] == LONGEST_PAUSE
    thread.wake()
    assert thread.run_once() == 2.0


def test_a_success_ends_the_row_of_failures():
    answers = [None, 600.0, None]
    thread = make_lane(lambda _managed, _claims: answers.pop(0))
    assert [thread.run_once() for _ in range(3)] == [2.0, 600.0, 2.0]


def test_a_changed_object_starts_a_pass_and_the_end_of_the_cluster_ends_the_thread():
    passes = []
    thread = make_lane(lambda _managed, _claims: passes.append(1) or 600.0)
    thread.start()
    eventually(lambda: len(passes) == 1)
    thread.wake()
    eventually(lambda: len(passes) == 2)
    thread.managed.stopped.set()
    assert thread.join(5)


def test_a_wake_names_its_claims_and_the_clock_still_starts_a_pass_over_all():
    passes, may_finish = [], threading.Event()

    def make_pass(_managed, claims):
        passes.append(claims)
        may_finish.wait()
        return 0.01 if claims == {"c"} else 600.0

    thread = make_lane(make_pass)
    thread.start()
    eventually(lambda: passes == [None])
    thread.wake(frozenset({"a"}))
    thread.wake(frozenset({"b"}))
    may_finish.set()
    eventually(lambda: passes == [None, {"a", "b"}])
    thread.wake(frozenset({"c"}))
    eventually(lambda: passes == [None, {"a", "b"}, {"c"}, None])
    thread.managed.stopped.set()
    assert thread.join(5)


def test_a_wake_for_all_claims_is_not_narrowed_by_a_later_one():
    passes, may_finish = [], threading.Event()
    thread = make_lane(
        lambda _managed, claims: passes.append(claims) or (may_finish.wait() and 600.0)
    )
    thread.start()
    eventually(lambda: passes == [None])
    thread.wake()
    thread.wake(frozenset({"a"}))
    may_finish.set()
    eventually(lambda: passes == [None, None])
    thread.managed.stopped.set()
    assert thread.join(5)
