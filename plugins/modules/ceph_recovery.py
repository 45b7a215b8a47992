"""Does one step of `orchestrator recover` on a host, after the mons have lost their quorum.

The option `step` names a method of `host_steps.Steps`, such as `rebuild` for a new mon store.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_recovery
short_description: Run one step of recovering the mons' quorum
version_added: 0.2.0
description:
  - C(orchestrator recover) decides which steps are safe. This module does not check that.
  - It deletes no store. It stops nothing on a host whose mon is in a quorum.
extends_documentation_fragment:
  - ceph_orchestrator.ceph.cluster
  - ceph_orchestrator.ceph.changing.keys
options:
  step:
    description:
      - V(aside) - Stop O(mons), and rename their folders.
      - V(stop) - Stop the other daemons except O(kept_osds), and write O(addrs) into ceph.conf.
      - V(export) - Write the maps of O(osd) to C(/var/lib/ceph-orchestrator/osd-maps).
      - V(reduce) - Copy the store of O(mon), make it the only mon of its monmap, and start it.
      - V(rebuild) - Make a store for O(mon) from that file of maps, and start it.
      - V(networks) - Correct the networks among the options in the mons' store.
      - V(start) - Start the enabled daemons.
      - V(serve) - Wait for active placement groups.
      - V(end) - Mark the recovery as finished, and return its notes.
    type: str
    required: true
    choices: [aside, stop, export, reduce, rebuild, networks, start, serve, end]
  mon:
    description: The id of the mon that makes the first quorum.
    type: str
    default: ""
  addrs:
    description: Its addresses, as in C(mon_host).
    type: str
    default: ""
  mons:
    description: The ids of other mons.
    type: list
    elements: str
    default: []
  kept_osds:
    description: OSDs that must not stop.
    type: list
    elements: int
    default: []
  networks:
    description:
      - If the mons have moved to other addresses, the new C(public_network) and C(cluster_network).
        They replace existing values.
      - Without a new C(public_network), an existing value that does not contain the mon's address
        is removed.
    type: dict
  osd:
    description: The uuid of the OSD with the newest map.
    type: str
    default: ""
  epoch:
    description: The epoch of that map.
    type: int
    default: 0
  passphrases:
    description: The passphrases of encrypted OSDs, by uuid.
    type: dict
    default: {}
  backup:
    description: A decrypted backup, in base64.
    type: str
    default: ""
  known_osds:
    description: OSDs that were read or are known to be lost. V(rebuild) fails if the OSD map shows
      any other OSD as up.
    type: list
    elements: str
  from_store:
    description: Use the outdated store of O(mon) as the backup.
    type: bool
    default: false
  keys:
    description: The keys found on each host, from the result C(held) of
      M(ceph_orchestrator.ceph.ceph_recovery_info).
    type: list
    elements: str
    default: []
  caps:
    description: The caps of users, by name.
    type: dict
    default: {}
  several_ranks:
    description: Filesystems that had more than one active MDS. They are left alone.
    type: list
    elements: str
    default: []
  wait:
    description: Seconds to wait for the quorum, or for placement groups.
    type: float
    default: 300
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a quorum of mon.a alone
  ceph_orchestrator.ceph.ceph_recovery:
    fsid: "{{ ceph_fsid }}"
    step: reduce
    mon: a
    addrs: "[v2:192.0.2.1:3300,v1:192.0.2.1:6789]"
"""

RETURN = r"""
recovery:
  description:
    - Its C(notes) name the copies of stores, and what a backup lacked.
    - C(unserved) is true if V(serve) timed out.
  returned: success
  type: dict
  sample: {notes: ["pool images is newer than the backup, and is kept"]}
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster
from ..module_utils.common import managed_file
from ..module_utils.recovery import host_state, host_steps

_STEPS = ["aside", "stop", "export", "reduce", "rebuild", "networks", "start", "serve", "end"]


def _do_step(module: AnsibleModule) -> dict[str, Any]:
    with host_state.scratch_folder() as scratch:
        steps = host_steps.Steps(module.params, scratch)
        try:
            if not module.check_mode:
                getattr(steps, module.params["step"])()
        except CephError as error:
            raise managed_file.HostError(error.message) from error
    return {"changed": True, "recovery": {"notes": steps.notes, "unserved": steps.unserved}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "step": {"type": "str", "required": True, "choices": _STEPS},
            "mon": {"type": "str", "default": ""},
            "addrs": {"type": "str", "default": ""},
            "mons": {"type": "list", "elements": "str", "default": []},
            "kept_osds": {"type": "list", "elements": "int", "default": []},
            "networks": {"type": "dict"},
            "osd": {"type": "str", "default": ""},
            "epoch": {"type": "int", "default": 0},
            "passphrases": {"type": "dict", "default": {}, "no_log": True},
            "backup": {"type": "str", "default": "", "no_log": True},
            "known_osds": {"type": "list", "elements": "str"},
            "from_store": {"type": "bool", "default": False},
            "keys": {"type": "list", "elements": "str", "default": [], "no_log": True},
            "caps": {"type": "dict", "default": {}},
            "several_ranks": {"type": "list", "elements": "str", "default": []},
            "wait": {"type": "float", "default": 300},
        },
        supports_check_mode=True,
    )
    managed_file.run_and_exit(module, _do_step)


if __name__ == "__main__":
    main()
