"""Manages the snapshot schedules and retention rules of CephFS directories.

The mgr takes the snapshots according to these schedules.

Our schedules have `path`, `interval` and `start`; in Ceph's listing the interval is `schedule`.
Our retention rules look like `{"path": "/", "period": "d", "count": 7}`.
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
        existing
        for existing in listed
        if existing["schedule"] == schedule["interval"] and existing["start"].endswith(start)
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
    for entry in record.get("schedules") or ():
        matches = matching(entry, listed[entry["path"]])
        if not any(schedule["active"] for schedule in matches):
            state = "stopped (Ceph does that if the directory is missing)" if matches else "missing"
            yield f"the schedule {entry['interval']} of {entry['path']} is {state}"
    for entry in record.get("retention") or ():
        if count_of(entry, listed[entry["path"]]) != entry["count"]:
            yield f"the retention {entry['count']}{entry['period']} of {entry['path']} is missing"


class Schedules:
    """Changes the snapshot schedules of one filesystem.

    It touches only the schedules that are in the manifest, or were in it earlier.
    """

    def __init__(self, session: mirror_steps.Session, filesystem: str) -> None:
        self._session, self._filesystem = session, filesystem

    def refuse_other_retention(
        self, wanted: Sequence[Entry], recorded_rules: Sequence[Entry]
    ) -> None:
        """Raise HostError if somebody else has set a different retention on a directory.

        If we shortened that retention, Ceph would delete snapshots that somebody wants to keep.
        """
        for rule in wanted:
            if _has_rule(recorded_rules, rule):
                continue
            count = count_of(rule, self._read_schedules(rule))
            if count not in (0, rule["count"]):
                raise HostError(
                    f"somebody else has given {rule['path']} the retention "
                    f"{count}{rule['period']}. Make the manifest agree, or add the annotation "
                    "`ceph-orchestrator/take-over: yes-change-its-settings`"
                )

    def reconcile(self, wanted: Entry, record: Entry) -> None:
        """Make the snapshot schedules and retention rules match `wanted`.

        `record` has the schedules and rules that we applied earlier. Only those may be removed.

        New schedules are added before old schedules are removed. Otherwise a directory could
        have no schedule for a moment, and Ceph would then delete its retention rules.
        """
        for entry in wanted["schedules"]:
            self._add(entry)
        for entry in wanted["retention"]:
            self._set_retention(entry, entry["count"])
        for entry in record.get("retention") or ():
            if not _has_rule(wanted["retention"], entry):
                self._set_retention(entry, count=0)
        for entry in record.get("schedules") or ():
            if entry not in wanted["schedules"]:
                self._remove(
                    entry,
                    [other for other in wanted["schedules"] if other["path"] == entry["path"]],
                )

    def _add(self, schedule: Entry) -> None:
        """Add a schedule if it is missing, or activate it if Ceph has stopped it."""
        matches = matching(schedule, self._read_schedules(schedule))
        interval = schedule["interval"]
        if not matches:
            self._send_command("add", schedule, snap_schedule=interval, start=schedule["start"])
        elif not any(match["active"] for match in matches):
            self._send_command("activate", schedule, repeat=interval, start=matches[0]["start"])

    def _remove(self, schedule: Entry, wanted_schedules: Sequence[Entry]) -> None:
        """Remove Ceph's schedules that match `schedule`, unless a wanted one matches them too."""
        for existing in matching(schedule, self._read_schedules(schedule)):
            if not any(matching(other, [existing]) for other in wanted_schedules):
                self._send_command(
                    "remove", schedule, repeat=existing["schedule"], start=existing["start"]
                )

    def _set_retention(self, rule: Entry, count: int) -> None:
        """Set how many snapshots Ceph keeps for the rule's period. 0 removes the rule."""
        old_count = count_of(rule, self._read_schedules(rule))
        if old_count == count:
            return
        self._send_retention_command("remove", rule, old_count)  # Ceph cannot replace a rule
        try:
            self._send_retention_command("add", rule, count)
        except CephError:
            # Restore the old rule. Without it, Ceph would prune the snapshots that it retained.
            self._send_retention_command("add", rule, old_count)
            raise

    def _send_retention_command(self, verb: str, rule: Entry, count: int) -> None:
        if count:
            spec = f"{count}{rule['period']}"
            self._send_command(f"retention {verb}", rule, retention_spec_or_period=spec)

    def _read_schedules(self, item: Entry) -> list[Entry]:
        return query(self._session.ask_mgr, self._filesystem, item["path"])

    def _send_command(self, verb: str, item: Entry, **arguments: str) -> None:
        self._session.change_via_mgr(
            f"{_PREFIX} {verb}", path=item["path"], fs=self._filesystem, **arguments
        )


def _has_rule(rules: Sequence[Entry], rule: Entry) -> bool:
    return any(
        (other["path"], other["period"]) == (rule["path"], rule["period"]) for other in rules
    )
