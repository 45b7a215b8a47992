"""Test the cleanup after a failed OSD preparation, with an interruption at each step.

Files replace the devices.

The imported `encode_label` builds the bytes of a BlueStore label, by default with `OSD_UUID`, the
uuid of the interrupted OSD. `OTHER_UUID` is any other uuid. `NEW_OSD` is osd.4 in the OSD map,
which has never been up.
"""

import os
from collections import Counter
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import blank
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    ceph_volume_run,
    prepare_cleanup,
    prepare_records,
    prepare_recovery,
)

from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, OSD_UUID, encode_label

GIB = 1 << 30
SIZE = 2 * GIB
OTHER_UUID = "99999999-0000-4000-8000-000000000009"
META = {"ceph_fsid": FSID, "whoami": "4"}
UNFINISHED_LABEL = encode_label(META)
FINISHED_LABEL = encode_label({**META, "ready": "ready"})


class Osds:
    """A fake OSD map. Purging an OSD removes it from the map."""

    def __init__(self, ours: prepare_cleanup.OsdInMap) -> None:
        self.osds = {OSD_UUID: ours}
        self.purged: list[int] = []

    def osds_by_uuid(self) -> dict[str, prepare_cleanup.OsdInMap]:
        return dict(self.osds)

    def purge_new(self, osd_id: int) -> None:
        self.purged.append(osd_id)
        self.osds = {uuid: osd for uuid, osd in self.osds.items() if osd.id != osd_id}


class Host:
    """A host with a file as its disk, and the record of an interrupted preparation of it."""

    def __init__(self, root: Path) -> None:
        self.disk = root / "disk"
        self.osds = root / "osd"
        self.osds.mkdir()
        self.disk.touch()
        os.truncate(self.disk, SIZE)
        self.record = prepare_records.write(str(self.disk), str(self.disk), SIZE, FSID, "raw")
        self.record.output.write_text(f"Running command: ceph -i - osd new {OSD_UUID}\n")

    def write(self, head: bytes, copy: bytes = b"") -> None:
        """Write the label at the start of the disk, and its copy at 1 GiB."""
        with self.disk.open("r+b") as stream:
            stream.write(head)
            stream.seek(GIB)
            stream.write(copy)

    def labels(self) -> tuple[bool, bool]:
        """Return whether the label at the start, and its copy at 1 GiB, are still there."""
        with self.disk.open("rb") as stream:
            head = any(stream.read(4096))
            stream.seek(GIB)
            return head, any(stream.read(4096))

    def folder(self, osd_id: int, uuid: str = "") -> Path:
        """Create an OSD's data folder, whose `block` links to the disk."""
        folder = self.osds / f"ceph-{osd_id}"
        folder.mkdir()
        (folder / "block").symlink_to(self.disk)
        if uuid:
            (folder / "fsid").write_text(uuid + "\n")
        return folder

    @property
    def is_forgotten(self) -> bool:
        """Whether the record of the preparation has been deleted."""
        return prepare_records.all_records() == []


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    monkeypatch.setattr(prepare_records, "FOLDER", tmp_path / "prepare")
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (-1, -1))
    monkeypatch.setattr(prepare_recovery, "OSDS", tmp_path / "osd")
    monkeypatch.setattr(prepare_recovery, "_SETTLE_SECONDS", 0.0)
    monkeypatch.setattr(prepare_recovery.stat, "S_ISBLK", lambda _mode: True)
    monkeypatch.setattr(
        blank, "inspect_device", lambda path: blank.Inspection(path, path, type="disk", size=SIZE)
    )
    monkeypatch.setattr(ceph_volume_run, "count_tmpfs_mounts", Counter)
    monkeypatch.setattr(program, "run", lambda *_arguments: "")
    return Host(tmp_path)


NEW_OSD = prepare_cleanup.OsdInMap(4, new=True)


def test_an_interrupted_mkfs_is_cleaned_up(host: Host) -> None:
    host.write(UNFINISHED_LABEL, UNFINISHED_LABEL)
    folder = host.folder(4)
    osds = Osds(ours=NEW_OSD)
    assert "was cut off" in prepare_recovery.recover_attempt(host.record, osds)
    assert osds.purged == [4]
    assert host.labels() == (False, False)
    assert not folder.exists()
    assert host.is_forgotten


def test_a_complete_osd_is_kept(host: Host) -> None:
    host.write(FINISHED_LABEL, FINISHED_LABEL)
    folder = host.folder(4, OSD_UUID)
    osds = Osds(ours=NEW_OSD)
    assert prepare_recovery.recover_attempt(host.record, osds) == "osd.4 is complete"
    assert osds.purged == []
    assert host.labels() == (True, True)
    assert folder.exists()
    assert host.is_forgotten


@pytest.mark.parametrize(
    ("head", "copy", "remaining_labels"),
    [
        (UNFINISHED_LABEL[:200].ljust(4096, b"\0"), b"", (False, False)),  # damaged
        (bytes(4096), UNFINISHED_LABEL, (False, False)),  # only a copy is left
        (UNFINISHED_LABEL, encode_label(uuid=OTHER_UUID), (False, True)),  # a copy of an older OSD
    ],
)
def test_only_labels_with_our_uuid_are_removed(
    host: Host, head: bytes, copy: bytes, remaining_labels: tuple[bool, bool]
) -> None:
    host.write(head, copy)
    prepare_recovery.recover_attempt(host.record, Osds(ours=NEW_OSD))
    assert host.labels() == remaining_labels


