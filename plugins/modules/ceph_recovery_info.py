"""Reports the mon stores, OSDs and keys that remain on a host after the loss of quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_recovery_info
short_description: Read how new the mon stores and the OSDs of a host are
version_added: 0.2.0
description:
  - It reads a copy of each mon store, asks running OSDs, and opens the disks of stopped ones.
  - It waits for a step of M(ceph_orchestrator.ceph.ceph_recovery) that still runs on this host.
extends_documentation_fragment: [ceph_orchestrator.ceph.reading]
options:
  fsid:
    description: The cluster.
    type: str
    required: true
  read:
    description: V(stores) reads the mon stores and the disks. V(keys) reads the keyrings. V(begun)
      only checks whether a recovery is in progress.
    type: str
    choices: [stores, keys, begun]
    default: stores
  passphrases:
    description: The passphrases of encrypted OSDs, by uuid.
    type: dict
    default: {}
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Find the newest mon store
  ceph_orchestrator.ceph.ceph_recovery_info:
    fsid: "{{ ceph_fsid }}"
"""

RETURN = r"""
recovery:
  description:
    - C(epoch) is the epoch of the newest OSD map, and C(version) is the Paxos version. If they
      cannot be read, C(problem) says why.
    - An OSD is C(locked) if it is encrypted and none of O(passphrases) opens it.
  returned: unless O(read=keys)
  type: dict
  sample:
    begun: false
    mons: [{name: a, version: 512, epoch: 70}]
    osds: [{id: 0, uuid: "…", runs: true, locked: false, epoch: 70}]
    users: [client.admin, mon., osd.0]
held:
  description: The users and their keys, for M(ceph_orchestrator.ceph.ceph_recovery). Use C(no_log).
  returned: with O(read=keys)
  type: str
  sample: "…"
"""


import json
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import managed_file
from ..module_utils.recovery import host_state


def _read(module: AnsibleModule) -> dict[str, Any]:
    fsid, wanted = module.params["fsid"], module.params["read"]
    if wanted == "keys":
        return {"changed": False, "held": json.dumps(list(host_state.keyring_users()))}
    with host_state.scratch_folder() as scratch:
        report = {"begun": bool(host_state.unfinished_recovery(fsid))}
        if wanted == "stores":
            report |= host_state.describe(fsid, module.params["passphrases"], scratch)
    return {"changed": False, "recovery": report}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "fsid": {"type": "str", "required": True},
            "read": {"type": "str", "choices": ["stores", "keys", "begun"], "default": "stores"},
            "passphrases": {"type": "dict", "default": {}, "no_log": True},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _read)


if __name__ == "__main__":
    main()
