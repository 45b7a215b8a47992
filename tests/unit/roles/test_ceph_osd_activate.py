"""An OSD is found by its uuid, even if the kernel has renamed its device.

`UUID_4` and `UUID_5` are the uuids of two OSDs, and `FOREIGN_FSID` is the fsid of another cluster.
The "hint" is the device on which the OSD was last seen. `script.ceph` returns the uid and gid of
the user ceph; the tests replace them with -1, which makes chown change nothing.
"""

import hashlib
import importlib.util
import json
import subprocess
from pathlib import Path
from types import ModuleType

import pytest

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
UUID_4 = "44444444-0000-4000-8000-000000000004"
UUID_5 = "55555555-0000-4000-8000-000000000005"
KEY = "AQBvbmUAAAAAEAB0aGUga2V5IG9mIG9zZC40"
DIGEST = "sha256:" + hashlib.sha256(KEY.encode()).hexdigest()
SCRIPT = Path(__file__).parents[3] / "roles" / "osd" / "files" / "ceph_osd_activate.py"


@pytest.fixture
def script() -> ModuleType:
    """Load the activation script as a fresh module."""
    spec = importlib.util.spec_from_file_location("ceph_osd_activate", SCRIPT)
    assert spec
    assert spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def write_labelled_disk(folder: Path, name: str, uuid: str, fsid: str = FSID) -> str:
    """Write a file with an OSD's BlueStore label, which stands for a disk. Return its path."""
    meta = b"\x09\x00\x00\x00ceph_fsid\x24\x00\x00\x00" + fsid.encode()
    path = folder / name
    path.write_bytes(b"bluestore block device\n" + uuid.encode() + b"\n" + meta + bytes(4096))
    return str(path)


