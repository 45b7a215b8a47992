"""Asks Ceph whether a daemon may restart, and whether its new process is running."""

from __future__ import annotations

import errno
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..shared import daemon_types, polling
from . import cluster, stored_requests
from .osds import stoppable

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

_PAUSE_SECONDS = 1.0
_SERVICES = {"rgw": "rgw", "rbd-mirror": "rbd-mirror", "fs-mirror": "cephfs-mirror"}
"""Maps our name of a daemon type to the name that Ceph's service map uses.

Of our daemon types, only these appear in the service map.
"""


def wait_until_stoppable(parameters: Mapping[str, Any], daemons: Sequence[str]) -> None:
    """Wait until one daemon, or a batch of OSDs, may restart. `wait` is the timeout."""
    failure = f"{', '.join(daemons)} may not restart"
    _wait(parameters, failure, lambda client: restart_blocker(client, daemons))


def wait_for_new_process(parameters: Mapping[str, Any], daemon: str, before: Iterable[str]) -> None:
    """Wait until Ceph lists a new process of the daemon. `before` has its earlier `process_ids`."""

    def blocker(client: CephClient) -> str:
        new = process_ids(client, daemon) - set(before)
        return "" if new else "Ceph lists no new process of it; read its log"

    _wait(parameters, f"{daemon} is not back after its restart", blocker)


def _wait(
    parameters: Mapping[str, Any], failure: str, blocker: Callable[[CephClient], str]
) -> None:
    """Repeat a check of the cluster until it succeeds. Raise CephError on timeout.

    The check is `blocker(client)`. It returns the reason to keep waiting, or "" on success.
    Each attempt uses a new connection, because a mon election may be in progress.
    """

    def check_once() -> str:
        try:
            with cluster.connect(parameters) as client:
                return blocker(client)
        except CephError as error:
            return error.message

    if reason := polling.wait_while(check_once, parameters["wait"], _PAUSE_SECONDS):
        raise CephError(errno.EBUSY, f"{failure}: {reason}")


def batch_of(daemon: str, other_osds: Sequence[str]) -> list[str]:
    """Return the daemons that restart together. Raise CephError unless a batch has only OSDs."""
    daemons = [name for name in (daemon, *other_osds) if name]
    if other_osds and not all(name.startswith("osd.") for name in daemons):
        raise CephError(errno.EINVAL, f"only OSDs restart together, not {', '.join(daemons)}")
    return daemons


def restart_blocker(client: CephClient, daemons: Sequence[str]) -> str:
    """Return why one daemon, or a batch of OSDs, must not restart now, or "" if it may."""
    kind, __, name = daemons[0].partition(".")
    if kind == "osd":
        osds = [int(daemon.partition(".")[2]) for daemon in daemons]
        return stoppable.check_restart(client, osds).reason
    if kind != "mon":
        return ""
    status = client.command("quorum_status")
    members = {mon["name"] for mon in status["monmap"]["mons"]}
    quorum = set(status["quorum_names"])
    maintenances = stored_requests.maintenances(stored_requests.read_all(client))
    in_maintenance = {mon for request in maintenances for mon in request.get("mons", ())}
    remaining = quorum - in_maintenance - {name}
    has_majority = 2 * len(remaining) > len(members)
    if name not in quorum or has_majority:
        return ""
    if members - quorum:
        return f"mon.{min(members - quorum)} is out of quorum"
    if in_maintenance & quorum:
        return f"the host of mon.{min(in_maintenance & quorum)} is in maintenance"
    return ""  # with one or two mons, no restart can leave a majority


def all_process_ids(client: CephClient, daemons: Sequence[str]) -> list[str]:
    """Return the `process_ids` of all these daemons.

    One list serves a batch of OSDs, because each comes up again in a later epoch than all of these.
    """
    return sorted({process for daemon in daemons for process in process_ids(client, daemon)})


def process_ids(client: CephClient, daemon: str) -> set[str]:
    """Return an id for each running process of the daemon, as Ceph reports it.

    The id is a gid or an epoch. It changes when the daemon restarts.
    """
    kind, name = daemon_types.parse_entity(daemon)
    if kind.name in _SERVICES:
        return {str(gid) for gid in _in_service_map(client, _SERVICES[kind.name], name)}
    finder = {"mon": _mon_instances, "mgr": _mgr_instances, "osd": _osd_instances}[kind.name]
    return {str(instance) for instance in finder(client, name)}


def _mon_instances(client: CephClient, name: str) -> list[object]:
    status = client.command("quorum_status")
    return [status["election_epoch"]] if name in status["quorum_names"] else []


def _mgr_instances(client: CephClient, name: str) -> list[object]:
    dump = client.command("mgr dump")
    active = [dump["active_gid"]] if dump["active_name"] == name else []
    standbys = [mgr["gid"] for mgr in dump["standbys"] if mgr["name"] == name]
    return [*active, *standbys] if dump["available"] else []


def _osd_instances(client: CephClient, name: str) -> list[object]:
    osds = client.command("osd dump")["osds"]
    return [osd["up_from"] for osd in osds if str(osd["osd"]) == name and osd["up"]]


def _in_service_map(client: CephClient, service: str, name: str) -> list[object]:
    services = client.command("service dump", target="mgr")["services"]
    listed = services.get(service, {}).get("daemons", {}).values()
    return [
        daemon["gid"]
        for daemon in listed
        if isinstance(daemon, dict) and daemon["metadata"]["id"] == name
    ]
