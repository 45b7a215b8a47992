"""Test how ceph-volume is run.

A fake program replaces it. That program writes output, fails, logs keys or is slow.
"""

import os
import stat
import textwrap
from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import ceph_volume_run

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="
FAILED = """Running command: /usr/bin/ceph -i - osd new cb5c1ebe-35a9-4f40-b663-4ca94e5324cf
Running command: /usr/bin/chown -R ceph:ceph /dev/sdb
Running command: /usr/bin/ceph-osd --mkfs -i 1
 stderr: the disk is on fire
--> Was unable to complete a new OSD, will rollback changes
Running command: /usr/bin/ceph osd purge-new osd.1 --yes-i-really-mean-it
 stderr: Error EACCES: access denied
"""


class Program:
    """A fake ceph-volume. `log` is the permanent log folder; `private` holds temporary logs."""

    def __init__(self, root: Path) -> None:
        self.bin, self.log, self.private = root / "bin", root / "log", root / "run"
        self.output = root / "output"
        self.bin.mkdir()
        self.log.mkdir()

    def says(self, script: str) -> None:
        """Make this shell script the body of the fake ceph-volume."""
        path = self.bin / "ceph-volume"
        path.write_text("#!/bin/sh\n" + textwrap.dedent(script))
        path.chmod(0o755)

    def prepare(self, **environment: str) -> None:
        """Run `ceph-volume raw prepare` through the tested code. It writes to `output`."""
        ceph_volume_run.prepare(["raw", "prepare"], environment, self.output, [])


@pytest.fixture
def fake_ceph_volume(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Program:
    """Return a fake ceph-volume, which the tested code runs instead of the real one."""
    fake = Program(tmp_path)
    monkeypatch.setattr(program, "_PATH", f"{fake.bin}:/usr/bin:/bin")
    monkeypatch.setenv("PATH", f"{fake.bin}:/usr/bin:/bin")
    monkeypatch.setattr(ceph_volume_run, "_LOG", fake.log / "ceph-volume.log")
    monkeypatch.setattr(ceph_volume_run, "_PRIVATE", fake.private)
    monkeypatch.setattr(ceph_volume_run, "_SOCKETS", tmp_path / "sockets")
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (-1, -1))
    monkeypatch.setattr(ceph_volume_run, "count_tmpfs_mounts", Counter)
    return fake


def test_its_output_is_in_the_file(fake_ceph_volume: Program) -> None:
    fake_ceph_volume.says('echo "$@"; echo "$LOOP" >&2')
    fake_ceph_volume.prepare(LOOP="1")
    output = fake_ceph_volume.output.read_text()
    assert output.startswith("--log-path ")
    assert output.endswith(" raw prepare\n1\n")
    assert stat.S_IMODE(fake_ceph_volume.output.stat().st_mode) == 0o600


def test_its_output_is_on_the_disk_while_it_runs(
    fake_ceph_volume: Program, monkeypatch: pytest.MonkeyPatch
) -> None:
    synced: list[str] = []
    real = os.fsync

    def fsync(descriptor: int) -> None:
        real(descriptor)
        synced.append(fake_ceph_volume.output.read_text())

    monkeypatch.setattr(os, "fsync", fsync)
    fake_ceph_volume.says("echo osd new; sleep 0.3; echo more; sleep 0.1")
    fake_ceph_volume.prepare()
    assert synced[0] == "osd new\n"


def test_an_error_has_the_last_command_and_its_messages(fake_ceph_volume: Program) -> None:
    fake_ceph_volume.says(f"cat <<'END'\n{FAILED}END\nexit 1")
    with pytest.raises(ceph_volume_run.CephVolumeError) as caught:
        fake_ceph_volume.prepare()
    assert str(caught.value) == (
        "ceph-volume could not prepare it: Running command: /usr/bin/ceph-osd --mkfs -i 1\n"
        " stderr: the disk is on fire"
    )


def test_a_stack_trace_does_not_hide_the_cause() -> None:
    frames = "".join(f" stderr: {number}: abort()\n" for number in range(1, 30))
    assert ceph_volume_run.extract_error(f" stderr: what(): no folder\n{frames}").endswith("folder")


