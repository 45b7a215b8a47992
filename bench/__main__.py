"""`make bench`: measures the time of plain commands (the "floor"), then of the orchestrator."""

import dataclasses
import json
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import click

from bench import (
    discovery,
    fleet,
    floor,
    mon_failover,
    nodes,
    objects,
    operators,
    orchestrator,
    pairs,
    planning,
    replacement,
    report,
    upgrades,
)
from bench.report import Round
from lab import labs
from lab.proc import LabError
from lab.settings import SUITES, Lab, Options

OUTPUT = Path(".bench/latest.json")
CLUSTER = Path(__file__).with_name("cluster.yaml")


# With plain commands, the mons need either one or three elections, by chance. The difference is ten
# seconds. With an odd number of rounds, the median is a measured value and not the mean of the two
# cases.
@click.command()
@click.option("--dir", "folder", default=".lab-bench", show_default=True, help="The lab to use.")
@click.option("--ceph", default="20", type=click.Choice([str(major) for major in SUITES]))
@click.option("--rounds", default=3, show_default=True, type=click.IntRange(1))
@click.option("--keep", is_flag=True, help="Leave the hosts and the last cluster up.")
def main(folder: str, ceph: str, rounds: int, keep: bool) -> None:  # noqa: FBT001
    """Measure, print a table and write .bench/latest.json. Fail if something is too slow."""
    others: dict[str, float] = {}

    def keep_and_show(numbers: dict[str, float]) -> None:
        """Print the numbers at once, so that a later failure does not lose them."""
        others.update(numbers)
        print(report.table(numbers), flush=True)

    try:
        with _lab(folder, int(ceph), keep=False) as hosts:
            turns, in_pods = [], []
            for number in range(1, rounds + 1):
                turns.append(_round(hosts, number))
                in_pods.append(nodes.measure(with_objects=number == rounds))
            keep_and_show(in_pods[-1] | pairs.medians(in_pods) | replacement.measure(hosts))
            keep_and_show(objects.measure(hosts))
        with _lab(folder, int(ceph), keep=keep) as hosts:  # a wipe would leave the gateways
            keep_and_show(objects.measure_users_and_exports(hosts))
        keep_and_show(planning.measure() | operators.measure() | orchestrator.measure_help())
        keep_and_show(fleet.measure(f"{folder}-fleet"))
        keep_and_show(pairs.medians([upgrades.measure(f"{folder}-upgrade") for _ in range(rounds)]))
        keep_and_show(mon_failover.measure(int(ceph)))
    except LabError as error:
        raise click.ClickException(str(error)) from None
    numbers = report.summary(turns, others)
    _write({**numbers, "ceph": int(ceph), "rounds": [dataclasses.asdict(turn) for turn in turns]})
    print(f"\nAll numbers:\n{report.table(numbers)}")
    if slow := report.too_slow(numbers):
        raise click.ClickException(f"over its limit: {', '.join(slow)}")


@contextmanager
def _lab(folder: str, ceph: int, *, keep: bool) -> Iterator[floor.Hosts]:
    lab = Lab.at(folder)
    labs.up(lab, 3, Options(ceph=ceph, disks=1), rebuild=True)
    hosts = floor.Hosts(lab)
    hosts.wipe()
    try:
        yield hosts
    finally:
        if not keep:
            labs.down(lab)


def _round(hosts: floor.Hosts, number: int) -> Round:
    print(f"round {number}: plain commands", end="", flush=True)
    seconds = {"floor": hosts.build()}
    hosts.check()
    hosts.wipe()
    with tempfile.TemporaryDirectory(prefix="bench-state-") as state:
        for name, command in (("create", "run"), ("noop", "run"), ("plan", "plan")):
            print(f" {seconds[list(seconds)[-1]]:.1f} s, {name}", end="", flush=True)
            seconds[name] = orchestrator.seconds(command, CLUSTER, hosts.lab, state)
    print(f" {seconds['plan']:.1f} s, discovery", end="", flush=True)
    seconds["discovery"] = discovery.seconds(hosts.lab)
    print(f" {seconds['discovery']:.1f} s", flush=True)
    hosts.check()
    hosts.wipe()
    return Round(**seconds)


def _write(numbers: dict[str, object]) -> None:
    OUTPUT.parent.mkdir(exist_ok=True)
    OUTPUT.write_text(json.dumps(numbers, indent=2) + "\n")


if __name__ == "__main__":
    main()
