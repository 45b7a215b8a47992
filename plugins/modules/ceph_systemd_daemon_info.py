"""Explains why a daemon under systemd does not start: its state and the end of its journal."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_daemon_info
short_description: Read the state of Ceph daemons under systemd
version_added: 0.1.0
description:
  - Gives the state of each daemon's unit and the last lines of its journal, without keys.
extends_documentation_fragment: [ceph_orchestrator.ceph.reading, ceph_orchestrator.ceph.daemons]
options:
  daemons:
    description: The daemons.
    required: true
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Read why the mgr does not run
  ceph_orchestrator.ceph.ceph_systemd_daemon_info:
    daemons:
      - {type: mgr, id: a}
"""

RETURN = r"""
daemons:
  description: The state of each daemon.
  returned: always
  type: list
  elements: dict
  sample: [{unit: ceph-mgr@a.service, active: activating, sub: auto-restart, restarts: 3}]
text:
  description: The states and the last lines of the journals in one text.
  returned: always
  type: str
  sample: "ceph-mgr@a.service (activating, started again 3 times): unable to find a keyring"
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.shared import daemon_types
from ..module_utils.systemd import systemctl
from ..module_utils.systemd.supervisor import SUPERVISOR

if TYPE_CHECKING:
    from collections.abc import Mapping


def observe(daemons: list[dict[str, Any]]) -> dict[str, systemctl.Unit]:
    return systemctl.show([SUPERVISOR.unit(daemon["type"], daemon["id"]) for daemon in daemons])


def explanation(units: Mapping[str, systemctl.Unit]) -> str:
    return "; ".join(
        f"{name} ({unit.active}, started again {unit.restarts} times): "
        f"{systemctl.journal_tail(name)}"
        for name, unit in units.items()
    )


def _explain_daemons(module: AnsibleModule) -> dict[str, Any]:
    units = observe(module.params["daemons"])
    states = [
        {"unit": name, "active": unit.active, "sub": unit.sub, "restarts": unit.restarts}
        for name, unit in units.items()
    ]
    return {"changed": False, "daemons": states, "text": explanation(units)}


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
    managed_file.run_and_exit(module, _explain_daemons)


if __name__ == "__main__":
    main()
