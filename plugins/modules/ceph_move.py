"""Moves data to new OSDs, and away from OSDs that are being removed, at a throttled rate.

The action `hold` pins the placement groups where they are, and `advance` lets the next ones move.
`pause`, `undo` and `resume` only store the user's request, which the next `advance` follows.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_move
short_description: Throttle the movement of data while disks are added or removed
version_added: 0.2.0
description:
  - New OSDs get their weights at once, but upmaps pin the placement groups to their old OSDs until
    the module moves them. An OSD that is being removed remains C(in) until upmaps have moved its
    placement groups away.
  - Each call moves as many placement groups as O(share) allows, and does not wait. The progress is
    saved in the config-key store.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  action:
    description:
      - V(hold) lets the OSDs that are created from now on start without data.
      - V(advance) moves the next placement groups, or finishes the move.
      - V(pause), V(undo) and V(resume) control what later calls with V(advance) do.
    type: str
    required: true
    choices: [hold, advance, pause, undo, resume]
  share:
    description: The share of all copies of objects that may be misplaced at a time.
    type: float
    default: 0.05
  hours:
    description: When data may be moved, such as V(22:00-06:00) in UTC or V(22:00-06:00
      Europe/Berlin).
    type: str
    default: ""
  replaced:
    description: For V(hold), destroyed OSDs whose ids are reused, and drained OSDs that are put
      back into service.
    type: list
    elements: int
    default: []
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Send the next placement groups
  ceph_orchestrator.ceph.ceph_move:
    action: advance
    share: 0.02
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [osd rm-pg-upmap pgid=2.1f]
"""


import errno
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, commands, stored_requests
from ..module_utils.common.managed_file import HostError
from ..module_utils.placement import throttled_move
from ..module_utils.shared.stored import MOVE_REQUEST, MOVE_STATE_KEY

_TRIES = 20


def _store_request(module: AnsibleModule) -> dict[str, Any]:
    """Store the request in the config-key store, if a move is under way.

    The entry `MOVE_STATE_KEY` has the progress of the current move, and `MOVE_REQUEST` the user's
    request, such as `{"wish": "pause"}`.
    """
    request = {"wish": module.params["action"]}
    with cluster.connect(module.params) as client:
        stored = stored_requests.read_all(client)
        if MOVE_STATE_KEY not in stored or stored.get(MOVE_REQUEST) == request:
            return commands.result([])
        if not module.check_mode:
            stored_requests.put(client, MOVE_REQUEST, request)
    return commands.result([f"config-key set {stored_requests.PREFIX}{MOVE_REQUEST}"])


def _read(client: CephClient, *, check: bool) -> throttled_move.Move:
    """Read the state of the move. Retry while PGs peer or a mgr starts."""
    for __ in range(_TRIES):
        try:
            return throttled_move.Move(client, check=check)
        except CephError as error:  # noqa: PERF203 - it sleeps anyway
            if error.errno != errno.EAGAIN:
                raise
            time.sleep(2)
    return throttled_move.Move(client, check=check)


def _move(module: AnsibleModule) -> dict[str, Any]:
    """Run the action `hold` or `advance`, and return the commands that it took (`move.change_log`).

    `move.state` is the stored state of the move. Its `share` is the share of object copies that
    may be misplaced at a time, and `hours` the time of day in which data may move. `replaced` has
    the destroyed OSDs whose ids are reused, and the drained OSDs that return to service.
    """
    parameters = module.params
    with cluster.connect(parameters) as client:
        try:
            move = _read(client, check=module.check_mode)
            move.state.share = parameters["share"]
            move.state.hours = parameters["hours"]
            if parameters["action"] == "hold":
                move.hold(parameters["replaced"])
            else:
                move.advance()
        except (HostError, KeyError) as error:  # KeyError: this host lacks the time zone
            module.fail_json(msg=str(error))
    return commands.result(move.change_log)


def main() -> None:
    actions = ["hold", "advance", "pause", "undo", "resume"]
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "action": {"type": "str", "required": True, "choices": actions},
            "share": {"type": "float", "default": 0.05},
            "hours": {"type": "str", "default": ""},
            "replaced": {"type": "list", "elements": "int", "default": []},
        },
        supports_check_mode=True,
    )
    moves_data = module.params["action"] in ("hold", "advance")
    cluster.run_and_exit(module, _move if moves_data else _store_request)


if __name__ == "__main__":
    main()
