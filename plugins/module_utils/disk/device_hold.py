"""Makes sure that a device name still means the same disk when ceph-volume writes to it.

ceph-volume takes some time to start. During that time, somebody may pull out the disk
/dev/sdb, and the kernel may give the name /dev/sdb to another disk.
"""

from __future__ import annotations

import contextlib
import os
from typing import TYPE_CHECKING

from ..common.managed_file import HostError
from . import blank, device_head

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence


@contextlib.contextmanager
def verify_and_keep_open(inspections: Sequence[blank.Inspection]) -> Iterator[None]:
    """Check that the devices have not changed, and keep them open while the caller works.

    `inspections` holds the results of an earlier inspection. Raise HostError if a device has
    changed since then. While a device is open, the kernel does not reuse its name. We do not
    use O_EXCL, because ceph-volume needs exclusive access.
    """
    with contextlib.ExitStack() as stack:
        descriptors = [_open_device(inspection.device, stack) for inspection in inspections]
        _verify_unchanged(inspections)
        for descriptor in descriptors:
            device_head.drop_cache(descriptor)
        yield


def _open_device(device: str, stack: contextlib.ExitStack) -> int:
    try:
        descriptor = os.open(device, os.O_RDONLY | os.O_CLOEXEC)
    except OSError as error:
        raise HostError(f"{device}: cannot be opened any more: {error.strerror}") from None
    stack.callback(os.close, descriptor)
    return descriptor


def _verify_unchanged(inspections: Sequence[blank.Inspection]) -> None:
    current = blank.inspect_devices(inspection.path for inspection in inspections)
    for before in inspections:
        after = current[before.path]
        if after != before:
            change = blank.refusal_reason(after, allow_loop=True) or f"it is {after.device} now"
            raise HostError(f"{before.path} has changed since it was looked at: {change}")
