"""Takes over a cluster from cephadm: pauses cephadm, and then disables its mgr module.

Pausing alone is not enough, because the module would still write ceph.conf. `parameters` are those
of the Ansible module. The functions `pause` and `disable` return a description of what they did.
"""

from __future__ import annotations

import errno
import json
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..cluster import cluster, stored_requests
from ..common import managed_file
from ..daemon import readiness
from ..host.file_paths import CEPHADM_STATE
from ..shared.stored import CEPHADM_KEY
from . import state

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from ..ceph.ceph_client import CephClient


def pause(client: CephClient, parameters: Mapping[str, Any]) -> list[str]:
    """Pause cephadm, after saving its state to a file and noting the takeover in the mons.

    Raise CephError if cephadm is busy with something that must end first.
    """
    if not state.is_module_enabled(client.command("mgr dump")):
        return []
    cephadm_entries = state.read_with_live_removal_queue(client)
    options = client.command("config dump")
    if blocker := next(state.takeover_blockers(cephadm_entries, options), ""):
        raise CephError(errno.EBUSY, f"cephadm keeps the cluster: {blocker}")
    # If our entry exists in the mons' config-key store, an earlier run has saved the original
    # state, which must not be overwritten.
    if CEPHADM_KEY not in stored_requests.read_all(client):
        text = json.dumps({"config-key": cephadm_entries, "config": options}, indent=1)
        managed_file.write(managed_file.ManagedFile(str(CEPHADM_STATE), text, 0o600))
        takeover = {
            "paused": cephadm_entries.get("pause") == "true",
            "daemons": drop_osds(parameters["daemons"]),
        }
        stored_requests.put(client, CEPHADM_KEY, takeover)
    # `ceph orch pause` works only if cephadm is the orchestrator backend. `wait_while_blocked`
    # retries it.
    if any(
        (option["name"], option["value"]) == (state.BACKEND, state.MODULE) for option in options
    ):
        wait_while_blocked(parameters, _send_pause)
    return [f"write {CEPHADM_STATE}", "ceph orch pause"]


def _send_pause(client: CephClient) -> str:
    run_orch_command(client, "pause")
    return ""  # nothing more to wait for


def drop_osds(daemons: Mapping[str, Mapping[str, str]]) -> dict[str, dict[str, str]]:
    """Drop the OSDs from `daemons`, which has cephadm's service name by host and daemon name."""
    remaining = {}
    for host, services in daemons.items():
        remaining[host] = {
            name: service for name, service in services.items() if not name.startswith("osd.")
        }
    return remaining


def disable(client: CephClient, parameters: Mapping[str, Any]) -> list[str]:
    """Unset the orchestrator backend, disable the mgr module cephadm, and wait for the mgrs."""
    before = client.command("mgr dump")
    if not state.is_module_enabled(before):
        return []
    client.command("config rm", who="mgr", name=state.BACKEND)
    client.command("mgr module disable", module=state.MODULE)
    wait_for_new_mgrs(parameters, before)
    return ["ceph mgr module disable cephadm"]


def wait_for_new_mgrs(parameters: Mapping[str, Any], before: Mapping[str, Any]) -> None:
    """Wait until all mgrs are back. They respawn after a module is enabled or disabled."""

    def blocker(client: CephClient) -> str:
        now = client.command("mgr dump")
        is_active_back = now["available"] and now["active_gid"] != before["active_gid"]
        if is_active_back and len(now["standbys"]) >= len(before["standbys"]):
            return ""
        return "a mgr is not back"

    wait_while_blocked(parameters, blocker)


def run_orch_command(client: CephClient, subcommand: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
    return client.command(f"orch {subcommand}", target="mgr", **arguments)


def wait_while_blocked(parameters: Mapping[str, Any], blocker: Callable[[CephClient], str]) -> None:
    """Call `blocker` with a new connection each time, until it returns "" instead of a reason.

    Raise CephError with the last reason after the time limit, which is the parameter `wait`.
    """

    def probe() -> readiness.ProbeResult:
        try:
            with cluster.connect(parameters) as client:
                reason = blocker(client)
        except CephError as error:
            reason = error.message
        return readiness.ProbeResult([reason] if reason else [], {})

    last_probe = readiness.wait_until_ready(probe, parameters["wait"])[0]
    if last_probe.missing:
        raise CephError(errno.ETIMEDOUT, f"after {parameters['wait']:g} s: {last_probe.missing[0]}")
