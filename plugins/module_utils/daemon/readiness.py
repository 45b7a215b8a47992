"""Checks whether the mons, mgrs and OSDs of a cluster work."""

from __future__ import annotations

import contextlib
import time
from typing import TYPE_CHECKING, Any, NamedTuple

from ..ceph import admin_socket
from ..ceph.ceph_client import CephError
from ..mon import mon_store, monmap

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

_FIRST_PAUSE = 0.1
_MAX_PAUSE = 1.0
_SOCKET_SECONDS = 1.0
_ELECTION_SECONDS = 0.6
_BLOCKING_OSD_FLAGS = ("noup", "noin", "pauserd")


class ProbeResult(NamedTuple):
    """The result of one readiness check.

    The field `missing` names the daemons that are not ready. `return_values` go into the Ansible
    module's result.
    """

    missing: list[str]
    return_values: dict[str, Any]


def wait_until_ready(check: Callable[[], ProbeResult], timeout: float) -> tuple[ProbeResult, float]:
    """Repeat a readiness check until all daemons are ready or the timeout expires.

    The pauses between checks grow. Return the last result and the elapsed time.
    """
    start = time.monotonic()
    pause = _FIRST_PAUSE
    while True:
        result = check()
        waited = time.monotonic() - start
        if not result.missing or waited >= timeout:
            return result, waited
        time.sleep(min(pause, max(0.0, timeout - waited)))
        pause = min(pause * 1.5, _MAX_PAUSE)


def check_local_quorum(names: Sequence[str], fsid: str) -> ProbeResult:
    """Check whether the given mons are in the quorum, by asking the mons on this host.

    A mon answers this question even if there is no quorum. An empty `fsid` accepts any cluster.
    """
    views = [view for view in map(_read_mon_view, mon_store.local_ids()) if view]
    cluster_views = [view for view in views if fsid in ("", view.fsid)]
    if not cluster_views:
        return ProbeResult(["an answer of a mon on this host"], {})
    ready = {name for view in cluster_views for name in view.quorum_names}
    return ProbeResult([f"mon.{name}" for name in names if name not in ready], {})


def _read_mon_view(mon_id: str) -> monmap.MonView | None:
    with contextlib.suppress(CephError):
        return monmap.read_from_socket(mon_id)
    return None


class ElectionRestarter:
    """Restarts a stuck mon election in a new cluster.

    An election can get stuck because newly started mons miss vote messages. This may happen twice:
    a new cluster holds a second election to agree on the features of its release.
    """

    def __init__(self) -> None:
        self._electing_since: dict[str, float] = {}

    def restart_if_stuck(self) -> None:
        """Check the local mons once, and restart each election that has lasted too long."""
        for mon_id in mon_store.local_ids():
            view = _read_mon_view(mon_id)
            if view and view.state == "electing":
                self._restart_stuck_election(mon_id)
            else:
                self._electing_since.pop(mon_id, None)

    def _restart_stuck_election(self, mon_id: str) -> None:
        now = time.monotonic()
        if now - self._electing_since.setdefault(mon_id, now) < _ELECTION_SECONDS:
            return
        self._electing_since[mon_id] = now
        _call_election(mon_id)


def restart_stuck_election_once(mon_id: str) -> None:
    """Start a new election if a restarted mon is stuck in its first election.

    Another mon can miss the first vote of the restarted mon. Ceph then has no quorum for 5
    seconds. A new election shortens this time.

    We try this only once. An election may also be slow because it waits for a dead mon, and
    each new election would start that wait again.
    """
    wait_until_ready(lambda: check_local_quorum([mon_id], fsid=""), _ELECTION_SECONDS)
    view = _read_mon_view(mon_id)
    if view and view.state == "electing":
        _call_election(mon_id)


def _call_election(mon_id: str) -> None:
    with contextlib.suppress(CephError):
        path = str(monmap.admin_socket_path(mon_id))
        admin_socket.send_command(path, {"prefix": "quorum enter"}, _SOCKET_SECONDS)


def check_mons(dump: Mapping[str, Any], names: Sequence[str]) -> ProbeResult:
    quorum = set(dump["quorum"])
    mons = []
    for mon in dump["mons"]:
        addrs = [
            f"{address['type']}:{address['addr']}" for address in mon["public_addrs"]["addrvec"]
        ]
        mons.append({"name": mon["name"], "addrs": addrs, "in_quorum": mon["rank"] in quorum})
    ready = {mon["name"] for mon in mons if mon["in_quorum"]}
    return ProbeResult([f"mon.{name}" for name in names if name not in ready], {"mons": mons})


def check_mgrs(mgr_dump: Mapping[str, Any], names: Sequence[str]) -> ProbeResult:
    known = mgr_names(mgr_dump)
    missing = [f"mgr.{name}" for name in names if name not in known]
    if not mgr_dump["available"]:
        missing = missing or ["an active mgr"]
    return ProbeResult(missing, {})


def mgr_names(mgr_dump: Mapping[str, Any]) -> set[str]:
    return {mgr_dump["active_name"], *map(_standby_name, mgr_dump["standbys"])}


def _standby_name(standby: Any) -> str:  # noqa: ANN401 - an object, or in some builds its name alone
    return str(standby["name"] if isinstance(standby, dict) else standby)


def check_osds(dump: Mapping[str, Any], wanted: Sequence[Mapping[str, Any]]) -> ProbeResult:
    """Check whether the OSDs in `wanted` are ready.

    An OSD must be up, and have booted after the epoch `booted_after` of its entry. If `joined` is
    set there, it must also be `in`.

    OSDs that are not in the OSD map are reported in `unknown_osds`. They do not fail the check.
    """
    known = {int(osd["osd"]): osd for osd in dump["osds"]}
    in_map = [osd for osd in wanted if _is_known(known.get(osd["id"]), osd)]
    missing = [f"osd.{osd['id']}" for osd in in_map if not _is_ready(known[osd["id"]], osd)]
    flags = [flag for flag in _BLOCKING_OSD_FLAGS if flag in str(dump.get("flags", "")).split(",")]
    if missing and flags:
        missing.append(f"flags that are set: {', '.join(flags)}")
    details = {
        "osds": [_describe_osd(known[osd["id"]]) for osd in in_map],
        "unknown_osds": [
            {"id": osd["id"], "uuid": osd["uuid"]} for osd in wanted if osd not in in_map
        ],
    }
    return ProbeResult(missing, details)


def _is_known(osd: Mapping[str, Any] | None, wanted: Mapping[str, Any]) -> bool:
    return osd is not None and wanted["uuid"] in ("", osd["uuid"])


def _is_ready(osd: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    has_booted = bool(osd["up"]) and int(osd.get("up_from", 0)) > wanted["booted_after"]
    return has_booted and (bool(osd["in"]) or not wanted["joined"])


def _describe_osd(osd: Mapping[str, Any]) -> dict[str, Any]:
    return {
        "id": int(osd["osd"]),
        "uuid": osd["uuid"],
        "up": bool(osd["up"]),
        "in": bool(osd["in"]),
    }


def device_classes(client: CephClient) -> dict[int, str]:
    """Map each OSD's id to its device class in the CRUSH map."""
    nodes = client.command("osd tree")["nodes"]
    return {
        int(node["id"]): str(node.get("device_class") or "")
        for node in nodes
        if node.get("type") == "osd"
    }
