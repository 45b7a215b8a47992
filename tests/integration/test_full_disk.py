"""If the workstation's disk is full, the user gets one message with the file name.

No traceback is printed.

A look (`observe`) is a run of Ansible that only gathers facts. `private.TMPFS` is the folder for
the secret files of a run. Exit code 1 means that a run failed, 2 wrong usage or input, and 3 that
the run is blocked.
"""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from orchestrator import cli
from orchestrator.ansible import private
from orchestrator.ansible.run import Runner
from orchestrator.workstation import on_hosts
from tests.fakes.clusters import simulated_hosts
from tests.fakes.commands import CLUSTER_MANIFEST, FakeRunner

LOCAL_INVENTORY = """\
all:
  vars: {{ansible_connection: local, ansible_python_interpreter: {python}}}
  hosts: {{127.0.0.1: {{}}, 127.0.0.2: {{}}}}
"""


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """Mount a small file system for the test, and yield its path."""
    mount_point = tmp_path / "disk"
    mount_point.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=512k", "tmpfs", mount_point], check=True)
    yield mount_point
    subprocess.run(["umount", mount_point], check=True)


def fill_disk(small_disk: Path) -> None:
    """Write to the file `ballast` until the disk is full."""
    with suppress(OSError), (small_disk / "ballast").open("ab", buffering=0) as file:
        while True:
            file.write(b"x" * 4096)


def test_a_look_works_on_a_full_disk(small_disk: Path, tmp_path: Path) -> None:
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(LOCAL_INVENTORY.format(python=sys.executable))
    troubles: list[str] = []
    runner = Runner(
        inventories=(inventory,),
        artifacts=small_disk / "runs",
        on_progress=lambda _: None,
        canceled=lambda: False,
        on_trouble=troubles.append,
    )
    fill_disk(small_disk)
    outcome = runner.observe()

    assert outcome.ok, outcome.failures
    assert set(outcome.reports) == {"127.0.0.1", "127.0.0.2"}
    (text,) = troubles
    assert text.startswith(f"cannot write {small_disk}/runs")
    assert text.endswith(": No space left on device")


def test_without_space_for_its_files_a_run_fails_with_one_message(
    small_disk: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(private, "TMPFS", small_disk)
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(LOCAL_INVENTORY.format(python=sys.executable))
    runner = Runner(
        inventories=(inventory,),
        artifacts=tmp_path / "runs",
        on_progress=lambda _: None,
        canceled=lambda: False,
    )
    fill_disk(small_disk)
    outcome = runner.observe()

    (failure,) = outcome.failures
    assert str(failure).startswith(f"localhost: cannot write {small_disk}")
    assert str(failure).endswith(": No space left on device")


@pytest.fixture
def fake_runner(monkeypatch: pytest.MonkeyPatch) -> type[FakeRunner]:
    """Replace Ansible with three simulated hosts of one disk each, and return the class.

    Its `machines.runs` lists the playbooks that ran, and hosts in `machines.broken` fail.
    """
    runner_class = type("Fake", (FakeRunner,), {"machines": simulated_hosts(hosts=3, disks=1)})
    monkeypatch.setattr(on_hosts, "Runner", runner_class)
    return runner_class


def orchestrator(small_disk: Path, command: str, *options: str) -> Result:
    """Run a command whose state folder is on `small_disk`."""
    manifest, inventory = small_disk.parent / "cluster.yaml", small_disk.parent / "hosts.yml"
    manifest.write_text(CLUSTER_MANIFEST)
    inventory.write_text("")
    hosts = [] if command == "report" else ["-i", str(inventory)]
    environment = {"XDG_STATE_HOME": str(small_disk)}
    arguments = [command, "-f", str(manifest), *hosts, *options]
    return CliRunner().invoke(cli.cli, arguments, env=environment)


@pytest.mark.usefixtures("fake_runner")
def test_a_run_does_not_start_on_a_full_disk(
    small_disk: Path, fake_runner: type[FakeRunner]
) -> None:
    fill_disk(small_disk)
    result = orchestrator(small_disk, "run")

    assert result.exit_code == 3
    assert result.stderr.startswith("Error: cannot ")
    assert f" {small_disk}/orchestrator/rook-ceph/test" in result.stderr
    assert result.stderr.endswith(": No space left on device\n")
    assert fake_runner.machines.runs == []


@pytest.fixture
def disk_fills_at_first_step(
    small_disk: Path, fake_runner: type[FakeRunner], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Fill the disk when the first step begins."""
    apply = fake_runner.apply

    def fill_and_apply(self, variables, *, check=False):  # type: ignore[no-untyped-def]
        fill_disk(small_disk)
        return apply(self, variables, check=check)

    monkeypatch.setattr(fake_runner, "apply", fill_and_apply)


@pytest.mark.usefixtures("disk_fills_at_first_step")
def test_a_run_whose_disk_fills_up_goes_on_and_says_what_it_did(small_disk: Path) -> None:
    result = orchestrator(small_disk, "run")

    assert result.exit_code == 0, result.output
    home = small_disk / "orchestrator" / "rook-ceph" / "test"
    assert f"note: StateNotWritten: cannot write {home}" in result.stderr
    assert "rook-ceph/test: converged, HEALTH_OK" in result.stderr


@pytest.mark.usefixtures("disk_fills_at_first_step")
def test_failures_are_reported_on_a_full_disk(
    small_disk: Path, fake_runner: type[FakeRunner]
) -> None:
    fake_runner.machines.broken = {"store-3"}
    result = orchestrator(small_disk, "run")

    assert result.exit_code == 1
    assert "failed: store-3: exit code 1: no space left" in result.stderr
    assert "note: StateNotWritten: cannot write" in result.stderr


@pytest.mark.usefixtures("fake_runner")
def test_a_report_on_a_full_disk_keeps_the_one_that_was_there(small_disk: Path) -> None:
    assert orchestrator(small_disk, "run").exit_code == 0
    page = small_disk / "report.html"
    page.write_text("before")
    fill_disk(small_disk)
    result = orchestrator(small_disk, "report", "-o", str(page))

    assert result.exit_code == 2
    assert f"Could not open file '{page}': No space left on device" in result.stderr
    assert page.read_text() == "before"
    assert sorted(path.name for path in small_disk.iterdir()) == [
        "ballast",
        "orchestrator",
        "report.html",
    ]
