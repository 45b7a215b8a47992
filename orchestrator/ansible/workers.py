"""Decides when Ansible forks its next worker. The launcher installs this in Ansible's process.

If all forks are busy, Ansible asks each worker in a tight loop whether it has ended. That keeps a
processor busy. Here it sleeps until a worker ends. While facts are collected, a worker that waits
for a slow host no longer counts as a fork. So other hosts get their turn, even if a rack is off.
"""

import math
import os
import time
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field
from multiprocessing.connection import wait
from typing import Protocol

SLOW_AFTER = "CEPH_ORCHESTRATOR_SLOW_AFTER"
"""The environment variable with the seconds after which a worker no longer counts as a fork."""

MOST_WORKERS = 60
"""A worker and its ssh need about 20 MB of memory of their own."""

MOST_PATIENCE = 4
"""On an overloaded machine, a host gets at most this many times as long before it is slow."""

POLL_SECONDS = 0.005
"""How often Ansible checks whether a task has ended. Its default of 1 ms keeps a processor busy."""

POLL_SECONDS_FOR_EACH_WORKER = 0.001
"""Each check asks the kernel about all workers, so many workers are checked less often."""

CHECK_SECONDS = 0.2


class Worker(Hashable, Protocol):
    @property
    def sentinel(self) -> int: ...

    @property
    def exitcode(self) -> int | None: ...

    def is_alive(self) -> bool: ...


class WorkerDiedError(Exception):
    """A worker has ended without a result, for example because the kernel has killed it."""


def poll_seconds(workers: int) -> float:
    return max(POLL_SECONDS, workers * POLL_SECONDS_FOR_EACH_WORKER)


def _sleep_until_one_ends(workers: list[Worker]) -> None:
    wait([one.sentinel for one in workers], CHECK_SECONDS)


def _load_per_processor() -> float:
    return os.getloadavg()[0] / (os.cpu_count() or 1)


@dataclass(slots=True, kw_only=True)
class Places:
    """Limits how many workers run at the same time."""

    forks: int
    slow_after: float = math.inf
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[list[Worker]], None] = _sleep_until_one_ends
    load: Callable[[], float] = _load_per_processor
    _started: dict[Hashable, float] = field(default_factory=dict)

    def wait_for_one(self, places: list[Worker | None]) -> None:
        """Wait until a further worker may start. `places` is Ansible's list, and it may grow.

        Raise WorkerDiedError if a worker has died. Ansible would give its place to the next worker,
        and then wait for the missing result for ever.
        """
        while not self.has_room(running := [one for one in places if one and one.is_alive()]):
            self.sleep(running)
        if codes := [one.exitcode for one in places if one and one.exitcode]:
            raise WorkerDiedError(f"a worker of Ansible has died with the exit code {codes[0]}")
        if len(running) == len(places):
            places.append(None)

    def has_room(self, running: Sequence[Hashable]) -> bool:
        """Return whether a further job may start beside the running jobs."""
        now = self.clock()
        self._started = {one: self._started.get(one, now) for one in running}
        # On an overloaded machine all hosts seem slow, and more workers would make that worse.
        slow_after = self.slow_after * min(max(1.0, self.load()), MOST_PATIENCE)
        counted = sum(now - began < slow_after for began in self._started.values())
        return counted < self.forks and len(running) < max(self.forks, MOST_WORKERS)
