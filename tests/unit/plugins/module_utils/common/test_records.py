"""Test the JSON files that record how each daemon on a host was set up.

`text` is the stored hash of the daemon's configuration (`record` in the file). `files` maps each
written file to its SHA-256, and `drifted()` lists what has changed since.
"""

import hashlib
import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import records


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Keep the records in a temporary folder, and return it."""
    monkeypatch.setattr(records, "FOLDER", tmp_path)
    return tmp_path


def write(folder: Path, name: str, text: str) -> None:
    """Write the record of the daemon `name`."""
    (folder / f"{name}.json").write_text(text)


def test_a_missing_record_is_empty_without_drift() -> None:
    record = records.read("mon", "a")
    assert (record.config_hash, record.describe_drift()) == ("", [])
    assert records.recorded_daemons() == set()


def test_drift_names_each_changed_or_missing_file(folder: Path) -> None:
    same, other, gone = (folder / name for name in ("same", "other", "gone"))
    same.write_text("x")
    other.write_text("y")
    digest = hashlib.sha256(b"x").hexdigest()
    files = {str(path): digest for path in (same, other, gone)}
    write(folder, "mon.a", json.dumps({"record": "5f1d", "files": files}))
    record = records.read("mon", "a")
    assert record.config_hash == "5f1d"
    assert record.describe_drift() == [f"{gone}: missing", f"{other}: changed"]


@pytest.mark.parametrize(
    ("uuid", "limit", "drifts"),
    [
        ("LVM-abc", "", True),
        ("LVM-abc", "TimeoutStartSec=10000\n", False),
        ("mpath-abc", "", False),
    ],
)
def test_a_drop_in_without_a_timeout_is_drift_on_a_host_with_volumes(
    folder: Path, monkeypatch: pytest.MonkeyPatch, uuid: str, limit: str, *, drifts: bool
) -> None:
    monkeypatch.setattr(records, "SYS", folder / "sys")
    uuid_file = folder / "sys" / "dm-0" / "dm" / "uuid"
    uuid_file.parent.mkdir(parents=True)
    uuid_file.write_text(f"{uuid}\n")
    drop_in = folder / "orchestrator.conf"
    drop_in.write_text(f"[Service]\n{limit}ExecStartPre=\nExecStartPre=x\n")
    digest = hashlib.sha256(drop_in.read_bytes()).hexdigest()
    write(folder, "osd.3", json.dumps({"record": "5f1d", "files": {str(drop_in): digest}}))
    text = "gives the start of an OSD 90 s, and opening volumes can take longer"
    assert records.read("osd", "3").describe_drift() == ([f"{drop_in}: {text}"] if drifts else [])


@pytest.mark.parametrize("text", ["", "[]", '{"files": []}', "\x00"])
def test_a_damaged_record_is_drift(folder: Path, text: str) -> None:
    write(folder, "osd.3", text)
    record = records.read("osd", "3")
    assert record.config_hash == ""
    assert record.describe_drift()[0].startswith(f"{folder}/osd.3.json: unreadable")


def test_identities_come_from_file_names(folder: Path) -> None:
    for name in ("mon.a", "osd.12", "mgr.host.example", "cluster.x"):
        write(folder, name, "{}")
    assert records.recorded_daemons() == {("mon", "a"), ("osd", "12"), ("mgr", "host.example")}
