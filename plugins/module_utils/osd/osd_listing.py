"""Lists a cluster's OSDs on this host, from BlueStore labels and LVM tags."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common import host_image, layout, managed_file
from ..disk import blank, devices, lvm_list
from ..systemd.supervisor import SUPERVISOR
from . import prepare_planner

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping, Sequence

_SECONDS = 5.0


def collect(
    parameters: Mapping[str, Any], prepared_devices: Collection[str]
) -> list[dict[str, Any]]:
    """List the cluster's OSDs on this host.

    Each OSD includes the settings requested for its device, such as the device class. An OSD is
    marked as `new` if its device is in `prepared_devices`.
    """
    block_devices = devices.collect(_SECONDS)
    on_volumes = prepare_planner.list_lvm_osds() if lvm_list.may_hold_osds(block_devices) else []
    listed = osds(block_devices, on_volumes, parameters["fsid"])
    new_devices = {blank.resolve(path) for path in prepared_devices}
    entries_by_device = {blank.resolve(entry["path"]): entry for entry in parameters["devices"]}
    rotating = {blank.resolve(device.path) for device in block_devices if device.rotational}
    running = SUPERVISOR.running("osd", (str(osd["id"]) for osd in listed))
    for osd in listed:
        underlying_devices = [blank.resolve(path) for path in (osd["path"], *osd.pop("below"))]
        entry: Mapping[str, Any] = next(
            (entries_by_device[path] for path in underlying_devices if path in entries_by_device),
            {},
        )
        is_rotational = bool(rotating.intersection(underlying_devices))
        osd.update(
            device_class=entry.get("device_class") or "",
            initial_weight=entry.get("initial_weight") or "",
            primary_affinity=entry.get("primary_affinity") or "",
            rotational=is_rotational,
            device_type=_disk_type(underlying_devices, rotates=is_rotational),
            new=bool(new_devices.intersection(underlying_devices)),
            running=str(osd["id"]) in running and _folder_uuid(osd) == osd["uuid"],
        )
    return listed


def _disk_type(paths: Iterable[str], *, rotates: bool) -> str:
    """Return Rook's name for the type of the disk: hdd, ssd or nvme.

    The name does not depend on the OSD's device class.
    """
    if rotates:
        return "hdd"
    return "nvme" if any("nvme" in path for path in paths) else "ssd"


def osds(
    block_devices: Iterable[devices.Device], on_volumes: Sequence[lvm_list.LvmOsd], fsid: str
) -> list[dict[str, Any]]:
    """List the cluster's OSDs on devices and on logical volumes.

    If a disk belongs to a multipath device, only the multipath device counts.
    """
    volumes = {osd.uuid: osd for osd in on_volumes}
    listed = {
        osd.uuid: {"id": osd.id, "uuid": osd.uuid, "path": osd.path, **_osd_layout(osd)}
        for osd in lvm_list.filter_by_cluster(on_volumes, fsid)
    }
    for device in block_devices:
        osd = device.osd
        if not osd or osd["fsid"] != fsid:
            continue
        if osd["id"] >= 0 and not device.holders:  # a DB or an unfinished OSD has the id -1
            path = device.by_id or device.path
            uuid = osd["uuid"]
            disk_layout = _osd_layout(volumes.get(uuid))
            listed[uuid] = {"id": osd["id"], "uuid": uuid, "path": path, **disk_layout}
    return sorted(listed.values(), key=lambda osd: int(osd["id"]))


def _osd_layout(osd: lvm_list.LvmOsd | None) -> dict[str, Any]:
    """Return an OSD's layout: its mode, disks, DB and WAL devices, and encryption.

    The disks under its logical volume are in `below`. `osd` is None for an OSD in raw mode.
    """
    return {
        "below": list(osd.devices) if osd else [],
        "mode": "lvm" if osd else "raw",
        "metadata_device": osd.db if osd else "",
        "wal_device": osd.wal if osd else "",
        "encrypted": bool(osd and osd.encrypted),
    }


def _folder_uuid(osd: Mapping[str, Any]) -> str:
    """Return the OSD uuid stored in the OSD's folder.

    Two disks may hold OSDs with the same id. The uuid shows which of these OSDs uses the folder.
    """
    if host_image.is_ceph_ansible_container(layout.find_daemon("osd", str(osd["id"]))):
        return str(osd["uuid"])  # only its container sees the folder's content
    return managed_file.read(str(layout.find_daemon("osd", str(osd["id"])).folder / "fsid")).strip()
