"""Two clusters with one host each, `east` and `west`, that can reach each other.

The tests in tests/e2e/small/ share them. With LAB_KEEP=1 they stay up for the next pytest run.

A `Site` is the lab of test hosts.
"""

import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests import guides
from tests.e2e.site import VENV_BIN, CommandResult, Site, assert_succeeded, run_command
from tests.laws.cases import merge_patched
from tests.waiting import eventually

HOSTS = {"east": "ceph-1", "west": "ceph-2"}

Documents = Sequence[Mapping[str, Any]]


@dataclass(frozen=True, slots=True)
class SmallCluster:
    """One mon, one mgr and one OSD on a single host of the lab."""

    site: Site
    name: str

    @property
    def host(self) -> str:
        return HOSTS[self.name]

    @property
    def folder(self) -> Path:
        return self.site.folder / self.name

    @property
    def state(self) -> Path:
        """The folder in which the orchestrator keeps its state for this cluster."""
        return self.folder / "state"

    @property
    def inventory(self) -> Path:
        return self.site.folder / f"{self.name}.yml"  # its paths are relative to the lab's folder

    @property
    def address(self) -> str:
        return str(self._lab_inventory()["hosts"][self.host]["ansible_host"])

    def _lab_inventory(self) -> dict[str, Any]:
        return dict(yaml.safe_load(self.site.inventory.read_text())["all"])

    def write_inventory(self, **variables: Any) -> None:
        """Write an inventory with only this cluster's host. The variables add to the lab's."""
        lab = self._lab_inventory()
        single_host = {
            "vars": lab["vars"] | variables,
            "hosts": {self.host: lab["hosts"][self.host]},
        }
        self.inventory.write_text(yaml.safe_dump({"all": single_host}))

    def write_manifest(self, documents: Documents = ()) -> Path:
        """Write the CephCluster and the documents into one file. Pools get a single copy.

        A CephCluster among the documents is a merge patch of the cluster's spec.
        """
        cluster = yaml.safe_load(self.site.manifest.read_text())
        cluster["metadata"]["name"] = self.name
        spec = cluster["spec"]
        spec |= {"mon": {"count": 1}, "mgr": {"count": 1}}
        spec["storage"]["devices"] = spec["storage"]["devices"][:1]
        spec["cephConfig"]["global"] |= {
            "mon_max_pg_per_osd": "1000",
            "mon_warn_on_pool_no_redundancy": "false",
            "osd_pool_default_pg_autoscale_mode": "off",
            "osd_pool_default_pg_num": "1",
            "osd_pool_default_size": "1",
        }
        for document in documents:
            if document["kind"] == "CephCluster":
                cluster["spec"] = merge_patched(spec, document["spec"])
        others = [document for document in documents if document["kind"] != "CephCluster"]
        self.folder.mkdir(exist_ok=True)
        path = self.folder / "cluster.yaml"
        path.write_text(yaml.safe_dump_all([cluster, *guides.with_single_copies(others)]))
        return path

    def orchestrator(self, verb: str, *words: str, documents: Documents = ()) -> CommandResult:
        """Run a command with a manifest of the CephCluster and these documents. It may fail."""
        files = ["-f", str(self.write_manifest(documents)), "-i", str(self.inventory)]
        environment = {**os.environ, "XDG_STATE_HOME": str(self.state)}
        return run_command(
            [str(VENV_BIN / "orchestrator"), *verb.split(), *files, *words], env=environment
        )

    def run(self, documents: Documents = ()) -> str:
        """Run the orchestrator, which must succeed. Return what it has printed."""
        done = self.orchestrator("run", "--output", "plain", documents=documents)
        assert_succeeded(done)
        return done.text

    def assert_healthy_and_converged(self) -> None:
        """Wait for HEALTH_OK, and check that the plan has nothing to do."""
        eventually(
            lambda: self.ceph("health"), until=lambda health: health["status"] == "HEALTH_OK"
        )
        assert_succeeded(self.orchestrator("plan"))

    def ssh(self, *words: str) -> str:
        return self.site.ssh(self.host, *words)

    def ceph(self, *words: str) -> Any:
        return json.loads(self.ssh("ceph", *words, "--format", "json"))


def get_or_create(site: Site, name: str) -> SmallCluster:
    """Return the cluster of this name. Create it first, unless an earlier run has done so."""
    cluster = SmallCluster(site, name)
    cluster.write_inventory()
    if not cluster.state.exists():
        cluster.run()
    return cluster
