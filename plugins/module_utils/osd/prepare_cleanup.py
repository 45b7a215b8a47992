"""Decides how to clean up after an interrupted OSD preparation.

We touch only the OSDs that this preparation created. We recognize them by their uuids.

- An OSD is purged from Ceph only if it has never been up.
- Its device is wiped only if the label on the device has the OSD's uuid and mkfs is
  incomplete. An OSD cannot hold data before mkfs completes.

The functions in this file do no I/O.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


@dataclass(frozen=True)
class DeviceContent:
    """The current content of a device after an interrupted OSD preparation.

    - `present`: whether the device is still there
    - `uuid`: the OSD uuid in the BlueStore label, or "" if there is no label
    - `finished`: whether the OSD's mkfs has completed
    - `blank`: whether the device is empty
    """

    present: bool = True
    uuid: str = ""
    finished: bool = False
    blank: bool = False


@dataclass(frozen=True)
class OsdInMap:
    """An OSD in the OSD map.

    - `new`: whether it is certain that the OSD has never been up
    - `up_from`: the epoch of the last start under this OSD id. Ids are reused, so this start may
      belong to an older OSD. The field is set only if Ceph reports the OSD as
      `new` and down.
    """

    id: int
    new: bool
    up_from: int = 0

    def ignoring_starts_until(self, epoch: int) -> OsdInMap:
        """Return this OSD, and set `new` if only an older OSD with the same id has been up.

        `epoch` is the OSD map epoch just before this OSD was created. For example, `epoch` is
        50, and the last start (`up_from`) was in epoch 40. This OSD did not exist in epoch 40,
        so that start belongs to an older OSD.
        """
        return OsdInMap(self.id, new=True) if 0 < self.up_from <= epoch else self


@dataclass(frozen=True)
class CleanupDecision:
    """The cleanup steps after an OSD preparation. They run in the order of the fields.

    - `discarded_uuids`: the uuids of the OSDs whose folders may be deleted
    - `wipe`: whether to wipe the device's labels
    - `keep_record`: whether the record of the preparation stays for a later run
    - `why`: a message for the user
    """

    ids_to_purge: tuple[int, ...] = ()
    discarded_uuids: tuple[str, ...] = ()
    wipe: bool = False
    keep_record: bool = False
    why: str = ""


def decide(
    uuids: Sequence[str], device_state: DeviceContent, osds_in_map: Mapping[str, OsdInMap]
) -> CleanupDecision:
    """Decide how to clean up after an attempt to create one raw-mode OSD."""
    if not uuids:
        return CleanupDecision(why="it had made no OSD yet")
    if not device_state.present:
        return CleanupDecision(keep_record=True, why="its device is not here")
    if device_state.uuid in uuids:
        return _decide_with_our_label(uuids, device_state, osds_in_map)
    if device_state.uuid:
        state = f"now holds the OSD {device_state.uuid}: left alone"
    else:
        state = "is blank" if device_state.blank else "holds something else: left alone"
    return _decide_without_label(uuids, osds_in_map, state)


def _decide_without_label(
    uuids: Sequence[str], osds_in_map: Mapping[str, OsdInMap], state: str
) -> CleanupDecision:
    discarded = tuple(uuid for uuid in uuids if uuid not in osds_in_map or osds_in_map[uuid].new)
    started = [f"osd.{osds_in_map[uuid].id}" for uuid in uuids if uuid not in discarded]
    started_note = f"; {', '.join(started)} has run since and is left alone" if started else ""
    return CleanupDecision(
        ids_to_purge=_new_ids(discarded, osds_in_map),
        discarded_uuids=discarded,
        why=f"its device {state}{started_note}",
    )


def _decide_with_our_label(
    uuids: Sequence[str], device_state: DeviceContent, osds_in_map: Mapping[str, OsdInMap]
) -> CleanupDecision:
    osd = osds_in_map.get(device_state.uuid)
    others = tuple(uuid for uuid in uuids if uuid != device_state.uuid)
    if osd and (device_state.finished or not osd.new):
        return CleanupDecision(
            ids_to_purge=_new_ids(others, osds_in_map),
            discarded_uuids=others,
            why=f"osd.{osd.id} is complete",
        )
    if device_state.finished:
        why = f"the OSD {device_state.uuid} is complete, but Ceph does not know it: left alone"
        return CleanupDecision(
            ids_to_purge=_new_ids(others, osds_in_map), discarded_uuids=others, why=why
        )
    return CleanupDecision(
        ids_to_purge=_new_ids(uuids, osds_in_map),
        discarded_uuids=tuple(uuids),
        wipe=True,
        why=f"the OSD {device_state.uuid} was cut off: cleared away",
    )


def _new_ids(uuids: Sequence[str], osds_in_map: Mapping[str, OsdInMap]) -> tuple[int, ...]:
    return tuple(
        osds_in_map[uuid].id for uuid in uuids if uuid in osds_in_map and osds_in_map[uuid].new
    )


def decide_volumes(
    uuids: Sequence[str],
    mkfs_finished: Mapping[str, bool | None],
    osds_in_map: Mapping[str, OsdInMap],
) -> tuple[tuple[str, ...], tuple[int, ...]]:
    """Decide how to clean up after an attempt to create OSDs on logical volumes.

    Return two tuples:

    1. the uuids of the OSDs whose volumes we wipe on this host
    2. the ids of the OSDs that we remove from Ceph

    An OSD that Ceph does not know may still hold data: somebody may have used it and then removed
    it. We wipe such an OSD only if its mkfs was interrupted, because then it never held data.

    `mkfs_finished` says for each local OSD whether its mkfs completed (None: unknown).
    """
    incomplete = [uuid for uuid in uuids if not _is_complete(uuid, mkfs_finished, osds_in_map)]
    destroy = tuple(
        uuid
        for uuid in incomplete
        if uuid in mkfs_finished and (uuid in osds_in_map or mkfs_finished[uuid] is False)
    )
    return destroy, _new_ids(incomplete, osds_in_map)


def _is_complete(
    uuid: str, mkfs_finished: Mapping[str, bool | None], osds_in_map: Mapping[str, OsdInMap]
) -> bool:
    return uuid in osds_in_map and (bool(mkfs_finished.get(uuid)) or not osds_in_map[uuid].new)
