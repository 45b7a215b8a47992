"""Waits before a daemon's restart until it may stop, and afterwards until it is back.

An "instance" is the id under which Ceph knows a daemon's running process: a gid or an epoch. It
changes at a restart. The command `orchestrator restart` stores a request in the mons' config-key
store, with a key such as `restart/osd.3`.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_restart
short_description: Wait until a daemon may restart, or is back
version_added: 0.2.0
description:
  - A mon may restart if the others are in quorum, an OSD if its placement groups stay active.
  - When a mon, mgr or OSD is back, its stored request from C(orchestrator restart) is removed. For
    other daemons the request is removed at once, because only their host can check whether they
    serve.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  daemon:
    description: Its name, such as C(osd.3).
    type: str
    required: true
  other_osds:
    description: If O(daemon) is an OSD, the names of further OSDs that restart together with it.
    type: list
    elements: str
    default: []
    version_added: 0.4.0
  state:
    description: V(begun) before the restart, V(finished) after it.
    type: str
    choices: [begun, finished]
    required: true
  instances:
    description: For V(finished), the result RV(instances) of V(begun).
    type: list
    elements: str
    default: []
  osds_need_consent:
    description: If false, an OSD may always restart.
    type: bool
    default: true
  wait:
    description: The timeout in seconds.
    type: float
    default: 300.0
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Wait until an OSD may stop
  ceph_orchestrator.ceph.ceph_restart:
    daemon: osd.3
    state: begun
"""

RETURN = r"""
instances:
  description: Identifiers of the daemon's current process, by which V(finished) detects the
    restart.
  returned: always
  type: list
  elements: str
  sample: ["42"]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [ceph config-key rm ceph-orchestrator/intents/restart/osd.3]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster, commands, restart_checks, stored_requests
from ..module_utils.shared.wording import CANCEL_RESTART

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_TYPES_IN_CEPH_MAPS = ("mon.", "mgr.", "osd.")


def _begin(params: Mapping[str, Any], daemons: Sequence[str]) -> list[str]:
    """Wait until a running mon, mgr or batch of OSDs may stop. Return the ids of the processes."""
    if not daemons[0].startswith(_TYPES_IN_CEPH_MAPS):
        return []
    with cluster.connect(params) as client:
        before = restart_checks.all_process_ids(client, daemons)
        is_requested = f"restart/{daemons[0]}" in stored_requests.read_all(client)
    if before and (params["osds_need_consent"] or not daemons[0].startswith("osd.")):
        try:
            restart_checks.wait_until_stoppable(params, daemons)
        except CephError as error:
            hint = f". {CANCEL_RESTART}" if is_requested else ""
            raise CephError(error.errno, f"{error.message}{hint}") from error
    return before


def _finish(params: Mapping[str, Any], daemon: str) -> None:
    """Wait for a new process of a mon, mgr or OSD. Then delete the stored restart request."""
    if daemon.startswith(_TYPES_IN_CEPH_MAPS):
        restart_checks.wait_for_new_process(params, daemon, params["instances"])
    with cluster.connect(params) as client:
        stored_requests.remove(client, f"restart/{daemon}")


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    daemons = restart_checks.batch_of(params["daemon"], params["other_osds"])
    if params["state"] == "begun":
        return {
            **commands.result([]),
            "instances": [] if module.check_mode else _begin(params, daemons),
        }
    if not module.check_mode:
        for daemon in daemons:
            _finish(params, daemon)
    done = [f"ceph config-key rm {stored_requests.PREFIX}restart/{daemon}" for daemon in daemons]
    return {**commands.result(done), "instances": []}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "daemon": {"type": "str", "required": True},
            "other_osds": {"type": "list", "elements": "str", "default": []},
            "state": {"type": "str", "choices": ["begun", "finished"], "required": True},
            "instances": {"type": "list", "elements": "str", "default": []},
            "osds_need_consent": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 300.0},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
