"""Measures how long each mon has been out of quorum.

Ceph reports only the age of the current quorum. An outage may be older than that, because a new
quorum begins whenever any mon joins or leaves. So we store in `status.mon` the time when we first
saw that a mon was missing.

The stored time can be wrong, because a mon may rejoin and leave again between two checks. So we
trust it only in two cases:

- The quorum has not changed since the last check.
- The last check was at most one minute ago.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from orchestrator.model.facts import Cluster, Outage
from orchestrator.model.formats.times import parse_time, timestamp

MOMENT = timedelta(seconds=60)
"""The longest time between two quorum checks in which we assume that an outage went on.

Example: a mon is out of quorum in two checks. If the checks are at most this far apart,
we count one long outage, not two short ones. For comparison, Rook checks every 45 seconds.
"""


def measure_outages(
    cluster: Cluster | None, stored_status: Mapping[str, Any], now: datetime
) -> Mapping[str, Outage]:
    """Measure how long each missing mon has been out of quorum.

    The argument `stored_status` is the stored `status.mon` from the last check.
    """
    if cluster is None:
        return {}
    quorum_start = _quorum_start_time(cluster, now)
    stored_starts = (
        _stored_outage_starts(stored_status)
        if _is_same_outage(quorum_start, stored_status, now)
        else {}
    )
    out_of_quorum = [mon.name for mon in cluster.mons if mon.name not in cluster.quorum_names]
    return {
        name: _outage(min(quorum_start, stored_starts.get(name, quorum_start)), now)
        for name in out_of_quorum
    }


def build_mon_status(outages: Mapping[str, Outage], now: datetime) -> dict[str, Any]:
    """Build `status.mon`, which records the outages.

    The result is empty if all mons are in quorum.
    """
    if not outages:
        return {}
    entries = [
        {"name": name, "since": timestamp(outage.since)} for name, outage in sorted(outages.items())
    ]
    return {"outOfQuorum": entries, "lastChecked": timestamp(now)}


def without_ended_outages(status: Mapping[str, Any], cluster: Cluster) -> Mapping[str, Any]:
    """Return the status without the outages of mons that are in quorum again."""
    stored = status.get("mon") or {}
    ongoing_outages = [
        outage
        for outage in stored.get("outOfQuorum", ())
        if outage.get("name") not in cluster.quorum_names
    ]
    status_without_mon = {name: value for name, value in status.items() if name != "mon"}
    return (
        {**status_without_mon, "mon": {**stored, "outOfQuorum": ongoing_outages}}
        if ongoing_outages
        else status_without_mon
    )


def _outage(since: datetime, now: datetime) -> Outage:
    return Outage(since=since, seconds=(now - since).total_seconds())


def _quorum_start_time(cluster: Cluster, now: datetime) -> datetime:
    """Return the time when the quorum began.

    Return the current time if Ceph's `quorum_age` is missing or invalid, such as 1e999.
    """
    age = cluster.status.get("quorum_age")
    if isinstance(age, bool) or not isinstance(age, int | float) or not age > 0:
        return now
    try:
        return now - timedelta(seconds=age)
    except OverflowError:
        return now


def _is_same_outage(
    quorum_start: datetime, stored_status: Mapping[str, Any], now: datetime
) -> bool:
    last_checked = parse_time(stored_status.get("lastChecked"))
    return last_checked is not None and (
        quorum_start <= last_checked or now - last_checked <= MOMENT
    )


def _stored_outage_starts(stored_status: Mapping[str, Any]) -> dict[str, datetime]:
    """Read the start time of each mon's outage from the stored `status.mon`.

    Entries that cannot be read are ignored, for example after a manual change.
    """
    entries = stored_status.get("outOfQuorum")
    starts = {
        str(entry.get("name")): parse_time(entry.get("since"))
        for entry in (entries if isinstance(entries, list) else ())
        if isinstance(entry, Mapping)
    }
    return {name: since for name, since in starts.items() if since is not None}
