"""Creates OSDs on a host's blank devices, refuses all other devices, and lists the host's OSDs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd
short_description: Create OSDs on blank devices
version_added: 0.1.0
description:
  - Creates an OSD on each wanted device that is blank. A device that already holds an OSD of this
    cluster is not changed.
  - Refuses any other device and names the reason, such as a filesystem, a partition table, a mount,
    another cluster's label or a read error. A refused device is never written.
  - First completes or cleans up earlier attempts that failed or were interrupted. A device is wiped
    only if a state file on the host shows such an attempt for it.
  - Uses C(ceph-volume raw) like Rook, unless an OSD is encrypted, shares its device, has a metadata
    or WAL device, or uses a logical volume. Then it creates the logical volumes, and gives them to
    C(ceph-volume lvm prepare).
  - Returns all OSDs of this cluster on the host, old and new ones.
options:
  fsid:
    description: The cluster's fsid.
    type: str
    required: true
  conf:
    description: Settings for C(/etc/ceph/ceph.conf) by section. They must lead to the cluster.
    type: dict
    default: {}
  devices:
    description: The wanted devices.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: The device, by any name or link.
        type: path
        required: true
      size:
        description:
          - Its size in bytes. A device of another size is refused, because its name now belongs to
            another disk.
          - By default any size is accepted.
        type: int
        default: 0
      device_class:
        description: Its CRUSH device class. By default Ceph detects it.
        type: str
        default: ""
      mode:
        description: The mode of ceph-volume. By default the other options decide.
        type: str
        choices: [raw, lvm, ""]
        default: ""
      osds_per_device:
        description: How many OSDs the device should hold in total. Missing ones are created.
        type: int
        default: 1
      encrypted:
        description: Whether the OSDs are encrypted with dm-crypt.
        type: bool
        default: false
      metadata_device:
        description:
          - A device for the DB. It may hold DBs of this cluster and nothing else.
          - A partition or a logical volume serves one OSD only.
        type: str
        default: ""
      database_size_mb:
        description: The size of each DB. By default the metadata device is shared evenly.
        type: int
        default: 0
      wal_device:
        description: A device for the write-ahead log, with the same rules as a metadata device.
        type: str
        default: ""
        version_added: 0.2.0
      wal_size_mb:
        description: The size of each log on the WAL device. By default it is 2048.
        type: int
        default: 0
        version_added: 0.2.0
      osd_ids:
        description: Ids of destroyed OSDs for the new ones. An id that is in use is ignored.
        type: list
        elements: int
        default: []
        version_added: 0.2.0
      initial_weight:
        description: The initial CRUSH weight. The module only copies it to the result.
        type: str
        default: ""
      primary_affinity:
        description: The primary affinity. The module only copies it to the result.
        type: str
        default: ""
  bootstrap_key:
    description: The key of C(client.bootstrap-osd). It is needed to make an OSD.
    type: str
    default: ""
  cleaner_key:
    description:
      - The key of C(client.ceph-orchestrator-osd), which may remove OSDs that never came up. It is
        needed to make an OSD, too. ceph-volume never sees it.
    type: str
    default: ""
  allow_loop_devices:
    description: Whether loop devices may be used.
    type: bool
    default: false
attributes:
  check_mode:
    description: Shows which devices would be prepared and which are refused.
    support: full
  diff_mode:
    description: Shows the devices that would be prepared.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make OSDs
  ceph_orchestrator.ceph.ceph_osd:
    fsid: 0a1b2c3d-1111-4222-8333-444455556666
    devices:
      - {path: /dev/disk/by-id/wwn-0x5000c500a1b2c3d4, device_class: hdd}
    bootstrap_key: "{{ bootstrap_key }}"
    cleaner_key: "{{ cleaner_key }}"
  no_log: true
"""

