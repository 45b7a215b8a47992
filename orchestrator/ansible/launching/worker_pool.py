"""Lets one Ansible worker process gather the facts of several hosts, one after the other.

Normally Ansible forks a new worker for each host. Starting a worker costs more CPU time than
the task itself. So we reuse workers if there are more hosts than Ansible's `forks` limit.

First we build a list of jobs, one for each host. Each worker inherits this list when it is
forked. Through a pipe, it then receives only the index of its next job.

This module uses private APIs of Ansible, so it is imported only for known Ansible releases.
"""

# ruff: noqa: SLF001 - docs/decisions/0029 lists the private names

import copy
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from multiprocessing import Pipe
from multiprocessing.connection import Connection, wait
from typing import Any, NamedTuple

from ansible import context
from ansible._internal._task import TaskContext
from ansible.executor.process.worker import WorkerProcess
from ansible.plugins.loader import get_plugin_loader_namespace

from orchestrator.ansible.launching.workers import CHECK_SECONDS, Places, WorkerDiedError

ACTION = "ceph_orchestrator.ceph.ceph_host_info"
"""The only Ansible action for which worker processes are reused.

This action leaves no state behind in the worker. Other actions might, so reuse is unsafe for them.
"""


class Job(NamedTuple):
    """One task for one host. The fields have the names that Ansible uses."""

    host: Any
    task: Any
    task_vars: dict[str, Any]
    play_context: Any


class _Worker(WorkerProcess):  # type: ignore[misc]  # Ansible has no types
    jobs: Sequence[Job]
    pipe: Connection
    pipes_of_parent: Sequence[Connection]

    def _run(self) -> None:
        """Run each job that arrives through the pipe.

        The worker exits when the main process closes the pipe or dies.
        """
        for pipe in self.pipes_of_parent:
            pipe.close()
        with suppress(EOFError, ConnectionError):
            while True:
                job = self.jobs[self.pipe.recv()]
                # Ansible writes the values of this host into the task, and empties the host.
                self._host, self._task = copy.copy(job.host), job.task.copy(exclude_tasks=True)
                self._task_vars, self._play_context = job.task_vars, job.play_context
                with TaskContext(self._task):
                    super()._run()
                self.pipe.send(None)


class Pool:
    """Runs one Ansible task for many hosts, and reuses each worker process for several hosts."""

    def __init__(self, places: Places) -> None:
        self._places = places
        self._jobs: list[Job] = []
        self._waiting: deque[int] = deque()
        self._busy: dict[Connection, Job] = {}

    def takes(self, job: Job) -> bool:
        hosts = job.task_vars.get("ansible_play_batch", ())
        return job.task.action == ACTION and len(hosts) > self._places.forks

    def add(self, strategy: Any, job: Job) -> None:  # noqa: ANN401
        """Queue a job for `run()`, and tell Ansible's strategy plugin to expect its result."""
        strategy._queued_task_cache[job.host.name, job.task._uuid] = job._asdict()
        strategy._pending_results += 1
        self._waiting.append(len(self._jobs))
        self._jobs.append(job)

    def run(self, strategy: Any, handle_results: Callable[[], None]) -> None:  # noqa: ANN401
        """Run all jobs. Call `handle_results` meanwhile, so that the user sees the progress."""
        try:
            while (self._waiting or self._busy) and not strategy._tqm._terminated:
                while self._may_start_job():
                    self._start_job(strategy, self._start_worker(strategy))
                finished = wait(list(self._busy), CHECK_SECONDS)
                for pipe in [one for one in self._busy if one in finished]:
                    self._go_on(strategy, pipe)
                handle_results()
        finally:
            for pipe in self._busy:
                pipe.close()
            self._jobs, self._waiting, self._busy = [], deque(), {}

    def _may_start_job(self) -> bool:
        hosts = [job.host.name for job in self._busy.values()]
        return bool(self._waiting) and self._places.has_room(hosts)

    def _start_job(self, strategy: Any, pipe: Connection) -> None:  # noqa: ANN401
        number = self._waiting.popleft()
        job = self._busy[pipe] = self._jobs[number]
        strategy._tqm.send_callback("v2_runner_on_start", job.host, job.task)
        with suppress(ConnectionError):  # `_go_on` reports a worker that has died
            pipe.send(number)

    def _go_on(self, strategy: Any, pipe: Connection) -> None:  # noqa: ANN401
        """Give the next job to a worker that has finished its job.

        If no job can start now, the worker exits.
        """
        try:
            pipe.recv()
        except (EOFError, ConnectionError):
            name = self._busy[pipe].host.name
            raise WorkerDiedError(f"the worker of Ansible for {name} has died") from None
        del self._busy[pipe]
        if self._may_start_job():
            self._start_job(strategy, pipe)
        else:
            pipe.close()

    def _start_worker(self, strategy: Any) -> Connection:  # noqa: ANN401
        """Fork a worker process, and return the pipe to it.

        The worker is added to Ansible's list of workers, so that Ansible stops it on Ctrl-C.
        """
        place = _free_place(strategy._workers)
        worker = strategy._workers[place] = _Worker(
            final_q=strategy._final_q,
            loader=strategy._loader,
            variable_manager=strategy._variable_manager,
            shared_loader_obj=get_plugin_loader_namespace(),
            worker_id=place,
            cliargs=context.CLIARGS,
            **self._jobs[0]._asdict(),
        )
        ours, worker.pipe = Pipe()
        worker.jobs, worker.pipes_of_parent = self._jobs, [ours, *self._busy]
        worker.start()
        worker.pipe.close()
        return ours


def _free_place(workers: list[Any]) -> int:
    """Return an index for a new worker in Ansible's list of workers. The list may grow."""
    for place, worker in enumerate(workers):
        if worker is None:
            return place
        if worker.exitcode == 0:
            worker.close()
            return place
    workers.append(None)
    return len(workers) - 1
