"""Compares an upgrade from Ceph 18 to 20 with plain restarts of the same daemons.

The time of the package manager depends on the mirror, so it is reported separately.
`python -m bench.upgrades` runs only this measurement.
"""

import json
import re
import shlex
import statistics
import tempfile
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

import yaml

from bench import commands, floor, orchestrator, records, report
from lab import labs, mirror
from lab.proc import LabError
from lab.settings import SUITES, Lab, Options
from orchestrator.report import tasks

HERE = Path(__file__).parent
OLD, NEW = 18, 20
SHORTEST_TASK_SHOWN = 0.1
ROUNDS = 3
"""The restart of one OSD takes between 4 and 10 seconds, so one round is not enough."""

MGR_POOL = (
    "ceph osd pool create .mgr 1 --autoscale-mode off --yes-i-really-mean-it; "
    "ceph osd pool application enable .mgr mgr"
)
"""Every cluster has this pool, but Debian's Ceph 18 fails to make it."""


def measure(folder: str = ".lab-bench-upgrade") -> dict[str, float]:
    lab = Lab.at(folder)
    labs.down(lab)
    try:
        labs.up(lab, 3, Options(ceph=OLD, disks=1))
        with tempfile.TemporaryDirectory(prefix="bench-state-") as state:
            return _measure(floor.Hosts(lab), state)
    finally:
        labs.down(lab)


def _measure(hosts: floor.Hosts, state: str) -> dict[str, float]:
    inventory = yaml.safe_load(hosts.lab.inventory.read_text())
    repository = {"url": mirror.mirror(), "suite": SUITES[NEW], "trusted": True}
    inventory["all"]["vars"] |= {"ceph_packages": "managed", "ceph_package_repository": repository}
    hosts.lab.inventory.write_text(yaml.safe_dump(inventory))
    orchestrator.seconds("run", _manifest(state, OLD), hosts.lab, state)
    hosts.plain("ceph osd pool create data 8 --autoscale-mode off; rbd pool init data")
    hosts.plain(MGR_POOL)
    packages = _install_packages(hosts)
    upgrade = orchestrator.seconds("run", _manifest(state, NEW), hosts.lab, state)
    print("\n".join(_time_by_playbook(Path(state))))
    running = json.loads(_on(hosts, "ceph-1", "ceph", "versions"))["overall"]
    if not all(text.startswith(f"ceph version {NEW}.") for text in running):
        raise LabError(f"the cluster was not upgraded: {running}")
    rounds = [dict(_plain_restarts(hosts)) for _ in range(ROUNDS)]
    each = {name: statistics.mean(one[name] for one in rounds) for name in rounds[0]}
    print("plain restarts:", ", ".join(f"{name} {time:.1f} s" for name, time in each.items()))
    restarts = sum(each.values())
    return {
        "upgrade_ratio": upgrade / restarts,
        "upgrade_seconds": upgrade,
        "upgrade_restarts_seconds": restarts,
        "upgrade_packages_seconds": packages,
    }


def _manifest(folder: str, release: int) -> Path:
    cluster = yaml.safe_load((HERE / "cluster.yaml").read_text())
    cluster["spec"]["cephVersion"] = {"image": f"quay.io/ceph/ceph:v{release}"}
    cluster["spec"]["monitoring"] = {"metricsDisabled": True}  # it fails in Debian's Ceph 18
    cluster["spec"]["cephConfig"]["osd"]["osd_mclock_skip_benchmark"] = "true"
    path = Path(folder) / "cluster.yaml"
    path.write_text(yaml.safe_dump(cluster))
    return path


def _install_packages(hosts: floor.Hosts) -> float:
    """Install the repository's version of Ceph with the Ansible role. Return the seconds."""
    playbook = [str(orchestrator.PROGRAM.with_name("ansible-playbook")), f"-i{hosts.lab.inventory}"]
    query = json.dumps({"facts_package_query": {"names": ["ceph-common"], "release": ""}})
    words = [*playbook, "playbooks/facts.yml", "--verbose", "--extra-vars", query]
    facts = commands.run(words, cwd=HERE.parent, timeout=orchestrator.MOST_SECONDS)
    version = re.findall(rf"\b{NEW}\.2\.\d+", facts)[0]
    order = json.dumps({"packages_names": ["ceph-common"], "packages_version": version})
    words = [*playbook, "playbooks/packages.yml", "--extra-vars", order]
    return commands.timed(words, cwd=HERE.parent, timeout=orchestrator.MOST_SECONDS)


def _time_by_playbook(state: Path) -> Iterator[str]:
    """Yield the seconds of each playbook of the last run, and of each task on its slowest host."""
    (path,) = state.rglob("last-run.json")
    record = json.loads(path.read_text())
    end = datetime.fromisoformat(record["started"]).timestamp()
    for run in record["runs"]:
        results = tasks.read(path.with_name("runs"), run["run"], run["playbook"])
        start, end = end, max((one.start + one.seconds for one in results), default=end)
        changes = ", ".join(f"{one['action']} {one['subject']}" for one in run["changes"])
        yield f"{end - start:6.1f} s  {run['playbook']}  {changes}"
        first = min((one.start for one in results), default=start)
        seconds = {"(planning, pauses, and the start of Ansible)": first - start}
        for one in results:
            seconds[one.task] = max(one.seconds, seconds.get(one.task, 0))
        shown = (item for item in seconds.items() if item[1] >= SHORTEST_TASK_SHOWN)
        yield from (f"{time:14.1f} s  {task}" for task, time in shown)


def _plain_restarts(hosts: floor.Hosts) -> Iterator[tuple[str, float]]:
    """Restart the daemons one by one. Yield each name, and the seconds until it is back."""
    script = (HERE / "restart.py").read_text()
    for kind in ("mon", "mgr", "osd"):
        for host in hosts.addresses:
            for folder in _on(hosts, host, "ls", f"/var/lib/ceph/{kind}").split():
                name = folder.removeprefix("ceph-")
                output = _on(hosts, host, "python3", "-c", script, kind, name)
                yield f"{kind}.{name}", float(output.split()[-1])


def _on(hosts: floor.Hosts, host: str, *words: str) -> str:
    login = ["ssh", "-F", str(hosts.config), host]
    return commands.run([*login, shlex.join(words)], timeout=floor.MOST_SECONDS)


if __name__ == "__main__":
    print(report.table(measure(), records.read()))
