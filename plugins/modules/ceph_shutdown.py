"""Sets the flags for a shutdown of the whole cluster, and unsets them after its start.

A request in the config-key store lists what we have set, so that an admin's own flags stay.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_shutdown
short_description: Keep the data of a Ceph cluster in its place during a shutdown
version_added: 0.4.0
description:
  - It stops and starts no daemon.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  state:
    description:
      - V(begun) sets C(noout), C(norebalance), C(nobackfill) and C(norecover), and lets no standby
        MDS take over. It first stores which of that was not so before.
      - V(answering) waits for a quorum.
      - V(ended) waits for the OSDs that were up, and then undoes what V(begun) did.
    type: str
    choices: [begun, answering, ended]
    required: true
  note:
    description: For V(begun), who shuts the cluster down and when.
    type: str
    default: by somebody
  osds:
    description: For V(ended), the OSDs that can come up. The others are on hosts that are off.
    type: list
    elements: int
    default: []
  wait:
    description: How many seconds to wait. An OSD that is not up by then is left behind.
    type: float
    default: 300
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Prepare the shutdown
  ceph_orchestrator.ceph.ceph_shutdown:
    state: begun
"""

RETURN = r"""
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [ceph osd set noout]
"""


import errno
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster, commands, stored_requests
from ..module_utils.shared import polling
from ..module_utils.shared.stored import SHUTDOWN_KEY

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

FLAGS = ("noout", "norebalance", "nobackfill", "norecover")
"""`pause` and `nodown` are not among them: with those, one missing host would stall the start."""

_NOT_JOINABLE = 1  # CEPH_MDSMAP_NOT_JOINABLE


def begin(client: CephClient, note: str, *, check: bool) -> list[str]:
    request = stored_requests.get(client, SHUTDOWN_KEY)
    if request is None:
        osd_map = client.command("osd dump")
        maps = _mds_maps(client)
        request = {
            "note": note,
            "flags": [flag for flag in FLAGS if flag not in osd_map["flags_set"]],
            "filesystems": [name for name in maps if not maps[name]["flags"] & _NOT_JOINABLE],
            "osds": sorted(_up_osds(client)),
        }
        if not check:
            stored_requests.put(client, SHUTDOWN_KEY, request)
    return _set_flags(client, request, is_shut_down=True, check=check)


def end(client: CephClient, osds: Collection[int], seconds: float, *, check: bool) -> list[str]:
    if (request := stored_requests.get(client, SHUTDOWN_KEY)) is None:
        return []
    awaited = {*osds} & {*request["osds"]}
    polling.wait_until(lambda: check or awaited <= _up_osds(client), seconds, pause=1.0)
    done = _set_flags(client, request, is_shut_down=False, check=check)
    if not check:
        stored_requests.remove(client, SHUTDOWN_KEY)
    return done


def _set_flags(
    client: CephClient, request: Mapping[str, Any], *, is_shut_down: bool, check: bool
) -> list[str]:
    """Set or unset the OSD flags, and `joinable` of the filesystems, that the request lists."""
    verb = "osd set" if is_shut_down else "osd unset"
    joinable = "false" if is_shut_down else "true"
    pending = [(verb, {"key": flag}) for flag in request["flags"]]
    pending += [
        ("fs set", {"fs_name": name, "var": "joinable", "val": joinable})
        for name in _mds_maps(client)
        if name in request["filesystems"]
    ]
    if not check:
        for command, arguments in pending:
            client.command(command, **arguments)
    return [f"ceph {command} {' '.join(arguments.values())}" for command, arguments in pending]


def _mds_maps(client: CephClient) -> dict[str, Any]:
    maps = (filesystem["mdsmap"] for filesystem in client.command("fs dump")["filesystems"])
    return {mds_map["fs_name"]: mds_map for mds_map in maps}


def _up_osds(client: CephClient) -> set[int]:
    return {osd["osd"] for osd in client.command("osd dump")["osds"] if osd["up"]}


def _why_no_answer(params: Mapping[str, Any]) -> str:
    try:
        with cluster.connect(params):
            return ""
    except CephError as error:
        return error.message


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    if params["state"] == "answering":
        if why := polling.wait_while(lambda: _why_no_answer(params), params["wait"], pause=1.0):
            raise CephError(errno.ETIMEDOUT, f"the mons have no quorum: {why}")
        return commands.result([])
    with cluster.connect(params) as client:
        if params["state"] == "begun":
            return commands.result(begin(client, params["note"], check=module.check_mode))
        return commands.result(end(client, params["osds"], params["wait"], check=module.check_mode))


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "state": {"type": "str", "choices": ["begun", "answering", "ended"], "required": True},
            "note": {"type": "str", "default": "by somebody"},
            "osds": {"type": "list", "elements": "int", "default": []},
            "wait": {"type": "float", "default": 300.0},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
