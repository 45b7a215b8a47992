"""Fixtures that run the command line against simulated machines."""

import pytest
from click.testing import CliRunner

from orchestrator import cli
from orchestrator.workstation import on_hosts
from tests.fakes.clusters import room
from tests.fakes.commands import MANIFEST, Runner


@pytest.fixture
def fake(monkeypatch):
    found = type("FakeRunner", (Runner,), {"machines": room(3, 1)})
    monkeypatch.setattr(on_hosts, "Runner", found)
    return found


@pytest.fixture
def orchestrator(tmp_path, monkeypatch, fake):
    """Return a function that runs the `orchestrator` command.

    The command has a manifest, an inventory and its own state folder.
    """
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    (tmp_path / "cluster.yaml").write_text(MANIFEST)
    (tmp_path / "hosts.yml").write_text("")
    places = {"F": str(tmp_path / "cluster.yaml"), "I": str(tmp_path / "hosts.yml")}

    def call(*words):
        return CliRunner().invoke(cli.cli, [places.get(word, word) for word in words])

    return call


@pytest.fixture
def built(orchestrator):
    """Return the `orchestrator` fixture after a successful run has built the cluster."""
    assert orchestrator("run", "-f", "F", "-i", "I").exit_code == 0
    return orchestrator
