"""Spreads the DB and WAL volumes of new OSDs over the disks that the manifest's filters select.

As in cephadm, the data disks are chosen first, then the WAL disks, then the DB disks. In this file,
`use` is "metadata" for the DB (database) or "wal" for the WAL (log). `tree` has the host's block
devices; `tree.db_or_wal_osds(disk)` lists the OSDs that have their DB or WAL on a disk.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.names import Fsid
from orchestrator.planning.disks import metadata
from orchestrator.planning.disks.osd_settings import WHOLE, DeviceFilters, OsdSettings
from orchestrator.planning.disks.selectors import device_names
from orchestrator.planning.disks.unusable_devices import MINIMUM_BYTES, Tree, unusable_findings
from orchestrator.shared import lvm_layout
from orchestrator.shared.wording import join_limited

_MIB = 1 << 20
_NOUNS = {"metadata": "database", "wal": "log"}
# The codes of skipped disks that are not free: DB or WAL disks, and data disks that wait for one.
_RESERVED_CODES = ("MetadataDevice", "MetadataDeviceFull", "MetadataDeviceMissing")


@dataclass(kw_only=True)
class _SharedDisk:
    """A DB or WAL disk, with its existing volumes and the data disks (`users`) that will use it.

    `planned` is the number of new volumes that these data disks need.
    """

    disk: Disk
    volumes: Sequence[Disk]
    users: list[str] = field(default_factory=list)
    planned: int = 0

    def load(self, added: int) -> tuple[float, str]:
        """Return the sort key that puts the disk with the fewest volumes per byte first."""
        return (len(self.volumes) + self.planned + added) / self.disk.size, self.disk.stable_path

    def has_room(self, added: int, megabytes: int) -> bool:
        """Return whether the disk has space for `added` new volumes of this size.

        If no size is given, the Ansible module divides the disk equally among all its volumes.
        """
        new = self.planned + added
        free = self.disk.size - sum(volume.size for volume in self.volumes)
        equal_share = self.disk.size / (len(self.volumes) + new)
        volume_size = megabytes * _MIB if megabytes else equal_share
        # LVM reserves a part of the disk, so the last volume may be slightly smaller.
        return free >= volume_size * (new - 1 + lvm_layout.MIN_SIZE_FRACTION)


def spread(
    filters: Mapping[str, DeviceFilters],
    tree: Tree,
    fsid: Fsid | None,
    decisions: Sequence[Decision],
    settings: Mapping[str, OsdSettings],
) -> tuple[list[Decision], dict[str, OsdSettings]]:
    """Return the updated decisions, and the settings of each selected disk with its devices."""
    decision_by_disk = {decision.disk.name: decision for decision in decisions}
    settings_by_disk = dict(settings)
    for use, disk_filters in filters.items():
        shared_disks = _shared_disks(use, disk_filters, tree, fsid, list(decision_by_disk.values()))
        by_path = sorted(settings_by_disk, key=lambda name: decision_by_disk[name].disk.stable_path)
        for name in by_path:
            # A metadataDevice or walDevice that the manifest names has priority over the filters.
            if f"{use}Device" not in settings_by_disk[name].other_devices:
                decision_by_disk[name], settings_by_disk[name] = _assign_shared_disk(
                    use, decision_by_disk[name], settings_by_disk[name], shared_disks
                )
        settings_by_disk = {  # drop the data disks for which no DB or WAL disk was found
            name: osd_settings
            for name, osd_settings in settings_by_disk.items()
            if decision_by_disk[name].state is State.SELECTED
        }
        for shared_disk in shared_disks:
            users = f" of {join_limited(shared_disk.users)}" if shared_disk.users else ""
            reason = f"is chosen for the {_NOUNS[use]}s{users}"
            decision_by_disk[shared_disk.disk.name] = replace(
                decision_by_disk[shared_disk.disk.name],
                code="MetadataDevice",
                reason=reason,
                # It gets no OSD, but is not reported as an unused disk.
                is_skipped_despite_selection=False,
            )
    return list(decision_by_disk.values()), settings_by_disk


def _shared_disks(
    use: str,
    disk_filters: DeviceFilters,
    tree: Tree,
    fsid: Fsid | None,
    decisions: Sequence[Decision],
) -> list[_SharedDisk]:
    """Return the disks that may take databases or logs, up to the filter's limit.

    Disks that already serve OSDs count first towards the limit.
    """
    used_disks = [
        decision.disk
        for decision in decisions
        if decision.state is not State.SKIPPED or decision.code in _RESERVED_CODES
    ]
    matching = (
        decision.disk
        for decision in decisions
        if decision.disk not in used_disks and not disk_filters.mismatch(decision.disk)
    )
    usable = (
        disk
        for disk in matching
        if _is_blank(disk, tree, fsid) or _has_volumes_for(use, disk, tree, fsid)
    )
    ordered = sorted(usable, key=lambda disk: (not disk.children, disk.stable_path))
    disks = list(_without_second_paths(ordered, used_disks))
    if disk_filters.limit:
        disks = disks[: disk_filters.limit]
    return [_SharedDisk(disk=disk, volumes=tree.children(disk)) for disk in disks]


def _is_blank(disk: Disk, tree: Tree, fsid: Fsid | None) -> bool:
    # WHOLE has the types of whole disks. A disk is `unfinished` after an interrupted preparation.
    fits = disk.type in WHOLE and disk.size >= MINIMUM_BYTES and not disk.unfinished
    return fits and not any(unusable_findings(disk, tree, fsid))


def _has_volumes_for(use: str, disk: Disk, tree: Tree, fsid: Fsid | None) -> bool:
    """Return whether `disk` has DB or WAL volumes (`use`) of this cluster, and no OSD's data."""
    paths_by_osd = (
        osd.wal_devices if use == "wal" else osd.db_devices for osd in tree.db_or_wal_osds(disk)
    )
    is_used = any({*paths} & {*device_names(disk)} for paths in paths_by_osd)
    has_data = any(label.id >= 0 for label in tree.labels(disk))
    is_usable = disk.type in WHOLE and not any(metadata.unusable_reasons(disk, tree, fsid))
    return is_used and is_usable and not has_data


