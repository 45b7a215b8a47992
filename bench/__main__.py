"""`make bench`: measures the time of plain commands (the "floor"), then of the orchestrator."""

import dataclasses
import json
import tempfile
import time
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import click

from bench import (
    audits,
    containers,
    discovery,
    fleet,
    floor,
    forecasts,
    large_operator,
    mon_failover,
    nodes,
    objects,
    operators,
    orchestrator,
    pairs,
    planning,
    records,
    recovery,
    replacement,
    report,
    scale,
    small_objects,
    upgrades,
)
from bench.report import Round
from lab import labs
from lab.settings import SUITES, Lab, Options

OUTPUT = Path(".bench/latest.json")
CLUSTER = Path(__file__).with_name("cluster.yaml")


Numbers = Iterator[dict[str, float]]


@dataclasses.dataclass(frozen=True, kw_only=True)
class Bench:
    """Each method is a part. It yields its numbers as they come, so that a failure loses few."""

    folder: str
    ceph: int
    rounds: int
    keep: bool
    turns: list[Round] = dataclasses.field(default_factory=list)

    def users(self) -> Numbers:
        with _lab(self.folder, self.ceph, keep=self.keep) as hosts:
            yield objects.measure_users_and_exports(hosts)

    def failover(self) -> Numbers:
        yield mon_failover.measure(self.ceph)

    def recovery(self) -> Numbers:
        with _lab(self.folder, self.ceph, keep=self.keep) as hosts:
            yield recovery.measure(hosts.lab)

    def fleet(self) -> Numbers:
        yield fleet.measure(f"{self.folder}-fleet")

    def upgrade(self) -> Numbers:
        folder = f"{self.folder}-upgrade"
        yield pairs.medians([upgrades.measure(folder) for _ in range(self.rounds)])

    def podman(self) -> Numbers:
        yield pairs.medians([containers.measure(self.folder) for _ in range(self.rounds)])

    def forecasts(self) -> Numbers:
        yield forecasts.measure()

    def audit(self) -> Numbers:
        yield audits.measure()

    def operator(self) -> Numbers:
        yield operators.measure()

    def claims(self) -> Numbers:
        with nodes.ready_cluster() as kubeconfig:
            yield from small_objects.measure(kubeconfig)

    def planning(self) -> Numbers:
        yield planning.measure() | orchestrator.measure_help()

    def scale(self) -> Numbers:
        yield from scale.measure()
        yield large_operator.measure()

    def cluster(self) -> Numbers:
        with _lab(self.folder, self.ceph, keep=self.keep) as hosts:
            in_pods = []
            for number in range(1, self.rounds + 1):
                self.turns.append(_round(hosts, number))
                in_pods.append(nodes.measure())
            yield report.summary(self.turns, pairs.medians(in_pods))
            yield replacement.measure(hosts)

    def objects(self) -> Numbers:
        with _lab(self.folder, self.ceph, keep=self.keep) as hosts:
            yield from objects.measure(hosts)


PARTS = (
    "users",
    "failover",
    "recovery",
    "fleet",
    "upgrade",
    "podman",
    "forecasts",
    "audit",
    "operator",
    "claims",
    "planning",
    "scale",
    "cluster",
    "objects",
)


# With plain commands, the mons need either one or three elections, by chance. The difference is ten
# seconds. With an odd number of rounds, the median is a measured value and not the mean of the two
# cases.
@click.command()
@click.option("--dir", "folder", default=".lab-bench", show_default=True, help="The lab to use.")
@click.option("--ceph", default="20", type=click.Choice([str(major) for major in SUITES]))
@click.option("--rounds", default=3, show_default=True, type=click.IntRange(1))
@click.option("--keep", is_flag=True, help="Leave the hosts and the last cluster up.")
@click.option("--record", is_flag=True, help="Write the numbers into bench/recorded.json.")
@click.argument("parts", nargs=-1, type=click.Choice(PARTS))
def main(  # noqa: PLR0913 - one for each option
    folder: str, ceph: str, rounds: int, parts: tuple[str, ...], *, keep: bool, record: bool
) -> None:
    """Measure, print a table and write .bench/latest.json. Fail if something has become slower."""
    recorded = records.read()
    bench = Bench(folder=folder, ceph=int(ceph), rounds=rounds, keep=keep)
    numbers: dict[str, float] = {}
    problems = []
    for part in parts or PARTS:
        print(f"{time.strftime('%H:%M')} part {part}", flush=True)
        try:
            for more in getattr(bench, part)():
                numbers |= more
                print(report.table(more, recorded), flush=True)
        except Exception:  # noqa: BLE001 - the other parts have labs of their own, and go on
            traceback.print_exc()
            problems.append(f"the part {part} failed")
    _write({**numbers, "ceph": bench.ceph, "rounds": list(map(dataclasses.asdict, bench.turns))})
    print(f"\nAll numbers:\n{report.table(numbers, recorded)}")
    if record:
        records.update({name: numbers[name] for name in numbers.keys() & report.GOALS.keys()})
    elif slow := report.worse(numbers, recorded):
        problems.append(f"clearly worse than recorded: {', '.join(slow)}")
    if problems:
        raise click.ClickException("; ".join(problems))


@contextmanager
def _lab(folder: str, ceph: int, *, keep: bool) -> Iterator[floor.Hosts]:
    lab = Lab.at(folder)
    labs.down(lab)  # a wipe would leave the gateways of an earlier part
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
