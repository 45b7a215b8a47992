"""Runs the orchestrator on the hosts of a lab, and measures how long it takes."""

import sys
from pathlib import Path

from bench import commands
from lab import keys
from lab.settings import Lab

PROGRAM = Path(sys.executable).with_name("orchestrator")
MOST_SECONDS = 600.0


def seconds(command: str, manifest: Path, lab: Lab, state: str) -> float:
    """Run a command of the orchestrator with its own state folder. Return the seconds."""
    words = [str(PROGRAM), command, "-f", str(manifest), "-i", str(lab.inventory)]
    environment = {"XDG_STATE_HOME": state}
    taken = commands.timed(words, environment=environment, timeout=MOST_SECONDS)
    if command == "run":
        keys.close_connections(lab)  # the next run must not profit from open connections
    return taken