def test_a_host_without_daemons_gets_the_folder_for_sockets(
    fake_ceph_volume: Program, tmp_path: Path
) -> None:
    fake_ceph_volume.says(f"test -d {tmp_path}/sockets")
    fake_ceph_volume.prepare()
    assert (tmp_path / "sockets").is_dir()


def test_an_error_without_commands(fake_ceph_volume: Program) -> None:
    assert ceph_volume_run.extract_error("\nusage: ceph-volume\n") == "usage: ceph-volume"


def test_its_log_is_kept_without_keys(fake_ceph_volume: Program) -> None:
    fake_ceph_volume.says(f'echo "stdout {KEY}" > "$2/ceph-volume.log"')
    fake_ceph_volume.prepare()
    fake_ceph_volume.prepare()
    log = fake_ceph_volume.log / "ceph-volume.log"
    assert log.read_text() == "stdout ********\n" * 2
    assert stat.S_IMODE(log.stat().st_mode) == 0o640
    assert list(fake_ceph_volume.private.iterdir()) == []
    assert stat.S_IMODE(fake_ceph_volume.private.stat().st_mode) == 0o700


def test_the_log_of_an_interrupted_run_is_added_too(fake_ceph_volume: Program) -> None:
    left = fake_ceph_volume.private / "log-abc"
    left.mkdir(parents=True)
    (left / "ceph-volume.log").write_text(f"key {KEY}\n")
    ceph_volume_run.move_temporary_logs()
    assert KEY not in (fake_ceph_volume.log / "ceph-volume.log").read_text()
    assert not left.exists()


def test_the_time_is_limited(fake_ceph_volume: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ceph_volume_run, "_SECONDS", 0.1)
    fake_ceph_volume.says("exec sleep 60")
    with pytest.raises(ceph_volume_run.CephVolumeError, match="not finished after"):
        fake_ceph_volume.prepare()


def test_it_keeps_inherited_descriptors(fake_ceph_volume: Program, tmp_path: Path) -> None:
    lock = (tmp_path / "lock").open("w")
    fake_ceph_volume.says(f"readlink /proc/self/fd/{lock.fileno()}")
    with lock:
        ceph_volume_run.prepare([], {}, fake_ceph_volume.output, [lock.fileno()])
    assert fake_ceph_volume.output.read_text().strip() == str(tmp_path / "lock")


@pytest.mark.parametrize("before", [[], ["/var/lib/ceph/osd/ceph-0", "/var/lib/ceph/osd/ceph-1"]])
def test_the_tmpfs_that_it_leaves_is_unmounted(
    fake_ceph_volume: Program, monkeypatch: pytest.MonkeyPatch, before: list[str]
) -> None:
    states = iter([Counter(before), Counter([*before, "/var/lib/ceph/osd/ceph-1"])])
    unmounted: list[tuple[str, ...]] = []
    monkeypatch.setattr(ceph_volume_run, "count_tmpfs_mounts", lambda: next(states))
    monkeypatch.setattr(ceph_volume_run, "unmount", lambda *words: unmounted.append(words))
    fake_ceph_volume.says("exit 0")
    fake_ceph_volume.prepare()
    assert unmounted == [("/var/lib/ceph/osd/ceph-1", "--lazy")]


def test_mounts(monkeypatch: pytest.MonkeyPatch) -> None:
    text = (
        "tmpfs /var/lib/ceph/osd/ceph-1 tmpfs rw 0 0\n"
        "tmpfs /var/lib/ceph/osd/ceph-1 tmpfs rw 0 0\n"
        "/dev/sda /var/lib/ceph/osd/ceph-2 ext4 rw 0 0\ntmpfs /run tmpfs rw 0 0\n"
    )
    monkeypatch.setattr(managed_file, "read", lambda _path: text)
    assert ceph_volume_run.count_tmpfs_mounts() == {"/var/lib/ceph/osd/ceph-1": 2}
