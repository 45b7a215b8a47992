"""Decides when Ansible forks its next worker process.

launcher.py installs this code in Ansible's process. It changes two things:

- When the `forks` limit is reached, Ansible sleeps until a worker ends. Normally it would poll
  the workers in a tight loop, which keeps a CPU busy.
- While facts are gathered, a worker that waits for a slow host does not count toward the
  `forks` limit. So the other hosts are not delayed, even if a whole rack is off.
"""

import math
import os
import time
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field
from multiprocessing.connection import wait
from typing import Protocol

SLOW_AFTER = "CEPH_ORCHESTRATOR_SLOW_AFTER"
"""The environment variable that says after how many seconds a worker counts as slow.

A slow worker does not count toward Ansible's `forks` limit, so another worker can start.
"""

MOST_WORKERS = 60
"""The maximum number of Ansible workers, unless the `forks` setting is higher.

This limits memory use. Each worker needs about 20 MB, including its ssh process.
"""

MOST_LOAD_FACTOR = 4
"""The upper limit for the factor by which we multiply the time `slow_after`.

A host counts as slow after `slow_after` seconds. But if the machine that runs Ansible is
overloaded, all hosts seem slow. So we multiply this time by the machine's CPU load.
"""

POLL_SECONDS = 0.005
"""How often Ansible checks whether a task has ended. Its default of 1 ms keeps a processor busy."""

POLL_SECONDS_FOR_EACH_WORKER = 0.001
"""The polling interval per worker. For example, 50 workers are polled every 50 ms.

Each poll asks the kernel about every worker, so it costs more when there are many workers.
"""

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
    wait([worker.sentinel for worker in workers], CHECK_SECONDS)


def _load_per_processor() -> float:
    return os.getloadavg()[0] / (os.cpu_count() or 1)


@dataclass(slots=True, kw_only=True)
class WorkerSlots:
    """Limits how many workers run at the same time."""

    forks: int
    slow_after: float = math.inf
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[list[Worker]], None] = _sleep_until_one_ends
    load: Callable[[], float] = _load_per_processor
    _started: dict[Hashable, float] = field(default_factory=dict)

    def wait_for_one(self, slots: list[Worker | None]) -> None:
        """Wait until one more worker may start.

        `slots` is Ansible's list of worker slots. If all slots are in use, a new slot is appended.

        Raise WorkerDiedError if a worker has died. Without this check, Ansible would reuse the dead
        worker's slot and wait forever for its result.
        """
        while True:
            running = [worker for worker in slots if worker and worker.is_alive()]
            if self.has_room(running):
                break
            self.sleep(running)
        if codes := [worker.exitcode for worker in slots if worker and worker.exitcode]:
            raise WorkerDiedError(f"a worker of Ansible has died with the exit code {codes[0]}")
        if len(running) == len(slots):
            slots.append(None)

    def has_room(self, running: Sequence[Hashable]) -> bool:
        """Return whether a further worker may start beside the running ones."""
        now = self.clock()
        self._started = {worker: self._started.get(worker, now) for worker in running}
        # On an overloaded machine all hosts seem slow, and more workers would make that worse.
        slow_after = self.slow_after * min(max(1.0, self.load()), MOST_LOAD_FACTOR)
        not_slow = sum(now - began < slow_after for began in self._started.values())
        return not_slow < self.forks and len(running) < max(self.forks, MOST_WORKERS)
