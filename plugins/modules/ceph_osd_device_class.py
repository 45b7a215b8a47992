"""Sets the CRUSH device class of OSDs, if the current class differs from the desired class."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_device_class
short_description: Set the CRUSH device class of OSDs
version_added: 0.1.0
description:
  - Sets the device class of the OSDs whose class differs.
  - This moves data if a pool's CRUSH rule uses device classes.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing]
options:
  osds:
    description: The OSDs and their classes.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description: The OSD's number.
        type: int
        required: true
      device_class:
        description: Its class.
        type: str
        required: true
attributes:
  diff_mode:
    description: Shows the classes that differ.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Set a class
  ceph_orchestrator.ceph.ceph_osd_device_class:
    osds:
      - {id: 3, device_class: nvme}
"""

RETURN = r"""
classes:
  description: The classes that were set, by the OSD's number.
  returned: always
  type: dict
  sample: {"3": nvme}
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster
from ..module_utils.daemon import readiness

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.ceph.ceph_client import CephClient


def difference(current: Mapping[int, str], osds: Sequence[Mapping[str, Any]]) -> dict[int, str]:
    """Map OSD ids to the wanted device class, for the OSDs whose class must change.

    OSDs that are not in the CRUSH map are left out, because they cannot have a class.
    """
    return {
        osd["id"]: osd["device_class"]
        for osd in osds
        if osd["id"] in current and current[osd["id"]] != osd["device_class"]
    }


def apply(client: CephClient, current: Mapping[int, str], changes: Mapping[int, str]) -> None:
    for osd_id, device_class in changes.items():
        ids = [f"osd.{osd_id}"]
        if current[osd_id]:
            client.command("osd crush rm-device-class", ids=ids)
        arguments: dict[str, Any] = {"class": device_class, "ids": ids}
        client.command("osd crush set-device-class", **arguments)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    osds = module.params["osds"]
    if module.check_mode and cluster.lacks_connection_files():
        return {"changed": False, "classes": {}}
    with cluster.connect(module.params) as client:
        current = readiness.device_classes(client)
        changes = difference(current, osds)
        if not module.check_mode:
            apply(client, current, changes)
    return {
        "changed": bool(changes),
        "classes": {str(osd_id): name for osd_id, name in changes.items()},
        "diff": {
            "before": {f"osd.{osd_id}": current[osd_id] for osd_id in changes},
            "after": {f"osd.{osd_id}": name for osd_id, name in changes.items()},
        },
    }


def main() -> None:
    osd = {
        "id": {"type": "int", "required": True},
        "device_class": {"type": "str", "required": True},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "osds": {"type": "list", "elements": "dict", "required": True, "options": osd},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
