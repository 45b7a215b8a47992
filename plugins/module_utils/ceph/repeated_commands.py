"""Detects whether a command took effect even though Ceph returned an error.

librados resends a command if its answer is lost in a mon election or a mgr failover. Most commands
simply succeed again. The commands in this file fail the second time, because the first attempt
already did the work. For each of them, a function checks whether Ceph has the desired state.
"""

from __future__ import annotations

import errno
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    Query = Callable[..., Any]
    Fields = Mapping[str, Any]

_REMOVALS = ("fs subvolumegroup rm", "rbd task add trash remove")
"""For these commands, ENOENT already shows that the object was removed."""


def has_taken_effect(query: Query, prefix: str, arguments: Fields, error_number: int) -> bool:
    """Return whether Ceph is already in the state that the failed command should produce.

    `query` sends a query, and returns None if Ceph answers ENOENT.
    """
    if prefix in _REMOVALS:
        return error_number == errno.ENOENT
    if prefix == "fs snapshot mirror add":
        # Ceph also lists a directory that it is removing, and refuses to add that with EAGAIN.
        return error_number == errno.EEXIST and _is_mirrored(query, arguments)
    if prefix == "fs snapshot mirror remove":
        # Ceph lists the directory until a mirror daemon releases it, and returns EINVAL until then.
        expected_error = errno.EINVAL if _is_mirrored(query, arguments) else errno.ENOENT
        return error_number == expected_error
    return prefix in _STATE_CHECKS and _STATE_CHECKS[prefix](query, arguments)


def _is_tiebreaker(query: Query, mon: str) -> bool:
    monmap = query("mon dump")
    return bool(monmap["stretch_mode"] and monmap["tiebreaker_mon"] == mon)


def _has_data_pool(query: Query, arguments: Fields) -> bool:
    pools = {entry["name"]: entry["data_pools"] for entry in query("fs ls")}
    return arguments["pool"] in pools.get(arguments["fs_name"], ())


def _is_mirrored(query: Query, arguments: Fields) -> bool:
    directory = {"fs_name": arguments["fs_name"], "path": arguments["path"]}
    return query("fs snapshot mirror dirmap", target="mgr", **directory) is not None


def _schedules(query: Query, arguments: Fields) -> list[Fields]:
    directory = {"fs": arguments["fs"], "path": arguments["path"]}
    return list(query("fs snap-schedule status", target="mgr", **directory) or ())


def _has_schedule(query: Query, arguments: Fields) -> bool:
    interval = arguments.get("snap_schedule") or arguments["repeat"]  # of `add`, or of `remove`
    start = arguments.get("start", "T00:00:00")
    return any(
        entry["schedule"] == interval and entry["start"].endswith(start)
        for entry in _schedules(query, arguments)
    )


def _retentions(query: Query, arguments: Fields) -> set[str]:
    """Return the directory's rule, such as `7d`, for the period that the command is about."""
    period = arguments["retention_spec_or_period"][-1]
    rules = (entry["retention"] for entry in _schedules(query, arguments))
    return {f"{rule[period]}{period}" for rule in rules if period in rule}


def _has_retention(query: Query, arguments: Fields) -> bool:
    return arguments["retention_spec_or_period"] in _retentions(query, arguments)


_STATE_CHECKS: Mapping[str, Callable[[Query, Fields], bool]] = {
    "mon enable_stretch_mode": lambda query, arguments: _is_tiebreaker(
        query, arguments["tiebreaker_mon"]
    ),
    "mon set_new_tiebreaker": lambda query, arguments: _is_tiebreaker(query, arguments["name"]),
    "fs add_data_pool": _has_data_pool,
    "fs snap-schedule add": _has_schedule,
    "fs snap-schedule remove": lambda query, arguments: not _has_schedule(query, arguments),
    "fs snap-schedule retention add": _has_retention,
    "fs snap-schedule retention remove": lambda query, arguments: not _retentions(query, arguments),
}
