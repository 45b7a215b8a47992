"""Speeds up the way Ansible gives tasks to its worker processes.

launcher.py applies these patches inside Ansible's process. They rely on private APIs of Ansible.
patches.py says which releases get them.
"""

# ruff: noqa: SLF001 - docs/decisions/0029 lists the private names

import os
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.strategy import StrategyBase

from orchestrator.ansible.launching import preloading, workers
from orchestrator.ansible.launching.patches import Patches


def install(allowed: Patches) -> None:
    constants.DEFAULT_INTERNAL_POLL_INTERVAL = workers.POLL_SECONDS  # no variable can set it
    if Patches.WORKERS in allowed:
        slow_after = float(os.environ.get(workers.SLOW_AFTER, "inf"))
        places = workers.Places(forks=constants.DEFAULT_FORKS, slow_after=slow_after)
        _wait_for_places(places)
        _share_workers(places)
    _preload()


def _preload() -> None:
    """Patch Ansible to load plugins and compile templates before it forks a worker."""
    usual = StrategyBase._queue_task
    load_plugins, templates = cache(preloading.load_plugins), cache(preloading.precompile)

    def queue_task(self: Any, *given: Any, **named: Any) -> Any:  # noqa: ANN401
        load_plugins()
        if compiler := templates():
            compiler.prepare(*given[1:3])
        return usual(self, *given, **named)

    StrategyBase._queue_task = queue_task


def _wait_for_places(places: workers.Places) -> None:
    """Patch Ansible so that it waits for a free worker slot before it forks a new worker."""
    usual = StrategyBase._queue_task

    def queue_task(self: Any, *given: Any, **named: Any) -> Any:  # noqa: ANN401
        if listed := getattr(self, "_workers", None):
            with _as_ansible_error():
                places.wait_for_one(listed)
            constants.DEFAULT_INTERNAL_POLL_INTERVAL = workers.poll_seconds(len(listed))
        return usual(self, *given, **named)

    StrategyBase._queue_task = queue_task


def _share_workers(places: workers.Places) -> None:
    """Patch Ansible to gather the facts of many hosts with a pool of reusable workers.

    The pool starts its work when Ansible begins to wait for the task's results.
    """
    from orchestrator.ansible.launching import worker_pool  # noqa: PLC0415 - it needs a known release

    pool = worker_pool.Pool(places)
    usual_queue, usual_wait = StrategyBase._queue_task, StrategyBase._wait_on_pending_results

    def queue_task(self: Any, *given: Any, **named: Any) -> None:  # noqa: ANN401
        if pool.takes(job := worker_pool.Job(*given, **named)):
            pool.add(self, job)
        else:
            usual_queue(self, *given, **named)

    def wait_on_pending_results(self: Any, iterator: Any) -> list[Any]:  # noqa: ANN401
        results: list[Any] = []
        with _as_ansible_error():
            pool.run(self, lambda: results.extend(self._process_pending_results(iterator)))
        return [*results, *usual_wait(self, iterator)]

    StrategyBase._queue_task = queue_task
    StrategyBase._wait_on_pending_results = wait_on_pending_results


@contextmanager
def _as_ansible_error() -> Iterator[None]:
    try:
        yield
    except workers.WorkerDiedError as error:
        raise AnsibleError(str(error)) from None
