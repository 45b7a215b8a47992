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

    Ask = Callable[..., Any]
    Given = Mapping[str, Any]

_REMOVALS = ("fs subvolumegroup rm", "rbd task add trash remove")
"""For these commands, ENOENT already shows that the object was removed."""


def has_taken_effect(ask: Ask, prefix: str, arguments: Given, error_number: int) -> bool:
    """Return whether Ceph is already in the state that the failed command should produce.

    `ask` sends a query, and returns None if Ceph answers ENOENT.
    """
    if prefix in _REMOVALS:
        return error_number == errno.ENOENT
    if prefix == "fs snapshot mirror add":
        # Ceph also lists a directory that it is removing, and refuses to add that with EAGAIN.
        return error_number == errno.EEXIST and _is_mirrored(ask, arguments)
    if prefix == "fs snapshot mirror remove":
        # Ceph lists the directory until a mirror daemon releases it, and returns EINVAL until then.
        expected_error = errno.EINVAL if _is_mirrored(ask, arguments) else errno.ENOENT
        return error_number == expected_error
    return prefix in _STATE_CHECKS and _STATE_CHECKS[prefix](ask, arguments)


def _is_tiebreaker(ask: Ask, mon: str) -> bool:
    monmap = ask("mon dump")
    return bool(monmap["stretch_mode"] and monmap["tiebreaker_mon"] == mon)


def _has_data_pool(ask: Ask, arguments: Given) -> bool:
    pools = {entry["name"]: entry["data_pools"] for entry in ask("fs ls")}
    return arguments["pool"] in pools.get(arguments["fs_name"], ())


def _is_mirrored(ask: Ask, arguments: Given) -> bool:
    directory = {"fs_name": arguments["fs_name"], "path": arguments["path"]}
    return ask("fs snapshot mirror dirmap", target="mgr", **directory) is not None


def _schedules(ask: Ask, arguments: Given) -> list[Given]:
    directory = {"fs": arguments["fs"], "path": arguments["path"]}
    return list(ask("fs snap-schedule status", target="mgr", **directory) or ())


def _has_schedule(ask: Ask, arguments: Given) -> bool:
    interval = arguments.get("snap_schedule") or arguments["repeat"]  # of `add`, or of `remove`
    start = arguments.get("start", "T00:00:00")
    return any(
        entry["schedule"] == interval and entry["start"].endswith(start)
        for entry in _schedules(ask, arguments)
    )


def _retentions(ask: Ask, arguments: Given) -> set[str]:
    """Return the directory's rule, such as `7d`, for the period that the command is about."""
    period = arguments["retention_spec_or_period"][-1]
    rules = (entry["retention"] for entry in _schedules(ask, arguments))
    return {f"{rule[period]}{period}" for rule in rules if period in rule}


def _has_retention(ask: Ask, arguments: Given) -> bool:
    return arguments["retention_spec_or_period"] in _retentions(ask, arguments)


_STATE_CHECKS: Mapping[str, Callable[[Ask, Given], bool]] = {
    "mon enable_stretch_mode": lambda ask, arguments: _is_tiebreaker(
        ask, arguments["tiebreaker_mon"]
    ),
    "mon set_new_tiebreaker": lambda ask, arguments: _is_tiebreaker(ask, arguments["name"]),
    "fs add_data_pool": _has_data_pool,
    "fs snap-schedule add": _has_schedule,
    "fs snap-schedule remove": lambda ask, arguments: not _has_schedule(ask, arguments),
    "fs snap-schedule retention add": _has_retention,
    "fs snap-schedule retention remove": lambda ask, arguments: not _retentions(ask, arguments),
}
