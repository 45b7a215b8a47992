"""Chooses the ceph-volume command that prepares a device, or refuses the device.

With LVM, a device does not have to be blank. A data disk may already hold some of its planned OSDs.
A metadata or WAL device may already serve other OSDs. But a device is refused if it holds anything
other than OSDs of this cluster.

An `entry` has the settings of one data device. `kind` is a type of volume: `block`, `db` or `wal`.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..common import program
from ..common.managed_file import HostError
from ..disk import blank, lvm_list
from ..shared.wording import pluralize
from . import ceph_volume_commands, nvme_format, osd_volumes

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_SECONDS = 120.0
_DEVICE_FIELDS = {"db": "metadata_device", "wal": "wal_device"}
_DEVICE_TITLES = {"db": "metadata device", "wal": "WAL device"}
_SIZE_FIELDS = {"db": "databaseSizeMB", "wal": "walSizeMB"}
_ALLOW_LOOP_ENVIRONMENT = {"CEPH_VOLUME_ALLOW_LOOP_DEVICES": "1"}


@dataclass(frozen=True)
class Plan:
    """The plan for creating OSDs on one device with ceph-volume.

    - `mode`: "raw", or "volume" for logical volumes
    - `count`: the number of OSDs to create
    - `inspections`: the state of the devices when the plan was made
    - `shares`: the part of each device that one OSD gets (only for logical volumes)
    """

    mode: str
    count: int
    settings: ceph_volume_commands.PrepareSettings
    environment: Mapping[str, str]
    inspections: tuple[blank.Inspection, ...] = ()
    shares: tuple[osd_volumes.DeviceShare, ...] = ()


def list_lvm_osds() -> list[lvm_list.LvmOsd]:
    """List the OSDs on logical volumes. Raise HostError if they cannot be listed."""
    errors: list[str] = []
    osds = lvm_list.list_osds(_SECONDS, errors)
    if errors and not osds:
        raise HostError("; ".join(errors))
    return osds


def osds_on_device(
    osds: Sequence[lvm_list.LvmOsd], device: str, fsid: str, kind: str = "block"
) -> list[lvm_list.LvmOsd]:
    """List the cluster's OSDs that have a logical volume on `device`.

    `kind` selects the type of volume. The default, "block", is the OSD's data volume.
    """
    return [
        osd
        for osd in lvm_list.filter_by_cluster(osds, fsid)
        if device in map(blank.resolve, _devices_of(osd, kind))
    ]


def _devices_of(osd: lvm_list.LvmOsd, kind: str) -> tuple[str, ...]:
    return {"block": (*osd.devices, osd.path), "db": osd.db_devices, "wal": osd.wal_devices}[kind]


class PreparePlanner:
    """Plans how to create the OSDs of a host.

    All devices are considered together, because they may share a metadata device.
    """

    def __init__(self, parameters: Mapping[str, Any]) -> None:
        self.fsid: str = parameters["fsid"]
        self._allow_loop: bool = parameters["allow_loop_devices"]
        self._entries: Sequence[Mapping[str, Any]] = parameters["devices"]
        self._conflicts = ceph_volume_commands.metadata_conflicts(
            (entry, blank.resolve(entry["path"]), _device_path(entry, "db"))
            for entry in self._entries
        )
        self._slots: dict[str, int] = {}

    def plan(self, entry: Mapping[str, Any], inspection: blank.Inspection) -> Plan:
        """Check the device and plan how to prepare it.

        Raise HostError if something is wrong.
        """
        problem = ceph_volume_commands.refusal_reason(entry, inspection.type, inspection.size)
        problem = problem or self._conflicts.get(inspection.device, "")
        if problem:
            raise HostError(problem)
        mode = ceph_volume_commands.choose_mode(entry, inspection.type)
        environment = _ALLOW_LOOP_ENVIRONMENT if inspection.type == "loop" else {}
        settings = ceph_volume_commands.PrepareSettings(
            device=blank.mapper_path(inspection.device),
            device_class=entry["device_class"],
            encrypted=bool(entry.get("encrypted")),
            osd_ids=tuple(entry.get("osd_ids") or ()),
        )
        if mode == "raw":
            self._require_blank(inspection)
            nvme_format.check(inspection.device)
            return Plan(mode, 1, settings, environment, (inspection,))
        osds = list_lvm_osds()
        count, data_share = self._data_share(entry, inspection, osds)
        db_and_wal = {}
        for kind in _DEVICE_FIELDS:
            if path := _device_path(entry, kind):
                db_and_wal[kind] = blank.inspect_device(path)
        shares = [
            self._share(kind, entry, other, osds, count) for kind, other in db_and_wal.items()
        ]
        return Plan(
            mode,
            count,
            settings,
            environment,
            (inspection, *db_and_wal.values()),
            (data_share, *shares),
        )

    def _require_blank(self, inspection: blank.Inspection) -> None:
        reason = blank.refusal_reason(inspection, allow_loop=self._allow_loop)
        if reason:
            raise HostError(reason)

    def _data_share(
        self,
        entry: Mapping[str, Any],
        inspection: blank.Inspection,
        osds: Sequence[lvm_list.LvmOsd],
    ) -> tuple[int, osd_volumes.DeviceShare]:
        """Check the data device. Return the number of OSDs to create, and the space for each."""
        existing = osds_on_device(osds, inspection.device, self.fsid)
        if existing:
            _refuse_foreign_content(inspection, len(existing))
        else:
            self._require_blank(inspection)
        count = _osd_count(entry) - len(existing)
        return count, _checked_share("block", inspection, count, slots=_osd_count(entry))

    def _share(
        self,
        kind: str,
        entry: Mapping[str, Any],
        inspection: blank.Inspection,
        osds: Sequence[lvm_list.LvmOsd],
        count: int,
    ) -> osd_volumes.DeviceShare:
        """Check a metadata or WAL device, and return the space that each new OSD gets on it.

        `count` is the number of new OSDs.
        """
        device_label = f"its {_DEVICE_TITLES[kind]} {entry[_DEVICE_FIELDS[kind]]}"
        existing = osds_on_device(osds, inspection.device, self.fsid, kind)
        sharing_entries = [
            other for other in self._entries if _device_path(other, kind) == inspection.device
        ]
        try:
            self._check_shared_device(kind, inspection, len(existing), sharing_entries)
        except HostError as error:
            raise HostError(f"{device_label}: {error}") from None
        slots = self._slots.setdefault(
            inspection.device, self._count_slots(sharing_entries, existing)
        )
        try:
            return _checked_share(
                kind, inspection, count, slots=slots, size=_size(entry, kind, inspection)
            )
        except HostError as error:
            remedy = f"set a smaller {_SIZE_FIELDS[kind]}, or name another device"
            raise HostError(f"{device_label}: {error}; {remedy}") from None

    def _check_shared_device(
        self,
        kind: str,
        inspection: blank.Inspection,
        volumes: int,
        sharing_entries: Sequence[Mapping[str, Any]],
    ) -> None:
        """Raise HostError if a device cannot be used as a metadata or WAL device.

        The device must hold no other data, and must not be requested for another purpose.
        """
        single_osd_type = {"part": "a partition", "lvm": "a logical volume"}.get(inspection.type)
        if volumes and not single_osd_type:
            _refuse_foreign_content(inspection, volumes)
        else:
            self._require_blank(inspection)
        if single_osd_type and sum(map(_osd_count, sharing_entries)) > 1:
            raise HostError(f"it is {single_osd_type}, which can serve one OSD only")
        if inspection.device in {blank.resolve(entry["path"]) for entry in self._entries}:
            raise HostError("it is wanted for data too")
        other_kind = "wal" if kind == "db" else "db"
        devices_of_other_kind = (_device_path(entry, other_kind) for entry in self._entries)
        if inspection.device in devices_of_other_kind:
            raise HostError("it is wanted both as metadata device and as WAL device")

    def _count_slots(
        self, sharing_entries: Sequence[Mapping[str, Any]], existing: Sequence[lvm_list.LvmOsd]
    ) -> int:
        """Return how many OSDs will share a metadata or WAL device.

        This counts the requested OSDs and all other OSDs that already use the device.
        """
        counted_twice = sum(
            len(osds_on_device(existing, blank.resolve(entry["path"]), self.fsid))
            for entry in sharing_entries
        )
        return sum(map(_osd_count, sharing_entries)) + len(existing) - counted_twice


def _checked_share(
    kind: str, inspection: blank.Inspection, count: int, *, slots: int, size: int = 0
) -> osd_volumes.DeviceShare:
    volume = volume_name(inspection.device) if inspection.type == "lvm" else ""
    share = osd_volumes.DeviceShare(kind, blank.mapper_path(inspection.device), slots, size, volume)
    osd_volumes.check_room(share, inspection.size, count)
    return share


def _osd_count(entry: Mapping[str, Any]) -> int:
    return int(entry.get("osds_per_device") or 1)


def _size(entry: Mapping[str, Any], kind: str, inspection: blank.Inspection) -> int:
    """Return the size of a DB or WAL volume in bytes, or 0 for an equal share of the device."""
    if kind == "wal":
        megabytes = entry.get("wal_size_mb") or 0
        size = ceph_volume_commands.wal_bytes(megabytes)
        is_small_partition = inspection.type == "part" and inspection.size <= size
        return 0 if is_small_partition and not megabytes else size
    return ceph_volume_commands.database_bytes(entry.get("database_size_mb") or 0)


def _device_path(entry: Mapping[str, Any], kind: str) -> str:
    """Return the real path of the metadata or WAL device.

    Like Rook, accept a kernel name such as nvme0n1.
    """
    name = str(entry.get(_DEVICE_FIELDS[kind]) or "")
    if not name:
        return ""
    return blank.resolve(name if name.startswith("/") else f"/dev/{name}")


def _refuse_foreign_content(inspection: blank.Inspection, our_volume_count: int) -> None:
    """Refuse a disk that holds anything besides the volumes of our OSDs."""
    if inspection.problem:
        raise HostError(inspection.problem)
    if (
        inspection.label
        or len(inspection.children) != our_volume_count
        or set(inspection.signatures) - {"LVM2_member"}
    ):
        contents = ", ".join((*inspection.children, *inspection.signatures))
        raise HostError(
            f"it holds more than this cluster's {pluralize(our_volume_count, 'OSD')}: {contents}"
        )


def volume_name(device: str) -> str:
    """Return a logical volume's name in the form `vg/lv`, which `ceph-volume lvm prepare` needs."""
    options = ["--noheadings", "--separator", "/", "--options", "vg_name,lv_name"]
    name = program.run(["lvs", *options, blank.mapper_path(device)], _SECONDS).strip()
    if name.count("/") != 1 or name.startswith("/") or name.endswith(os.sep):
        raise HostError(f"{device} is no logical volume that lvs knows")
    return name
