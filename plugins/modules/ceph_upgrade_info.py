"""Waits until upgraded daemons are back in the cluster, and it is safe to stop the next OSDs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_upgrade_info
short_description: Wait until Ceph lists daemons with their new version
version_added: 0.1.0
description:
  - Waits until the daemons work and Ceph lists them with O(version). When the time is up, it fails
    and names the others.
  - Then it waits up to O(settle) seconds until one of O(next_osds) may stop. It does not fail if
    none may, so check again before you stop an OSD. While it waits, it asks OSDs to report their
    state early.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
options:
  daemons:
    description: Names of mons, mgrs or OSDs, such as V(mon.a).
    type: list
    elements: str
    required: true
  version:
    description: The version that they must run, such as V(20.2.4).
    type: str
    required: true
  next_osds:
    description: The OSDs that restart next.
    type: list
    elements: int
    default: []
  wait:
    description: Seconds to wait for the daemons.
    type: float
    default: 180.0
  settle:
    description: Seconds to wait for the placement groups.
    type: float
    default: 20.0
attributes:
  check_mode:
    description: The module only reads. In check mode it does not wait.
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Wait for an upgraded OSD
  ceph_orchestrator.ceph.ceph_upgrade_info:
    daemons: [osd.26]
    version: 20.2.4
    next_osds: [27, 28]
"""

RETURN = r"""
waited:
  description: Seconds until Ceph had the daemons back.
  returned: success
  type: float
  sample: 4.2
"""


import time
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError
from ..module_utils.cluster import cluster, upgrade_checks
from ..module_utils.shared import polling

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

_PAUSE = 0.2
_SECONDS_BETWEEN_REPORTS = 0.5


def _wait(params: Mapping[str, Any], check: Callable[[CephClient], str], seconds: float) -> str:
    """Repeat `check` until it returns "" or the timeout expires. Return the last problem.

    Reconnect after an error, because mon elections and mgr failovers are normal during an
    upgrade.
    """
    deadline = time.monotonic() + seconds
    while True:
        try:
            with cluster.connect(params) as client:
                return polling.wait_while(
                    lambda: check(client), deadline - time.monotonic(), _PAUSE
                )
        except CephError as error:
            if time.monotonic() >= deadline:
                return error.message
        time.sleep(_PAUSE)


class _NextOsds:
    """Checks whether the next OSDs may stop, and asks the restarted daemons for fresh reports."""

    def __init__(self, restarted: Sequence[str], osds: Sequence[int]) -> None:
        self._restarted, self._osds = restarted, osds
        self._next_request = 0.0

    def why_waiting(self, client: CephClient) -> str:
        reason = upgrade_checks.why_next_osds_wait(client, self._restarted, self._osds)
        if reason and time.monotonic() >= self._next_request:
            upgrade_checks.request_pg_reports(client, self._restarted)
            self._next_request = time.monotonic() + _SECONDS_BETWEEN_REPORTS
        return reason


def _wait_for_daemons(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    start = time.monotonic()
    daemons, version, next_osds = params["daemons"], params["version"], params["next_osds"]
    problem = _wait(
        params,
        lambda client: upgrade_checks.why_not_rejoined(client, daemons, version),
        params["wait"],
    )
    waited = time.monotonic() - start
    if problem:
        module.fail_json(msg=f"not ready after {waited:.0f} s: {problem}")
    if next_osds:
        _wait(params, _NextOsds(daemons, next_osds).why_waiting, params["settle"])
    return {"changed": False, "waited": round(waited, 2)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "daemons": {"type": "list", "elements": "str", "required": True},
            "version": {"type": "str", "required": True},
            "next_osds": {"type": "list", "elements": "int", "default": []},
            "wait": {"type": "float", "default": 180.0},
            "settle": {"type": "float", "default": 20.0},
        },
        supports_check_mode=True,
    )
    if module.check_mode:
        module.exit_json(changed=False, waited=0.0)
    cluster.run_and_exit(module, _wait_for_daemons)


if __name__ == "__main__":
    main()
