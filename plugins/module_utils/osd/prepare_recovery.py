"""Completes or cleans up a preparation that failed or was interrupted.

`prepare_verdict` decides what to do, and this module does it. The steps have a fixed order, so that
they can be interrupted too: first the OSD's number is given back to Ceph, then the copies of the
label are removed, then the label itself, and at last the record.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import stat
import time
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    bluestore_label,
    device_head,
    device_lock,
    label_copies,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    ceph_volume_run,
    prepare_records,
    prepare_verdict,
    prepare_volumes,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence

OSDS = Path("/var/lib/ceph/osd")
_PROC = Path("/proc")
_BUSY_SECONDS = 60.0
_PAUSE = 0.5
_SETTLE_SECONDS = 1.0
_UDEV_SECONDS = 10.0


class Map(Protocol):
    """The part of Ceph's OSD map that is needed here."""

    def known(self) -> dict[str, prepare_verdict.Known]:
        """Map the uuid of each OSD to what Ceph knows about the OSD."""

    def purge_new(self, osd_id: int) -> None:
        """Give back an OSD's number. Ceph refuses this if the OSD has ever been up."""


def settle(record: prepare_records.Record, osds: Map) -> str:
    """Complete or clean up one attempt, and say in words what was found."""
    uuids = record.uuids()
    _wait_for_processes(uuids)
    known = _known(uuids, osds)
    if record.mode == "raw":
        verdict = prepare_verdict.decide(uuids, look(record), known)
    else:
        verdict = prepare_volumes.settled(record, known)
    for osd_id in verdict.purge:
        osds.purge_new(osd_id)
    clear_folders(uuids, verdict.dead, record.device_now())
    if verdict.wipe:
        wipe(record.device_now(), uuids)
    if not verdict.keep:
        prepare_records.forget(record)
    return verdict.why


def _known(uuids: Collection[str], osds: Map) -> dict[str, prepare_verdict.Known]:
    """Give all OSDs that Ceph knows.

    If one of `uuids` is missing, ask again a second later, because Ceph's map may be late.
    """
    known = osds.known()
    if all(uuid in known for uuid in uuids):
        return known
    time.sleep(_SETTLE_SECONDS)
    return osds.known()


def look(record: prepare_records.Record) -> prepare_verdict.Found:
    """Examine the record's device.

    A device of another size is not the recorded one. The recorded device then counts as missing.
    """
    device = record.device_now()
    try:
        if not stat.S_ISBLK(Path(device).stat().st_mode) or _size(device) != record.size:
            return prepare_verdict.Found(present=False)
    except FileNotFoundError:
        return prepare_verdict.Found(present=False)
    uuid, finished = _label(device)
    if uuid:
        return prepare_verdict.Found(uuid=uuid, finished=finished)
    seen = blank.look(device)
    return prepare_verdict.Found(blank=not blank.refusal(seen, allow_loop=True))


def _size(device: str) -> int:
    with open(device, "rb", buffering=0) as stream:  # noqa: PTH123 - unbuffered
        return stream.seek(0, os.SEEK_END)


def _label(device: str) -> tuple[str, bool]:
    """Give the uuid from the device's label or from a copy of it.

    Also say if mkfs was completed.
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
    """Remove the labels that have one of our `uuids`.

    The first label is removed last, because it proves that the device is ours. The data that mkfs
    wrote behind this label is removed too. Otherwise the device would not count as blank.
    """
    descriptor = device_lock.opened(device)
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


def clear_folders(uuids: Collection[str], dead: Collection[str], device: str) -> None:
    """Remove the folders of failed attempts in /var/lib/ceph/osd, and unmount each tmpfs on them.

    For a finished OSD only the tmpfs is unmounted, unless the OSD already runs and uses it.
    """
    for folder in _folders():
        for _turn in range(ceph_volume_run.mounts()[str(folder)]):
            if _is_of_attempt(folder, uuids, device):
                with contextlib.suppress(HostError):
                    ceph_volume_run.unmount(str(folder))
    for folder in _folders():
        if not os.path.ismount(folder) and dead and _is_of_attempt(folder, dead, device):
            shutil.rmtree(folder)


def _folders() -> Iterator[Path]:
    return (path for path in sorted(OSDS.glob("ceph-*")) if path.is_dir() and not path.is_symlink())


def _is_of_attempt(folder: Path, uuids: Collection[str], device: str) -> bool:
    """Say whether the attempt made this folder.

    mkfs writes the OSD's uuid into the folder, and this uuid must be in `uuids`. If there is no
    uuid yet, the folder's link `block` must lead to `device`.
    """
    uuid = managed_file.read(str(folder / "fsid")).strip()
    if uuid:
        return uuid in uuids
    block = folder / "block"
    return block.is_symlink() and os.path.realpath(block) == device


def _wait_for_processes(uuids: Collection[str]) -> None:
    """Wait until the attempt's processes end.

    `ceph` or mkfs may still run after ceph-volume was killed.
    """
    until = time.monotonic() + _BUSY_SECONDS
    while running := list(_processes(uuids)):
        if time.monotonic() > until:
            raise HostError(f"an earlier preparation still runs: {', '.join(running)}")
        time.sleep(_PAUSE)


def _processes(uuids: Collection[str]) -> Iterator[str]:
    """List the running programs that have one of `uuids` among their arguments.

    OSDs that already run are not listed, because their arguments have no uuid.
    """
    for path in _PROC.glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            words = path.read_bytes().decode("utf-8", "replace").split("\0")
            if any(uuid in words for uuid in uuids):
                yield f"{os.path.basename(words[0])} ({path.parent.name})"  # noqa: PTH119


def recover(fsid: str, osds: Map, names: Sequence[prepare_records.Record]) -> list[str]:
    """Complete or clean up all attempts for this cluster, and say what was found.

    If this fails for one attempt, report the error and go on with the next attempt.
    """
    told = []
    for record in names:
        if record.fsid != fsid:
            continue
        try:
            told.append(f"{record.by_id}: {settle(record, osds)}")
        except (HostError, OSError) as error:
            told.append(f"{record.by_id}: {error}")
    return told
