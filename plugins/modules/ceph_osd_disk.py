"""Wipes the disks of one cluster's OSDs, and no other disks."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_disk
short_description: Wipe the disks of a Ceph cluster's OSDs
version_added: 0.1.0
description:
  - Overwrites devices whose label says that they hold an OSD of the given cluster. The label is
    read again right before the write, while no other program can use the device.
  - A blank device is left alone. A device that is in use, is mounted or belongs to another cluster
    is refused, and the others are still cleared.
  - The label is wiped last. If the module is interrupted, the next run continues.
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  devices:
    description: Devices, by any name or link.
    type: list
    elements: str
    default: []
  osds:
    description:
      - OSDs on logical volumes, by their uuid. C(ceph-volume) removes their volumes, including
        those of their databases. The volumes' tags must name the cluster, and the OSD must not run.
    type: list
    elements: str
    default: []
  method:
    description: V(quick) clears labels and signatures, V(complete) clears the whole device.
    type: str
    choices: [quick, complete]
    default: quick
  data_source:
    description: What V(complete) writes.
    type: str
    choices: [zero, random]
    default: zero
  iteration:
    description: How many times V(complete) overwrites the device.
    type: int
    default: 1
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
- name: Clear the disks of a removed cluster
  ceph_orchestrator.ceph.ceph_osd_disk:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    devices: [/dev/disk/by-id/wwn-0x5000c500a1b2c3d4]
    method: complete
"""

RETURN = r"""
cleared:
  description: Devices and OSDs that were wiped.
  returned: always
  type: list
  elements: str
  sample: [/dev/disk/by-id/wwn-0x5000c500a1b2c3d4]
refused:
  description: Devices and OSDs that were left alone.
  returned: always
  type: list
  elements: dict
  sample: [{path: /dev/sdc, reason: it is mounted on /srv}]
"""


from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file, program
from ..module_utils.common.managed_file import HostError
from ..module_utils.disk import blank, device_lock, lvm_list, sanitize
from ..module_utils.disk import devices as block_devices
from ..module_utils.osd import osd_partitions, prepare_records, prepare_volumes
from ..module_utils.systemd import systemctl

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from ..module_utils.shared.removal_arguments import SanitizeArguments


_DISKS_AT_ONCE = 8
_LIST_SECONDS = 60.0
_ZAP_SECONDS = 24 * 3600.0


class WipeResult(NamedTuple):
    """The result of wiping one device or OSD. The field `reason` explains a refusal.

    `path` is the path of the device, or the uuid of an OSD on logical volumes.
    """

    path: str
    changed: bool = False
    reason: str = ""


def observe(owner: sanitize.Owner, devices: Sequence[str]) -> list[sanitize.WipeDecision]:
    """Decide for each device whether to wipe it (`clear`), or why not (`refusal`).

    A decision with neither means that the device is blank already.
    """
    inspections = blank.inspect_devices(devices)
    return [sanitize.decide_wipe(inspections[path], owner) for path in dict.fromkeys(devices)]


def owner_of(fsid: str) -> sanitize.Owner:
    """Return the ids that show whether a disk belongs to this cluster and may be wiped.

    A disk's BlueStore label must contain one of these ids:

    - the cluster's fsid
    - the OSD uuid from an interrupted OSD preparation, because such a label may have no fsid yet
    """
    records = [record for record in prepare_records.all_records() if record.fsid == fsid]
    return sanitize.Owner(fsid, frozenset(uuid for record in records for uuid in record.uuids()))


def decide_lvm_removals(
    uuids: Sequence[str], fsid: str, lvm_osds: Sequence[lvm_list.LvmOsd]
) -> list[WipeResult]:
    """Decide which of the OSDs on logical volumes may be removed.

    The LVM tags of an OSD must contain this cluster's fsid. A missing OSD counts as already
    removed. Nothing is removed yet: in the results, `changed` marks the OSDs to remove.
    """
    by_uuid = {osd.uuid: osd for osd in lvm_osds}
    outcomes = []
    for uuid in dict.fromkeys(uuids):
        osd = by_uuid.get(uuid)
        if osd is None:
            outcomes.append(WipeResult(uuid))
        elif not fsid or osd.fsid != fsid:
            outcomes.append(
                WipeResult(uuid, reason=f"it is of the cluster {osd.fsid or 'of no name'}")
            )
        else:
            outcomes.append(WipeResult(uuid, changed=True))
    return outcomes


def apply(
    decisions: Sequence[sanitize.WipeDecision],
    owner: sanitize.Owner,
    wipe_options: sanitize.WipeOptions,
) -> list[WipeResult]:
    """Wipe the disks that passed the safety check, in parallel because large disks are slow."""
    with ThreadPoolExecutor(max_workers=_DISKS_AT_ONCE) as threads:
        return list(
            threads.map(lambda decision: _wipe_disk(decision, owner, wipe_options), decisions)
        )


def _wipe_disk(
    decision: sanitize.WipeDecision, owner: sanitize.Owner, wipe_options: sanitize.WipeOptions
) -> WipeResult:
    if not decision.clear:
        return WipeResult(decision.path, reason=decision.refusal)
    try:
        sanitize.clear(decision.device, owner, wipe_options)
    except HostError as error:
        return WipeResult(decision.path, reason=str(error))
    return WipeResult(decision.path, changed=True)


