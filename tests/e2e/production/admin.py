"""An admin in the folder of `orchestrator init`. Three hosts have Ceph's core, two its servers."""

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path

import yaml

from tests.e2e.site import ROOT, VENV_BIN, CommandResult, Site, assert_succeeded, run_command

CORE_HOSTS, EDGE_HOSTS = ("ceph-1", "ceph-2", "ceph-3"), ("ceph-4", "ceph-5")
DEMO_MANIFESTS = {
    one["kind"]: one for one in yaml.safe_load_all((ROOT / "examples/demo.yaml").read_text())
}


@dataclass(frozen=True)
class Admin:
    """Runs `orchestrator` and edits its files. `admin("run")` must succeed, and returns stdout."""

    site: Site

    @property
    def folder(self) -> Path:
        return self.site.folder / "my cluster"

    def address(self, host: str) -> str:
        return yaml.safe_load(self.site.inventory.read_text())["all"]["hosts"][host]["ansible_host"]

    def free_address(self, last: int) -> str:
        """Return the address in the lab's network that ends in the number `last`."""
        return f"{self.address('ceph-1').rpartition('.')[0]}.{last}"

    def holder(self, address: str) -> str:
        """Return the host of `EDGE_HOSTS` that has this virtual address now."""
        (host,) = (
            host for host in EDGE_HOSTS if f"{address}/" in self.site.ssh(host, "ip address")
        )
        return host

    def init(self, *words: str) -> CommandResult:
        ssh = self.site.folder / "ssh"
        login = (
            f"--private-key={ssh}/id_ed25519",
            f"--ssh-common-args=-oUserKnownHostsFile={ssh}/known_hosts",
        )
        return self.site.cli("init", *words, *login, "--user=root", "--allow-loop-devices")

    def try_command(self, line: str) -> CommandResult:
        """Run `orchestrator LINE`, which may fail. Return its exit code and output."""
        return run_command([str(VENV_BIN / "orchestrator"), *line.split()], **self._place)

    def __call__(self, line: str) -> str:
        return assert_succeeded(self.try_command(line))

    def start(self, line: str, **streams) -> subprocess.Popen:
        """Start `orchestrator LINE` without waiting for it."""
        streams = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, **streams}
        return subprocess.Popen(
            [VENV_BIN / "orchestrator", *line.split()], **streams, **self._place
        )

    @property
    def _place(self) -> dict:
        return {"env": self.site.environment(), "cwd": self.folder}

    def assert_healthy_and_converged(self) -> None:
        """Check that Ceph is healthy and that the plan is empty."""
        self.site.wait_until_healthy()
        self("plan")

    def daemons(self) -> dict[str, dict]:
        """Return the rows of `orchestrator daemons` by name."""
        return {row["name"]: row for row in json.loads(self("daemons -o json"))["daemons"]}

    def edit(self, file: str, patch: dict) -> None:
        """Merge as `kubectl patch` does."""
        path = self.folder / file
        path.parent.mkdir(exist_ok=True)
        old = yaml.safe_load(path.read_text()) if path.exists() else {}
        path.write_text(yaml.safe_dump(_merged(old, patch)))

    def edit_spec(self, name: str, **spec) -> None:
        """Merge these fields into the `spec` of manifests/NAME.yaml."""
        self.edit(f"manifests/{name}.yaml", {"spec": spec})

    def annotate(self, name: str, **values) -> None:
        """Annotate a manifest: `a_b="x"` sets `ceph-orchestrator/a-b`, and None removes it."""
        annotations = {f"ceph-orchestrator/{key.replace('_', '-')}": values[key] for key in values}
        self.edit(f"manifests/{name}.yaml", {"metadata": {"annotations": annotations}})

    def provide_secret(self, name: str, values: dict[str, str]) -> None:
        """Write a Secret into files, as a program that renews certificates would."""
        for key, text in values.items():
            (self.folder / f"{name}.{key}").write_text(text)
        lookups = {
            key: f"{{{{ lookup('file', inventory_dir ~ '/{name}.{key}') }}}}" for key in values
        }
        self.edit("group_vars/all.yml", {"ceph_secrets": {name: lookups}})


def _merged(old, patch):
    if not isinstance(patch, dict):
        return patch
    whole = {**old, **{key: _merged(old.get(key) or {}, value) for key, value in patch.items()}}
    return {key: value for key, value in whole.items() if value is not None}
