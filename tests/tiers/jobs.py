"""Runs jobs side by side, and says what each is doing."""

import os
import queue
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

RECORD = "TEST_RECORD"
"""The environment variable with the file into which pytest writes the result of each test."""

_QUIET_SECONDS = 60


@dataclass(frozen=True)
class Job:
    """A command. It starts when the jobs that it `needs` have passed.

    - `has_lab`: it starts hosts or nodes
    - `after`: jobs that must have ended first, with whatever result
    - `then`: returns a job that takes its place when it has ended, or None
    """

    name: str
    command: Sequence[str]
    needs: tuple[str, ...] = ()
    has_lab: bool = False
    environment: Mapping[str, str] = field(default_factory=dict)
    then: Callable[[], "Job | None"] = lambda: None
    after: tuple[str, ...] = ()


@dataclass(frozen=True)
class Ended:
    """The result of a job. `code` is its exit code, or None if the job has not run."""

    name: str
    code: int | None
    seconds: float = 0.0


def say(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


def minutes(seconds: float) -> str:
    return "{}:{:02}".format(*divmod(round(seconds), 60))


class Jobs:
    """Writes NAME.log and NAME.jsonl of each job into `folder`."""

    def __init__(self, folder: Path, *, at_once: int, labs: int) -> None:
        self._folder = folder
        self._max_jobs = at_once
        self._max_labs = labs
        self._running: dict[str, tuple[Job, subprocess.Popen[str]]] = {}
        self._endings: queue.SimpleQueue[Ended] = queue.SimpleQueue()
        self._unsignalled: queue.SimpleQueue[subprocess.Popen[str]] = queue.SimpleQueue()
        self._began = time.monotonic()
        self.is_interrupted = False

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._began

    def run(self, jobs: Iterable[Job]) -> list[Ended]:
        """Start the jobs in their order. A failure holds up only the jobs that need this one."""
        waiting = list(jobs)
        ended: list[Ended] = []
        while True:
            for job in list(waiting):
                codes = {result.name: result.code for result in ended}
                if any(codes.get(name, 0) != 0 for name in job.needs):
                    waiting.remove(job)
                    ended.append(Ended(job.name, None))
                elif codes.keys() >= {*job.needs, *job.after} and self._has_room(job):
                    waiting.remove(job)
                    self._start(job)
            if not self._running:
                return [*ended, *(Ended(job.name, None) for job in waiting)]
            last = self._next_ending()
            ended.append(last)
            job, _ = self._running.pop(last.name)
            self._print_result(last)
            if not self.is_interrupted and (following := job.then()):
                waiting.insert(0, following)

    def _next_ending(self) -> Ended:
        while True:
            try:
                return self._endings.get(timeout=_QUIET_SECONDS)
            except queue.Empty:
                self._print_progress(", ".join(self._running), "still running")

    def interrupt(self, *_signal: object) -> None:
        """Pass a Ctrl-C on, once. A second one would cut off the removal of the labs."""
        self.is_interrupted = True
        self._signal_jobs()
        os.write(sys.stderr.fileno(), b"\nstopping: the jobs remove their labs\n")

    def _signal_jobs(self) -> None:
        """Send SIGINT to each running job that has not got one yet."""
        with suppress(queue.Empty):
            while process := self._unsignalled.get_nowait():
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGINT)

    def _has_room(self, job: Job) -> bool:
        """Return whether the job may start within the limits for jobs and for labs."""
        labs = sum(other.has_lab for other, _ in self._running.values())
        if job.has_lab:
            labs += 1
        has_room = len(self._running) < self._max_jobs and labs <= self._max_labs
        return has_room and not self.is_interrupted

    def _start(self, job: Job) -> None:
        self._print_progress(job.name, "begins")
        record = self._folder / f"{job.name}.jsonl"
        process = subprocess.Popen(
            job.command,
            env={**os.environ, **job.environment, RECORD: str(record), "PYTHONUNBUFFERED": "1"},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            start_new_session=True,
        )
        self._running[job.name] = job, process
        self._unsignalled.put(process)
        if self.is_interrupted:  # it came during the start
            self._signal_jobs()
        threading.Thread(target=self._follow, args=(job, process)).start()

    def _follow(self, job: Job, process: "subprocess.Popen[str]") -> None:
        """Copy the job's output into its log, and queue its result when it ends."""
        began = time.monotonic()
        try:
            with process, (self._folder / f"{job.name}.log").open("w", buffering=1) as log:
                for line in process.stdout or ():
                    log.write(line)
                    if job.has_lab and line.startswith("tests/") and ".py " in line:
                        self._print_progress(job.name, line.rstrip())  # pytest has ended a file
        finally:
            self._endings.put(Ended(job.name, process.returncode, time.monotonic() - began))

    def _print_result(self, ended: Ended) -> None:
        """Print a job's result, and its log if it has failed."""
        if ended.code and not self.is_interrupted:
            say((self._folder / f"{ended.name}.log").read_text())
        if ended.code == 0:
            verb = "passed"
        elif self.is_interrupted:
            verb = "stopped"
        else:
            verb = "FAILED"
        self._print_progress(ended.name, f"{verb} after {minutes(ended.seconds)}")

    def _print_progress(self, name: str, text: str) -> None:
        say(f"[{minutes(self.seconds):>6}] {name}: {text}")
