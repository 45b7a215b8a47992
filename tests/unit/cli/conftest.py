"""Fixtures that run the command line against simulated machines."""

import pytest
from click.testing import CliRunner

from orchestrator import cli
from orchestrator.workstation import on_hosts
from tests.fakes.clusters import simulated_hosts
from tests.fakes.commands import CLUSTER_MANIFEST, FakeRunner


@pytest.fixture
def fake_runner(monkeypatch):
    """Replace the Ansible runner with one for three simulated hosts, each with one disk.

    Return its class. The attribute `machines` holds the hosts, store-1 to store-3.
    """
    runner_class = type(
        "FakeRunner", (FakeRunner,), {"machines": simulated_hosts(hosts=3, disks=1)}
    )
    monkeypatch.setattr(on_hosts, "Runner", runner_class)
    return runner_class


@pytest.fixture
def orchestrator(tmp_path, monkeypatch, fake_runner):
    """Return a function that runs the `orchestrator` command with its own state folder.

    Among the arguments, "F" and "I" stand for the paths of the manifest and the inventory.
    """
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    (tmp_path / "cluster.yaml").write_text(CLUSTER_MANIFEST)
    (tmp_path / "hosts.yml").write_text("")
    paths = {"F": str(tmp_path / "cluster.yaml"), "I": str(tmp_path / "hosts.yml")}

    def call(*words):
        return CliRunner().invoke(cli.cli, [paths.get(word, word) for word in words])

    return call


@pytest.fixture
def orchestrator_with_cluster(orchestrator):
    """Return the `orchestrator` fixture after a successful run has built the cluster."""
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0
    return orchestrator
