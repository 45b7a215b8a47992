"""Two competitors must never hold the same lock at the same time.

Hypothesis tries every order of their steps.
"""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field, replace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import lock_attempts
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.lock_attempts import (
    LockAttempt,
)
from hypothesis import given, settings
from hypothesis import strategies as st

SECONDS = 300.0


def lock_claim(owner="a", *, expires=SECONDS, is_granted=True, seconds=SECONDS):
    """Return a granted or pending claim on the lock, which expires at that time."""
    return LockAttempt(f"root@{owner}", owner, seconds, expires, is_granted)


@dataclass
class MemoryStore:
    """A store that behaves like Ceph's: a reader sees everything that was written before."""

    stored: dict[str, LockAttempt] = field(default_factory=dict)
    wait_for_turn: Callable[[], None] = lambda: None
    log: list[str] = field(default_factory=list)

    def claims(self):
        self.wait_for_turn()
        return dict(self.stored)

    def put(self, claim):
        self.wait_for_turn()
        self.log.append(f"put {claim.id} {'held' if claim.held else 'asking'}")
        self.stored[claim.id] = claim

    def remove(self, claim_id):
        self.wait_for_turn()
        self.log.append(f"remove {claim_id}")
        self.stored.pop(claim_id, None)


def try_take_lock(store, our_claim, now=0.0):
    """Try to take the lock at the time `now`. Return None on success, or else the rival's claim."""
    return lock_attempts.acquire_lock(store, our_claim, lambda: now, lambda _seconds: None)


def test_a_free_lock_is_taken():
    store = MemoryStore()

    assert try_take_lock(store, lock_claim("a")) is None
    assert store.log == ["put a asking", "put a held"]
    assert store.stored["a"].expires == SECONDS


def test_the_holder_of_a_taken_lock_is_named():
    store = MemoryStore({"b": lock_claim("b")})

    assert try_take_lock(store, lock_claim("a"), now=10.0) == lock_claim("b")
    assert store.log == []


def test_our_own_lock_can_be_extended():
    store = MemoryStore({"a": lock_claim("a")})

    assert try_take_lock(store, lock_claim("a"), now=100.0) is None
    assert store.log == ["put a held"]
    assert store.stored["a"].expires == 400.0


def test_an_expired_lock_is_removed_and_taken():
    store = MemoryStore({"b": lock_claim("b")})

    assert try_take_lock(store, lock_claim("a"), now=303.0) is None
    assert set(store.stored) == {"a"}


def test_others_respect_a_lock_a_little_longer_than_its_owner():
    """Others add two seconds, because the clocks of hosts may differ."""
    assert lock_attempts.seconds_left(lock_claim("b"), 301.0) == pytest.approx(1.0)
    assert lock_attempts.seconds_left(lock_claim("b"), 302.0) == 0.0


def test_a_clock_that_was_set_back_does_not_extend_a_lock():
    assert lock_attempts.seconds_left(lock_claim("b", expires=90_000.0), 0.0) == 0.0


def test_the_wait_for_a_rival_that_only_asks_is_short():
    store = MemoryStore({"b": lock_claim("b", is_granted=False, seconds=10.0, expires=10.0)})

    assert try_take_lock(store, lock_claim("a"), now=1.0).id == "b"
    assert try_take_lock(store, lock_claim("a"), now=13.0) is None


def test_a_rival_that_only_asks_does_not_stop_the_owner():
    store = MemoryStore(
        {"a": lock_claim("a"), "b": lock_claim("b", is_granted=False, seconds=10.0, expires=110.0)}
    )

    assert try_take_lock(store, lock_claim("a"), now=100.0) is None


@pytest.mark.parametrize("text", ["", "{", "[]", "null", '{"owner": "x"}', '{"expires": "soon"}'])
def test_a_text_that_is_no_claim_is_ignored(text):
    assert lock_attempts.parse_attempt(text) is None


def test_a_claim_can_be_written_and_read():
    assert lock_attempts.parse_attempt(lock_claim("a").text()) == lock_claim("a")


class Turns:
    """A scheduler that lets the threads do one operation at a time, in the given order."""

    def __init__(self, order):
        self.order = list(order)
        self.ready = {}
        self.changed = threading.Condition()
        self.turn = None

    def wait(self, name):
        """Block the thread `name` until it is given a turn."""
        with self.changed:
            self.ready[name] = True
            self.changed.notify_all()
            self.changed.wait_for(lambda: self.turn == name)
            self.turn = None
            self.ready[name] = False
            self.changed.notify_all()

    def run(self, names, alive):
        """Give out turns, as `order` says, until `alive()` lists no thread."""

        def are_all_waiting():
            return self.turn is None and all(self.ready.get(name) for name in alive())

        while alive():
            with self.changed:
                self.changed.wait_for(are_all_waiting)
                waiting = [name for name in names if name in alive() and self.ready.get(name)]
                if not waiting:
                    continue
                pick = self.order.pop(0) % len(waiting) if self.order else 0
                self.turn = waiting[pick]
                self.ready[self.turn] = False
                self.changed.notify_all()


@settings(max_examples=60)
@given(
    order=st.lists(st.integers(0, 2), max_size=60),
    earlier=st.sampled_from(["none", "ended", "own", "ended own"]),
)
def test_two_rivals_never_hold_the_lock_together(order, earlier):
    """`earlier` is the claim at the start: "ended" has expired, and "own" belongs to a."""
    initial_claims = {
        "none": {},
        "ended": {"old": lock_claim("old", expires=-5.0)},
        "own": {"a": lock_claim("a", expires=50.0)},
        "ended own": {"a": lock_claim("a", expires=-5.0)},
    }[earlier]
    names = ["a", "b", "c"]
    finished = set()
    results = {}
    turns = Turns(order)
    memory = MemoryStore(dict(initial_claims))

    def contend(name):
        store = replace(memory, wait_for_turn=lambda: turns.wait(name))
        results[name] = lock_attempts.acquire_lock(
            store, lock_claim(name), lambda: 0.0, lambda _seconds: None
        )
        with turns.changed:
            finished.add(name)
            turns.changed.notify_all()

    threads = [threading.Thread(target=contend, args=(name,), daemon=True) for name in names]
    for thread in threads:
        thread.start()
    turns.run(names, lambda: [name for name in names if name not in finished])
    holders = [name for name in names if results[name] is None]
    assert len(holders) <= 1
    assert [
        attempt.id for attempt in memory.stored.values() if attempt.held and attempt.id in names
    ] == holders
    if earlier == "own":
        assert holders == ["a"]
