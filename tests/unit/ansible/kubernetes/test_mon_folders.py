"""Test the search for mon data on a node.

The real search script runs. Shell scripts replace Ceph's programs.

A `Folder` has a mon's name, its fsid, and the digest of its key.
"""

import base64
import hashlib
import os
import subprocess
from pathlib import Path

import pytest

from orchestrator.ansible.kubernetes import mon_folders
from orchestrator.ansible.kubernetes.mon_folders import Folder
from tests.fakes.facts import FOREIGN_FSID, OUR_FSID

PROGRAMS = {
    # ceph-authtool FILE --name=mon. --print-key
    "ceph-authtool": 'cat "$1"',
    # Only a copy is opened, because opening a store writes to it.
    "ceph-mon": """for word; do case "$word" in
  --mon-data=*) data=${word#*=} ;;
  --extract-monmap=*) map=${word#*=} ;;
esac; done
echo opened >> "$data/store.db/LOG"
cat "$data/kv_backend" "$data/store.db/1.sst" > /dev/null && cp "$data/store.db/fsid" "$map" """,
    "monmaptool": 'echo "epoch 3"; echo "fsid $(cat "$2")"',
}


def digest(key: str) -> str:
    return hashlib.sha256(key.encode()).hexdigest()


@pytest.fixture
def data_dir(tmp_path: Path) -> Path:
    """Return an empty folder that stands for `dataDirHostPath`."""
    folder = tmp_path / "rook"
    folder.mkdir()
    return folder


def create_mon_folder(data_dir: Path, name: str, key: str, fsid: str = "") -> None:
    """Create a mon's folder with a keyring, and with a store if `fsid` is given."""
    folder = data_dir / name / "data"
    folder.mkdir(parents=True)
    (folder / "keyring").write_text(key)
    if fsid:
        (folder / "kv_backend").write_text("rocksdb")
        (folder / "store.db").mkdir()
        (folder / "store.db" / "1.sst").write_text("much")
        (folder / "store.db" / "fsid").write_text(fsid)


def run_search_script(data_dir: Path) -> dict:
    """Run the search script, and return a pod whose termination message is the result."""
    programs, message_file = data_dir.parent / "programs", data_dir.parent / "word"
    programs.mkdir()
    for name, text in PROGRAMS.items():
        (programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (programs / name).chmod(0o755)
    script = mon_folders.SCRIPT.replace(mon_folders.PLACE, str(data_dir))
    script = script.replace("/dev/termination-log", str(message_file))
    environment = {"PATH": f"{programs}:{os.environ['PATH']}", "TMPDIR": str(data_dir.parent)}
    subprocess.run(["sh", "-c", script], env=environment, check=True)
    return terminated_pod(message_file.read_text() if message_file.exists() else "")


def terminated_pod(message: str) -> dict:
    """Return a pod whose search container has ended with this message."""
    state = {"terminated": {"exitCode": 0, "message": message}}
    return {"status": {"initContainerStatuses": [{"name": mon_folders.STEP, "state": state}]}}


def file_contents(folder: Path) -> dict[str, str]:
    return {str(path): path.read_text() for path in folder.rglob("*") if path.is_file()}


def test_stores_and_keyrings_are_found_and_nothing_is_written(data_dir: Path) -> None:
    create_mon_folder(data_dir, "mon-a", "their key", FOREIGN_FSID)
    create_mon_folder(data_dir, "mon-b", "a key alone")
    create_mon_folder(data_dir, "mon-c.old", "their key", FOREIGN_FSID)
    (data_dir / "mon-d" / "data").mkdir(parents=True)
    (data_dir / "rook-ceph").mkdir()
    before = file_contents(data_dir)
    assert mon_folders.parse_pod_report(run_search_script(data_dir)) == (
        Folder(mon="a", fsid=FOREIGN_FSID, key=digest("their key")),
        Folder(mon="b", fsid="", key=digest("a key alone")),
    )
    assert file_contents(data_dir) == before


def test_an_empty_folder_is_told_and_one_that_cannot_be_read_is_unknown(data_dir: Path) -> None:
    assert mon_folders.parse_pod_report(run_search_script(data_dir)) == ()
    assert mon_folders.parse_pod_report(run_search_script(data_dir / "gone")) is None


@pytest.mark.parametrize("message", ["", "a - ", f"a {FOREIGN_FSID} {digest('cut off')}"])
def test_a_look_that_did_not_end_tells_nothing(message: str) -> None:
    assert mon_folders.parse_pod_report(terminated_pod(message)) is None
    assert mon_folders.parse_pod_report({}) is None


def cluster_secret(fsid: str, key: str) -> dict:
    """Return the cluster's own Secret, with this fsid and mon key."""
    coded = {
        name: base64.b64encode(text.encode())
        for name, text in {"fsid": fsid, "mon-secret": key}.items()
    }
    return {"data": {name: text.decode() for name, text in coded.items()}}


FOUND_FOLDERS = (
    Folder(mon="a", fsid=FOREIGN_FSID, key=digest("k")),
    Folder(mon="b", fsid="", key=digest("")),
)


@pytest.mark.parametrize(
    ("own", "names"),
    [
        (None, ["a", "b"]),
        (cluster_secret(OUR_FSID, "another"), ["a", "b"]),
        (cluster_secret(OUR_FSID, "k"), ["b"]),
        (cluster_secret(FOREIGN_FSID, "rotated"), ["b"]),
        (cluster_secret("", ""), ["a", "b"]),
        ({"data": {"fsid": "no base64!", "mon-secret": None}}, ["a", "b"]),
    ],
)
def test_what_an_interrupted_creation_left_is_our_own(own: dict | None, names: list[str]) -> None:
    others = mon_folders.from_other_clusters(FOUND_FOLDERS, own, "/data")
    assert [mon["id"] for mon in others] == names
    assert others[-1] == {"id": "b", "fsid": "", "path": "/data/mon-b"}