def _partition_blockers(osd: lvm_list.LvmOsd) -> dict[str, str]:
    """Return the reason for each DB or WAL partition of the OSD that must be left alone."""
    links = [path for path in (osd.db, osd.wal) if Path(path).parent.name == "by-partuuid"]
    try:
        devices = block_devices.collect(_LIST_SECONDS) if links else []
        return osd_partitions.unproven_partitions(links, devices, osd.uuid)
    except (OSError, block_devices.DeviceError) as error:
        raise HostError(str(error)) from error


def _zap_lvm_osd(
    osd: lvm_list.LvmOsd, wipe_options: sanitize.WipeOptions, protected: Collection[str]
) -> WipeResult:
    """Remove an OSD's logical volumes with `ceph-volume lvm zap`.

    The command gets the OSD's uuid, because two clusters may use the same OSD id. An encrypted
    OSD loses its keys, so its content can no longer be read.

    With the uuid, ceph-volume also deletes each partition that the LVM tags name. `protected` has
    the DB and WAL partitions that must be left alone. If there are any, the command gets the paths
    of the OSD's other devices instead of the uuid.
    """
    paths = [path for path in (osd.wal, osd.db, osd.path) if path and path not in protected]
    targets = paths if protected else ["--osd-fsid", osd.uuid]
    command = ["ceph-volume", "lvm", "zap", "--destroy", *targets]
    try:
        _raise_if_running(osd)
        if wipe_options.method == sanitize.COMPLETE and blank.inspect_device(osd.path).label:
            sanitize.clear(osd.path, sanitize.Owner(osd.fsid), wipe_options)
        volume_groups = [Path(path).parent.name for path in (osd.path, osd.db, osd.wal) if path]
        # LVM leaves metadata on the disks of a removed volume group. Wipe that afterwards.
        with prepare_volumes.blanking_freed_disks(volume_groups):
            program.run(command, _ZAP_SECONDS)
    except HostError as error:
        return WipeResult(osd.uuid, reason=str(error))
    return WipeResult(osd.uuid, changed=True)


def _raise_if_running(osd: lvm_list.LvmOsd) -> None:
    """Raise HostError if the OSD is running.

    ceph-volume checks this only when it gets an OSD id, and we pass the uuid.
    """
    try:
        paths = filter(None, (osd.path, osd.db, osd.wal))
        running = [path for path in paths if device_lock.is_running_on_or_above(path)]
    except OSError as error:
        raise HostError(f"{osd.path}: cannot be read: {error.strerror}") from None
    if running:
        raise HostError(f"an OSD runs on {', '.join(running)}, so it is left alone")


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params: SanitizeArguments = module.params
    owner = owner_of(params["fsid"])
    decisions = observe(owner, params["devices"])
    lvm_osds = _list_lvm_osds(module) if params["osds"] else []
    lvm_results = decide_lvm_removals(params["osds"], params["fsid"], lvm_osds)
    uuids_to_zap = {volume.path for volume in lvm_results if volume.changed}
    protected_by_osd = {
        osd: _partition_blockers(osd) for osd in lvm_osds if osd.uuid in uuids_to_zap
    }
    if module.check_mode:
        results = [WipeResult(disk.path, disk.clear, disk.refusal) for disk in decisions]
        results += lvm_results
    else:
        wipe_options = sanitize.WipeOptions(
            params["method"], params["data_source"], params["iteration"]
        )
        results = apply(decisions, owner, wipe_options)
        results += [volume for volume in lvm_results if not volume.changed]
        for osd, protected in protected_by_osd.items():
            results.append(_zap_lvm_osd(osd, wipe_options, protected))
        _rescan_devices([disk.device for disk in decisions if disk.clear])
    for protected in protected_by_osd.values():
        results += [WipeResult(path, reason=why) for path, why in protected.items()]
    return {
        "changed": any(outcome.changed for outcome in results),
        "cleared": [outcome.path for outcome in results if outcome.changed],
        "refused": [
            {"path": outcome.path, "reason": outcome.reason}
            for outcome in results
            if outcome.reason
        ],
    }


def _list_lvm_osds(module: AnsibleModule) -> list[lvm_list.LvmOsd]:
    errors: list[str] = []
    lvm_osds = lvm_list.list_osds(_LIST_SECONDS, errors)
    if errors:
        module.fail_json(msg="; ".join(errors))
    return lvm_osds


def _rescan_devices(devices: Sequence[str]) -> None:
    """Make udev rescan the devices, because the next disk listing uses udev's data."""
    if devices:
        systemctl.trigger_udev(devices, _LIST_SECONDS)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "devices": {"type": "list", "elements": "str", "default": []},
            "osds": {"type": "list", "elements": "str", "default": []},
            "method": {"type": "str", "choices": ["quick", "complete"], "default": "quick"},
            "data_source": {"type": "str", "choices": ["zero", "random"], "default": "zero"},
            "iteration": {"type": "int", "default": 1},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
