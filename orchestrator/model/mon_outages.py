"""How long each mon has been out of quorum.

Ceph only tells the age of the present quorum. A mon that is not in it has been out for at least
that long. But a new quorum begins whenever a mon joins or leaves. So the status also has a note of
the time when each mon was first missed. The note is ignored if the mon may have been back in the
meantime. It is valid if the present quorum is older than the last look, or if the last look was
less than a minute ago.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from orchestrator.model.facts import Cluster, Outage

MOMENT = timedelta(seconds=60)
"""If two looks in a row miss a mon, and less than this time is between them, it is one outage.

Rook looks every 45 seconds.
"""


def measured(
    cluster: Cluster | None, noted: Mapping[str, Any], now: datetime
) -> Mapping[str, Outage]:
    """For each mon that is out of quorum, how long it has been out.

    `noted` is the section `mon` of the status.
    """
    if cluster is None:
        return {}
    begun = _quorum_began(cluster, now)
    earlier = _beginnings(noted) if _unbroken(begun, noted, now) else {}
    outside = [mon.name for mon in cluster.mons if mon.name not in cluster.quorum_names]
    return {name: _outage(min(begun, earlier.get(name, begun)), now) for name in outside}


def note(outages: Mapping[str, Outage], now: datetime) -> dict[str, Any]:
    """The section `mon` for the status. Empty if all mons are in quorum."""
    if not outages:
        return {}
    entries = [{"name": name, "since": _text(one.since)} for name, one in sorted(outages.items())]
    return {"outOfQuorum": entries, "lastChecked": _text(now)}


def _outage(since: datetime, now: datetime) -> Outage:
    return Outage(since=since, seconds=(now - since).total_seconds())


def _quorum_began(cluster: Cluster, now: datetime) -> datetime:
    """The time when the quorum began.

    If the age in Ceph's answer is missing or not valid, such as 1e999, this is the present time.
    """
    age = cluster.status.get("quorum_age")
    if isinstance(age, bool) or not isinstance(age, int | float) or not age > 0:
        return now
    try:
        return now - timedelta(seconds=age)
    except OverflowError:
        return now


def _unbroken(begun: datetime, noted: Mapping[str, Any], now: datetime) -> bool:
    looked = _time(noted.get("lastChecked"))
    return looked is not None and (begun <= looked or now - looked <= MOMENT)


def _beginnings(noted: Mapping[str, Any]) -> dict[str, datetime]:
    """For each mon in the note, the time when its outage began.

    Entries that cannot be read are ignored, for example after a manual change.
    """
    entries = noted.get("outOfQuorum")
    found = {
        str(one.get("name")): _time(one.get("since"))
        for one in (entries if isinstance(entries, list) else ())
        if isinstance(one, Mapping)
    }
    return {name: since for name, since in found.items() if since is not None}


def _text(time: datetime) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ")


def _time(text: object) -> datetime | None:
    try:
        found = datetime.fromisoformat(str(text))
    except ValueError:
        return None
    return found if found.tzinfo else None
