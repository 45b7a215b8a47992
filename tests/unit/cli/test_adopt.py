"""`adopt` refuses wrong arguments before it contacts a host."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from orchestrator.cli import cli


@pytest.mark.parametrize(
    ("words", "error"),
    [
        (["--name", "My_Ceph"], "--name 'My_Ceph' must be a DNS name"),
        (["-o", "inventory/out"], "is inside the inventory"),
        (["-o", "."], "cluster.yaml exists"),
    ],
)
def test_wrong_arguments(words, error, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("inventory").mkdir()
    Path("cluster.yaml").touch()
    done = CliRunner().invoke(cli, ["adopt", "-i", "inventory", *words])
    assert (done.exit_code, error in done.output) == (2, True)
