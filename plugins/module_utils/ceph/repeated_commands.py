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


def is_done(ask: Ask, prefix: str, given: Given, error_number: int) -> bool:
    """Return whether Ceph is already in the state that the failed command should produce.

    `ask` sends a query, and returns None if Ceph answers ENOENT.
    """
    if prefix in _REMOVALS:
        return error_number == errno.ENOENT
    if prefix == "fs snapshot mirror add":
        # Ceph also lists a directory that it is removing, and refuses to add that with EAGAIN.
        return error_number == errno.EEXIST and _is_mirrored(ask, given)
    if prefix == "fs snapshot mirror remove":
        # Ceph lists the directory until a mirror daemon releases it, and returns EINVAL until then.
        return error_number == (errno.EINVAL if _is_mirrored(ask, given) else errno.ENOENT)
    return prefix in _STATE_CHECKS and _STATE_CHECKS[prefix](ask, given)


def _is_tiebreaker(ask: Ask, mon: str) -> bool:
    monmap = ask("mon dump")
    return bool(monmap["stretch_mode"] and monmap["tiebreaker_mon"] == mon)


def _has_data_pool(ask: Ask, given: Given) -> bool:
    pools = {entry["name"]: entry["data_pools"] for entry in ask("fs ls")}
    return given["pool"] in pools.get(given["fs_name"], ())


def _is_mirrored(ask: Ask, given: Given) -> bool:
    place = {"fs_name": given["fs_name"], "path": given["path"]}
    return ask("fs snapshot mirror dirmap", target="mgr", **place) is not None


def _schedules(ask: Ask, given: Given) -> list[Given]:
    place = {"fs": given["fs"], "path": given["path"]}
    return list(ask("fs snap-schedule status", target="mgr", **place) or ())


def _has_schedule(ask: Ask, given: Given) -> bool:
    interval, start = given.get("snap_schedule") or given["repeat"], given.get("start", "T00:00:00")
    return any(
        entry["schedule"] == interval and entry["start"].endswith(start)
        for entry in _schedules(ask, given)
    )


def _retentions(ask: Ask, given: Given) -> set[str]:
    """Return the directory's rule, such as `7d`, for the period that the command is about."""
    period = given["retention_spec_or_period"][-1]
    rules = (entry["retention"] for entry in _schedules(ask, given))
    return {f"{rule[period]}{period}" for rule in rules if period in rule}


def _has_retention(ask: Ask, given: Given) -> bool:
    return given["retention_spec_or_period"] in _retentions(ask, given)


_STATE_CHECKS: Mapping[str, Callable[[Ask, Given], bool]] = {
    "mon enable_stretch_mode": lambda ask, given: _is_tiebreaker(ask, given["tiebreaker_mon"]),
    "mon set_new_tiebreaker": lambda ask, given: _is_tiebreaker(ask, given["name"]),
    "fs add_data_pool": _has_data_pool,
    "fs snap-schedule add": _has_schedule,
    "fs snap-schedule remove": lambda ask, given: not _has_schedule(ask, given),
    "fs snap-schedule retention add": _has_retention,
    "fs snap-schedule retention remove": lambda ask, given: not _retentions(ask, given),
}
