"""Opens the ports of a host's daemons in firewalld or ufw."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_firewall
short_description: Open the ports of Ceph's daemons in firewalld or ufw
version_added: 0.1.0
description:
  - Opens the ports of these types of daemons in each zone that an interface or a source uses. They
    also stay open after a reboot. No port is ever closed.
  - In ufw it adds a rule for each closed port.
  - If neither runs, nothing is done.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  daemons:
    description: Types of daemons, such as C(mon) or C(osd).
    type: list
    elements: str
    required: true
  ports:
    description: Further ports, such as C(8443/tcp) for the dashboard.
    type: list
    elements: str
    default: []
attributes:
  diff_mode:
    description: Shows the closed ports that will be opened.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Let others reach the mon and the OSDs of this host
  ceph_orchestrator.ceph.ceph_firewall:
    daemons: [mon, osd]
"""

RETURN = r"""
opened:
  description: Ports that were closed.
  returned: always
  type: list
  elements: str
  sample: [3300/tcp, 6789/tcp]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.host import firewall
from ..module_utils.shared import daemon_types


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    errors: list[str] = []
    ports = [*daemon_types.ports(module.params["daemons"]), *module.params["ports"]]
    closed = firewall.closed_ports(errors, dict.fromkeys(ports))
    if errors:
        raise managed_file.HostError(errors[0])
    if closed and not module.check_mode:
        firewall.open_ports(closed)
    difference = {"before": "", "after": "".join(f"open {port}\n" for port in closed)}
    return {"changed": bool(closed), "opened": closed, "diff": difference}


def main() -> None:
    daemons = {"type": "list", "elements": "str", "required": True}
    ports = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={"daemons": daemons, "ports": ports}, supports_check_mode=True
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
