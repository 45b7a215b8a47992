"""Completes or cleans up an OSD preparation that failed or was interrupted.

`prepare_cleanup` decides what to do, and this module does it. The cleanup itself is safe to
interrupt, because its steps run in this order:

1. Purge the OSD id from Ceph.
2. Wipe the backup copies of the BlueStore label.
3. Wipe the main label.
4. Delete the file that records the preparation.

An attempt is one such preparation on one device, and `record` is the content of its file.
`record.by_id` is the device's stable path, and `record.device_now()` is where that points now.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import stat
import time
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from ..common import managed_file, program
from ..common.managed_file import HostError
from ..disk import blank, bluestore_label, device_head, device_lock, label_copies
from ..shared import polling
from . import ceph_volume_run, prepare_cleanup, prepare_records, prepare_volumes

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

OSDS = Path("/var/lib/ceph/osd")
_PROC = Path("/proc")
_BUSY_SECONDS = 60.0
_PAUSE = 0.5
_SETTLE_SECONDS = 1.0
_UDEV_SECONDS = 10.0


class OsdMapAccess(Protocol):
    """The operations on Ceph's OSD map that the cleanup needs."""

    def osds_by_uuid(self) -> dict[str, prepare_cleanup.OsdInMap]:
        """Map the uuid of each OSD to what Ceph knows about the OSD."""

    def purge_new(self, osd_id: int) -> None:
        """Remove the OSD with `osd purge-new`. Ceph refuses if the OSD has ever been up."""


def recover_attempt(record: prepare_records.PrepareRecord, osd_map: OsdMapAccess) -> str:
    """Complete or clean up one recorded OSD preparation. Return a message with the outcome."""
    uuids = record.uuids()
    _wait_for_processes(uuids)
    # OSD ids are reused, so a start from before this attempt was that of an older OSD.
    osds_in_map = {
        uuid: osd.ignoring_starts_until(record.epoch)
        for uuid, osd in _read_osd_map(uuids, osd_map).items()
    }
    if record.mode == "raw":
        cleanup = prepare_cleanup.decide(uuids, inspect_device(record), osds_in_map)
    else:
        # The attempt used LVM. Its unfinished volumes are destroyed right here.
        cleanup = prepare_volumes.destroy_unfinished(record, osds_in_map)
    for osd_id in cleanup.ids_to_purge:
        osd_map.purge_new(osd_id)
    clear_folders(uuids, cleanup.discarded_uuids, record.device_now())
    if cleanup.wipe:
        wipe(record.device_now(), uuids)
    if not cleanup.keep_record:
        prepare_records.delete(record)
    return cleanup.why


def _read_osd_map(
    uuids: Collection[str], osd_map: OsdMapAccess
) -> dict[str, prepare_cleanup.OsdInMap]:
    """Return all OSDs in the OSD map, by uuid.

    If an expected OSD is missing, the map may be stale. It is then read again after one second.
    """
    osds_in_map = osd_map.osds_by_uuid()
    if all(uuid in osds_in_map for uuid in uuids):
        return osds_in_map
    time.sleep(_SETTLE_SECONDS)
    return osd_map.osds_by_uuid()


def inspect_device(record: prepare_records.PrepareRecord) -> prepare_cleanup.DeviceContent:
    """Inspect the device on which an earlier attempt tried to create an OSD.

    If the device's size has changed since the attempt, we assume that it is a different disk.
    The original device is then reported as not present.
    """
    device = record.device_now()
    try:
        if not stat.S_ISBLK(Path(device).stat().st_mode) or _size(device) != record.size:
            return prepare_cleanup.DeviceContent(present=False)
    except FileNotFoundError:
        return prepare_cleanup.DeviceContent(present=False)
    uuid, finished = _read_label_state(device)
    if uuid:
        return prepare_cleanup.DeviceContent(uuid=uuid, finished=finished)
    inspection = blank.inspect_device(device)
    return prepare_cleanup.DeviceContent(
        blank=not blank.refusal_reason(inspection, allow_loop=True)
    )


def _size(device: str) -> int:
    with open(device, "rb", buffering=0) as stream:  # noqa: PTH123 - unbuffered
        return stream.seek(0, os.SEEK_END)


