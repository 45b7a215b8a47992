"""Manages the snapshot schedules and retention rules of CephFS directories.

The mgr takes the snapshots according to these schedules.
"""

from __future__ import annotations

import errno
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from ...common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from . import mirror_steps

    Entry = Mapping[str, Any]

_PREFIX = "fs snap-schedule"


def query(ask_mgr: Callable[..., Any], filesystem: str, path: str) -> list[Entry]:
    """List the snapshot schedules of one directory.

    Each schedule also contains the retention rules of the directory.
    """
    try:
        return list(ask_mgr(f"{_PREFIX} status", path=path, fs=filesystem) or ())
    except CephError as error:
        if error.errno == errno.ENOENT:
            return []
        raise


def matching(schedule: Entry, listed: Sequence[Entry]) -> list[Entry]:
    """Return the schedules in `listed` with the same interval and start time as `schedule`.

    If `schedule` has no start time, use 00:00:00, because that is Ceph's default start time.
    """
    start = schedule["start"] or "T00:00:00"
    return [
        one
        for one in listed
        if one["schedule"] == schedule["interval"] and one["start"].endswith(start)
    ]


def count_of(retention: Entry, listed: Sequence[Entry]) -> int:
    """Return how many snapshots Ceph keeps for one retention period, such as `d` (daily).

    The period comes from `retention`. Return 0 if Ceph has no rule for this period.
    """
    return int(listed[0]["retention"].get(retention["period"], 0)) if listed else 0


def drift(record: Entry, listed: Mapping[str, Sequence[Entry]]) -> Iterator[str]:
    """Yield a message for each missing or stopped schedule and each missing retention rule.

    `record` has the settings that we applied. `listed` maps each path to its current
    schedules in Ceph.
    """
    for one in record.get("schedules") or ():
        found = matching(one, listed[one["path"]])
        if not any(each["active"] for each in found):
            state = "stopped (Ceph does that if the directory is missing)" if found else "missing"
            yield f"the schedule {one['interval']} of {one['path']} is {state}"
    for one in record.get("retention") or ():
        if count_of(one, listed[one["path"]]) != one["count"]:
            yield f"the retention {one['count']}{one['period']} of {one['path']} is missing"


class Schedules:
    """Changes the snapshot schedules of one filesystem.

    It touches only the schedules that are in the manifest, or were in it earlier.
    """

    def __init__(self, session: mirror_steps.Session, filesystem: str) -> None:
        self._session, self._filesystem = session, filesystem

    def refuse_other_retention(self, wanted: Sequence[Entry], ours: Sequence[Entry]) -> None:
        """Raise HostError if somebody else has set a different retention on a directory.

        If we shortened that retention, Ceph would delete snapshots that somebody wants to keep.
        """
        for one in wanted:
            found = 0 if _has_rule(ours, one) else count_of(one, self._listed(one))
            if found not in (0, one["count"]):
                raise HostError(
                    f"somebody else has given {one['path']} the retention {found}{one['period']}. "
                    "Make the manifest agree, or add the annotation "
                    "`ceph-orchestrator/take-over: yes-change-its-settings`"
                )

    def keep(self, wanted: Entry, record: Entry) -> None:
        """Make the snapshot schedules and retention rules match `wanted`.

        New schedules are added before old schedules are removed. Otherwise a directory could
        have no schedule for a moment, and Ceph would then delete its retention rules.
        """
        for one in wanted["schedules"]:
            self._add(one)
        for one in wanted["retention"]:
            self._set_retention(one, one["count"])
        for one in record.get("retention") or ():
            if not _has_rule(wanted["retention"], one):
                self._set_retention(one, 0)
        for one in record.get("schedules") or ():
            if one not in wanted["schedules"]:
                self._remove(
                    one, [other for other in wanted["schedules"] if other["path"] == one["path"]]
                )

    def _add(self, schedule: Entry) -> None:
        found, interval = matching(schedule, self._listed(schedule)), schedule["interval"]
        if not found:
            self._tell("add", schedule, snap_schedule=interval, start=schedule["start"])
        elif not any(one["active"] for one in found):
            self._tell("activate", schedule, repeat=interval, start=found[0]["start"])

    def _remove(self, schedule: Entry, staying: Sequence[Entry]) -> None:
        for one in matching(schedule, self._listed(schedule)):
            if not any(matching(other, [one]) for other in staying):
                self._tell("remove", schedule, repeat=one["schedule"], start=one["start"])

    def _set_retention(self, rule: Entry, count: int) -> None:
        before = count_of(rule, self._listed(rule))
        if before == count:
            return
        self._tell_retention("remove", rule, before)  # Ceph cannot replace a rule
        try:
            self._tell_retention("add", rule, count)
        except CephError:
            self._tell_retention("add", rule, before)  # or Ceph prunes the snapshots that it kept
            raise

    def _tell_retention(self, verb: str, rule: Entry, count: int) -> None:
        if count:
            spec = f"{count}{rule['period']}"
            self._tell(f"retention {verb}", rule, retention_spec_or_period=spec)

    def _listed(self, item: Entry) -> list[Entry]:
        return query(self._session.ask_mgr, self._filesystem, item["path"])

    def _tell(self, verb: str, item: Entry, **arguments: str) -> None:
        self._session.tell_mgr(
            f"{_PREFIX} {verb}", path=item["path"], fs=self._filesystem, **arguments
        )


def _has_rule(rules: Sequence[Entry], rule: Entry) -> bool:
    return any((one["path"], one["period"]) == (rule["path"], rule["period"]) for one in rules)
