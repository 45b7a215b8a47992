"""Test the search for mon data on a node.

The real search script runs. Shell scripts replace Ceph's programs.

`OUR_FSID` and `FOREIGN_FSID` are fsids. A `Folder` has a mon's name, its fsid, and the digest of
its key.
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
def data(tmp_path: Path) -> Path:
    """Return an empty folder that stands for `dataDirHostPath`."""
    folder = tmp_path / "rook"
    folder.mkdir()
    return folder


def store(data: Path, name: str, key: str, fsid: str = "") -> None:
    """Create a mon's folder with a keyring, and with a store if `fsid` is given."""
    folder = data / name / "data"
    folder.mkdir(parents=True)
    (folder / "keyring").write_text(key)
    if fsid:
        (folder / "kv_backend").write_text("rocksdb")
        (folder / "store.db").mkdir()
        (folder / "store.db" / "1.sst").write_text("much")
        (folder / "store.db" / "fsid").write_text(fsid)


def looked(data: Path) -> dict:
    """Run the search script, and return a pod whose termination message is the result."""
    programs, message_file = data.parent / "programs", data.parent / "word"
    programs.mkdir()
    for name, text in PROGRAMS.items():
        (programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (programs / name).chmod(0o755)
    script = mon_folders.SCRIPT.replace(mon_folders.PLACE, str(data))
    script = script.replace("/dev/termination-log", str(message_file))
    environment = {"PATH": f"{programs}:{os.environ['PATH']}", "TMPDIR": str(data.parent)}
    subprocess.run(["sh", "-c", script], env=environment, check=True)
    return ended(message_file.read_text() if message_file.exists() else "")


def ended(message: str) -> dict:
    """Return a pod whose search container has ended with this message."""
    state = {"terminated": {"exitCode": 0, "message": message}}
    return {"status": {"initContainerStatuses": [{"name": mon_folders.STEP, "state": state}]}}


def contents(folder: Path) -> dict[str, str]:
    return {str(path): path.read_text() for path in folder.rglob("*") if path.is_file()}


def test_stores_and_keyrings_are_found_and_nothing_is_written(data: Path) -> None:
    store(data, "mon-a", "their key", FOREIGN_FSID)
    store(data, "mon-b", "a key alone")
    store(data, "mon-c.old", "their key", FOREIGN_FSID)
    (data / "mon-d" / "data").mkdir(parents=True)
    (data / "rook-ceph").mkdir()
    before = contents(data)
    assert mon_folders.parse_pod_report(looked(data)) == (
        Folder(mon="a", fsid=FOREIGN_FSID, key=digest("their key")),
        Folder(mon="b", fsid="", key=digest("a key alone")),
    )
    assert contents(data) == before


def test_an_empty_folder_is_told_and_one_that_cannot_be_read_is_unknown(data: Path) -> None:
    assert mon_folders.parse_pod_report(looked(data)) == ()
    assert mon_folders.parse_pod_report(looked(data / "gone")) is None


@pytest.mark.parametrize("message", ["", "a - ", f"a {FOREIGN_FSID} {digest('cut off')}"])
def test_a_look_that_did_not_end_tells_nothing(message: str) -> None:
    assert mon_folders.parse_pod_report(ended(message)) is None
    assert mon_folders.parse_pod_report({}) is None


def secret(fsid: str, key: str) -> dict:
    """Return the cluster's own Secret, with this fsid and mon key."""
    coded = {
        name: base64.b64encode(text.encode())
        for name, text in {"fsid": fsid, "mon-secret": key}.items()
    }
    return {"data": {name: text.decode() for name, text in coded.items()}}


FOUND = (
    Folder(mon="a", fsid=FOREIGN_FSID, key=digest("k")),
    Folder(mon="b", fsid="", key=digest("")),
)


@pytest.mark.parametrize(
    ("own", "names"),
    [
        (None, ["a", "b"]),
        (secret(OUR_FSID, "another"), ["a", "b"]),
        (secret(OUR_FSID, "k"), ["b"]),
        (secret(FOREIGN_FSID, "rotated"), ["b"]),
        (secret("", ""), ["a", "b"]),
        ({"data": {"fsid": "no base64!", "mon-secret": None}}, ["a", "b"]),
    ],
)
def test_what_an_interrupted_creation_left_is_our_own(own: dict | None, names: list[str]) -> None:
    others = mon_folders.from_other_clusters(FOUND, own, "/data")
    assert [mon["id"] for mon in others] == names
    assert others[-1] == {"id": "b", "fsid": "", "path": "/data/mon-b"}
