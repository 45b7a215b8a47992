"""The program `rook` removes only OSDs that are down, and only in the cluster that is meant."""

import json
import os

import pytest
from click.testing import CliRunner

from orchestrator.cli import rook

OSD_DUMP = {"osds": [{"osd": 0, "up": 1}, {"osd": 1, "up": 0}, {"osd": 2, "up": 0}]}


@pytest.fixture
def run_osd_remove(tmp_path, monkeypatch):
    """Return a function that runs `rook ceph osd remove` with an admin key.

    It returns the result and the command lines that were passed on to `orchestrator`. There are
    four clusters, and two of them share the key K3.
    """
    for namespace, key in (("one", "K1"), ("two", "K2"), ("copy-1", "K3"), ("copy-2", "K3")):
        (tmp_path / namespace).mkdir()
        (tmp_path / namespace / "client.admin.keyring").write_text(f"[client.admin]\nkey = {key}\n")
    calls = []

    def orchestrator(arguments, **_options):
        assert "ROOK_CEPH_SECRET" not in os.environ
        calls.append(" ".join(arguments))

    monkeypatch.setattr(rook, "cli", orchestrator)
    monkeypatch.setattr(
        "subprocess.check_output", lambda *_arguments, **_options: json.dumps(OSD_DUMP)
    )

    def call(ids, key="K2", force="false"):
        arguments = f"ceph osd remove --osd-ids={ids} --force-osd-removal={force}"
        environment = {"ROOK_CONFIG_DIR": str(tmp_path), "ROOK_CEPH_SECRET": key}
        return CliRunner().invoke(rook.rook, arguments, env=environment), calls

    return call


@pytest.mark.parametrize(("force", "flag"), [("false", ""), ("true", " --force")])
def test_the_key_chooses_the_cluster(run_osd_remove, force, flag):
    _, calls = run_osd_remove("2,1", force=force)

    assert calls == [f"osd remove --namespace two --yes --wait{flag} -- 1 2"]


@pytest.mark.parametrize(
    ("ids", "key", "message"),
    [
        ("1,0", "K2", "osd.0 is up"),
        ("00", "K2", "osd.0 is up"),
        ("one", "K2", "not a valid integer"),
        ("1", "", "0 clusters"),
        ("1", "K3", "2 clusters"),
    ],
)
def test_a_doubtful_purge_is_refused_even_with_force(run_osd_remove, ids, key, message):
    result, calls = run_osd_remove(ids, key, force="true")

    assert result.exit_code != 0
    assert message in result.output
    assert calls == []