RETURN = r"""
osds:
  description: All OSDs of this cluster on this host.
  returned: always
  type: list
  elements: dict
  sample:
    - id: 0
      uuid: 0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11
      path: /dev/disk/by-id/wwn-0x5000c500a1b2c3d4
      mode: raw
      metadata_device: ""
      wal_device: ""
      encrypted: false
      device_class: hdd
      device_type: hdd
      rotational: true
      initial_weight: ""
      primary_affinity: ""
      new: true
      running: false
blank:
  description: Wanted devices that were blank at the start.
  returned: always
  type: list
  elements: str
  sample: [/dev/disk/by-id/wwn-0x5000c500a1b2c3d4]
refused:
  description: Wanted devices that were refused, and those on which making an OSD failed.
  returned: always
  type: list
  elements: dict
  sample: [{path: /dev/sdb, reason: it holds ext4}]
unfinished:
  description: Interrupted attempts that could not be completed or cleaned up.
  returned: always
  type: list
  elements: dict
  sample:
    - name: 6c3c9d0e-8f59-4c5e-a2a5-8d6ffb0c2a44
      by_id: /dev/disk/by-id/wwn-0x5000c500a1b2c3d4
      device: /dev/sdb
      size: 480103981056
      fsid: 0a1b2c3d-1111-4222-8333-444455556666
      mode: raw
      uuids: [0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11]
settled:
  description: The earlier attempts that were found, and how each was completed or cleaned up.
  returned: always
  type: list
  elements: str
  sample: ["/dev/disk/by-id/wwn-0x5000c500a1b2c3d4: osd.3 is complete"]
"""


