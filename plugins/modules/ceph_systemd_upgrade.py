"""Restarts daemons that do not run the installed version of Ceph.

With `only_ended`, no process is stopped: only daemons that exit by themselves are started again.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_systemd_upgrade
short_description: Restart Ceph daemons with the installed version
version_added: 0.1.0
description:
  - Restarts the daemons together, and waits until their new processes answer. A daemon that runs
    the installed version already is not restarted.
  - If the election of a restarted mon is stuck, it calls one new election.
  - It writes no file, and does not ask Ceph whether the daemons may stop.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  daemons:
    description: Names of daemons on this host, such as V(mon.a).
    type: list
    elements: str
    required: true
  only_ended:
    description:
      - If true, no process is stopped. The module waits up to O(wait) seconds for the old processes
        to exit by themselves, and then starts their units without systemd's restart delay.
    type: bool
    default: false
  wait:
    description: Seconds to wait for the new processes after the old ones have ended.
    type: float
    default: 60.0
attributes:
  diff_mode:
    description: Shows the units that restart.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Upgrade two OSDs
  ceph_orchestrator.ceph.ceph_systemd_upgrade:
    daemons: [osd.26, osd.28]
"""

RETURN = r"""
actions:
  description: What was done.
  returned: success
  type: list
  elements: str
  sample: [restart ceph-osd@26.service]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.daemon import daemon_upgrade, readiness


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    daemons, seconds = module.params["daemons"], module.params["wait"]
    units = daemon_upgrade.outdated_units(daemons)
    if module.params["only_ended"]:
        units = daemon_upgrade.wait_until_ended(units, 0 if module.check_mode else seconds)
    if not module.check_mode:
        daemon_upgrade.restart(units, seconds)
    if not (module.check_mode or module.params["only_ended"]):
        daemon_upgrade.wait_for_installed_version(daemons, seconds)
        for daemon in daemons:
            if units and daemon.startswith("mon."):
                readiness.restart_stuck_election_once(daemon.removeprefix("mon."))
    actions = [f"restart {unit}" for unit in units]
    diff = {"before": "", "after": "".join(f"{action}\n" for action in actions)}
    return {"changed": bool(units), "actions": actions, "diff": diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "daemons": {"type": "list", "elements": "str", "required": True},
            "only_ended": {"type": "bool", "default": False},
            "wait": {"type": "float", "default": 60.0},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