@pytest.mark.parametrize(
    "head", [encode_label(uuid=OTHER_UUID), encode_label(META, uuid=OTHER_UUID), b"\x53\xef" * 2048]
)
def test_other_data_is_left_alone(host: Host, head: bytes) -> None:
    host.write(head)
    before = host.disk.stat().st_mtime_ns
    osds = Osds(ours=NEW_OSD)
    prepare_recovery.recover_attempt(host.record, osds)
    assert osds.purged == [4]
    assert host.disk.stat().st_mtime_ns == before


def test_another_size_is_another_disk(host: Host) -> None:
    host.write(UNFINISHED_LABEL)
    os.truncate(host.disk, SIZE * 2)
    osds = Osds(ours=NEW_OSD)
    assert prepare_recovery.recover_attempt(host.record, osds) == "its device is not here"
    assert (osds.purged, host.labels(), host.is_forgotten) == ([], (True, False), False)


def test_the_record_of_a_missing_disk_is_kept(host: Host) -> None:
    host.disk.unlink()
    assert (
        prepare_recovery.recover_attempt(host.record, Osds(ours=NEW_OSD))
        == "its device is not here"
    )
    assert not host.is_forgotten


def test_an_interruption_at_any_step_is_repaired(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    host.write(UNFINISHED_LABEL, UNFINISHED_LABEL)
    osds = Osds(ours=NEW_OSD)
    real = os.pwrite
    writes: list[int] = []

    def interrupted_pwrite(descriptor: int, data: bytes, position: int) -> int:
        writes.append(position)
        if len(writes) == 2:
            raise KeyboardInterrupt
        return real(descriptor, data, position)

    monkeypatch.setattr(os, "pwrite", interrupted_pwrite)
    with pytest.raises(KeyboardInterrupt):
        prepare_recovery.recover_attempt(host.record, osds)
    assert writes == [GIB, 0]  # the first label is the proof for the copies, so it is removed last
    assert (host.labels(), host.is_forgotten) == ((True, False), False)
    prepare_recovery.recover_attempt(host.record, osds)
    assert (osds.purged, host.labels(), host.is_forgotten) == ([4], (False, False), True)


def test_a_device_in_use_is_left_alone(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.write(UNFINISHED_LABEL)

    def busy(*_arguments: object) -> int:
        raise OSError(16, "Device or resource busy")

    (message,) = _recover_with(host, monkeypatch, busy)
    assert message.endswith("another program uses it, so it is left alone")
    assert (host.labels()[0], host.is_forgotten) == (True, False)


def test_an_unreadable_device_is_reported_and_left_alone(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_device: str) -> tuple[str, bool]:
        raise OSError(5, "Input/output error")

    monkeypatch.setattr(prepare_recovery, "_read_label_state", fail)
    (message,) = prepare_recovery.recover(FSID, Osds(ours=NEW_OSD), [host.record])
    assert message == f"{host.disk}: [Errno 5] Input/output error"
    assert not host.is_forgotten


def _recover_with(host: Host, monkeypatch: pytest.MonkeyPatch, refuse: object) -> list[str]:
    """Run the recovery while `refuse` replaces each exclusive `os.open`. Return its messages."""
    real = os.open
    with monkeypatch.context() as patch:
        patch.setattr(
            os,
            "open",
            lambda path, flags, *arguments: (refuse if flags & os.O_EXCL else real)(
                path, flags, *arguments
            ),
        )
        return prepare_recovery.recover(FSID, Osds(ours=NEW_OSD), [host.record])


def test_attempts_for_other_clusters_are_left_alone(host: Host) -> None:
    host.write(UNFINISHED_LABEL)
    assert prepare_recovery.recover(OTHER_UUID, Osds(ours=NEW_OSD), [host.record]) == []
    assert not host.is_forgotten


def test_programs_that_still_run_are_waited_for(
    host: Host, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    process = tmp_path / "proc" / "77"
    process.mkdir(parents=True)
    (process / "cmdline").write_bytes(
        b"/usr/bin/ceph-osd\0--mkfs\0--osd-uuid\0" + OSD_UUID.encode()
    )
    monkeypatch.setattr(prepare_recovery, "_PROC", tmp_path / "proc")
    monkeypatch.setattr(prepare_recovery, "_BUSY_SECONDS", 0.0)
    monkeypatch.setattr(prepare_recovery, "_PAUSE", 0.01)
    with pytest.raises(HostError, match=r"still runs: ceph-osd \(77\)"):
        prepare_recovery.recover_attempt(host.record, Osds(ours=NEW_OSD))


def test_other_folders_are_left_alone(host: Host) -> None:
    our_folder = host.folder(4, OSD_UUID)
    other_folder = host.folder(5, OTHER_UUID)
    empty_folder = host.osds / "ceph-6"
    empty_folder.mkdir()
    prepare_recovery.clear_folders([OSD_UUID], [OSD_UUID], str(host.disk))
    assert (our_folder.exists(), other_folder.exists(), empty_folder.exists()) == (
        False,
        True,
        True,
    )


def test_a_tmpfs_is_unmounted_before_the_folder_is_removed(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = host.folder(4, OSD_UUID)
    unmounted: list[str] = []
    monkeypatch.setattr(ceph_volume_run, "count_tmpfs_mounts", lambda: Counter([str(folder)]))
    monkeypatch.setattr(ceph_volume_run, "unmount", lambda path, *_options: unmounted.append(path))
    prepare_recovery.clear_folders([OSD_UUID], [], str(host.disk))
    assert unmounted == [str(folder)]
    assert folder.exists()  # the OSD is complete, and its start makes the files again
