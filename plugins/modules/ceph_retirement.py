"""Runs the Ceph commands for OSD removal, OSD replacement, host drain and maintenance.

The requests for this work are stored in the mons' config-key store. Each of the `orders` names a
request (`key`) and an `action` to run for it. The action `check` changes nothing: it returns an
"objection", which says why the OSD must not be destroyed now, or "" if that is safe.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_retirement
short_description: Carry out requests to take OSDs and hosts out of service
version_added: 0.2.0
description:
  - Stores the requests of C(orchestrator osd) and C(orchestrator host), and changes Ceph's maps
    for them. It stops no daemon and writes no disk.
  - An OSD is changed only if it has the id and the uuid that its stored request names.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  orders:
    description: The operations to run, in this order.
    type: list
    elements: dict
    required: true
    suboptions:
      key:
        description: The name of the request, C(osd/ID/UUID) or C(host/NAME).
        type: str
        required: true
      action:
        description:
          - V(store) and V(forget) write and remove the request. A maintenance request is stored
            only if Ceph says that the daemons may stop.
          - V(out) marks the OSD out, and V(restore) undoes that.
          - V(check) asks whether the OSD may be destroyed. If RV(objections) is empty, stop the
            OSD and use V(destroy), which does not ask again.
          - V(wiped) notes that the devices were wiped, and V(finish) ends a replacement.
          - V(noout) sets that flag on the host, V(return) unsets it and removes the request.
          - V(await_return) lets later restarts of the host's OSDs end a maintenance that began
            while a run held the lock.
          - V(hand_over) lets standbys take over from the mgrs and MDS in O(orders[].users).
          - V(drained) takes the empty host out of the CRUSH map.
        type: str
        required: true
        choices: [check, store, forget, out, restore, destroy, wiped, finish, noout, await_return,
                  hand_over, return, drained]
      request:
        description: The request, for V(store).
        type: dict
      weight:
        description: A new CRUSH weight for the OSD, for V(out), V(restore) and V(finish).
        type: float
      users:
        description: Users of Ceph to delete, for V(drained). Daemons, for V(hand_over).
        type: list
        elements: str
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: End the maintenance of a host
  ceph_orchestrator.ceph.ceph_retirement:
    orders:
      - {key: host/store-a, action: return}
"""

RETURN = r"""
failures:
  description: The operation that was refused, with C(object), C(code) and C(message).
  returned: if an order was refused
  type: list
  elements: dict
  sample: [{object: osd/3, code: Refused, message: osd.3 is destroyed already}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [osd crush remove name=store-a]
objections:
  description: Why checked OSDs must not be destroyed now.
  returned: always
  type: list
  elements: str
  sample: ["osd.3: 12 placement groups left"]
"""


import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands
from ..module_utils.cluster.osds import decommission_commands
from ..module_utils.common.failure import Failure

if TYPE_CHECKING:
    from ..module_utils.shared.removal_arguments import RetirementOrder


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    command_log: list[str] = []
    objections = []
    orders: list[RetirementOrder] = module.params["orders"]
    with cluster.connect(module.params) as client:
        for order in orders:
            command = decommission_commands.DecommissionCommand(
                client, order, check=module.check_mode
            )
            try:
                if order["action"] == "check":
                    objections.append(command.objection())
                else:
                    decommission_commands.ACTIONS[order["action"]](command)
            except decommission_commands.RefusedError as why:
                failures = [vars(Failure(order["key"], why, "Refused"))]
                module.fail_json(msg=f"refused: {why}", errno=errno.EBUSY, failures=failures)
            command_log += command.change_log
    return {**commands.result(command_log), "objections": list(filter(None, objections))}


def main() -> None:
    actions = ["check", *decommission_commands.ACTIONS]
    orders = {
        "type": "list",
        "elements": "dict",
        "required": True,
        "required_if": [("action", "store", ["request"])],
        "options": {
            "key": {"type": "str", "required": True, "no_log": False},
            "action": {"type": "str", "required": True, "choices": actions},
            "request": {"type": "dict"},
            "weight": {"type": "float"},
            "users": {"type": "list", "elements": "str"},
        },
    }
    module = AnsibleModule(
        argument_spec={**cluster.ARGUMENTS, "orders": orders}, supports_check_mode=True
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