def _read_label_state(device: str) -> tuple[str, bool]:
    """Return the OSD uuid on `device`, and whether the OSD's mkfs has completed.

    The uuid comes from the BlueStore label or from a backup copy of the label.
    """
    with open(device, "rb", buffering=0) as stream:  # noqa: PTH123 - unbuffered
        head = stream.read(bluestore_label.BLOCK)
    uuid = bluestore_label.uuid_of(head)
    if uuid:
        with contextlib.suppress(bluestore_label.LabelError):
            label = bluestore_label.parse(head)
            return uuid, label is not None and label.finished
        return uuid, False
    for copy in label_copies.find(device):
        if copy.uuid:
            return copy.uuid, False
    return "", False


def wipe(device: str, uuids: Collection[str]) -> None:
    """Wipe the BlueStore labels of the given OSDs from a device.

    The main label at offset 0 is our proof that we may wipe the device, so it goes last. In that
    last step we zero the whole first 4 MiB, so that the device counts as blank again.
    """
    descriptor = device_lock.open_exclusively(device)
    try:
        for position in reversed(label_copies.POSITIONS):
            if _has_uuid(descriptor, position, uuids):
                os.pwrite(descriptor, bytes(bluestore_label.BLOCK), position)
                os.fsync(descriptor)
        if _has_uuid(descriptor, 0, uuids):
            device_head.clear(descriptor)
    finally:
        os.close(descriptor)
    with contextlib.suppress(HostError):  # udev must notice, or it reports the old content
        program.run(["udevadm", "trigger", "--settle", device], _UDEV_SECONDS)


def _has_uuid(descriptor: int, position: int, uuids: Collection[str]) -> bool:
    block = os.pread(descriptor, bluestore_label.BLOCK, position)
    return bluestore_label.uuid_of(block) in uuids


def clear_folders(uuids: Collection[str], failed_uuids: Collection[str], device: str) -> None:
    """Clean up the folders that an OSD preparation left in /var/lib/ceph/osd.

    - For the OSDs in `uuids`, unmount the folder's tmpfs. A running OSD keeps its tmpfs.
    - For the OSDs in `failed_uuids`, also delete the folder.
    """
    for folder in _folders():
        # Several tmpfs may be mounted on top of each other, and each needs its own unmount.
        for _mount in range(ceph_volume_run.count_tmpfs_mounts()[str(folder)]):
            if _belongs_to_attempt(folder, uuids, device):
                with contextlib.suppress(HostError):
                    ceph_volume_run.unmount(str(folder))
    for folder in _folders():
        if (
            not os.path.ismount(folder)
            and failed_uuids
            and _belongs_to_attempt(folder, failed_uuids, device)
        ):
            shutil.rmtree(folder)


def _folders() -> Iterator[Path]:
    return (path for path in sorted(OSDS.glob("ceph-*")) if path.is_dir() and not path.is_symlink())


def _belongs_to_attempt(folder: Path, uuids: Collection[str], device: str) -> bool:
    """Return whether an OSD folder belongs to one of the OSDs in `uuids`.

    The folder has no uuid until mkfs writes it. In that case, return whether the folder's
    `block` symlink points to `device`.
    """
    uuid = managed_file.read(str(folder / "fsid")).strip()
    if uuid:
        return uuid in uuids
    block = folder / "block"
    return block.is_symlink() and os.path.realpath(block) == device


def _wait_for_processes(uuids: Collection[str]) -> None:
    """Wait until no process has one of the given OSD uuids on its command line.

    `ceph` or mkfs may still run after ceph-volume was killed.
    """
    if running := polling.wait_while(lambda: list(_processes(uuids)), _BUSY_SECONDS, _PAUSE):
        raise HostError(f"an earlier preparation still runs: {', '.join(running)}")


def _processes(uuids: Collection[str]) -> Iterator[str]:
    """List the processes that have one of the given OSD uuids on their command line.

    OSDs that already run are not listed, because their arguments have no uuid.
    """
    for path in _PROC.glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            argv = path.read_bytes().decode("utf-8", "replace").split("\0")
            if any(uuid in argv for uuid in uuids):
                yield f"{os.path.basename(argv[0])} ({path.parent.name})"  # noqa: PTH119


def recover(
    fsid: str, osd_map: OsdMapAccess, records: Sequence[prepare_records.PrepareRecord]
) -> list[str]:
    """Complete or clean up each recorded OSD preparation of the given cluster.

    Return one message for each, with the outcome or the error. An error does not stop the rest.
    """
    messages = []
    for record in records:
        if record.fsid != fsid:
            continue
        try:
            messages.append(f"{record.by_id}: {recover_attempt(record, osd_map)}")
        except (HostError, OSError) as error:
            messages.append(f"{record.by_id}: {error}")
    return messages
