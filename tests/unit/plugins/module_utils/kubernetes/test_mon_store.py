"""Run the real step that creates a mon's store. Shell scripts replace Ceph's programs.

The step is the init container init-mon-fs. `OUR_FSID` and `FOREIGN_FSID` are the fsids of two
clusters. `REFUSED` is the step's exit code after a permanent error.
"""

import os
import subprocess
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    cluster as kubernetes_cluster,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    desired as kubernetes_desired,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import (
    mon as kubernetes_mon,
)

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
PROGRAMS = {
    # ceph-authtool FILE --name=mon. --print-key
    "ceph-authtool": 'cat "$1"',
    # Only a copy is opened, because opening a store writes to it.
    "ceph-mon": """for word; do case "$word" in
  --mon-data=*) data=${word#*=} ;;
  --extract-monmap=*) map=${word#*=} ;;
  --monmap=*) given=${word#*=} ;;
  --mkfs) mkfs=1 ;;
esac; done
if [ -n "${mkfs:-}" ]; then
  mkdir "$data/store.db"; echo new > "$data/keyring"
  [ -z "${given:-}" ] || cat "$given" > "$data/store.db/map"
  exit
fi
echo opened >> "$data/store.db/LOG"
[ ! -e "$data/store.db/fsid" ] || cp "$data/store.db/fsid" "$map" """,
    "monmaptool": """if [ "$1" = --create ]; then
  for last; do :; done; echo "$@" > "$last"
else
  [ -s "$2" ] && echo "epoch 3" && echo "fsid $(cat "$2")"
fi""",
    "install": """for word; do source=${last:-}; last=$word; done
if [ -f "$source" ]; then cp "$source" "$last"; else mkdir -p "$last"; fi""",
}


@pytest.fixture
def programs_dir(tmp_path: Path) -> Path:
    """Return a folder with the fake programs, to be put first in PATH."""
    folder = tmp_path / "programs"
    folder.mkdir()
    for name, text in PROGRAMS.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)
    return folder


@pytest.fixture
def data_dir(tmp_path: Path) -> Path:
    """Return the mon's empty data folder. The cluster's keyring ("our key") lies next to it."""
    folder = tmp_path / "data"
    folder.mkdir()
    (tmp_path / "keyring").write_text("our key")
    return folder


def create_store(data_dir: Path, key: str, fsid: str) -> None:
    """Put an existing store into the data folder. With an empty `fsid`, it has no monmap."""
    (data_dir / "store.db").mkdir()
    (data_dir / "keyring").write_text(key)
    (data_dir / "kv_backend").write_text("rocksdb")
    if fsid:
        (data_dir / "store.db" / "fsid").write_text(fsid)


def file_contents(folder: Path) -> dict[str, str]:
    """Return the text of each file below the folder, by relative path."""
    files = (path for path in folder.rglob("*") if path.is_file())
    return {str(path.relative_to(folder)): path.read_text() for path in files}


ADDRESSES = "[v2:10.96.0.11:3300,v1:10.96.0.11:6789],[v2:[fd00::1]:3300]"


def run_init_container(
    programs_dir: Path, data_dir: Path, members: str = "a,b", addresses: str = ADDRESSES
) -> subprocess.CompletedProcess[str]:
    """Run mon.a's init container here, with the test's data folder and keyring as arguments."""
    raw = {
        "metadata": {"name": "c", "namespace": "n"},
        "spec": {"dataDirHostPath": "/var/lib/rook"},
    }
    cluster = kubernetes_cluster.parse(raw)
    deployment = kubernetes_mon.deployment(cluster, {"id": "a"}, OUR_FSID, "10.96.0.11", "node-1")
    step = deployment["spec"]["template"]["spec"]["initContainers"][1]
    argv = [*step["command"], *step["args"]]
    script_name_index = argv.index("init-mon-fs")
    argv[script_name_index + 1] = str(data_dir)
    argv[script_name_index + 4] = str(data_dir.parent / "keyring")
    environment = {
        "PATH": f"{programs_dir}:{os.environ['PATH']}",
        "ROOK_CEPH_MON_INITIAL_MEMBERS": members,
        "ROOK_CEPH_MON_HOST": addresses,
        "TMPDIR": str(data_dir.parent),
    }
    return subprocess.run(argv, env=environment, capture_output=True, text=True, check=False)


def test_a_missing_store_is_made(programs_dir: Path, data_dir: Path) -> None:
    assert run_init_container(programs_dir, data_dir).returncode == 0
    assert (data_dir / "store.db").is_dir()
    assert (data_dir / "keyring").read_text() == "new\n"
    assert not (data_dir / ".mkfs").exists()


