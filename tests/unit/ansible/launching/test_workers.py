"""Test how many of Ansible's workers run at the same time.

In a fact gathering (a look), a worker stops counting against `forks` after `slow_after` seconds.
`load` is the load per processor.
"""

import math
from dataclasses import dataclass

import pytest

from orchestrator.ansible.launching import workers


@dataclass(eq=False)
class Worker:
    """A fake worker process that lives until the shared clock `time[0]` reaches `ends`."""

    time: list[float]
    ends: float
    sentinel: int = 0
    exitcode: int | None = None

    def is_alive(self):
        return self.time[0] < self.ends


def worker_start_times(durations, load=0.5, **limits):
    """The second at which each worker starts, if Ansible forks them one after the other."""
    time = [0.0]

    def sleep(_running):
        time[0] += 1

    slots = workers.WorkerSlots(clock=lambda: time[0], sleep=sleep, load=lambda: load, **limits)
    listed, start_times = [None] * limits["forks"], []
    for seconds in durations:
        slots.wait_for_one(listed)
        free = next(at for at, worker in enumerate(listed) if not (worker and worker.is_alive()))
        listed[free] = Worker(time, time[0] + seconds)
        start_times.append(time[0])
    return start_times


def test_a_step_never_has_more_workers_than_forks():
    assert worker_start_times([50, 90, 1, 1], forks=2) == [0, 0, 50, 51]


def test_in_a_look_hosts_that_hang_give_their_places_to_others():
    assert worker_start_times([math.inf] * 4 + [1, 1, 1], forks=2, slow_after=3) == [
        0,
        0,
        3,
        3,
        6,
        6,
        7,
    ]


@pytest.mark.parametrize(("load", "start"), [(2, 6), (30, 12)])
def test_on_an_overloaded_machine_a_host_keeps_its_place_longer(load, start):
    assert worker_start_times([math.inf, 1], load, forks=1, slow_after=3) == [0, start]


def test_the_number_of_all_workers_has_a_limit(monkeypatch):
    monkeypatch.setattr(workers, "MOST_WORKERS", 3)
    assert worker_start_times([50] * 4, forks=2, slow_after=3) == [0, 0, 3, 50]


def test_only_runs_with_many_workers_are_checked_less_often():
    assert [workers.poll_seconds(count) for count in (1, 5, 60)] == [0.005, 0.005, 0.06]
