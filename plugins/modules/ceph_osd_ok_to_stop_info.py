"""Checks whether a group of OSDs is safe to stop. Runs just before the OSDs are stopped."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_osd_ok_to_stop_info
short_description: Check whether OSDs may be stopped together
version_added: 0.1.0
description:
  - First computes from the placement groups' replicas whether each would stay active without these
    OSDs, also in stretch mode. Then it runs C(ceph osd ok-to-stop). Both checks must pass.
  - OSDs of a host in maintenance count as stopped.
  - It changes nothing.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
options:
  osds:
    description: The numbers of the OSDs.
    type: list
    elements: int
    required: true
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Ask whether both may be stopped
  ceph_orchestrator.ceph.ceph_osd_ok_to_stop_info:
    osds: [26, 28]
  register: asked
"""

RETURN = r"""
ok:
  description: Whether all these OSDs may be stopped together.
  returned: success
  type: bool
  sample: false
reason:
  description: Why they must not be stopped.
  returned: success
  type: str
  sample: pg 11.3 would become inactive
answered:
  description: False if Ceph gave no usable answer in two tries. RV(ok) is then false too.
  returned: success
  type: bool
  sample: true
booted:
  description: The epoch of each OSD's last boot. After a restart it is higher.
  returned: success
  type: dict
  sample: {"26": 117, "28": 120}
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster
from ..module_utils.cluster.osds import stoppable

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..module_utils.ceph.ceph_client import CephClient


def observe(client: CephClient, osds: Sequence[int]) -> dict[str, Any]:
    booted = _boot_epochs(client, osds)
    answer = stoppable.check_restart(client, osds)
    if not answer.answered:
        client.reconnect()
        answer = stoppable.check_restart(client, osds)
    return {"ok": answer.ok, "reason": answer.reason, "answered": answer.answered, "booted": booted}


def _boot_epochs(client: CephClient, osds: Sequence[int]) -> Mapping[str, int]:
    dump = client.command("osd dump")["osds"]
    return {str(osd["osd"]): int(osd["up_from"]) for osd in dump if osd["osd"] in osds}


def _check_ok_to_stop(module: AnsibleModule) -> dict[str, Any]:
    with cluster.connect(module.params) as client:
        return {"changed": False, **observe(client, module.params["osds"])}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "osds": {"type": "list", "elements": "int", "required": True},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _check_ok_to_stop)


if __name__ == "__main__":
    main()