def _without_second_paths(disks: Sequence[Disk], used_disks: Sequence[Disk]) -> Iterator[Disk]:
    """Drop each device that is only another path to an earlier or used disk (multipath)."""
    known_identities = {(disk.wwn, disk.size) for disk in used_disks}
    for disk in disks:
        if not disk.wwn or (disk.wwn, disk.size) not in known_identities:
            known_identities.add((disk.wwn, disk.size))
            yield disk


def _assign_shared_disk(
    use: str, decision: Decision, settings: OsdSettings, shared_disks: Sequence[_SharedDisk]
) -> tuple[Decision, OsdSettings]:
    """Give a data disk the least loaded DB or WAL disk with room, or else skip the data disk."""
    new_osd_count = settings.osds_per_device - len(decision.osds)
    noun = _NOUNS[use]
    size = settings.database_size_mb
    if use == "wal":
        size = settings.wal_size_mb or lvm_layout.WAL_MEGABYTES
    with_space = [
        shared_disk for shared_disk in shared_disks if shared_disk.has_room(new_osd_count, size)
    ]
    if not with_space:
        code = "MetadataDeviceFull" if shared_disks else "MetadataDeviceMissing"
        why = "has capacity for it" if shared_disks else "is blank and not selected for data"
        text = f"its {noun} has no place: no disk that matches the {use} filters {why}"
        skipped = replace(
            decision, state=State.SKIPPED, code=code, reason=text, is_skipped_despite_selection=True
        )
        return skipped, settings
    chosen = min(with_space, key=lambda candidate: candidate.load(new_osd_count))
    chosen.planned += new_osd_count
    chosen.users.append(decision.disk.name)
    path = chosen.disk.stable_path
    decision = replace(decision, reason=f"{decision.reason}; its {noun} is on {path}")
    if use == "wal":
        return decision, replace(settings, wal_device=path)
    return decision, replace(settings, metadata_device=path)
