"""Wipes the devices of one destroyed OSD, and leaves other OSDs on the same disks alone.

`params` has the module's options: the cluster's `fsid`, the OSD's `uuid`, and `data`, which says
whether the data device is wiped too. The argument `volumes` maps each logical volume (`vg/lv`) to
its LVM tags. `links` are the /dev/disk/by-partuuid links of the OSD's DB and WAL partitions.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_wipe
short_description: Wipe the devices of a destroyed OSD
version_added: 0.2.0
description:
  - Finds the devices of an OSD by the uuid in their labels and LVM tags, and wipes them. A device
    that is not found counts as wiped. The module fails if the OSD runs.
  - Logical volumes that C(ceph-volume) has created are removed. A disk is blank when its last
    volume is gone. Other volumes and partitions stay, and are blank afterwards.
  - A partition is wiped only if its BlueStore label or its LUKS header has the uuid. If only the
    tags of the data volume name it, it is left alone with a warning.
  - Only labels and signatures are overwritten. This is not a secure erase.
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  uuid:
    description: The uuid of the OSD.
    type: str
    required: true
  data:
    description: Whether to wipe the data device too, and not only the database and the WAL.
    type: bool
    default: false
  device:
    description:
      - Wipe only what the OSD has on this disk, partition or logical volume.
      - The module fails if the disk also has logical volumes that belong to no OSD.
    type: str
    default: ""
    version_added: 0.4.0
attributes:
  check_mode:
    description: Shows what would be wiped.
    support: full
  diff_mode:
    description: The content of devices is not shown.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Free the room of an old database on a shared device
  ceph_orchestrator.ceph.ceph_osd_wipe:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    uuid: 0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11
"""

RETURN = r"""
wiped:
  description: The devices that were wiped.
  returned: always
  type: list
  elements: str
  sample: [/dev/sdb]
refused:
  description: Partitions that the OSD once used, and that may hold other data now.
  returned: always
  type: list
  elements: dict
  sample: [{path: /dev/disk/by-partuuid/0a1b2c3d-01, reason: nothing proves that its content ...}]
"""


from pathlib import Path
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file, program
from ..module_utils.common.managed_file import HostError
from ..module_utils.disk import blank, device_lock, devices, lvm_list, sanitize
from ..module_utils.osd import osd_partitions, osd_prepare, osd_volumes, prepare_volumes
from ..module_utils.shared import lvm_layout
from ..module_utils.systemd import systemctl

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.shared.removal_arguments import WipeArguments

_LIST_SECONDS = 30.0
_ZAP_SECONDS = 600.0
_DEVICE_TAGS = ("ceph.db_uuid=", "ceph.wal_uuid=")


def volumes_to_wipe(volumes: Mapping[str, Sequence[str]], params: WipeArguments) -> list[str]:
    """Return the paths of the volumes to wipe. The data volume comes last."""
    osd_tags = {f"ceph.osd_fsid={params['uuid']}", f"ceph.cluster_fsid={params['fsid']}"}
    kinds = ("wal", "db", "block") if params["data"] else ("wal", "db")
    paths: list[str] = []
    for kind in kinds:
        required_tags = {*osd_tags, f"ceph.type={kind}"}
        paths += [f"/dev/{name}" for name, tags in volumes.items() if required_tags <= set(tags)]
    return paths


def devices_to_wipe(disks: Sequence[devices.Device], params: WipeArguments) -> list[str]:
    """Return the paths of the devices whose BlueStore label has the OSD's uuid.

    If `params["data"]` is false, return only the DB and WAL devices. The label tells them apart
    from the data device: only the data device's label contains an OSD id.
    """
    paths: list[str] = []
    for disk in disks:
        if not disk.osd or disk.osd["uuid"] != params["uuid"] or disk.holders:
            continue
        if (params["data"] or disk.osd["id"] < 0) and _is_chosen(disk.path, params):
            paths.append(disk.path)
    return paths


def _is_chosen(path: str, params: WipeArguments) -> bool:
    return not params["device"] or blank.resolve(path) == blank.resolve(params["device"])


def encrypted_partitions(
    disks: Sequence[devices.Device], links: set[str], uuid: str
) -> dict[str, list[str]]:
    """Map each encrypted partition with the OSD's DB or WAL to its open dm-crypt devices.

    A closed partition counts only if it is also in `links`, because its LUKS header does not show
    whether it is a DB or a data device.
    """
    return {
        device.path: [child.path for child in osd_partitions.open_crypt_devices(device, disks)]
        for device in disks
        if device.is_partition and device.filesystem == osd_partitions.LUKS
        if osd_partitions.open_crypt_devices(device, disks) or links & set(device.links)
        if osd_partitions.still_belongs_to_osd(device, disks, uuid)
    }


