"""The work queue holds each cluster once, loses none, and waits after a failure.

`add` requests a pass at once. `add_respecting_backoff` and `add_after` request one after a delay,
but only `add_after` shortens the pause after a failure. `get(0)` returns a due key without waiting,
and that key is at work until `done`. There `requeue_after` is the seconds until the next pass, and
`is_backoff` marks them as the pause after a failure.
"""

import threading
from collections import Counter

import pytest
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule

from orchestrator.controller.queue import NUDGE_SECONDS, Backoff, WorkQueue
from orchestrator.model.names import ClusterKey

A, B, C = (ClusterKey("ns", name) for name in "abc")


class Clock:
    def __init__(self):
        self.now = 100.0

    def __call__(self):
        return self.now


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def queue(clock):
    return WorkQueue(clock=clock)


def test_a_key_that_was_added_twice_comes_once(queue):
    queue.add(A)
    queue.add(A)

    assert queue.get(0) == A
    assert queue.get(0) is None


def test_keys_come_in_the_order_in_which_they_are_due(queue, clock):
    queue.add_respecting_backoff(B, 2)
    queue.add(A)
    assert queue.get(0) == A
    assert queue.get(0) is None

    clock.now += 2
    assert queue.get(0) == B


def test_a_key_at_work_does_not_come_again_before_it_is_done(queue):
    queue.add(A)
    queue.get(0)
    queue.add(A)
    assert queue.get(0) is None

    queue.done(A, requeue_after=300)

    assert queue.get(0) == A


def test_add_during_a_pass_skips_the_pause_after_it(queue):
    queue.add(A)
    queue.get(0)
    queue.add(A)
    queue.done(A, requeue_after=300)

    assert queue.get(0) == A
    queue.done(A)
    assert queue.get(0) is None


def test_a_nudge_during_work_does_not_shorten_the_pause_after_a_failure(queue, clock):
    queue.add(A)
    queue.get(0)
    queue.add_respecting_backoff(A)
    queue.done(A, requeue_after=60, is_backoff=True)

    clock.now += 59
    assert queue.get(0) is None
    clock.now += 1
    assert queue.get(0) == A


def test_a_nudge_during_work_makes_one_more_pass_when_none_was_asked_for(queue, clock):
    queue.add(A)
    queue.get(0)
    queue.add_respecting_backoff(A)
    queue.add_respecting_backoff(A)
    queue.done(A)

    assert queue.get(0) is None
    clock.now += NUDGE_SECONDS
    assert queue.get(0) == A
    queue.done(A)
    clock.now += 1000
    assert queue.get(0) is None


def test_wake_ends_the_pause_after_a_failure(queue, clock):
    queue.add(A)
    queue.get(0)
    queue.done(A, requeue_after=300, is_backoff=True)
    queue.add_after(A, 2)

    assert queue.get(0) is None
    clock.now += 2
    assert queue.get(0) == A


def test_wake_during_a_pass_skips_the_pause_after_its_failure(queue):
    queue.add(A)
    queue.get(0)
    queue.add_after(A, 2)
    assert queue.get(0) is None
    queue.done(A, requeue_after=300, is_backoff=True)

    assert queue.get(0) == A


def test_add_ends_a_pause(queue, clock):
    queue.add(A)
    queue.get(0)
    queue.done(A, requeue_after=300)
    queue.add(A)

    assert queue.get(0) == A
    queue.done(A)
    clock.now += 300
    assert queue.get(0) is None


def test_a_nudge_does_not_end_the_pause_after_a_failure(queue, clock):
    queue.add(A)
    queue.get(0)
    queue.done(A, requeue_after=300, is_backoff=True)
    queue.add_respecting_backoff(A)

    clock.now += 299
    assert queue.get(0) is None
    clock.now += 1
    assert queue.get(0) == A
    queue.done(A)
    queue.add_respecting_backoff(A)
    clock.now += NUDGE_SECONDS
    assert queue.get(0) == A


@pytest.mark.parametrize("during", [True, False])
def test_a_nudge_comes_before_the_next_regular_pass(queue, clock, during):
    queue.add(A)
    queue.get(0)
    if during:
        queue.add_respecting_backoff(A)
    queue.done(A, requeue_after=600)
    if not during:
        queue.add_respecting_backoff(A)

    clock.now += NUDGE_SECONDS
    assert queue.get(0) == A
    queue.done(A)
    clock.now += 600
    assert queue.get(0) is None


