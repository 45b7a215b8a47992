"""Runs the orchestrator on the hosts of a lab, and measures how long it takes."""

import sys
from pathlib import Path

from bench import commands, pairs
from lab import keys
from lab.settings import Lab

PROGRAM = Path(sys.executable).with_name("orchestrator")
ANSIBLE = PROGRAM.with_name("ansible")
MOST_SECONDS = 600.0


def seconds(command: str, manifest: Path, lab: Lab, state: str) -> float:
    """Run a command of the orchestrator with its own state folder. Return the seconds."""
    words = [str(PROGRAM), command, "-f", str(manifest), "-i", str(lab.inventory)]
    environment = {"XDG_STATE_HOME": state}
    taken = commands.timed(words, environment=environment, timeout=MOST_SECONDS)
    if command == "run":
        keys.close_connections(lab)  # the next run must not profit from open connections
    return taken


def ping_seconds(lab: Lab) -> float:
    """Time the least that Ansible can do on all hosts: like a run, with pipelining and a login."""
    keys.close_connections(lab)
    words = [str(ANSIBLE), "all", "-m", "ping", "-i", str(lab.inventory)]
    environment = {"ANSIBLE_CONFIG": str(Path(__file__).parents[1] / "ansible.cfg")}
    taken = commands.timed(words, environment=environment, timeout=MOST_SECONDS)
    keys.close_connections(lab)
    return taken


def measure_help() -> dict[str, float]:
    return pairs.figures(
        help=pairs.in_turns(
            lambda: commands.timed([str(ANSIBLE), "--version"], timeout=MOST_SECONDS),
            lambda: commands.timed([str(PROGRAM), "--help"], timeout=MOST_SECONDS),
        )
    )
