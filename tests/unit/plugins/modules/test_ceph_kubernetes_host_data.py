"""The module removes one cluster's data from a node's folder. Everything else stays."""

import errno
import os
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_kubernetes_host_data

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"


@pytest.fixture
def node_root(tmp_path: Path) -> Path:
    """Return a node's folder with our mon, OSD, logs and crashes, and another namespace's logs."""
    create_mon_data(tmp_path, "a", "our-key")
    for name in (f"rook-ceph/{OUR_FSID}_u-1", "rook-ceph/log", "rook-ceph/crash", "elsewhere/log"):
        (tmp_path / name).mkdir(parents=True)
        (tmp_path / name / "file").touch()
    return tmp_path


def create_mon_data(node_root: Path, name: str, key: str) -> None:
    """Create the data directory of a mon. Its key shows to which cluster it belongs."""
    data = node_root / f"mon-{name}" / "data"
    data.mkdir(parents=True)
    (data / "keyring").write_text(f"[mon.]\n\tkey = {key}\n")


def remove_our_data(node_root: Path, *, check: bool = False) -> dict:
    """Remove our cluster's data, and return the result with its `removed` and `kept` paths."""
    parameters = {
        "root": str(node_root),
        "namespace": "rook-ceph",
        "fsid": OUR_FSID,
        "mon_key": "our-key",
    }
    return ceph_kubernetes_host_data._remove_cluster_data(parameters, check=check)


def remaining_folders(node_root: Path) -> set[str]:
    """Return the folders under `node_root` that still contain files."""
    return {
        str(path.parent.relative_to(node_root)) for path in node_root.rglob("*") if path.is_file()
    }


def test_all_data_of_the_cluster_is_removed_and_other_namespaces_stay(node_root: Path) -> None:
    result = remove_our_data(node_root)
    assert result["kept"] == []
    assert remaining_folders(node_root) == {"elsewhere/log"}
    assert not (node_root / "rook-ceph").exists()
    assert remove_our_data(node_root) == {"changed": False, "removed": [], "kept": []}


def test_check_mode_only_lists_the_folders(node_root: Path) -> None:
    before = remaining_folders(node_root)
    result = remove_our_data(node_root, check=True)
    assert remaining_folders(node_root) == before
    assert result == remove_our_data(node_root)


def test_a_store_without_a_readable_key_stays_even_if_our_key_is_unknown(node_root: Path) -> None:
    keyring = node_root / "mon-a" / "data" / "keyring"
    keyring.write_text("[client.admin]\n\tkey = another\n")
    for key in ("our-key", ""):
        assert not ceph_kubernetes_host_data.belongs_to_cluster(node_root / "mon-a", key)
    assert remove_our_data(node_root)["kept"] == [str(node_root / "mon-a")]
    assert keyring.exists()


@pytest.mark.parametrize("other", ["mon", "osd"])
def test_shared_folders_stay_beside_data_of_another_cluster(node_root: Path, other: str) -> None:
    if other == "mon":
        create_mon_data(node_root, "b", "their-key")
        kept = node_root / "mon-b"
    else:
        kept = node_root / "rook-ceph" / f"{FOREIGN_FSID}_u-9"
        kept.mkdir()
        (kept / "file").touch()
    result = remove_our_data(node_root)
    assert result["kept"] == [str(kept)]
    shared = {"rook-ceph/log", "rook-ceph/crash", "elsewhere/log"}
    data = kept / "data" if other == "mon" else kept
    assert remaining_folders(node_root) == {*shared, str(data.relative_to(node_root))}


def make_os_call_fail(monkeypatch, call: str, name: str, number: int) -> None:
    """Make the `os` function named by `call` fail for files with the given name."""
    real = getattr(os, call)

    def refusing(path, **named):
        if Path(path).name == name:
            raise OSError(number, os.strerror(number), str(path))
        real(path, **named)

    monkeypatch.setattr(os, call, refusing)


def test_a_store_that_stays_is_an_error_and_the_next_run_removes_it(node_root, monkeypatch) -> None:
    (node_root / "mon-a/data/kv_backend").touch()
    with monkeypatch.context() as patch:
        make_os_call_fail(patch, "unlink", "kv_backend", errno.EPERM)
        with pytest.raises(OSError, match=r"mon-a.*Operation not permitted"):
            remove_our_data(node_root)
    assert str(node_root / "mon-a") in remove_our_data(node_root)["removed"]
    assert remaining_folders(node_root) == {"elsewhere/log"}


def test_a_mount_point_is_emptied(node_root, monkeypatch) -> None:
    make_os_call_fail(monkeypatch, "rmdir", "mon-a", errno.EBUSY)
    assert remove_our_data(node_root)["kept"] == [str(node_root / "mon-a")]
    assert remaining_folders(node_root) == {"elsewhere/log"}


def test_links_are_never_followed(node_root) -> None:
    (node_root / "mon-a/data/link").symlink_to(node_root / "elsewhere")
    remove_our_data(node_root)
    (node_root / "mon-b").symlink_to(node_root / "elsewhere")
    with pytest.raises(OSError, match="mon-b is a symbolic link"):
        remove_our_data(node_root)
    assert remaining_folders(node_root) == {"elsewhere/log"}
