"""Waits until daemons are ready. After a timeout, it reports which daemons are not ready."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_ready_info
short_description: Wait until mons, mgrs and OSDs of a Ceph cluster are ready
version_added: 0.1.0
description:
  - Waits until all listed daemons are ready. When the time is up, it fails and names those that are
    not.
  - Mons are ready when they are in quorum, and OSDs when they are up. Mgrs are ready when one is
    active and the others are standbys.
  - Without any daemon it only checks that there is a quorum.
extends_documentation_fragment: [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.reading]
options:
  mons:
    description: Mons that must be in quorum.
    type: list
    elements: str
    default: []
  mgrs:
    description: Mgrs that must be in the mgr map. One mgr must be active.
    type: list
    elements: str
    default: []
  osds:
    description: OSDs that must be up.
    type: list
    elements: dict
    default: []
    suboptions:
      id:
        description: The OSD's number.
        type: int
        required: true
      uuid:
        description: The OSD's uuid. Another OSD with the same number does not count.
        type: str
        default: ""
      path:
        description: The OSD's device. It is only copied to RV(ready).
        version_added: 0.3.0
        type: str
        default: ""
      joined:
        description: Whether the OSD must also be C(in). An OSD that is being drained is C(out).
        type: bool
        default: false
      booted_after:
        description:
          - The epoch after which the OSD must have come up. An OSD that has just been stopped may
            still be up in the map. The module then also gives its placement groups time to peer.
        type: int
        default: -1
  first_quorum:
    description:
      - Whether to restart a first election that hangs.
      - Mons that start at the same moment may miss each other's votes, and then wait five seconds.
        Use this only for a new cluster.
    type: bool
    default: false
  fail:
    description: Whether to fail when the time is up.
    type: bool
    default: true
  wait:
    description: Seconds to wait.
    type: float
    default: 120.0
attributes:
  check_mode:
    description: The module only reads. In check mode it does not wait.
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Wait for the quorum
  ceph_orchestrator.ceph.ceph_ready_info:
    mons: [a, b, c]
    wait: 60
"""

RETURN = r"""
fsid:
  description: The cluster's fsid. It is empty in check mode if the cluster does not exist yet.
  returned: success
  type: str
  sample: 0a1b2c3d-1111-4222-8333-444455556666
mons:
  description: The members of the monmap.
  returned: success
  type: list
  elements: dict
  sample:
    - {name: a, addrs: ["v2:192.0.2.1:3300", "v1:192.0.2.1:6789"], in_quorum: true}
osds:
  description: The state of the listed OSDs in the cluster.
  returned: success
  type: list
  elements: dict
  sample:
    - {id: 0, uuid: 0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11, up: true, in: true, device_class: hdd}
unknown_osds:
  description:
    - Listed OSDs that the cluster does not have, such as purged ones whose disk was not cleared.
  returned: success
  type: list
  elements: dict
  sample: [{id: 7, uuid: 0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11}]
ready:
  description: The mgrs and OSDs that were seen up at the end of the wait. An OSD has its path.
  returned: when the mons answer
  type: dict
  sample: {mgr.a: "", osd.0: /dev/sdb}
missing:
  description: Daemons that are not ready.
  returned: success
  type: list
  elements: str
  sample: []
waited:
  description: Seconds that the module waited.
  returned: always
  type: float
  sample: 4.2
"""


import contextlib
import errno
import time
from functools import partial
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephClient, CephError, read_until
from ..module_utils.cluster import cluster, upgrade_checks
from ..module_utils.daemon import readiness
from ..module_utils.daemon.readiness import ProbeResult
from ..module_utils.mon import mon_store

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping


_NO_QUORUM_ERRORS = (errno.ETIMEDOUT, errno.ENOENT, errno.ECONNREFUSED)
_PAUSE = 0.5
_PEERING_SECONDS = 60.0


