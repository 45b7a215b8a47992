"""Measures whole operations on 5, 50 and 500 simulated hosts with 20 disks each.

`tests/simulation/costs.py` plays and counts them. Each size has its own process, so that the peak
memory is its own.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

SIZES = (5, 50, 500)
SAMPLE = 6
"""Rolling work on the largest cluster is played for this many hosts, and projected for the rest."""

_COSTS = ("cpu_seconds", "clock_seconds", "playbooks", "visits", "commands", "variable_bytes")
_MOSTLY_RESTARTS = ("osd_option", "upgrade", "reboot")

Costs = Mapping[str, Mapping[str, float]]
"""The figures of each operation, by its name."""


def measure() -> Iterator[dict[str, float]]:
    """Yield the figures of each size, and then how they grow between the last two."""
    measured = []
    for hosts in SIZES:
        measured.append(_play(hosts))
        yield figures(hosts, measured[-1])
    yield growth(*measured[-2:])


def _play(hosts: int) -> Costs:
    sample = [str(SAMPLE)] if hosts == max(SIZES) else []
    command = [sys.executable, "-m", "tests.simulation.costs", str(hosts), *sample]
    environment = {**os.environ, "PYTHONPATH": str(Path(sys.prefix, "collections"))}
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, env=environment)
    lines = map(json.loads, done.stdout.splitlines())
    return {line.pop("operation"): line for line in lines}


def figures(hosts: int, costs: Costs) -> dict[str, float]:
    """Name the figures of one size. A ratio compares the clock with that of the plain restarts."""
    numbers = {f"scale_{hosts}_mb": max(counted["peak_mb"] for counted in costs.values())}
    for operation, counted in costs.items():
        prefix = f"scale_{hosts}_{operation}"
        numbers |= {f"{prefix}_{name}": counted[name] for name in _COSTS}
        if operation in _MOSTLY_RESTARTS:
            numbers[f"{prefix}_ratio"] = counted["clock_seconds"] / counted["plain_seconds"]
    return numbers


def growth(smaller: Costs, larger: Costs) -> dict[str, float]:
    """Return the factor by which each figure grows."""
    return {
        f"scale_{operation}_{name}_growth": larger[operation][name] / counted[name]
        for operation, counted in smaller.items()
        for name in _COSTS
    }


if __name__ == "__main__":
    for numbers in measure():
        print(json.dumps(numbers, indent=2))
