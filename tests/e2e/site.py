"""A lab with real hosts, and functions for what an admin does: the CLI, ssh and Ceph's commands."""

import json
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from lab.keys import known_hosts, ssh_command
from lab.settings import Lab
from tests import lab_folders
from tests.e2e import forking, runtime
from tests.waiting import eventually

ROOT = Path(__file__).resolve().parents[2]
VENV_BIN = Path(sys.executable).parent
# The exit code of `orchestrator` if the plan is blocked.
EXIT_BLOCKED = 3
LONGEST_COMMAND = 600.0


@dataclass(frozen=True, slots=True)
class CommandResult:
    """A finished command."""

    code: int
    out: str
    err: str

    @property
    def text(self) -> str:
        return self.out + self.err


@dataclass(frozen=True, slots=True)
class Site:
    """A lab, and the cluster state that is stored on the admin's workstation."""

    folder: Path
    ceph_major: str
    manifest: Path
    longest_command: float = LONGEST_COMMAND

    @property
    def inventory(self) -> Path:
        return self.folder / "inventory.yml"

    @property
    def state(self) -> Path:
        return self.folder / "state"

    @property
    def home(self) -> Path:
        """The orchestrator's state folder for the cluster `demo`."""
        return self.state / "orchestrator" / "rook-ceph" / "demo"

    def lab(self, *words: str) -> str:
        """Run a command of `python -m lab`, such as `kill HOST`."""
        command = [sys.executable, "-m", "lab", "--dir", str(self.folder), *words]
        return assert_succeeded(run_command(command, cwd=ROOT))

    def ssh(self, host: str, *words: str) -> str:
        """Run a command on a host. This is like `python -m lab ssh`, but faster."""
        login = self._login(host)
        if runtime.PODMAN:
            return runtime.in_packages_terms(
                lambda text: assert_succeeded(run_command([*login, text])), " ".join(words)
            )
        return assert_succeeded(run_command([*login, *words]))

    def _login(self, host: str) -> list[str]:
        lab = Lab.at(self.folder)
        names = (line.split()[0].split(",") for line in known_hosts(lab).read_text().splitlines())
        return ssh_command(lab, dict(names)[host])

    def cli_through_host(self, host: str, *words: str) -> CommandResult:
        """Call `audit` or `what-if` with one host, and no inventory."""
        _, *options, login = self._login(host)
        return self.cli(*words, login, f"--ssh-common-args={shlex.join(options)}")

    def orchestrator(self, verb: str, *words: str, manifest: Path | None = None) -> CommandResult:
        """Run `orchestrator VERB` with the site's manifest and inventory. It may fail."""
        files = ["-f", str(manifest or self.manifest), "-i", str(self.inventory)]
        return self.cli(verb, *files, *words)

    def cli(self, *words: str) -> CommandResult:
        """Run `orchestrator` with exactly these arguments. It may fail."""
        command = [str(VENV_BIN / "orchestrator"), *words]
        return run_command(command, env=self.environment(), seconds=self.longest_command)

    def plan_when_unblocked(self, *words: str, manifest: Path | None = None) -> CommandResult:
        """Repeat `plan` until it is not blocked, and return the result.

        For example, a mgr that is still starting blocks the plan.
        """
        return eventually(
            lambda: self.orchestrator("plan", *words, manifest=manifest),
            300,
            until=lambda done: done.code != EXIT_BLOCKED,
            describe=lambda done: done.text,
            pause=2,
        )

    def environment(self) -> dict[str, str]:
        return {**os.environ, "XDG_STATE_HOME": str(self.state)}

    def ceph(self, *words: str) -> Any:
        return json.loads(self.ssh("ceph-1", "ceph", *words, "--format", "json"))

    def wait_until_healthy(self, seconds: float = 120.0) -> dict[str, Any]:
        """Wait for HEALTH_OK and return `ceph status`. On timeout, fail with the last health."""
        return eventually(
            lambda: self.ceph("status"),
            seconds,
            until=lambda status: status["health"]["status"] == "HEALTH_OK",
            describe=lambda status: json.dumps(status["health"], indent=2),
            pause=2,
        )

    def assert_healthy_and_converged(self) -> None:
        """Check that Ceph becomes healthy and that the plan is empty."""
        self.wait_until_healthy()
        assert_succeeded(self.plan_when_unblocked())

    def runs(self) -> list[str]:
        """Return the names of all playbook runs so far, oldest first."""
        return sorted(path.name for path in (self.home / "runs").iterdir())

    def write_manifest_with(self, name: str, **spec: Any) -> Path:
        """Write a copy of the site's manifest with other spec values, and return its path."""
        document = yaml.safe_load(self.manifest.read_text())
        document["spec"].update(spec)
        path = self.folder / f"{name}.yaml"
        path.write_text(yaml.safe_dump(document))
        return path

    def playbook(self, name: str, *words: str) -> CommandResult:
        return self.ansible("ansible-playbook", *words, f"playbooks/{name}")

    def ansible(self, program: str, *words: str) -> CommandResult:
        command = [str(VENV_BIN / program), "-i", str(self.inventory), *words]
        environment = {
            **os.environ,
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_NOCOLOR": "1",
            "PATH": f"{VENV_BIN}:{os.environ['PATH']}",
        }
        return run_command(command, env=environment, cwd=ROOT)


def site_of_lab(name: str, *, ceph: str) -> Site:
    """Return the site for the lab of this name, without creating the lab."""
    folder = lab_folders.folder_for(name)
    return Site(folder=folder, ceph_major=ceph, manifest=ROOT / "examples" / "cluster.yaml")


@contextmanager
def temporary_lab(name: str, *up_options: str, ceph: str = "20") -> Iterator[Site]:
    """Create a temporary lab, and remove it after the block.

    An old lab with the same name is removed first.
    """
    site = site_of_lab(name, ceph=ceph)
    if os.environ.get("LAB_KEEP"):
        if not site.inventory.exists():
            site.lab("up", "--ceph", ceph, *up_options)
        yield site
        return
    if site.folder.exists():  # else `lab up` removes what may be left
        remove(site)
    try:
        site.lab("up", "--ceph", ceph, *up_options)
        yield site
    finally:
        remove(site)


def remove(site: Site) -> None:
    site.lab("down")
    shutil.rmtree(site.folder, ignore_errors=True)


def run_command(
    command: list[str],
    *,
    env: dict[str, str] | None = None,
    cwd: Path | None = None,
    seconds: float = LONGEST_COMMAND,
) -> CommandResult:
    if command[0] == str(VENV_BIN / "orchestrator"):
        return CommandResult(*forking.run(command, env or os.environ, cwd or Path.cwd(), seconds))
    done = subprocess.run(
        command,
        check=False,
        capture_output=True,
        text=True,
        errors="replace",  # logs of Ceph can have binary values
        env=env,
        cwd=cwd,
        stdin=subprocess.DEVNULL,
        timeout=seconds,
    )
    return CommandResult(done.returncode, done.stdout, done.stderr)


def assert_succeeded(done: CommandResult) -> str:
    """Fail unless the command has succeeded, and return its stdout."""
    assert done.code == 0, done.text
    return done.out
