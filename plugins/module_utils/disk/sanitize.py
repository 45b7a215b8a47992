"""Wipes a device that holds an OSD of the given cluster, as Rook's sanitizeDisks does.

No other device is wiped. The BlueStore label shows which cluster owns the device. We erase
the label last. So after an interruption, the next run still knows the owner and can wipe
the device again.

We open the device with O_EXCL and take BlueStore's lock before we check the label. We hold
both until the last write, so that no OSD or other program can use the device.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ..common.managed_file import HostError
from . import blank, bluestore_label, device_lock, label_copies

if TYPE_CHECKING:
    from collections.abc import Iterator

QUICK, COMPLETE = "quick", "complete"
ZERO, RANDOM = "zero", "random"
_HEAD = 10 << 20
_TAIL = 1 << 20
_CHUNK = 4 << 20


@dataclass(frozen=True)
class Owner:
    """Identifies the cluster whose OSDs may be wiped.

    Normally the fsid in a BlueStore label shows the cluster. A partly created OSD has no fsid
    in its label yet. So `unfinished_uuids` lists the uuids of the OSDs that we began to create.
    """

    fsid: str
    unfinished_uuids: frozenset[str] = frozenset()
    only_uuid: str = ""  # if set, the uuid of the one OSD that may be wiped

    def owns(self, label: bluestore_label.Label) -> bool:
        if self.only_uuid and label.osd_uuid != self.only_uuid:
            return False
        if not label.fsid:  # such as the label of any DB device
            return label.osd_uuid in self.unfinished_uuids
        return label.fsid == self.fsid


@dataclass(frozen=True)
class WipeOptions:
    """The settings for wiping a device.

    - `method`: "quick" erases only labels and signatures. "complete" overwrites the whole device.
    - `iteration`: how many times the whole device is overwritten
    """

    method: str = QUICK
    data_source: str = ZERO
    iteration: int = 1


@dataclass(frozen=True)
class WipeDecision:
    """The decision whether to wipe one device.

    - `clear` is true: wipe the device
    - `refusal` is set: leave the device alone; the text says why
    - otherwise: the device is already blank
    """

    path: str
    device: str
    clear: bool = False
    refusal: str = ""


def decide_wipe(inspection: blank.Inspection, owner: Owner) -> WipeDecision:
    """Decide whether the inspected device must be wiped.

    A device may be wiped only if its BlueStore label names an OSD of the given cluster.
    """
    if inspection.problem:
        return WipeDecision(inspection.path, inspection.device, refusal=inspection.problem)
    if inspection.label is None:
        reason = blank.refusal_reason(inspection, allow_loop=True)
        refusal = f"it shows no OSD of the cluster {owner.fsid}: {reason}" if reason else ""
        return WipeDecision(inspection.path, inspection.device, refusal=refusal)
    refusal = next(_refusal_reasons(inspection, owner), "")
    return WipeDecision(inspection.path, inspection.device, clear=not refusal, refusal=refusal)


def _refusal_reasons(inspection: blank.Inspection, owner: Owner) -> Iterator[str]:
    if inspection.label and not owner.owns(inspection.label):
        whose = (
            f"of the cluster {inspection.label.fsid}" if inspection.label.fsid else "of no cluster"
        )
        yield f"it holds the OSD {inspection.label.osd_uuid} {whose}, not of {owner.fsid}"
    yield from blank.unavailable_reasons(inspection)


def clear(device: str, owner: Owner, wipe_options: WipeOptions) -> None:
    """Overwrite the device. Raise HostError if its label has changed or if a program uses it."""
    descriptor = device_lock.open_exclusively(device)
    try:
        _verify_owner(descriptor, device, owner)
        size = os.lseek(descriptor, 0, os.SEEK_END)
        if wipe_options.method == COMPLETE:
            for _pass in range(max(1, wipe_options.iteration)):
                _fill(descriptor, bluestore_label.BLOCK, size, wipe_options.data_source)
        for start, end in _signature_ranges(size):
            _fill(descriptor, start, end, ZERO)
        _fill(descriptor, 0, min(bluestore_label.BLOCK, size), ZERO)
    except OSError as error:
        raise HostError(f"{device}: cannot be cleared: {error.strerror}") from None
    finally:
        os.close(descriptor)


def _verify_owner(descriptor: int, device: str, owner: Owner) -> None:
    try:
        label = bluestore_label.parse(os.pread(descriptor, bluestore_label.BLOCK, 0))
    except bluestore_label.LabelError as error:
        raise HostError(f"{device}: {error}, so it is left alone") from None
    if label is None or not owner.owns(label):
        label_state = f"is of {label.fsid or 'no cluster'}" if label else "is gone"
        raise HostError(
            f"{device}: its label {label_state} now, not of {owner.fsid}, so it is left alone"
        )


def _signature_ranges(size: int) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each byte range that may contain labels or signatures.

    The label at offset 0 is left out, because it is wiped last.
    """
    for position in label_copies.POSITIONS:
        if position < size:
            yield position, min(position + bluestore_label.BLOCK, size)
    if size > _TAIL:
        yield size - _TAIL, size
    yield bluestore_label.BLOCK, min(_HEAD, size)


def _fill(descriptor: int, start: int, end: int, source: str) -> None:
    zeros = bytes(_CHUNK)
    position = start
    while position < end:
        count = min(_CHUNK, end - position)
        data = os.urandom(count) if source == RANDOM else zeros[:count]
        position += os.pwrite(descriptor, data, position)
    os.fsync(descriptor)
