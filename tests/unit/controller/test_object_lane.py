"""Test when the objects of a cluster, such as pools, are reconciled next."""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.object_lane import LONGEST_PAUSE, ObjectLane
from orchestrator.controller.tokens import CanceledError
from orchestrator.stores import StoreError
from tests.waiting import eventually


def lane(make_pass):
    managed = SimpleNamespace(key="ns/c1", stopped=threading.Event())
    return ObjectLane(managed=managed, make_pass=make_pass)


@pytest.mark.parametrize(
    "error", [StoreError("x"), OSError("x"), CanceledError("x"), KeyError("x")]
)
def test_the_pause_grows_with_each_failure_until_an_object_changes(error):
    def fail(_managed):
        raise error

    found = lane(fail)
    assert [found.once() for _ in range(3)] == [2.0, 4.0, 8.0]
    assert [found.once() for _ in range(9)][-1] == LONGEST_PAUSE
    found.wake()
    assert found.once() == 2.0


def test_a_success_ends_the_row_of_failures():
    answers = [None, 600.0, None]
    found = lane(lambda _managed: answers.pop(0))
    assert [found.once() for _ in range(3)] == [2.0, 600.0, 2.0]


def test_a_changed_object_starts_a_pass_and_the_end_of_the_cluster_ends_the_thread():
    passes = []
    found = lane(lambda _managed: passes.append(1) or 600.0)
    found.start()
    eventually(lambda: len(passes) == 1)
    found.wake()
    eventually(lambda: len(passes) == 2)
    found.managed.stopped.set()
    assert found.ended(5)