def _partition_links(volumes: Mapping[str, Sequence[str]], uuid: str) -> set[str]:
    """Return the partitions that the OSD's tags name as its DB and WAL."""
    links: set[str] = set()
    for tags in volumes.values():
        if f"ceph.osd_fsid={uuid}" in tags:
            partuuids = (tag.partition("=")[2] for tag in tags if tag.startswith(_DEVICE_TAGS))
            links.update(lvm_list.partition_link(partuuid) for partuuid in partuuids)
    return links


def volumes_on_device(
    volumes: Mapping[str, Sequence[str]], params: WipeArguments
) -> dict[str, Sequence[str]]:
    """Return those of `volumes` that are on the given device, or that are this device.

    Raise HostError if one of them belongs to no OSD. A plan does not see inactive volumes.
    """
    device = blank.resolve(params["device"])
    group = osd_volumes.find_group(device) if volumes else None
    on_device = {
        name: tags
        for name, tags in volumes.items()
        if (group and name.startswith(f"{group.name}/")) or blank.resolve(f"/dev/{name}") == device
    }
    for name, tags in on_device.items():
        if not any(tag.startswith("ceph.osd_fsid=") for tag in tags):
            raise HostError(f"{params['device']} also holds the volume {name}, so it is left alone")
    return on_device


def _require_stopped(path: str) -> None:
    if device_lock.is_running_on_or_above(path):
        raise HostError(f"an OSD runs on {path}, so it is left alone")


def _zap_partition(path: str, crypt_devices: Sequence[str]) -> None:
    _require_stopped(path)
    for device in crypt_devices:
        program.run(["cryptsetup", "close", device], _ZAP_SECONDS)
    prepare_volumes.clear_head(path)


def _zap_volume(path: str) -> None:
    """Remove a logical volume that ceph-volume or we created. Only empty one that an admin made."""
    _require_stopped(path)
    if lvm_layout.is_generated(path):
        with prepare_volumes.blanking_freed_disks([Path(path).parent.name]):
            program.run(["ceph-volume", "lvm", "zap", "--destroy", path], _ZAP_SECONDS)
    else:
        program.run(["ceph-volume", "lvm", "zap", path], _ZAP_SECONDS)
        systemctl.trigger_udev([path], _LIST_SECONDS)


def _wipe(params: WipeArguments, *, check: bool) -> tuple[list[str], dict[str, str]]:
    """Return the wiped devices, and the reason for each partition that is left alone."""
    all_devices = devices.collect(_LIST_SECONDS)
    tags_by_volume = (
        prepare_volumes.read_volume_tags() if lvm_list.may_hold_osds(all_devices) else {}
    )
    if params["device"]:
        volume_paths = volumes_to_wipe(volumes_on_device(tags_by_volume, params), params)
    else:
        volume_paths = volumes_to_wipe(tags_by_volume, params)
    links = _partition_links(tags_by_volume, params["uuid"])
    partitions = encrypted_partitions(all_devices, links, params["uuid"])
    partitions = {path: partitions[path] for path in partitions if _is_chosen(path, params)}
    refusals = osd_partitions.unproven_partitions(links, all_devices, params["uuid"])
    zapped = [*partitions, *volume_paths]
    if check:
        return zapped or devices_to_wipe(all_devices, params), refusals
    # The partitions come first, because only the volumes' tags name them.
    for path, crypt_devices in partitions.items():
        _zap_partition(path, crypt_devices)
    for path in volume_paths:
        _zap_volume(path)
    disks = devices_to_wipe(devices.collect(_LIST_SECONDS) if zapped else all_devices, params)
    # `sanitize.clear` wipes only a label with this uuid. The set also allows such a label if it has
    # no fsid, like that of a DB device.
    owner = sanitize.Owner(params["fsid"], frozenset([params["uuid"]]), only_uuid=params["uuid"])
    for path in disks:
        sanitize.clear(path, owner, sanitize.WipeOptions())
        systemctl.trigger_udev([path], _LIST_SECONDS)
    return [*zapped, *disks], refusals


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    try:
        with osd_prepare.hold_host_lock():
            wiped, refusals = _wipe(module.params, check=module.check_mode)
    except (OSError, devices.DeviceError) as error:
        raise HostError(str(error)) from error
    for path, reason in refusals.items():
        module.warn(f"{path} is left alone: {reason}")
    refused = [{"path": path, "reason": reason} for path, reason in refusals.items()]
    return {"changed": bool(wiped), "wiped": wiped, "refused": refused}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "uuid": {"type": "str", "required": True},
            "data": {"type": "bool", "default": False},
            "device": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