@pytest.fixture
def devices_dir(script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder whose files sd* are the only block devices that the script finds."""
    monkeypatch.setattr(
        script, "devices", lambda: sorted(str(path) for path in tmp_path.glob("sd*"))
    )
    return tmp_path


def test_the_last_device_is_used_if_it_has_the_osd(script: ModuleType, devices_dir: Path) -> None:
    path = write_labelled_disk(devices_dir, "sde", UUID_4)
    assert script.find(UUID_4, FSID, path) == path


def test_after_a_renaming_the_osd_is_found_by_its_label(
    script: ModuleType, devices_dir: Path
) -> None:
    hint = write_labelled_disk(devices_dir, "sde", UUID_5)
    path = write_labelled_disk(devices_dir, "sdd", UUID_4)
    assert script.find(UUID_4, FSID, hint) == path


def test_an_osd_of_another_cluster_is_not_used(script: ModuleType, devices_dir: Path) -> None:
    hint = write_labelled_disk(devices_dir, "sde", UUID_4, FOREIGN_FSID)
    with pytest.raises(
        SystemExit, match=f"{hint} holds the OSD {UUID_4} of the cluster {FOREIGN_FSID}"
    ):
        script.find(UUID_4, FSID, hint)


def test_two_devices_with_one_osd_are_refused(script: ModuleType, devices_dir: Path) -> None:
    write_labelled_disk(devices_dir, "sdd", UUID_4)
    write_labelled_disk(devices_dir, "sde", UUID_4)
    with pytest.raises(SystemExit, match="several devices"):
        script.find(UUID_4, FSID, "")


def test_a_missing_device_is_reported(script: ModuleType, devices_dir: Path) -> None:
    with pytest.raises(SystemExit, match=f"no device holds the OSD {UUID_4}"):
        script.find(UUID_4, FSID, str(devices_dir / "gone"))


def test_a_disk_below_another_device_is_skipped(
    script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, holders in (("sda", ["dm-0"]), ("dm-0", []), ("cciss!c0d0", [])):
        (tmp_path / name / "holders").mkdir(parents=True)
        for holder in holders:
            (tmp_path / name / "holders" / holder).touch()
    monkeypatch.setattr(script, "SYS", tmp_path)
    assert list(script.devices()) == ["/dev/cciss/c0d0", "/dev/dm-0"]


@pytest.fixture
def volumes(script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Simulate a host with a logical volume that has an OSD's tags.

    Return a list that collects the commands that are run.
    """
    dm_uuid = tmp_path / "sys" / "dm-0" / "dm" / "uuid"
    dm_uuid.parent.mkdir(parents=True)
    dm_uuid.write_text("LVM-abc\n")
    monkeypatch.setattr(script, "SYS", tmp_path / "sys")
    monkeypatch.setattr(script, "OSDS", tmp_path / "osd")
    tags = {"ceph.osd_fsid": UUID_4, "ceph.cluster_fsid": FSID}
    warning = "/usr/lib/x.py:3: DeprecationWarning: {pkg_resources}\n"
    listed = (warning + json.dumps({"4": [{"tags": tags}], "oops": []}, indent=4)).encode()
    commands: list[str] = []

    def run(command: list[str], **_options: object) -> subprocess.CompletedProcess[bytes]:
        commands.append(" ".join(command))
        return subprocess.CompletedProcess(command, 0, stdout=listed)

    monkeypatch.setattr(subprocess, "run", run)
    return commands


def test_an_osd_on_volumes_is_found_by_its_tags(script: ModuleType, volumes: list[str]) -> None:
    assert script.on_volumes(UUID_4, FSID)
    assert not script.on_volumes(UUID_4, FOREIGN_FSID)
    assert not script.on_volumes(UUID_5, FSID)


def test_an_empty_answer_of_ceph_volume_is_an_error(
    script: ModuleType, volumes: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    empty_answer = subprocess.CompletedProcess([], 0, stdout=b"")
    monkeypatch.setattr(subprocess, "run", lambda _command, **_options: empty_answer)
    with pytest.raises(SystemExit, match="ceph-volume lvm list gave no list: nothing"):
        script.on_volumes(UUID_4, FSID)
    assert volumes == []


def test_volumes_are_not_read_for_an_osd_on_a_disk(
    script: ModuleType, volumes: list[str], devices_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # `prime` would fill the OSD's folder from the label of the device.
    path = write_labelled_disk(devices_dir, "sde", UUID_4)
    primed: list[str] = []
    arguments = ["activate", "--id=4", f"--uuid={UUID_4}", f"--fsid={FSID}", f"--hint={path}"]
    monkeypatch.setattr(script.sys, "argv", arguments)
    monkeypatch.setattr(script, "prime", lambda device, _folder: primed.append(device))
    script.main()
    assert (primed, volumes) == ([path], [])


def test_a_key_that_was_changed_in_ceph_replaces_that_of_the_label(
    script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(script, "ceph", lambda: (-1, -1))
    (tmp_path / "keyring").write_text("of the label")
    (tmp_path / f"keyring.{UUID_5}").write_text("of another OSD")
    script.rekey(tmp_path, "4", UUID_4)
    assert (tmp_path / "keyring").read_text() == "of the label"
    script.rekey(tmp_path, "4", UUID_5)
    assert (tmp_path / "keyring").read_text() == "of another OSD"


@pytest.mark.parametrize(("code", "key"), [(0, b"of Ceph"), (1, b"of the label")])
def test_in_a_pod_ceph_is_asked_for_the_key_but_need_not_answer(
    script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, code: int, key: bytes
) -> None:
    admin = tmp_path / "admin"
    admin.touch()
    monkeypatch.setattr(script, "ADMIN", admin)
    monkeypatch.setattr(script, "ceph", lambda: (-1, -1))
    done = subprocess.CompletedProcess([], code, stdout=b"of Ceph")
    monkeypatch.setattr(subprocess, "run", lambda _command, **_options: done)
    (tmp_path / "keyring").write_bytes(b"of the label")
    script.rekey(tmp_path, "4", UUID_4)
    assert (tmp_path / "keyring").read_bytes() == key
    assert all(path.stat().st_mode & 0o77 == 0 for path in tmp_path.glob(f"keyring.{UUID_4}"))


@pytest.mark.parametrize(("pod", "expected_log"), [(True, DIGEST), (False, "")])
def test_a_pod_alone_says_by_a_digest_which_key_it_has(
    script: ModuleType,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    *,
    pod: bool,
    expected_log: str,
) -> None:
    """Only in a pod does `tell` write the digest of the OSD's key to the termination log."""
    termination_log = tmp_path / "termination-log"
    termination_log.touch()
    monkeypatch.setattr(script, "LAST_WORD", termination_log)
    if pod:
        monkeypatch.setenv("ROOK_CEPH_MON_HOST", "[v2:10.96.0.11:3300]")
    script.tell(tmp_path)
    assert termination_log.read_text() == ""
    (tmp_path / "keyring").write_text(f'[osd.4]\n\tkey = {KEY}\n\tcaps mon = "allow"\n')
    script.tell(tmp_path)
    assert termination_log.read_text() == expected_log


def test_without_volumes_ceph_volume_is_not_asked(
    script: ModuleType, volumes: list[str], tmp_path: Path
) -> None:
    (tmp_path / "sys" / "dm-0" / "dm" / "uuid").write_text("CRYPT-LUKS2-abc\n")
    assert not script.on_volumes(UUID_4, FSID)
    assert volumes == []


def test_ceph_volume_activates_an_osd_on_volumes(
    script: ModuleType, volumes: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    arguments = ["activate", "--id=4", f"--uuid={UUID_4}", f"--fsid={FSID}"]
    monkeypatch.setattr(script.sys, "argv", arguments)
    script.main()
    activate = f"ceph-volume lvm activate --bluestore --no-systemd --no-tmpfs 4 {UUID_4}"
    assert volumes[-1] == activate


def test_files_that_ceph_volume_makes_in_memory_are_copied(
    script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The files that ceph-volume writes to a tmpfs must be copied to the OSD's folder.

    Ceph 20 mounts a tmpfs for an encrypted OSD. In this test another folder replaces it.
    """
    folder = tmp_path / "ceph-4"
    hidden_folder = tmp_path / "below"
    tmpfs = tmp_path / "memory"
    for path in (folder, tmpfs):
        path.mkdir()
    for name in ("keyring", "lockbox.keyring"):
        (folder / name).write_text("of an older OSD")
    (tmpfs / "keyring").write_text("the key")
    (tmpfs / "block").symlink_to("/dev/mapper/abc")
    programs = []

    def run(command: list[str], **_options: object) -> None:
        programs.append(command[0])
        if command[0] == "ceph-volume":
            folder.rename(hidden_folder)
            tmpfs.rename(folder)

    monkeypatch.setattr(subprocess, "run", run)
    script.activate("4", UUID_4, folder)
    assert programs == ["ceph-volume", "umount"]
    assert (hidden_folder / "keyring").read_text() == "the key"
    assert (hidden_folder / "block").readlink() == Path("/dev/mapper/abc")
    assert sorted(path.name for path in hidden_folder.iterdir()) == ["block", "keyring"]


def test_the_osd_starts_if_growth_fails_or_its_program_is_missing(
    script: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(script, "GROW", tmp_path / "grow")
    script.grow("4")
    script.GROW.write_text(f'#!/bin/sh\necho "$1" > {tmp_path}/called; exit 1\n')
    script.GROW.chmod(0o755)
    script.grow("4")
    assert (tmp_path / "called").read_text() == "4\n"