from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import program
from ..module_utils.common.managed_file import HostError
from ..module_utils.disk import blank, devices, lvm_list
from ..module_utils.osd import (
    ceph_volume_commands,
    osd_listing,
    osd_prepare,
    prepare_planner,
    prepare_records,
    prepare_recovery,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


@dataclass(frozen=True)
class Plan:
    """The devices to prepare, and the devices that are refused, each with the reason."""

    prepare: tuple[Mapping[str, Any], ...] = ()
    refused: tuple[tuple[str, str], ...] = ()


def observe(wanted: Sequence[Mapping[str, Any]]) -> dict[str, blank.Inspection]:
    return blank.inspect_devices(entry["path"] for entry in wanted)


def difference(
    inspections: Mapping[str, blank.Inspection],
    wanted: Sequence[Mapping[str, Any]],
    fsid: str,
    *,
    allow_loop: bool,
    on_volumes: Sequence[lvm_list.LvmOsd] = (),
) -> Plan:
    """Choose the devices that need an OSD, and refuse devices that cannot be used.

    `wanted` is the module's option `devices`, and `on_volumes` has the host's OSDs on logical
    volumes. A device that is listed under two names is prepared once. A device on which we began an
    OSD but did not finish it is not refused.
    """
    prepare: dict[str, Mapping[str, Any]] = {}
    refused = []
    for entry in wanted:
        inspection = inspections[entry["path"]]
        osd_count = len(prepare_planner.osds_on_device(on_volumes, inspection.device, fsid))
        has_all_osds = osd_count >= (entry.get("osds_per_device") or 1)
        if osd_prepare.is_finished_cluster_osd(inspection.label, fsid) or has_all_osds:
            continue
        # A device that already has some of its OSDs need not be blank.
        reason = "" if osd_count else blank.refusal_reason(inspection, allow_loop=allow_loop)
        reason = reason or ceph_volume_commands.refusal_reason(
            entry, inspection.type, inspection.size
        )
        if reason and not osd_prepare.is_unfinished(inspection):
            refused.append((entry["path"], reason))
        else:
            prepare.setdefault(inspection.device, entry)
    return Plan(tuple(prepare.values()), tuple(refused))


def _lvm_osds(inspections: Mapping[str, blank.Inspection]) -> list[lvm_list.LvmOsd]:
    """List the OSDs on logical volumes.

    ceph-volume is slow, so it runs only if one of the task's devices has logical volumes.
    """
    lvm_signatures = {"LVM2_member", "crypto_LUKS"}
    if any(
        lvm_signatures & set(inspection.signatures) or inspection.type == "lvm"
        for inspection in inspections.values()
    ):
        return prepare_planner.list_lvm_osds()
    return []


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    parameters = module.params
    program.require(["ceph-volume", "ceph-osd", "ceph-bluestore-tool"])
    with osd_prepare.hold_host_lock() as lock:
        cleanup_messages = [] if module.check_mode else _recover_unfinished_osds(parameters)
        inspections = observe(parameters["devices"])
        plan = difference(
            inspections,
            parameters["devices"],
            parameters["fsid"],
            allow_loop=parameters["allow_loop_devices"],
            on_volumes=_lvm_osds(inspections),
        )
        attempts = [] if module.check_mode else _prepare_devices(plan, parameters, lock)
        prepared_paths = [attempt.path for attempt in attempts if not attempt.reason]
        listed = osd_listing.collect(parameters, prepared_paths)
    result = _result(parameters["fsid"], plan, attempts)
    changed = bool(plan.prepare or cleanup_messages)
    return {"changed": changed, **result, "osds": listed, "settled": cleanup_messages}


def _recover_unfinished_osds(parameters: Mapping[str, Any]) -> list[str]:
    """Complete or clean up OSD preparations that were interrupted, and return what was done.

    Each preparation that has begun and not ended has a record on the host.
    """
    osd_prepare.remove_leftover_secrets()
    records = prepare_records.all_records()
    if not records:
        return []
    with osd_prepare.connect_for_cleanup(parameters) as osd_map:
        return prepare_recovery.recover(parameters["fsid"], osd_map, records)


def _prepare_devices(
    plan: Plan, parameters: Mapping[str, Any], lock: int
) -> list[osd_prepare.Attempt]:
    """Create the OSDs. Return an attempt for each device; its `reason` is empty on success.

    The "cleaner" is the Ceph user that removes the OSD of a failed attempt from the cluster.
    """
    if not plan.prepare:
        return []
    if not (parameters["bootstrap_key"] and parameters["cleaner_key"]):
        raise HostError(
            "no keys of client.bootstrap-osd and client.ceph-orchestrator-osd were given"
        )
    with osd_prepare.connect_for_cleanup(parameters) as osd_map:
        return osd_prepare.prepare_all(plan.prepare, parameters, osd_map, lock)


def _result(fsid: str, plan: Plan, attempts: Sequence[osd_prepare.Attempt]) -> dict[str, Any]:
    paths = [str(entry["path"]) for entry in plan.prepare]
    failed = [(attempt.path, attempt.reason) for attempt in attempts if attempt.reason]
    unfinished = [
        record.result() for record in prepare_records.all_records() if record.fsid == fsid
    ]
    return {
        "blank": paths,
        "refused": [{"path": path, "reason": why} for path, why in (*plan.refused, *failed)],
        "unfinished": unfinished,
        "diff": {
            "before": dict.fromkeys(paths, "blank"),
            "after": dict.fromkeys(paths, f"an OSD of {fsid}"),
        },
    }


def main() -> None:
    device = {
        "path": {"type": "path", "required": True},
        "size": {"type": "int", "default": 0},
        "device_class": {"type": "str", "default": ""},
        "mode": {"type": "str", "default": "", "choices": ["raw", "lvm", ""]},
        "osds_per_device": {"type": "int", "default": 1},
        "encrypted": {"type": "bool", "default": False},
        "metadata_device": {"type": "str", "default": ""},
        "database_size_mb": {"type": "int", "default": 0},
        "wal_device": {"type": "str", "default": ""},
        "wal_size_mb": {"type": "int", "default": 0},
        "osd_ids": {"type": "list", "elements": "int", "default": []},
        "initial_weight": {"type": "str", "default": ""},
        "primary_affinity": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "conf": {"type": "dict", "default": {}},
            "devices": {"type": "list", "elements": "dict", "default": [], "options": device},
            "bootstrap_key": {"type": "str", "default": "", "no_log": True},
            "cleaner_key": {"type": "str", "default": "", "no_log": True},
            "allow_loop_devices": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**_reconcile(module))
    except (HostError, devices.DeviceError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
