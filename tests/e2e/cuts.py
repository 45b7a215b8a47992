"""Kills runs after a number of output lines, and checks what the runs leave behind.

Counting lines instead of seconds stops a run at the same point on a slow machine.
"""

import json
import os
import signal
import subprocess
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from tests.e2e.site import VENV_BIN, Site, run_command

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGKILL)
HUNG_SECONDS = 300


@dataclass(frozen=True, slots=True)
class Process:
    """A pid with its start time in ticks since boot. A pid alone may belong to another process."""

    pid: int
    started: int
    command: str

    @property
    def alive(self) -> bool:
        return _started(self.pid) == self.started


def start_run(site: Site, wanted: Path, *words: str, state: str = "state") -> subprocess.Popen[str]:
    """Start `orchestrator run` with the manifest `wanted`, and return without waiting."""
    command = [str(VENV_BIN / "orchestrator"), "run", "-f", str(wanted), "-i", str(site.inventory)]
    return subprocess.Popen(
        [*command, *words],
        env={**os.environ, "XDG_STATE_HOME": str(site.folder / state)},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
    )


def run_processes(site: Site, state: str = "state") -> tuple[Process, ...]:
    """Return the local processes of the site's runs, except open ssh connections."""
    home = f"XDG_STATE_HOME={site.folder / state}\0".encode()
    matching = []
    for path in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            environment = (path / "environ").read_bytes()
            command = (path / "cmdline").read_bytes().replace(b"\0", b" ").decode()
            ours = b"CEPH_ORCHESTRATOR_RUN=" in environment and home in environment
            started = _started(int(path.name))
            if ours and started and "[mux]" not in command:
                matching.append(Process(int(path.name), started, command))
    return tuple(matching)


def _started(pid: int) -> int:
    """Return the start time of a process, or 0 if the process is gone or is a zombie."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return 0
    return 0 if fields[0] == "Z" else int(fields[19])


def kill_all(pids: Iterable[Process]) -> None:
    """Kill all processes of a killed run, as if its workstation had lost power."""
    for process in pids:
        with suppress(ProcessLookupError):
            os.kill(process.pid, signal.SIGKILL)


@dataclass(slots=True)
class RunKiller:
    """Kills runs one after the other, and checks what each leaves behind.

    `cuts` describes each kill so far. `left` has the processes that outlived the last one.
    """

    site: Site
    chance: Random
    cuts: list[str] = field(default_factory=list)
    left: tuple[Process, ...] = ()

    def until_it_ends(self, wanted: Path, most: int) -> None:
        """Start and kill runs until a run ends by itself or `most` runs were killed.

        The random moment of the kill tends to be later in each run.
        """
        turn = 0
        while len(self.cuts) < most and self._cut(wanted, self.chance.randint(1, 8 + 6 * turn)):
            turn += 1

    def _cut(self, wanted: Path, lines: int) -> bool:
        """Start a run, and signal it after this many lines. Return False if it succeeded."""
        chosen_signal = self.chance.choice(SIGNALS)
        run = start_run(self.site, wanted, "--output", "json")
        text = self._read(run, lines)
        time.sleep(self.chance.uniform(0.0, 0.4))  # into what that line begins
        if run.poll() is None:
            run.send_signal(chosen_signal)
        text += run.communicate(timeout=HUNG_SECONDS)[0]
        if run.returncode == 0:
            return False
        # A run that has finished its work no longer handles the signal, so the signal ends it.
        assert run.returncode in (128 + chosen_signal, -chosen_signal), text
        self._look(wanted, chosen_signal)
        self.cuts.append(f"{chosen_signal.name} after {lines} lines of {wanted.stem}")
        return True

    def _read(self, run: subprocess.Popen[str], lines: int) -> str:
        """Read this number of lines from the output of the run.

        After the first line, check that no process of an earlier, killed run is alive.
        """
        assert run.stdout is not None
        text = ""
        for count in range(lines):
            line = run.stdout.readline()
            if count == 0:
                assert not [process for process in self.left if process.alive], self.left
            if not line:
                break
            text += line
        return text

    def _look(self, wanted: Path, number: signal.Signals) -> None:
        """Check that only SIGKILL leaves processes, and that the status shows no running work."""
        self.left = run_processes(self.site)
        if number is not signal.SIGKILL:
            assert self.left == (), number
        # Without -i, `status` shows the stored state and does not contact the hosts.
        command = [str(VENV_BIN / "orchestrator"), "status", "-f", str(wanted), "-o", "json"]
        status = run_command(command, env=self.site.environment())
        if status.code:  # killed before it knew anything
            assert "nothing is known about" in status.err, status.text
            return
        for condition in json.loads(status.out)["status"]["conditions"]:
            working = condition["type"] == "Progressing" and condition["status"] == "True"
            assert not (working and condition["message"].startswith("Configuring")), status.out
