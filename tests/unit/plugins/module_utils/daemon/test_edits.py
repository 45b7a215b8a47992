"""An edit by hand of what a server reads at its start is drift, and its repair is a restart."""

import hashlib
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import edits

OPTIONS = {"rgw_frontends": "beast port=80", "rgw_zone": "", "rgw_text": "a#b"}
SECTION = "[client.rgw.s3.a]\n"


@pytest.fixture
def host(tmp_path, monkeypatch):
    """A folder with the state files of an RGW, an NFS server and an MDS, and with their files."""
    monkeypatch.setattr(edits.records, "FOLDER", tmp_path)
    monkeypatch.setattr(edits.cluster, "CONF", str(tmp_path / "ceph.conf"))
    (tmp_path / "ceph.conf").write_text(f"{SECTION}rgw_frontends = beast port=80\n")
    (tmp_path / "systemd").mkdir()
    paths = (tmp_path / "certificate", tmp_path / "systemd" / "drop-in")
    for path in paths:
        path.write_text("ours")
    files = dict.fromkeys(map(str, paths), hashlib.sha256(b"ours").hexdigest())
    for kind in ("rgw", "nfs", "mds"):
        state = {"record": "r", "restart_on": repr(OPTIONS), "files": files}
        (tmp_path / f"{kind}.s3.a.json").write_text(json.dumps(state))
    return tmp_path


@pytest.mark.parametrize(
    ("conf", "problem"),
    [
        (f"{SECTION}rgw frontends = beast port=80  # ours\nrgw_own = 1\n", ""),
        (f"{SECTION}rgw_frontends = beast port=81\n", "changed"),
        (f"{SECTION}rgw_frontends = beast port=80\nrgw frontends = beast port=81\n", "changed"),
        ("[global]\nrgw_frontends = beast port=80\n", "missing"),
    ],
)
def test_only_our_own_options_count(host, conf, problem):
    (host / "ceph.conf").write_text(conf)

    drift = edits.in_ceph_conf("rgw", "s3.a")

    assert drift == ([f"{host}/ceph.conf: rgw_frontends is {problem}"] if problem else [])
    assert edits.may_be_in_effect("rgw", "s3.a") is bool(problem)


@pytest.mark.parametrize("kind", ["rgw", "nfs", "mds"])
@pytest.mark.parametrize(
    ("name", "text", "is_read"),
    [("certificate", "theirs", True), ("certificate", None, False), ("systemd/drop-in", "", False)],
)
def test_a_changed_file_may_have_been_read(host, kind, name, text, is_read):
    (host / name).unlink() if text is None else (host / name).write_text(text)

    assert edits.may_be_in_effect(kind, "s3.a") is (is_read and kind != "mds")


@pytest.mark.parametrize("state", ["", "[]", "{}", '{"restart_on": ""}', '{"restart_on": "x=1"}'])
def test_a_state_file_without_options_shows_no_edit(host, state):
    (host / "rgw.s3.a.json").write_text(state)

    assert edits.in_ceph_conf("rgw", "s3.a") == []
