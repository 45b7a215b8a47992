"""Decides when Ansible forks its next worker. The launcher installs this in Ansible's process.

If all forks are busy, Ansible asks each worker in a tight loop whether it has ended. That keeps a
processor busy. Here it sleeps until one ends. During a look, a worker that waits for a slow host
also stops counting as a fork. So the other hosts get their turn, even if a whole rack is off.
"""

import math
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from multiprocessing.connection import wait
from typing import Protocol

SLOW_AFTER = "CEPH_ORCHESTRATOR_SLOW_AFTER"
"""The environment variable with the seconds after which a worker no longer counts as a fork."""

MOST_WORKERS = 60
"""A worker and its ssh need about 20 MB of memory of their own."""

_CHECK_SECONDS = 0.2


class Worker(Protocol):
    @property
    def sentinel(self) -> int: ...

    def is_alive(self) -> bool: ...


def _sleep_until_one_ends(workers: list[Worker]) -> None:
    wait([one.sentinel for one in workers], _CHECK_SECONDS)


@dataclass(slots=True, kw_only=True)
class Places:
    """Limits how many workers run at the same time."""

    forks: int
    slow_after: float = math.inf
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[list[Worker]], None] = _sleep_until_one_ends
    _started: dict[Worker, float] = field(default_factory=dict)

    def wait_for_one(self, places: list[Worker | None]) -> None:
        """Wait until a further worker may start. `places` is Ansible's list, and it may grow."""
        while not self._has_room(running := [one for one in places if one and one.is_alive()]):
            self.sleep(running)
        if len(running) == len(places):
            places.append(None)

    def _has_room(self, running: list[Worker]) -> bool:
        now = self.clock()
        self._started = {one: self._started.get(one, now) for one in running}
        counted = sum(now - began < self.slow_after for began in self._started.values())
        return counted < self.forks and len(running) < max(self.forks, MOST_WORKERS)
