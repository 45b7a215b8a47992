"""Removes the LVM volumes that an interrupted OSD preparation left behind.

The names of the volumes come from ceph-volume's saved output.
"""

from __future__ import annotations

import contextlib
import json
import os
from typing import TYPE_CHECKING

from ..common import program
from ..common.managed_file import HostError
from ..disk import bluestore_label, device_head, lvm_list
from ..systemd import systemctl
from . import prepare_cleanup, prepare_planner

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

    from . import prepare_records

_TIMEOUT_SECONDS = 120.0
_OSD_UUID_TAG = "ceph.osd_fsid="


def destroy_unfinished(
    record: prepare_records.PrepareRecord, osds_in_map: Mapping[str, prepare_cleanup.OsdInMap]
) -> prepare_cleanup.CleanupDecision:
    """Destroy the volumes of unfinished OSDs.

    `record` is the host's note about the interrupted preparation, with the OSD uuids, volumes and
    volume groups that it created. The result says which OSDs to purge from Ceph, and whose folders
    may be deleted.
    """
    uuids = record.uuids()
    mkfs_finished = {
        osd.uuid: _is_mkfs_complete(osd)
        for osd in prepare_planner.list_lvm_osds()
        if osd.uuid in uuids
    }
    uuids_to_destroy, ids_to_purge = prepare_cleanup.decide_volumes(
        uuids, mkfs_finished, osds_in_map
    )
    osds_to_keep = [uuid for uuid in uuids if uuid not in uuids_to_destroy]
    # In the mode `volume`, we created the volumes, and `cleanup_commands` removes them. In older
    # records, with the mode `batch`, ceph-volume created them, so it destroys them too.
    options = [] if record.mode == "volume" else ["--destroy"]
    with blanking_freed_disks(record.groups()):
        for uuid in uuids_to_destroy:
            program.run(
                ["ceph-volume", "lvm", "zap", "--osd-fsid", uuid, *options], _TIMEOUT_SECONDS
            )
        for argv in cleanup_commands(
            record.volumes(), record.groups(), osds_to_keep, read_volume_tags(), read_group_disks()
        ):
            program.run(argv, _TIMEOUT_SECONDS)
    complete_count = len(mkfs_finished.keys() & osds_to_keep)
    outcome = (
        f"{complete_count} of {len(uuids)} OSDs are complete" if uuids else "it had made no OSD yet"
    )
    return prepare_cleanup.CleanupDecision(
        ids_to_purge=ids_to_purge, discarded_uuids=uuids_to_destroy, why=outcome
    )


@contextlib.contextmanager
def blanking_freed_disks(groups: Collection[str]) -> Iterator[None]:
    """Wipe the start of each disk whose LVM volume group is removed inside the `with` statement.

    This applies only to the volume groups in `groups`. LVM leaves the metadata of a removed
    group on its disks. Without the wipe, we would treat this metadata as unknown data and
    never use the disks again.
    """
    before = read_group_disks() if groups else {}
    yield
    after = read_group_disks() if before else {}
    used = {disk for disks in after.values() for disk in disks}
    for group in (before.keys() - after.keys()) & set(groups):
        for disk in set(before[group]) - used:
            clear_head(disk)


def clear_head(disk: str) -> None:
    """Zero the start of a device that held LVM or LUKS. Raise HostError if it is in use."""
    try:
        descriptor = os.open(disk, os.O_WRONLY | os.O_EXCL | os.O_CLOEXEC)
        try:
            device_head.clear(descriptor)
        finally:
            os.close(descriptor)
    except OSError as error:
        raise HostError(f"{disk}: cannot be made blank: {error.strerror}") from None
    systemctl.trigger_udev([disk], _TIMEOUT_SECONDS)


def _is_mkfs_complete(osd: lvm_list.LvmOsd) -> bool | None:
    """Return whether the OSD's mkfs has completed, or None if its label cannot be read."""
    if osd.encrypted:
        return None
    try:
        label = bluestore_label.read(osd.path)
    except (OSError, bluestore_label.LabelError):
        return None
    return label is not None and label.finished


def read_volume_tags() -> dict[str, list[str]]:
    """Map every volume, as group/name, to its tags."""
    options = ["--reportformat", "json", "--options", "vg_name,lv_name,lv_tags"]
    return parse(program.run(["lvs", *options], _TIMEOUT_SECONDS))


def parse(text: str) -> dict[str, list[str]]:
    """Parse the JSON report of `lvs` into the tags of each volume."""
    rows = json.loads(text)["report"][0]["lv"]
    return {
        f"{row['vg_name']}/{row['lv_name']}": [tag for tag in row["lv_tags"].split(",") if tag]
        for row in rows
    }


def read_group_disks() -> dict[str, list[str]]:
    """Map every volume group to the present paths of its disks."""
    options = ["--reportformat", "json", "--options", "pv_name,vg_name"]
    return parse_group_disks(program.run(["pvs", *options], _TIMEOUT_SECONDS))


def parse_group_disks(text: str) -> dict[str, list[str]]:
    disks_by_group: dict[str, list[str]] = {}
    for row in json.loads(text)["report"][0]["pv"]:
        disks_by_group.setdefault(row["vg_name"], []).append(row["pv_name"])
    disks_by_group.pop("", None)  # the disks that are in no volume group
    return disks_by_group


def cleanup_commands(
    created_volumes: Collection[str],
    created_groups: Sequence[str],
    osds_to_keep: Collection[str],
    existing_volumes: Mapping[str, Sequence[str]],
    disks_by_group: Mapping[str, Sequence[str]],
) -> list[list[str]]:
    """Return the LVM commands that clean up after an interrupted OSD preparation.

    They remove the logical volumes and volume groups that the preparation created. The volumes
    of `osds_to_keep` stay. A volume group is removed only if no volume remains in it.
    """
    to_remove = [
        name
        for name in created_volumes
        if name in existing_volumes
        and not _belongs_to_kept_osd(existing_volumes[name], osds_to_keep)
    ]
    commands = [["lvremove", "--yes", name] for name in to_remove]
    for group in created_groups:
        group_volumes = [name for name in existing_volumes if name.split("/")[0] == group]
        if group in disks_by_group and all(name in to_remove for name in group_volumes):
            commands.append(["vgremove", "--yes", group])
            commands += [["pvremove", "--yes", disk] for disk in disks_by_group[group]]
    return commands


def _belongs_to_kept_osd(tags: Sequence[str], osds_to_keep: Collection[str]) -> bool:
    owners = {tag[len(_OSD_UUID_TAG) :] for tag in tags if tag.startswith(_OSD_UUID_TAG)}
    return bool(owners & set(osds_to_keep))
