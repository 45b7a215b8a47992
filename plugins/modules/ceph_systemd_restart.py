"""Restarts daemons without changing their configuration."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_restart
short_description: Restart Ceph daemons under systemd
version_added: 0.2.0
description:
  - Restarts or starts one daemon after the other, and ends at the first that fails.
  - It does not ask Ceph whether the daemons may stop.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing, ceph_orchestrator.ceph.daemons]
options:
  daemons:
    description: The daemons.
    required: true
attributes:
  diff_mode:
    description: There is no diff, because no file changes.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Restart a mon
  ceph_orchestrator.ceph.ceph_systemd_restart:
    daemons: [{type: mon, id: a}]
"""

RETURN = r"""
actions:
  description: What was done.
  returned: success
  type: list
  elements: str
  sample: [restart mon.a]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.shared import daemon_types
from ..module_utils.systemd.supervisor import SUPERVISOR

_SECONDS = 3600.0  # an OSD may take long to open its disks, and its unit has a limit of its own


def _restart(module: AnsibleModule) -> dict[str, Any]:
    daemons = module.params["daemons"]
    if not module.check_mode:
        for daemon in daemons:
            SUPERVISOR.restart(daemon["type"], daemon["id"], _SECONDS)
    actions = [f"restart {daemon['type']}.{daemon['id']}" for daemon in daemons]
    return {"changed": bool(actions), "actions": actions}


def main() -> None:
    daemon = {
        "type": {"type": "str", "choices": list(daemon_types.TYPES), "required": True},
        "id": {"type": "str", "required": True},
    }
    module = AnsibleModule(
        argument_spec={
            "daemons": {"type": "list", "elements": "dict", "required": True, "options": daemon}
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _restart)


if __name__ == "__main__":
    main()
