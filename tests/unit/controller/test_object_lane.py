"""Test when the objects of a cluster, such as pools, are reconciled next."""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.resources.resource_thread import LONGEST_PAUSE, ResourceThread
from orchestrator.controller.tokens import CanceledError
from orchestrator.stores import StoreError
from tests.waiting import eventually


def lane(make_pass):
    managed = SimpleNamespace(key="ns/c1", stopped=threading.Event())
    return ResourceThread(managed=managed, make_pass=make_pass)


@pytest.mark.parametrize(
    "error", [StoreError("x"), OSError("x"), CanceledError("x"), KeyError("x")]
)
def test_the_pause_grows_with_each_failure_until_an_object_changes(error):
    def fail(_managed, _claims):
        raise error

    found = lane(fail)
    assert [found.run_once() for _ in range(3)] == [2.0, 4.0, 8.0]
    assert [found.run_once() for _ in range(9)][-1] == LONGEST_PAUSE
    found.wake()
    assert found.run_once() == 2.0


def test_a_success_ends_the_row_of_failures():
    answers = [None, 600.0, None]
    found = lane(lambda _managed, _claims: answers.pop(0))
    assert [found.run_once() for _ in range(3)] == [2.0, 600.0, 2.0]


def test_a_changed_object_starts_a_pass_and_the_end_of_the_cluster_ends_the_thread():
    passes = []
    found = lane(lambda _managed, _claims: passes.append(1) or 600.0)
    found.start()
    eventually(lambda: len(passes) == 1)
    found.wake()
    eventually(lambda: len(passes) == 2)
    found.managed.stopped.set()
    assert found.ended(5)


def test_a_wake_names_its_claims_and_the_clock_still_starts_a_pass_over_all():
    passes, held = [], threading.Event()

    def make_pass(_managed, claims):
        passes.append(claims)
        held.wait()
        return 0.01 if claims == {"c"} else 600.0

    found = lane(make_pass)
    found.start()
    eventually(lambda: passes == [None])
    found.wake(frozenset({"a"}))
    found.wake(frozenset({"b"}))
    held.set()
    eventually(lambda: passes == [None, {"a", "b"}])
    found.wake(frozenset({"c"}))
    eventually(lambda: passes == [None, {"a", "b"}, {"c"}, None])
    found.managed.stopped.set()
    assert found.ended(5)


def test_a_wake_for_all_claims_is_not_narrowed_by_a_later_one():
    passes, held = [], threading.Event()
    found = lane(lambda _managed, claims: passes.append(claims) or (held.wait() and 600.0))
    found.start()
    eventually(lambda: passes == [None])
    found.wake()
    found.wake(frozenset({"a"}))
    held.set()
    eventually(lambda: passes == [None, None])
    found.managed.stopped.set()
    assert found.ended(5)
