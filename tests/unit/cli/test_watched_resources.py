"""`run --watch` passes new resources to a run in progress, through `dependencies.children`."""

from types import SimpleNamespace
from unittest.mock import Mock

from orchestrator.ansible.passwords import NONE
from orchestrator.cli.common.sources import Sources
from orchestrator.cli.watch import Manifest
from tests.contract.paths import ROOT


def test_a_run_in_progress_sees_a_pool_that_was_added_to_the_file(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    path = tmp_path / "cluster.yaml"
    path.write_text((ROOT / "examples/cluster.yaml").read_text())
    reader = Manifest(target=SimpleNamespace(manifest=Sources((path,)), name=None, inventories=()))
    cluster = reader.read()
    dependencies = reader.workstation(cluster, Mock(), NONE).dependencies
    assert dependencies.children(cluster) == ()

    path.write_text((ROOT / "examples/demo.yaml").read_text())
    reader.read()
    assert "images" in [child.key.name for child in dependencies.children(cluster)]