def observe(client: CephClient, parameters: Mapping[str, Any]) -> ProbeResult:
    """Check whether the task's mons, mgrs and OSDs are ready. Skip unneeded queries."""
    probes = [readiness.check_mons(client.command("mon dump"), parameters["mons"])]
    if parameters["mgrs"]:
        probes.append(readiness.check_mgrs(client.command("mgr dump"), parameters["mgrs"]))
    details: dict[str, Any] = {"osds": [], "unknown_osds": []}
    if parameters["osds"]:
        probes.append(readiness.check_osds(client.command("osd dump"), parameters["osds"]))
    for probe in probes:
        details.update(probe.return_values)
    return ProbeResult([name for probe in probes for name in probe.missing], details)


def _local_quorum_check(parameters: Mapping[str, Any]) -> Callable[[], ProbeResult]:
    """Return a function that asks this host's mon whether the task's mons are in quorum.

    For a new cluster, it also restarts an election that is stuck.
    """
    election_restarter = readiness.ElectionRestarter()

    def probe() -> ProbeResult:
        if parameters["first_quorum"]:
            election_restarter.restart_if_stuck()  # restarts an election that has lasted too long
        return readiness.check_local_quorum(parameters["mons"], parameters["fsid"])

    return probe


@contextlib.contextmanager
def _connect_with_retries(parameters: Mapping[str, Any], seconds: float) -> Iterator[CephClient]:
    """Yield a connected Ceph client. If the task waits for daemons, retry until the timeout.

    Mons on other hosts don't answer before there is a quorum. And a mon may answer late while
    other daemons start on its host.
    """
    deadline = time.monotonic() + seconds
    while True:
        with contextlib.ExitStack() as stack:
            try:
                client = stack.enter_context(cluster.connect(parameters))
            except CephError as error:
                awaits_quorum = parameters["mons"] and error.errno in _NO_QUORUM_ERRORS
                may_retry = awaits_quorum or error.errno == errno.ETIMEDOUT
                if not may_retry or time.monotonic() >= deadline:
                    raise
                time.sleep(_PAUSE)
                continue
            yield client
            return


def _wait(parameters: Mapping[str, Any], seconds: float) -> tuple[ProbeResult, float]:
    """Wait up to `seconds` for the daemons. Return the last check's result and the time waited.

    First wait for the quorum through a local mon, then ask the cluster about all daemons. For
    restarted OSDs, also wait until their placement groups have peered. An OSD counts as restarted
    if the task gives `booted_after`, the OSD map epoch after which it must have come up.

    In the result, `missing` names what is not ready.
    """
    waited = 0.0
    if parameters["mons"] and mon_store.local_ids():
        probe, waited = readiness.wait_until_ready(_local_quorum_check(parameters), seconds)
        if probe.missing:
            return probe, waited
    start = time.monotonic()
    with _connect_with_retries(parameters, seconds) as client:
        waited += time.monotonic() - start
        seconds_left = max(0.0, seconds - waited)
        read_with_retries = partial(read_until, time.monotonic() + seconds_left, client)
        probe, waited_for_daemons = readiness.wait_until_ready(
            lambda: read_with_retries(lambda: observe(client, parameters)), seconds_left
        )
        probe.return_values["fsid"] = read_with_retries(lambda: cluster.fsid_of(client))
        classes = (
            read_with_retries(lambda: readiness.device_classes(client))
            if probe.return_values["osds"]
            else {}
        )
        restarted = [osd["id"] for osd in parameters["osds"] if osd["booted_after"] >= 0]
        if restarted and not probe.missing and seconds_left > waited_for_daemons:
            waited_for_daemons += _wait_for_peering(
                client, restarted, min(seconds_left - waited_for_daemons, _PEERING_SECONDS)
            )
        is_ready = seconds != 0 and not probe.missing
        probe.return_values["ready"] = _ready_daemons(client, parameters, probe) if is_ready else {}
    for osd in probe.return_values["osds"]:
        osd["device_class"] = classes.get(osd["id"], "")
    return probe, waited + waited_for_daemons


