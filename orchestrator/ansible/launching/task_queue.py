"""Speeds up the way Ansible gives tasks to its worker processes.

launcher.py applies these patches inside Ansible's process. They rely on private APIs of Ansible.
patches.py says which releases get them.
"""

# ruff: noqa: SLF001 - docs/decisions/0029 lists the private names

import os
from functools import cache
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.strategy import StrategyBase

from orchestrator.ansible.launching import holding, preloading, workers
from orchestrator.ansible.launching.patches import Patches


def install(allowed: Patches) -> None:
    constants.DEFAULT_INTERNAL_POLL_INTERVAL = workers.POLL_SECONDS  # no variable can set it
    if Patches.WORKERS in allowed:
        slow_after = float(os.environ.get(workers.SLOW_AFTER, "inf"))
        _patch_worker_limit(
            workers.WorkerSlots(forks=constants.DEFAULT_FORKS, slow_after=slow_after)
        )
    _preload()


def _preload() -> None:
    """Patch Ansible to load plugins and compile templates before it forks a worker."""
    original = StrategyBase._queue_task
    # `cache` makes each of these run only once, at the first task that needs it.
    load_plugins = cache(preloading.load_plugins)
    get_compiler = cache(preloading.precompile)
    load_module = cache(preloading.load_module)

    def queue_task(self: Any, *args: Any, **kwargs: Any) -> Any:  # noqa: ANN401
        # The first arguments are the host, the task and its variables.
        load_plugins()
        task = args[1]
        load_module(task.action)
        if compiler := get_compiler():
            compiler.prepare(task, variables=args[2])
        holding.wait()  # a process that was started early pauses here until the command needs it
        return original(self, *args, **kwargs)

    StrategyBase._queue_task = queue_task


def _patch_worker_limit(slots: workers.WorkerSlots) -> None:
    """Patch Ansible so that it waits for a free worker slot before it forks a new worker."""
    original = StrategyBase._queue_task

    def queue_task(self: Any, *args: Any, **kwargs: Any) -> Any:  # noqa: ANN401
        if ansible_workers := getattr(self, "_workers", None):
            try:
                slots.wait_for_one(ansible_workers)
            except workers.WorkerDiedError as error:
                raise AnsibleError(str(error)) from None
            constants.DEFAULT_INTERNAL_POLL_INTERVAL = workers.poll_seconds(len(ansible_workers))
        return original(self, *args, **kwargs)

    StrategyBase._queue_task = queue_task
