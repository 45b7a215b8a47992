"""Holds, stops and starts the daemons of a host for a shutdown of the whole cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_shutdown
short_description: Keep a host's Ceph daemons stopped while the cluster is shut down
version_added: 0.4.0
description:
  - It does not ask Ceph whether the daemons may stop.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  state:
    description:
      - V(held) keeps the O(units) from starting, also after a boot. It stops none.
      - V(stopped) stops the held units.
      - V(started) lets them go, and starts those that ran. It does not wait for them.
    type: str
    choices: [held, stopped, started]
    required: true
  units:
    description: For V(held), the type of each daemon, by the name of its unit.
    type: dict
    default: {}
  note:
    description: For V(held), who shuts the cluster down and when.
    type: str
    default: by somebody
  types:
    description: The types of the daemons to stop or start. Without any, all are meant.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: There is no diff.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: End the shutdown of this host
  ceph_orchestrator.ceph.ceph_systemd_shutdown:
    state: started
"""

RETURN = r"""
units:
  description: The units that were concerned.
  returned: success
  type: list
  elements: str
  sample: [ceph-mon@a]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.host import held_units


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    units = params["units"] if params["state"] == "held" else held_units.of_types(params["types"])
    has_work = bool(units or held_units.read())
    if has_work and not module.check_mode:
        if params["state"] == "held":
            held_units.hold(params["note"], units)
        elif params["state"] == "stopped":
            held_units.stop(params["types"])
        else:
            held_units.start(params["types"])
    return {"changed": has_work, "units": sorted(units)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["held", "stopped", "started"], "required": True},
            "units": {"type": "dict", "default": {}},
            "note": {"type": "str", "default": "by somebody"},
            "types": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
