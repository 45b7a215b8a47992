"""When lab hosts are removed, the stored state of their cluster is removed too.

The state of all other clusters stays.
"""

import json
from types import SimpleNamespace

import pytest

from lab import memory

GONE_FSID = "11111111-2222-4333-8444-555555555555"
KEPT_FSID = "99999999-2222-4333-8444-555555555555"


@pytest.fixture
def state_dir(tmp_path):
    """Return a state folder with three clusters: `gone`, `kept` and `damaged`."""
    for name, text in (
        ("gone", json.dumps({"fsid": GONE_FSID, "established": True})),
        ("kept", json.dumps({"fsid": KEPT_FSID})),
        ("damaged", "{"),
    ):
        folder = tmp_path / "orchestrator" / "rook-ceph" / name
        folder.mkdir(parents=True)
        (folder / "identity.json").write_text(text)
        (folder / "status.json").write_text("{}")
    return tmp_path


def forget_cluster(state_dir, monkeypatch, conf):
    """Forget the cluster of a host whose ceph.conf is `conf`. Return the remaining clusters."""
    monkeypatch.setattr(
        memory.podman, "attempt", lambda *_arguments: SimpleNamespace(returncode=0, stdout=conf)
    )
    memory.forget_clusters(["lab-ceph-1"], {"XDG_STATE_HOME": str(state_dir)})
    return sorted(path.name for path in (state_dir / "orchestrator" / "rook-ceph").iterdir())


def test_the_cluster_of_the_hosts_is_forgotten(state_dir, monkeypatch):
    # This imitates the tar archive that `podman cp` prints.
    conf = f"ceph.conf\0\0[global]\n  fsid = {GONE_FSID}\nmon_host = x\n\0\0"

    assert forget_cluster(state_dir, monkeypatch, conf) == ["damaged", "kept"]


def test_hosts_without_a_cluster_make_nothing_forgotten(state_dir, monkeypatch):
    assert forget_cluster(state_dir, monkeypatch, "") == ["damaged", "gone", "kept"]


def test_no_state_at_all_is_fine(tmp_path, monkeypatch):
    monkeypatch.setattr(memory, "_fsid", lambda _name: GONE_FSID)

    memory.forget_clusters(["lab-ceph-1"], {"XDG_STATE_HOME": str(tmp_path)})
