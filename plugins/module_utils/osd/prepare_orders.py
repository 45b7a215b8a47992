"""Chooses the command with which ceph-volume prepares a device, or refuses the device.

With LVM a disk may already hold some of its OSDs, and a metadata device may hold databases of other
OSDs. All these OSDs must belong to this cluster, and nothing else may be on the devices.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import blank, lvm_list
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    ceph_volume_commands,
    ceph_volume_run,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_SECONDS = 120.0
_LOOP = {"CEPH_VOLUME_ALLOW_LOOP_DEVICES": "1"}


@dataclass(frozen=True)
class Plan:
    """The plan for creating OSDs on one device with ceph-volume.

    - `mode`: "raw", or one of the LVM modes "batch" and "volume"
    - `count`: the number of OSDs to create
    - `seen`: the state of the devices when the plan was made
    """

    mode: str
    count: int
    command: tuple[str, ...]
    environment: Mapping[str, str]
    seen: tuple[blank.Look, ...] = ()


def list_lvm_osds() -> list[lvm_list.LvmOsd]:
    """List the OSDs on logical volumes. Raise HostError if they cannot be listed."""
    errors: list[str] = []
    found = lvm_list.list_osds(_SECONDS, errors)
    if errors and not found:
        raise HostError("; ".join(errors))
    return found


def osds_on_device(
    osds: Sequence[lvm_list.LvmOsd], device: str, fsid: str, *, database: bool = False
) -> list[lvm_list.LvmOsd]:
    """List the cluster's OSDs that have their data on the given device.

    If `database` is true, list the OSDs that have their DB there instead.
    """
    return [
        osd
        for osd in lvm_list.filter_by_cluster(osds, fsid)
        if device in map(blank.resolve, osd.db_devices if database else (*osd.devices, osd.path))
    ]


class Orders:
    """Plans how to create the OSDs of a host.

    All devices are considered together, because they may share a metadata device.
    """

    def __init__(self, parameters: Mapping[str, Any]) -> None:
        self.fsid: str = parameters["fsid"]
        self._allow_loop: bool = parameters["allow_loop_devices"]
        self._entries: Sequence[Mapping[str, Any]] = parameters["devices"]
        self._conflicts = ceph_volume_commands.metadata_conflicts(
            (entry, blank.resolve(entry["path"]), _metadata_device_path(entry))
            for entry in self._entries
        )
        self._slots: dict[str, int] = {}

    def plan(self, entry: Mapping[str, Any], seen: blank.Look) -> Plan:
        """Check the device and plan how to prepare it.

        Raise HostError or ReportError if something is wrong.
        """
        wrong = ceph_volume_commands.refusal_reason(entry, seen.type, seen.size)
        wrong = wrong or self._conflicts.get(seen.device, "")
        if wrong:
            raise HostError(wrong)
        mode = ceph_volume_commands.choose_mode(entry, seen.type)
        environment = _LOOP if seen.type == "loop" else {}
        if mode == "raw":
            self._require_blank(seen)
            order = ceph_volume_commands.Order(
                blank.mapper_path(seen.device), entry["device_class"], osd_ids=_osd_ids(entry)
            )
            return Plan(mode, 1, tuple(ceph_volume_commands.raw(order)), environment, (seen,))
        return self._plan_with_lvm(entry, seen, mode, environment)

    def _require_blank(self, inspection: blank.Look) -> None:
        reason = blank.refusal_reason(inspection, allow_loop=self._allow_loop)
        if reason:
            raise HostError(reason)

    def _plan_with_lvm(
        self,
        entry: Mapping[str, Any],
        inspection: blank.Look,
        mode: str,
        environment: Mapping[str, str],
    ) -> Plan:
        osds = list_lvm_osds()
        total = entry.get("osds_per_device") or 1
        there = osds_on_device(osds, inspection.device, self.fsid)
        if there:
            _refuse_foreign_content(inspection, len(there))
        else:
            self._require_blank(inspection)
        name = _metadata_device_path(entry)
        fast = blank.inspect_device(name) if name else None
        order = self._build_order(entry, inspection, fast, osds, total - len(there))
        looks = (inspection, fast) if fast else (inspection,)
        if mode == "volume" or order.metadata_is_partition:
            return Plan("volume", 1, tuple(ceph_volume_commands.volume(order)), environment, looks)
        if (
            fast
            and order.total == 1
            and osds_on_device(osds, fast.device, self.fsid, database=True)
        ):
            # In Ceph 16 and 18, `lvm batch` finds no free slot on a device that has a database.
            return Plan(mode, 1, tuple(ceph_volume_commands.volume(order)), environment, looks)
        said = ceph_volume_run.report(ceph_volume_commands.batch(order, report=True), environment)
        ceph_volume_commands.check_report(said, order, blank.resolve)
        command = ceph_volume_commands.batch(order, report=False)
        return Plan(mode, order.count, tuple(command), environment, looks)

    def _build_order(
        self,
        entry: Mapping[str, Any],
        inspection: blank.Look,
        metadata_inspection: blank.Look | None,
        osds: Sequence[lvm_list.LvmOsd],
        count: int,
    ) -> ceph_volume_commands.Order:
        partition = (
            self._check_metadata(entry, metadata_inspection, osds) if metadata_inspection else False
        )
        metadata = metadata_inspection.device if metadata_inspection else ""
        return ceph_volume_commands.Order(
            device=blank.mapper_path(inspection.device),
            device_class=entry["device_class"],
            encrypted=bool(entry.get("encrypted")),
            total=entry.get("osds_per_device") or 1,
            count=count,
            metadata=blank.mapper_path(metadata) if metadata else "",
            metadata_is_partition=partition,
            slots=self._slots.get(metadata, 0),
            database_bytes=ceph_volume_commands.database_bytes(entry.get("database_size_mb") or 0),
            volume=volume_name(inspection.device) if inspection.type == "lvm" else "",
            osd_ids=_osd_ids(entry),
        )

    def _check_metadata(
        self, entry: Mapping[str, Any], inspection: blank.Look, osds: Sequence[lvm_list.LvmOsd]
    ) -> bool:
        """Check that the metadata device is usable. Return whether it is a partition.

        Raise HostError if the device holds anything but DB volumes of our OSDs, or if several OSDs
        would share a partition. The first call for a device also counts the OSDs that will share
        it.
        """
        named = f"its metadata device {entry['metadata_device']}"
        metadata = inspection.device
        there = osds_on_device(osds, metadata, self.fsid, database=True)
        try:
            if there and inspection.type != "part":
                _refuse_foreign_content(inspection, len(there))
            else:
                self._require_blank(inspection)
        except HostError as error:
            raise HostError(f"{named}: {error}") from None
        users = [one for one in self._entries if _metadata_device_path(one) == metadata]
        if inspection.type == "part" and (
            len(users) > 1 or (entry.get("osds_per_device") or 1) > 1
        ):
            raise HostError(f"{named} is a partition, which can serve one OSD only")
        wanted = sum((one.get("osds_per_device") or 1) for one in users)
        served = [
            osd
            for one in users
            for osd in osds_on_device(there, blank.resolve(one["path"]), self.fsid)
        ]
        self._slots.setdefault(metadata, wanted + len(there) - len(served))
        return inspection.type == "part"


def _osd_ids(entry: Mapping[str, Any]) -> tuple[int, ...]:
    return tuple(entry.get("osd_ids") or ())


def _metadata_device_path(entry: Mapping[str, Any]) -> str:
    """Return the real path of the metadata device.

    Like Rook, accept a kernel name such as nvme0n1.
    """
    name = str(entry.get("metadata_device") or "")
    return blank.resolve(name if name.startswith("/") else f"/dev/{name}") if name else ""


def _refuse_foreign_content(inspection: blank.Look, own_volume_count: int) -> None:
    """Refuse a disk that holds anything besides the volumes of our OSDs."""
    if inspection.problem:
        raise HostError(inspection.problem)
    if (
        inspection.label
        or len(inspection.children) != own_volume_count
        or set(inspection.signatures) - {"LVM2_member"}
    ):
        held = ", ".join((*inspection.children, *inspection.signatures))
        raise HostError(f"it holds more than this cluster's {own_volume_count} OSDs: {held}")


def volume_name(device: str) -> str:
    """Return a logical volume's name in the form `vg/lv`, which `ceph-volume lvm prepare` needs."""
    options = ["--noheadings", "--separator", "/", "--options", "vg_name,lv_name"]
    name = program.run(["lvs", *options, blank.mapper_path(device)], _SECONDS).strip()
    if name.count("/") != 1 or name.startswith("/") or name.endswith(os.sep):
        raise HostError(f"{device} is no logical volume that lvs knows")
    return name
