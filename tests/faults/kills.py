"""Kills the orchestrator repeatedly during one operation, each time at a later point.

A kill point is a wait, or the moment when an Ansible task ends on its first host. The
kill comes a moment later, so it also hits the same task on slower hosts, or the next
task. No point is used twice. So the operation makes progress, and the kill points are
the same on slow and fast machines.
"""

import json
import signal
import subprocess
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from tests.e2e import cuts
from tests.e2e.site import VENV_BIN, CommandResult, Site

LONGEST_DELAY = 1.0
LOCK_TASK = "Hold the lock"


@dataclass(slots=True)
class Killer:
    """Runs commands of the orchestrator and kills them at kill points.

    It kills at every n-th new point, where n is `every`, and at most `most` times. `points`
    lists the points where it has killed.
    """

    site: Site
    most: int
    every: int = 1
    points: list[str] = field(default_factory=list)
    _passed: set[str] = field(default_factory=set)

    def until_it_ends(self, manifest: Path, *arguments: str) -> CommandResult:
        """Call `orchestrator ARGUMENTS` until a call ends by itself, and return that call."""
        while (result := self.call(manifest, *arguments)) is None:
            pass
        return result

    def call(self, manifest: Path, *arguments: str) -> CommandResult | None:
        """Call `orchestrator ARGUMENTS` once. Return None if it was killed."""
        files = ("-f", str(manifest), "-i", str(self.site.inventory))
        lines: list[str] = []
        with subprocess.Popen(
            [VENV_BIN / "orchestrator", *arguments, *files, "--output", "json"],
            env=self.site.environment(),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as run:
            assert run.stdout is not None
            point = self._next_due_point(_copied(run.stdout, lines))
            if point:
                time.sleep(Random(point).uniform(0, LONGEST_DELAY))  # noqa: S311 - no secret
                run.kill()
        if not point or run.returncode != -signal.SIGKILL:
            return CommandResult(run.returncode, "".join(lines), "")
        self.points.append(point)
        # Every second kill also ends the processes that the orchestrator has started.
        if len(self.points) % 2:  # the workstation loses power; else Ansible outlives its parent
            cuts.kill_all(cuts.run_processes(self.site))
        return None

    def _next_due_point(self, lines: Iterable[str]) -> str:
        """Read the output up to the point at which to kill. Return "" if it ends without one."""
        for point in kill_points(lines):
            if self._is_due(point):
                return point
        return ""

    def _is_due(self, point: str) -> bool:
        """Remember the point if it is new, and return whether to kill there."""
        if point in self._passed or len(self.points) >= self.most:
            return False
        self._passed.add(point)
        return len(self._passed) % self.every == 0


def kill_points(lines: Iterable[str]) -> Iterator[str]:
    """Yield the names of the kill points in the JSON output of a command.

    A task that changes something counts as a new point in each step. The lock and read-only
    tasks count as the same point in all steps.
    """
    step = previous = ""
    for event in (json.loads(line) for line in lines if line.startswith('{"event"')):
        if event["event"] == "change" and previous != "change":
            step = f"{event['action']} {event['subject']}"
        elif event["event"] == "wait":
            yield f"waiting: {event['code']}"
        elif step and event.get("kind") == "ok":
            is_change = event["changed"] and event["task"] != LOCK_TASK
            yield f"{step}: {event['task']}" if is_change else event["task"]
        previous = event["event"]


def _copied(lines: Iterable[str], copy: list[str]) -> Iterator[str]:
    """Yield the lines, and append each to `copy`."""
    for line in lines:
        copy.append(line)
        yield line
