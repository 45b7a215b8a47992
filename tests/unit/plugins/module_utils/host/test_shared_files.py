"""Test the id (the "mark") that is equal on all hosts that share a file."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import shared_files

from orchestrator.shared.well_known import PROXMOX


@pytest.fixture
def symlinked_conf(tmp_path):
    """Return a ceph.conf that is a symlink into the folder `there`."""
    (tmp_path / "there").mkdir()
    (tmp_path / "there/ceph.conf").touch()
    (tmp_path / "ceph.conf").symlink_to("there/ceph.conf")
    return tmp_path / "ceph.conf"


@pytest.fixture
def mount(tmp_path, monkeypatch):
    """Return a function that mounts a filesystem of a given type on `there`, or none."""

    def write(kind=""):
        more = f"x {tmp_path}/there {kind} rw 0 0\n" if kind else ""
        (tmp_path / "mounts").write_text(f"/dev/sda / ext4 rw 0 0\n{more}")

    monkeypatch.setattr(shared_files.mounts, "MOUNTS", tmp_path / "mounts")
    monkeypatch.setattr(shared_files.addresses, "boot_id", lambda: "boot")
    return write


def test_the_mark_follows_links_and_names_the_machine_only_for_a_local_file(symlinked_conf, mount):
    state = symlinked_conf.stat()
    mount()
    assert shared_files.shared_file_id(symlinked_conf) == ""
    mount("nfs4")
    assert shared_files.shared_file_id(symlinked_conf) == f"nfs4:{state.st_ino}"
    mount("xfs")
    assert shared_files.shared_file_id(symlinked_conf) == f"boot:{state.st_dev}:{state.st_ino}"


def test_a_file_that_a_run_would_create_has_the_mark_of_its_folder(symlinked_conf, mount):
    mount("nfs")
    symlinked_conf.resolve().unlink()
    assert (
        shared_files.shared_file_id(symlinked_conf)
        == f"nfs:{symlinked_conf.with_name('there').stat().st_ino}"
    )


def test_a_link_into_the_folder_of_proxmox_is_always_shared(tmp_path):
    (tmp_path / "ceph.conf").symlink_to("/etc/pve/ceph.conf")
    assert shared_files.shared_file_id(tmp_path / "ceph.conf") == PROXMOX