def test_a_new_store_knows_all_mons_by_name(programs_dir: Path, data_dir: Path) -> None:
    assert run_init_container(programs_dir, data_dir).returncode == 0
    monmaptool_arguments = (data_dir / "store.db" / "map").read_text().split()[:-1]
    assert monmaptool_arguments == [
        *("--create", "--fsid", OUR_FSID),
        *("--addv", "a", "[v2:10.96.0.11:3300,v1:10.96.0.11:6789]"),
        *("--addv", "b", "[v2:[fd00::1]:3300]"),
    ]


@pytest.mark.parametrize(
    ("members", "addresses"),
    [
        ("b,c", ADDRESSES),
        ("a,b,c", ADDRESSES),
        ("a", ADDRESSES),
        ("a,b", "10.96.0.11:6789,10.96.0.12:6789"),
        ("", ""),
    ],
)
def test_without_all_addresses_no_map_is_made(
    programs_dir: Path, data_dir: Path, members: str, addresses: str
) -> None:
    assert run_init_container(programs_dir, data_dir, members, addresses).returncode == 0
    assert (data_dir / "store.db").is_dir()
    assert not (data_dir / "store.db" / "map").exists()


@pytest.mark.parametrize(("key", "fsid"), [("our key", FOREIGN_FSID), ("a rotated key", OUR_FSID)])
def test_a_store_of_this_cluster_is_used(
    programs_dir: Path, data_dir: Path, key: str, fsid: str
) -> None:
    create_store(data_dir, key, fsid)
    before = file_contents(data_dir)
    assert run_init_container(programs_dir, data_dir).returncode == 0
    assert file_contents(data_dir) == {**before, "keyring": "our key"}


@pytest.mark.parametrize(
    ("fsid", "cluster_text"), [(FOREIGN_FSID, FOREIGN_FSID), ("", "which never had a quorum")]
)
def test_a_store_of_another_cluster_is_refused_and_not_changed(
    programs_dir: Path, data_dir: Path, fsid: str, cluster_text: str
) -> None:
    create_store(data_dir, "their key", fsid)
    before = file_contents(data_dir)
    result = run_init_container(programs_dir, data_dir)
    assert result.returncode == kubernetes_mon.REFUSED
    assert result.stdout.startswith(
        "/var/lib/rook/mon-a of this node holds the store of a mon of another Ceph cluster, "
        f"{cluster_text};"
    )
    assert "key" not in result.stdout
    assert file_contents(data_dir) == before


def pod_with_init_status(**state) -> dict:
    """Return a pod whose init container init-mon-fs has these status fields."""
    statuses = [{"name": "init-mon-fs", **state}]
    return {"metadata": {"name": "pod"}, "status": {"initContainerStatuses": statuses}}


def test_a_refusal_is_reported_even_while_the_step_is_repeated() -> None:
    refused = {"terminated": {"exitCode": kubernetes_mon.REFUSED, "message": "why\n"}}
    failed = {"terminated": {"exitCode": 1, "message": "a passing fault"}}
    restarting = {"waiting": {"reason": "CrashLoopBackOff"}}
    assert kubernetes_desired.permanent_init_errors([pod_with_init_status(state=refused)]) == [
        "pod: why"
    ]
    assert kubernetes_desired.permanent_init_errors(
        [pod_with_init_status(state=restarting, lastState=refused)]
    ) == ["pod: why"]
    assert (
        kubernetes_desired.permanent_init_errors(
            [
                pod_with_init_status(state=failed),
                pod_with_init_status(state=restarting),
                {"metadata": {}},
            ]
        )
        == []
    )


@pytest.mark.parametrize(
    ("status", "is_finished"),
    [
        ({}, False),
        ({"conditions": [{"type": "Initialized", "status": "False"}]}, False),
        ({"conditions": [{"type": "Ready", "status": "True"}]}, False),
        ({"conditions": [{"type": "Initialized", "status": "True"}]}, True),
        (
            pod_with_init_status(state={"terminated": {"exitCode": kubernetes_mon.REFUSED}})[
                "status"
            ],
            True,
        ),
        (pod_with_init_status(state={"terminated": {"exitCode": 1}})["status"], False),
    ],
)
def test_the_wait_for_a_new_mon_ends_after_its_steps_or_a_refusal(status, is_finished) -> None:
    """The wait ends when the init containers are done, or one has refused."""
    mon_pod = {"metadata": {"name": "pod"}, "status": status}
    assert kubernetes_desired.has_finished_init([mon_pod]) is is_finished
    assert not kubernetes_desired.has_finished_init([])
