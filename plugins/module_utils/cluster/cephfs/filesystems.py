"""Describes a cluster's filesystems for planning, and lists the commands that change them.

The functions are pure: they run no command.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared.wording import pluralize
from ..commands import Command

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Filesystem = Mapping[str, Any]

_STANDBY_REPLAY = 1 << 5
"""The bit of `allow_standby_replay` in a filesystem's flags."""
_BLOCKING_FLAGS = {1 << 0: "joinable true", 1 << 6: "refuse_client_session false"}
"""The flags that block MDS daemons or clients, each with the setting that clears it."""
_CONFIRMATION = {"yes_i_really_mean_it": True}


def filesystems(dump: Mapping[str, Any], osd_dump: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Describe all CephFS filesystems of the cluster.

    `dump` is the output of `ceph fs dump`.

    The field `ranks` is the number of MDS ranks. It also counts ranks that have no running MDS.
    If flags block MDS daemons or clients, `reopened_by` has the `ceph fs set` settings that clear
    them.
    """
    pools = {int(pool["pool"]): str(pool["pool_name"]) for pool in osd_dump["pools"]}
    states = mds_states(dump)
    return [
        {
            "id": int(filesystem["id"]),
            **_filesystem(filesystem["mdsmap"], pools),
            "mds_states": states,
        }
        for filesystem in dump["filesystems"]
    ]


def mds_states(dump: Mapping[str, Any]) -> dict[str, str]:
    """Map each MDS's name to its state. All are listed, since any may serve any filesystem."""
    daemons = list(dump.get("standbys", ()))
    for filesystem in dump["filesystems"]:
        daemons.extend((filesystem["mdsmap"].get("info") or {}).values())
    return {mds["name"]: "laggy" if "laggy_since" in mds else mds["state"] for mds in daemons}


def _filesystem(mdsmap: Mapping[str, Any], pools: Mapping[int, str]) -> dict[str, Any]:
    daemons = (mdsmap.get("info") or {}).values()
    unblocking_settings = [
        setting for bit, setting in _BLOCKING_FLAGS.items() if int(mdsmap["flags"]) & bit
    ]
    stopping = sum(mds["state"] == "up:stopping" for mds in daemons)
    return {
        "name": str(mdsmap["fs_name"]),
        "metadata_pool": pools.get(mdsmap["metadata_pool"], ""),
        "data_pools": [pools.get(pool, "") for pool in mdsmap["data_pools"]],
        "max_mds": int(mdsmap["max_mds"]),
        "standby_replay": bool(int(mdsmap["flags"]) & _STANDBY_REPLAY),
        "standbys_wanted": int(mdsmap.get("standby_count_wanted") or 0),
        "ranks": len(mdsmap["in"]),
        "active": sorted(str(mds["name"]) for mds in daemons if mds["state"] == "up:active"),
        **({"stopping": stopping} if stopping else {}),
        **({"reopened_by": unblocking_settings} if unblocking_settings else {}),
    }


def commands(wanted: Filesystem, existing: Filesystem | None) -> Iterator[Command]:
    """List the commands that create the filesystem or update the existing one, in order.

    The existing filesystem may be incomplete if an earlier run was interrupted.
    """
    name, pools = wanted["name"], wanted["data_pools"]
    if existing is None and pools:
        yield Command(
            "fs flag set", {"flag_name": "enable_multiple", "val": "true", **_CONFIRMATION}
        )
        new = {"fs_name": name, "metadata": wanted["metadata_pool"], "data": pools[0]}
        yield Command("fs new", new)
    attached = existing["data_pools"] if existing else pools[:1]
    for pool in pools:
        if pool not in attached:
            yield Command("fs add_data_pool", {"fs_name": name, "pool": pool})
    for variable, value in _settings_to_change(wanted, existing or {}):
        confirmation = (
            _CONFIRMATION if variable == "max_mds" and wanted.get("confirm_max_mds") else {}
        )
        yield Command("fs set", {"fs_name": name, "var": variable, "val": value, **confirmation})


def _settings_to_change(wanted: Filesystem, existing: Filesystem) -> Iterator[tuple[str, str]]:
    """List the settings that must change, with their new values.

    If the filesystem is new, its settings are compared with Ceph's defaults.
    """
    if wanted["standby_replay"] != existing.get("standby_replay", False):
        yield "allow_standby_replay", str(wanted["standby_replay"]).lower()
    if wanted["max_mds"] != existing.get("max_mds", 1):
        yield "max_mds", str(wanted["max_mds"])
    if wanted["standbys_wanted"] != existing.get("standbys_wanted"):
        yield "standby_count_wanted", str(wanted["standbys_wanted"])


def not_ready_reason(wanted: Filesystem, existing: Filesystem | None) -> str:
    """Return why the filesystem is not ready yet.

    Return "" if it has the requested number of active MDS daemons.
    """
    if existing is None:
        return "it is not there"
    active = len(existing["active"])
    ranks = int(existing["ranks"])
    max_mds = int(wanted["max_mds"])
    if ranks > max_mds:
        surplus = ranks - max_mds
        return f"{pluralize(surplus, 'MDS still gives up its', 'MDS still give up their')} part"
    return "" if active >= max_mds else f"{active} of {max_mds} MDS are active"
