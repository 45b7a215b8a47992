"""Hosts hang in four ways. Collecting facts from a healthy host must not wait for them.

A "look" is the gathering of facts, which `runner.observe()` does.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import pytest
import yaml

from lab import labs, podman
from lab.settings import Lab
from orchestrator.ansible import launch, run
from orchestrator.ansible.results.facts import build_facts
from orchestrator.model.names import HostName
from tests.e2e.site import Site, temporary_lab
from tests.waiting import eventually

if TYPE_CHECKING:
    from orchestrator.ansible.results.events import Progress

pytestmark = pytest.mark.long

LOOK_HANGS, LOGIN_HANGS, SSHD_HANGS, DROPS, HEALTHY = (HostName(f"ceph-{n}") for n in range(1, 6))
FAULTS = {
    # Reading a FIFO without a writer blocks.
    LOOK_HANGS: "mkfifo /etc/ceph/ceph.conf",
    LOGIN_HANGS: "echo 'sleep 3000' > /root/.bashrc",
    SSHD_HANGS: "systemctl kill --signal STOP ssh.service",
    DROPS: "ip route add blackhole {workstation}",
}
SECONDS = 40


@pytest.fixture
def five_host_lab() -> Iterator[Site]:
    """Yield a lab with one host for each of the FAULTS, and a healthy one."""
    with temporary_lab("slow-hosts", "--hosts", "5", "--disks", "0") as site:
        inventory = yaml.safe_load(site.inventory.read_text())
        for host in (LOOK_HANGS, LOGIN_HANGS):
            inventory["all"]["hosts"][host]["facts_timeout"] = SECONDS
        site.inventory.write_text(yaml.safe_dump(inventory))
        for host, fault in FAULTS.items():
            run_in_container(
                site, host, fault.format(workstation=labs.subnet(Lab.at(site.folder))[1])
            )
        yield site


def run_in_container(site: Site, host: str, script: str) -> str:
    """Run a script in a host's container, without ssh."""
    return podman.run("exec", Lab.at(site.folder).container(host), "sh", "-c", script)


def programs_that_name(folder: Path) -> list[str]:
    """Return this lab's ssh command lines, except those that only hold a connection open."""
    command_lines = []
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            command_lines.append(path.read_text(errors="replace"))
        except OSError:
            continue
    return [line for line in command_lines if line.startswith("ssh\0") and str(folder) in line]


def test_a_healthy_host_is_looked_at_while_the_others_hang(
    five_host_lab: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(launch, "FACTS_FORKS", 1)  # as if a whole rack had these faults
    monkeypatch.setattr(launch, "SLOW_SECONDS", 1.0)
    events: list[Progress] = []
    runner = run.Runner(
        inventories=(five_host_lab.inventory,),
        artifacts=tmp_path / "runs",
        on_progress=events.append,
        canceled=lambda: False,
    )
    members = runner.members()
    hosts = build_facts(members, outcome := runner.observe()).hosts

    order = [(event.kind, event.host) for event in events if event.host]
    assert [host for kind, host in order if kind == "start"] == [*FAULTS, HEALTHY]
    for host in (LOOK_HANGS, LOGIN_HANGS):
        assert order.index(("ok", HEALTHY)) < order.index(("unreachable", host))
        assert f"gave no facts within {SECONDS} seconds" in hosts[host].error
    assert {failure.host for failure in outcome.unreachable} == set(FAULTS)
    assert [name for name, host in hosts.items() if host.reachable] == [HEALTHY]

    assert programs_that_name(five_host_lab.folder) == []
    pythons = "cat /proc/[0-9]*/comm | grep python3 || true"
    eventually(
        lambda: run_in_container(five_host_lab, LOOK_HANGS, pythons),
        until=lambda left: not left,
        pause=1,
    )

    run_in_container(five_host_lab, LOOK_HANGS, "rm /etc/ceph/ceph.conf")
    hosts = build_facts(members, runner.observe()).hosts
    # A host that timed out in the previous look gets the shorter `facts_late_timeout`.
    assert "gave no facts within 15 seconds" in hosts[LOGIN_HANGS].error
    assert [name for name, host in hosts.items() if host.reachable] == [LOOK_HANGS, HEALTHY]
