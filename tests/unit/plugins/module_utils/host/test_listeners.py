"""Test the search for programs that listen on the mons' ports.

NET has the local address, remote address and state (0A is listening) of each socket, in hex. The
mon's listening sockets get the inodes 00 (port 3300) and 10 (port 6789).
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import listeners

HEAD = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid\n"
NET = {
    "tcp": ["030201C0:0CE4 00000000:0000 0A", "030201C0:0CE4 040201C0:8F3A 01"],
    "tcp6": ["000080FE00000000FF005450B6F41DFE:1A85 00000000000000000000000000000000:0000 0A"],
}


@pytest.fixture
def fake_proc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a fake /proc where a mon listens on its two ports and has one connection."""
    monkeypatch.setattr(listeners, "PROC", tmp_path)
    monkeypatch.setattr(listeners.sys, "byteorder", "little")
    (tmp_path / "net").mkdir()
    for number, (name, sockets) in enumerate(NET.items()):
        lines = [
            f"   {at}: {row} 00000000:00000000 00:00000000 00000000     0        0 {number}{at} 1\n"
            for at, row in enumerate(sockets)
        ]
        (tmp_path / "net" / name).write_text(HEAD + "".join(lines))
    add_process(tmp_path, 41, "sshd", "/system.slice/ssh.service", "7")
    return tmp_path


def add_process(fake_proc: Path, number: int, name: str, cgroup: str, *sockets: str) -> None:
    """Add the process with the pid `number`, which owns the sockets with these inodes."""
    folder = fake_proc / str(number)
    (folder / "fd").mkdir(parents=True)
    (folder / "comm").write_text(f"{name}\n")
    (folder / "cgroup").write_text(f"0::{cgroup}\n")
    for at, inode in enumerate(sockets):
        (folder / "fd" / str(at)).symlink_to(f"socket:[{inode}]")


def test_a_mon_in_a_container_is_named(fake_proc: Path) -> None:
    add_process(fake_proc, 42, "ceph-mon", "/machine.slice/libpod-0a1b.scope", "00", "10")
    assert listeners.collect() == [
        {"address": "192.1.2.3", "port": 3300, "program": "ceph-mon"},
        {"address": "fe80::5054:ff:fe1d:f4b6", "port": 6789, "program": "ceph-mon"},
    ]


def test_a_packaged_mon_is_left_out(fake_proc: Path) -> None:
    add_process(
        fake_proc,
        42,
        "ceph-mon",
        r"/system.slice/system-ceph\x2dmon.slice/ceph-mon@a.service",
        "00",
    )
    assert [listener["port"] for listener in listeners.collect()] == [6789]


def test_a_listener_of_an_unknown_program_counts(fake_proc: Path) -> None:
    assert fake_proc.is_dir()
    assert [listener["program"] for listener in listeners.collect()] == ["", ""]


def test_processes_are_not_read_without_a_listener(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listeners, "PROC", tmp_path)
    monkeypatch.setattr(listeners, "_owners", lambda _inodes: pytest.fail("looked"))
    assert listeners.collect() == []


def test_a_daemon_in_docker_owns_its_port(fake_proc: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    fsid = "0a1b2c3d-1111-4222-8333-444455556666"
    unit = f"ceph-{fsid}@rgw.s3.a.service"
    monkeypatch.setattr(listeners.layout, "container_cluster_fsid", lambda: fsid)
    monkeypatch.setattr(listeners.unit_states, "docker_pids_by_unit", lambda: {unit: ["49", "50"]})
    add_process(fake_proc, 50, "radosgw", "/system.slice/docker-f459.scope", "00")
    assert [held.daemon for held in listeners.held_ports()] == ["rgw.s3.a", ""]
