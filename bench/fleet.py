"""Measures the CPU time that the workstation needs to collect facts from each additional host.

`python -m bench.fleet` runs only this measurement.
"""

import ctypes
import os
import resource
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import median

import click

from bench import orchestrator, records, report
from lab import inventory, keys, labs, network
from lab.proc import LabError
from lab.settings import Lab, Options
from orchestrator.ansible.ansible_environment import SSH_ARGS

CLUSTER = Path(__file__).with_name("cluster.yaml")
FEW, MANY = 5, 60
ROUNDS = 5
CHANGES_PENDING = 10
"""The exit code of `orchestrator plan` on empty hosts."""

PATIENT = {"ANSIBLE_SSH_ARGS": f"-o ControlPersist=30m {SSH_ARGS}", "ANSIBLE_TIMEOUT": "30"}
"""Longer SSH timeouts. Collecting facts is slow, because hosts and workstation share the CPUs."""

_PR_SET_CHILD_SUBREAPER = 36


def measure(folder: str, count: int = MANY, rounds: int = ROUNDS) -> dict[str, float]:
    """Start `count` empty hosts, measure, and remove the hosts."""
    lab = Lab.at(folder)
    labs.down(lab)
    try:
        labs.up(lab, count, Options(disks=0))
        return measure_in(lab, rounds)
    finally:
        labs.down(lab)


def measure_in(lab: Lab, rounds: int) -> dict[str, float]:
    """Return the CPU time per host, by comparing plans for a few hosts and for all hosts."""
    count = len(lab.hosts())
    few, many = [], []
    with tempfile.TemporaryDirectory(prefix="bench-fleet-") as state, adopting_orphans():
        try:
            _cpu_seconds_of_plan(lab, FEW, state)  # packs the module for all later plans
            for _ in range(1 + rounds):  # in turns, because the speed of a machine drifts
                few.append(_cpu_seconds_of_plan(lab, FEW, state))
                many.append(_cpu_seconds_of_plan(lab, count, state))
        finally:
            keys.close_connections(lab)
    return for_each_host(few, many, count - FEW)


def for_each_host(few: Sequence[float], many: Sequence[float], added: int) -> dict[str, float]:
    """Return the CPU time per host: the extra time of the larger plans, divided by `added`.

    The first large plan opened the SSH connections to the added hosts. The later plans reused them.
    """
    return {
        "host_connect_cpu_seconds": (many[0] - few[0]) / added,
        "host_cpu_seconds": (median(many[1:]) - median(few[1:])) / added,
    }


def _cpu_seconds_of_plan(lab: Lab, count: int, state: str) -> float:
    """Run a plan for the first `count` hosts, and return its CPU time."""
    path, net = lab.dir / "fleet.yml", labs.subnet(lab)
    hosts = {host: network.address(net, host) for host in lab.hosts()[:count]}
    path.write_text(inventory.text(hosts, ""))
    before = children_seconds()
    try:
        _plan(path, state)
    finally:
        path.unlink()
    taken = children_seconds() - before
    click.echo(f"a plan for {count} hosts: {taken:.2f} s", err=True)
    return taken


def _plan(hosts: Path, state: str) -> None:
    """Run `orchestrator plan`. Raise LabError unless every host has answered."""
    done = subprocess.run(
        [str(orchestrator.PROGRAM), "plan", "-f", str(CLUSTER), "-i", str(hosts), "-o", "json"],
        env={**os.environ, **PATIENT, "XDG_STATE_HOME": state},
        capture_output=True,
        text=True,
        check=False,
        timeout=orchestrator.MOST_SECONDS,
    )
    if done.returncode != CHANGES_PENDING or "HostUnreachable" in done.stdout:
        raise LabError(f"the plan failed ({done.returncode}):\n{done.stdout}{done.stderr}")


@contextmanager
def adopting_orphans() -> Iterator[None]:
    """Make this process the parent of its orphaned descendants during the block.

    The ssh process that keeps a connection open is such an orphan. It does all the
    encryption, so its CPU time must be counted.
    """
    prctl = ctypes.CDLL(None).prctl
    if prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0):
        raise LabError("the kernel does not let this process count the time of ssh")
    try:
        yield
    finally:
        prctl(_PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:
                pass


def children_seconds() -> float:
    """Return the user and system time of all children, whether they have ended or still run."""
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    nanoseconds = 0
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError, IndexError):
            if int(path.read_bytes().rpartition(b")")[2].split()[1]) == os.getpid():
                nanoseconds += int(path.with_name("schedstat").read_text().split()[0])
    return ended.ru_utime + ended.ru_stime + nanoseconds / 1e9


@click.command()
@click.option("--dir", "folder", default=".lab-bench-fleet", show_default=True)
@click.option("--hosts", "count", default=MANY, show_default=True, type=click.IntRange(FEW + 1, 99))
@click.option("--rounds", default=ROUNDS, show_default=True, type=click.IntRange(1))
def main(folder: str, count: int, rounds: int) -> None:
    """Measure the processor time for each host, and print it."""
    try:
        print(report.table(measure(folder, count, rounds), records.read()))
    except LabError as error:
        raise click.ClickException(str(error)) from None


if __name__ == "__main__":
    main()
