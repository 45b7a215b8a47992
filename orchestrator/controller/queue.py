"""The queue of clusters that wait for a reconcile pass.

A cluster is in the queue only once, and has only one pass at a time. After a failed pass, the
cluster waits for a retry delay (backoff). There are three ways to request a pass:

- `add`: use it when the spec was edited. The pass starts now, or right after the running pass.
- `add_respecting_backoff`: use it when we may have changed the object ourselves, such as a
  Deployment. The pass waits for the backoff. Otherwise a failing pass could trigger itself without
  a pause.
- `add_after`: use it when somebody else changed the object, such as a Node. The pass does not wait
  for the backoff, because a new node may fix the failure.
"""

import heapq
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from orchestrator.model.names import ClusterKey

NUDGE_SECONDS = 1.0
"""The default delay of a pass that `add_respecting_backoff` requests."""


@dataclass(slots=True)
class WorkQueue:
    """The queue of clusters that wait for a reconcile pass. Thread-safe.

    All times are in seconds and are measured with `clock`.
    """

    clock: Callable[[], float] = time.monotonic
    _due: dict[ClusterKey, float] = field(default_factory=dict)
    _heap: list[tuple[float, ClusterKey]] = field(default_factory=list)
    _running: set[ClusterKey] = field(default_factory=set)
    _rerun_at_once: set[ClusterKey] = field(default_factory=set)
    _rerun_after_delay: set[ClusterKey] = field(default_factory=set)
    _in_backoff: set[ClusterKey] = field(default_factory=set)
    _changed: threading.Condition = field(default_factory=threading.Condition)
    _closed: bool = False

    def add(self, key: ClusterKey) -> None:
        """Request a reconcile pass now, or right after the running pass ends."""
        with self._changed:
            if key in self._running:
                self._rerun_at_once.add(key)
            else:
                self._schedule(key, self.clock())

    def add_respecting_backoff(self, key: ClusterKey, seconds: float = NUDGE_SECONDS) -> None:
        """Request a reconcile pass after the given delay, but do not shorten a failure backoff."""
        with self._changed:
            if key in self._running:
                self._rerun_after_delay.add(key)
            elif key not in self._in_backoff:
                self._schedule(key, self.clock() + seconds)

    def add_after(self, key: ClusterKey, seconds: float) -> None:
        """Request a reconcile pass after the given delay, even during a failure backoff."""
        with self._changed:
            if key in self._running:
                self._rerun_at_once.add(key)
            else:
                self._schedule(key, self.clock() + seconds)

    def get(self, seconds: float | None = None) -> ClusterKey | None:
        """Wait for the next cluster that is due.

        Returns None if the timeout expires or the queue is closed.
        """
        deadline = None if seconds is None else self.clock() + seconds
        with self._changed:
            while not self._closed:
                now = self.clock()
                key = self._pop_due(now)
                if key is not None:
                    return key
                wake_times = [
                    moment for moment in (deadline, self._next_due_time()) if moment is not None
                ]
                if deadline is not None and now >= deadline:
                    return None
                self._changed.wait(min(wake_times) - now if wake_times else None)
            return None

    def done(
        self, key: ClusterKey, requeue_after: float | None = None, *, is_backoff: bool = False
    ) -> None:
        """Mark a cluster's reconcile pass as finished, and schedule the next pass.

        - `requeue_after`: the delay in seconds. A call of `add`, `add_respecting_backoff` or
          `add_after` may shorten it.
        - `is_backoff`: if True, the delay is a failure backoff, which `add_respecting_backoff` does
          not shorten
        """
        with self._changed:
            rerun_at_once = key in self._rerun_at_once
            rerun_after_delay = key in self._rerun_after_delay
            for keys in (self._running, self._rerun_at_once, self._rerun_after_delay):
                keys.discard(key)
            now = self.clock()
            if requeue_after is not None:
                self._schedule(key, now + requeue_after)
            if rerun_at_once:
                self._schedule(key, now)
            elif is_backoff:
                self._in_backoff.add(key)
            elif rerun_after_delay:
                self._schedule(key, now + NUDGE_SECONDS)

    def forget(self, key: ClusterKey) -> None:
        """Remove a deleted cluster from the queue."""
        with self._changed:
            self._due.pop(key, None)
            for keys in (self._rerun_at_once, self._rerun_after_delay, self._in_backoff):
                keys.discard(key)

    def close(self) -> None:
        """Close the queue. Each thread that waits in `get` then gets None."""
        with self._changed:
            self._closed = True
            self._changed.notify_all()

    def depth(self) -> int:
        """Return the number of clusters whose reconcile pass is due but hasn't started."""
        with self._changed:
            now = self.clock()
            return sum(1 for due in self._due.values() if due <= now)

    def _schedule(self, key: ClusterKey, due: float) -> None:
        """Schedule a cluster's next reconcile pass for the time `due`.

        If the cluster already has a scheduled time, the earlier time wins. A replaced time stays
        in the heap, but is ignored because it no longer matches `self._due`.
        """
        if due < self._due.get(key, float("inf")):
            self._due[key] = due
            heapq.heappush(self._heap, (due, key))
            self._changed.notify_all()

    def _pop_due(self, now: float) -> ClusterKey | None:
        while self._heap and self._heap[0][0] <= now:
            due, key = heapq.heappop(self._heap)
            if self._due.get(key) == due:
                del self._due[key]
                self._in_backoff.discard(key)
                self._running.add(key)
                return key
        return None

    def _next_due_time(self) -> float | None:
        while self._heap and self._due.get(self._heap[0][1]) != self._heap[0][0]:
            heapq.heappop(self._heap)
        return self._heap[0][0] if self._heap else None


@dataclass(slots=True)
class Backoff:
    """The pause after a failure, in seconds. It doubles with each failure, up to a maximum."""

    first: float = 2.0
    ceiling: float = 300.0
    _failures: dict[ClusterKey, int] = field(default_factory=dict)

    def next_delay(self, key: ClusterKey) -> float:
        """Count one more failure, and return the seconds to wait before the next attempt."""
        count = self._failures.get(key, 0)
        self._failures[key] = count + 1
        return float(min(self.ceiling, self.first * 2 ** min(count, 32)))

    def reset(self, key: ClusterKey) -> None:
        self._failures.pop(key, None)