def _ready_daemons(
    client: CephClient, parameters: Mapping[str, Any], probe: ProbeResult
) -> dict[str, str]:
    """Map the names of the ready mgrs to "", and the names of the ready OSDs to their devices."""
    known = {osd["id"] for osd in probe.return_values["osds"]}
    osds = {f"osd.{osd['id']}": osd["path"] for osd in parameters["osds"] if osd["id"] in known}
    mgrs = parameters["mgrs"]
    # The task sets `joined` for new OSDs, which must also be `in`. A new cluster has no separate
    # task that waits for its mgrs, so the task for its OSDs reports all mgrs as well.
    if any(osd["joined"] for osd in parameters["osds"]):
        with contextlib.suppress(CephError):
            dump = client.command("mgr dump")
            mgrs = readiness.mgr_names(dump) if dump["available"] else ()
    return {**{f"mgr.{name}": "" for name in mgrs}, **osds}


def _wait_for_peering(client: CephClient, osds: list[int], seconds: float) -> float:
    """Wait for the PGs to peer, because an OSD is up before it serves.

    A timeout is no failure: the next restart has its own check.
    """
    began = time.monotonic()
    with contextlib.suppress(CephError):  # only a mgr knows placement groups
        upgrade_checks.request_pg_reports(client, [f"osd.{osd}" for osd in osds])
        readiness.wait_until_ready(
            lambda: ProbeResult(upgrade_checks.peering_pgs(client, osds), {}), seconds
        )
    return time.monotonic() - began


_EMPTY_RESULT: dict[str, Any] = {"fsid": "", "mons": [], "osds": [], "unknown_osds": []}


def _is_missing_quorum(parameters: Mapping[str, Any], error: CephError) -> bool:
    """Return whether a Ceph error only means that the mons have no quorum yet.

    If so, the task succeeds and reports the mons as missing. With the module option
    `fail: true`, the result is always False.
    """
    return bool(parameters["mons"]) and not parameters["fail"] and error.errno in _NO_QUORUM_ERRORS


def main() -> None:
    osd = {
        "id": {"type": "int", "required": True},
        "uuid": {"type": "str", "default": ""},
        "path": {"type": "str", "default": ""},
        "joined": {"type": "bool", "default": False},
        "booted_after": {"type": "int", "default": -1},
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "mons": {"type": "list", "elements": "str", "default": []},
            "mgrs": {"type": "list", "elements": "str", "default": []},
            "osds": {"type": "list", "elements": "dict", "default": [], "options": osd},
            "first_quorum": {"type": "bool", "default": False},
            "fail": {"type": "bool", "default": True},
            "wait": {"type": "float", "default": 120.0},
        },
        supports_check_mode=True,
    )
    if module.check_mode and cluster.lacks_connection_files():
        module.exit_json(changed=False, missing=[], waited=0.0, **_EMPTY_RESULT)
    names_daemons = any(module.params[kind] for kind in ("mons", "mgrs", "osds"))
    seconds = module.params["wait"] if names_daemons and not module.check_mode else 0.0
    try:
        probe, waited = _wait(module.params, seconds)
    except CephError as error:
        if _is_missing_quorum(module.params, error):
            names = [f"mon.{name}" for name in module.params["mons"]]
            module.exit_json(changed=False, waited=seconds, missing=names, **_EMPTY_RESULT)
        module.fail_json(msg=error.message, errno=error.errno)
    if probe.missing and module.params["fail"] and not module.check_mode:
        module.fail_json(
            msg=f"not ready after {waited:.0f} s: {', '.join(probe.missing)}", missing=probe.missing
        )
    module.exit_json(
        changed=False, waited=round(waited, 2), missing=probe.missing, **probe.return_values
    )


if __name__ == "__main__":
    main()