def test_a_key_that_is_forgotten_does_not_come(queue):
    queue.add(A)
    queue.add(B)
    queue.forget(A)

    assert queue.get(0) == B
    assert queue.get(0) is None


def test_only_due_clusters_count_for_the_depth(queue, clock):
    queue.add(A)
    queue.add(B)
    queue.add_respecting_backoff(C, 10)
    assert queue.depth() == 2

    queue.get(0)
    assert queue.depth() == 1
    clock.now += 10
    assert queue.depth() == 2


def test_closing_ends_all_waits():
    queue = WorkQueue()
    taken = []
    waiting = threading.Thread(target=lambda: taken.append(queue.get()))
    waiting.start()

    queue.close()
    waiting.join(10)

    assert taken == [None]


def test_get_waits_for_a_key_that_is_added_later():
    queue = WorkQueue()
    taken = []
    waiting = threading.Thread(target=lambda: taken.append(queue.get()))
    waiting.start()

    queue.add(A)
    waiting.join(10)

    assert taken == [A]


def test_each_key_comes_to_one_of_many_takers():
    queue = WorkQueue()
    keys = [ClusterKey("ns", str(number)) for number in range(200)]
    at_work: Counter[ClusterKey] = Counter()
    taken: list[ClusterKey] = []

    def take():
        while (key := queue.get()) is not None:
            at_work[key] += 1
            assert at_work[key] == 1
            taken.append(key)
            at_work[key] -= 1
            queue.done(key)
            if len(taken) >= len(keys):
                queue.close()

    takers = [threading.Thread(target=take) for _ in range(8)]
    for taker in takers:
        taker.start()
    for key in keys:
        queue.add(key)
    for taker in takers:
        taker.join(30)

    assert sorted(taken) == sorted(keys)


class Life(RuleBasedStateMachine):
    """A simple model that the real queue is compared with.

    It tracks which keys must still be returned and which keys are being processed.
    """

    def __init__(self):
        super().__init__()
        self.clock = Clock()
        self.queue = WorkQueue(clock=self.clock)
        self.at_work: set[ClusterKey] = set()
        self.asked: set[ClusterKey] = set()

    @rule(key=st.sampled_from([A, B, C]))
    def add(self, key):
        self.queue.add(key)
        self.asked.add(key)

    @rule(key=st.sampled_from([A, B, C]), seconds=st.floats(0, 50))
    def nudge(self, key, seconds):
        self.queue.add_respecting_backoff(key, seconds)

    @rule(seconds=st.floats(0, 100))
    def wait(self, seconds):
        self.clock.now += seconds

    @rule()
    def get(self):
        key = self.queue.get(0)
        if key is not None:
            assert key not in self.at_work
            self.at_work.add(key)
            self.asked.discard(key)

    @precondition(lambda self: self.at_work)
    @rule(data=st.data(), again=st.none() | st.floats(0, 500), hold=st.booleans())
    def done(self, data, again, hold):
        key = data.draw(st.sampled_from(sorted(self.at_work)))
        self.at_work.discard(key)
        self.queue.done(key, again, is_backoff=hold and again is not None)

    @invariant()
    def what_was_asked_for_is_due_or_follows_the_pass_at_work(self):
        due = {key for key, when in self.queue._due.items() if when <= self.clock.now}
        assert self.asked <= due | self.at_work

    def teardown(self):
        for key in sorted(self.at_work):
            self.queue.done(key)
        self.clock.now += 1000
        left = set()
        while (key := self.queue.get(0)) is not None:
            assert key not in left
            left.add(key)
        assert self.asked <= left


TestLife = Life.TestCase


def test_pauses_double_up_to_a_ceiling_and_start_again_after_a_success():
    backoff = Backoff(first=2.0, ceiling=20.0)

    assert [backoff.next_delay(A) for _ in range(6)] == [2.0, 4.0, 8.0, 16.0, 20.0, 20.0]
    assert backoff.next_delay(B) == 2.0

    backoff.reset(A)
    assert backoff.next_delay(A) == 2.0


@given(st.integers(1, 3000))
def test_no_number_of_failures_breaks_the_ceiling(count):
    backoff = Backoff()
    pauses = [backoff.next_delay(A) for _ in range(count)]

    assert pauses == sorted(pauses)
    assert pauses[-1] <= 300.0
