"""Disables cephadm's mgr module for a takeover, or hands the cluster over to cephadm."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_cephadm
short_description: Take a cluster from cephadm, or give it back
version_added: 0.2.0
description:
  - Runs the cluster-wide steps. The role C(cephadm) alternates them with the per-host steps of
    M(ceph_orchestrator.ceph.ceph_cephadm_host). In check mode nothing is done.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing, ceph_orchestrator.ceph.cluster]
options:
  state:
    description:
      - For a takeover, V(paused) saves cephadm's state and pauses it, and fails while cephadm has
        unfinished work. Then V(disabled) disables the mgr module.
      - For the way back, V(configured) stores O(settings) and the image in the configuration
        database.
      - Then V(enabled) enables the mgr module in a paused state. V(resumed) gives cephadm its hosts
        and specs, and resumes it.
    type: str
    choices: [paused, disabled, configured, enabled, resumed]
    required: true
  hosts:
    description: The C(address) and C(labels) of all hosts, by their names. Other hosts are removed
      from cephadm.
    type: dict
    default: {}
  daemons:
    description: For each host, the cephadm service to which each container belongs.
    type: dict
    default: {}
  changed_services:
    description: The cephadm services whose specs are outdated, each with the settings for a new
      spec.
    type: dict
    default: {}
  settings:
    description: Options to set in the configuration database, by daemon.
    type: dict
    default: {}
  wait:
    description: Seconds to wait for the mgrs, and until cephadm sees the daemons.
    type: float
    default: 600
attributes:
  diff_mode:
    description: There is no diff.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Take a cluster from cephadm, or give it back
  ceph_orchestrator.ceph.ceph_cephadm:
    state: paused
"""

RETURN = r"""
actions:
  description: What was done.
  returned: success
  type: list
  elements: str
  sample: [ceph orch pause]
user:
  description: The user as whom cephadm logs in.
  returned: success
  type: str
  sample: root
public_key:
  description: The SSH key with which cephadm logs in.
  returned: success
  type: str
  sample: ssh-ed25519 AAAA ceph
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cephadm import hand_back, take_over
from ..module_utils.cluster import cluster

_STEPS = {
    "paused": take_over.pause,
    "disabled": take_over.disable,
    "configured": hand_back.configure,
    "enabled": hand_back.enable,
    "resumed": hand_back.resume,
}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    with cluster.connect(params) as client:
        actions = [] if module.check_mode else _STEPS[params["state"]](client, params)
        return {"changed": bool(actions), "actions": actions, **hand_back.ssh_user_and_key(client)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "state": {"type": "str", "choices": list(_STEPS), "required": True},
            "hosts": {"type": "dict", "default": {}},
            "daemons": {"type": "dict", "default": {}},
            "changed_services": {"type": "dict", "default": {}},
            "settings": {"type": "dict", "default": {}},
            "wait": {"type": "float", "default": 600.0},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
