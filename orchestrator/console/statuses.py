"""Prints the cluster's status as a table, with kubectl's columns and more details from Ceph.

The status has Rook's fields, such as `ceph`. Our own summary of daemons, hosts and operations is in
the field `overview.FIELD`. Most functions here yield rows as (label, text).
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from rich import box
from rich.console import Group, RenderableType
from rich.table import Table

from orchestrator.console import escaping, styled
from orchestrator.console.wrapping import Rows
from orchestrator.model import shutdown_note
from orchestrator.model.daemons import overview
from orchestrator.model.names import ClusterKey
from orchestrator.shared import wording
from orchestrator.status.condition_times import CREATED

HEALTH_STYLES = {"HEALTH_OK": "green", "HEALTH_WARN": "yellow", "HEALTH_ERR": "red"}
_TWO_HOURS = 7200
_FRESH_SECONDS = 120
_MOST_NAMES = 8
_HEALTHY_STATE = {"mon": "in quorum", "mgr": "up", "osd": "up"}


def status_table(
    key: ClusterKey, status: Mapping[str, Any], first_rows: Sequence[tuple[str, str]] = ()
) -> RenderableType:
    """Return one row for the cluster, then its message, then the details."""
    ceph = status.get("ceph") or {}
    # Like Rook, the status has HEALTH_ERR if Ceph did not answer.
    is_shut_down = shutdown_note.HOLD in str(status.get("message", ""))
    health = "unknown" if is_shut_down or _is_unreachable(ceph) else str(ceph.get("health", ""))
    table = Table(box=box.SIMPLE, header_style="bold", pad_edge=False, show_edge=False)
    for name in ("NAMESPACE", "NAME", "PHASE", "HEALTH"):
        table.add_column(name, overflow="fold")
    table.add_row(
        *map(styled.text, (key.namespace, key.name, str(status.get("phase", "")))),
        styled.text(
            health + _staleness_suffix(ceph.get("lastChecked", "")),
            HEALTH_STYLES.get(health, "red"),
        ),
    )
    # Hide Rook's "Cluster created successfully", which is untrue after an adoption or recovery.
    message = str(status.get("message", "")).replace(CREATED, "")
    are_passes_stopped = any(label in {"paused", "operator"} for label, _ in first_rows)
    details = [*first_rows, *_details(ceph, status, are_passes_stopped=are_passes_stopped)]
    if is_shut_down:  # the other rows are from before, or say that no mon answers
        details = [row for row in details if row[0] in {"operator", "fsid"}]
    message_row = ("", f"\n{escaping.quoted(message)}\n" if message else "")
    return Group(table, Rows([message_row]), Rows(details))


def is_outdated(ceph: Mapping[str, Any]) -> bool:
    """Return whether `status.ceph` is so old that nobody seems to check the health any more."""
    return (_seconds_since(ceph.get("lastChecked", "")) or 0) > _FRESH_SECONDS


def _is_unreachable(ceph: Mapping[str, Any]) -> bool:
    return "error" in (ceph.get("details") or {})


def _details(
    ceph: Mapping[str, Any], status: Mapping[str, Any], *, are_passes_stopped: bool
) -> list[tuple[str, str]]:
    # Only a pass renews the operations. Health checks may go on without one.
    if are_passes_stopped or _is_unreachable(ceph):
        age_of_operations = _staleness_suffix("", outdated=True)
    else:
        age_of_operations = _staleness_suffix(ceph.get("lastChecked", ""))
    return [
        *([("fsid", str(ceph["fsid"]))] if ceph.get("fsid") else []),
        *_daemons(ceph, status),
        *_hosts_and_requests(status.get(overview.FIELD) or {}, age_of_operations),
        *_services(ceph, status),
        *_capacity(ceph),
        *(() if _is_unreachable(ceph) else _data(status.get(overview.FIELD) or {})),
        *_last_backup(status.get(overview.FIELD) or {}),
        *_applied(status.get(overview.FIELD) or {}),
        *_certificates(status.get(overview.FIELD) or {}),
        *_health_check_rows(ceph),
        *_replication_rows(status),
        *_conditions(status),
    ]


def _daemons(ceph: Mapping[str, Any], status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield a row for each daemon type: how many run, their versions, and which are missing."""
    # Each row has `wanted` and `running` as numbers, and the ids of the daemons that are `down`.
    summaries_by_type = {
        row["type"]: row for row in (status.get(overview.FIELD) or {}).get("daemons", ())
    }
    versions = ceph.get("versions") or {}
    if not ceph and not any("running" in count for count in summaries_by_type.values()):
        return  # no cluster was ever seen
    for kind in summaries_by_type or (kind for kind in versions if kind != "overall"):
        type_summary, by_version = summaries_by_type.get(kind, {}), versions.get(kind, {})
        text = ", ".join(
            f"{number} on {_version_number(name)}" for name, number in by_version.items()
        )
        if type_summary:
            release = f"Ceph {_version_number(*by_version)}" if len(by_version) == 1 else text
            text = _count_text(type_summary, _HEALTHY_STATE.get(kind, "serving"))
            text += f", {release}" if release and type_summary.get("running") else ""
        text = f"was {text}" if _is_unreachable(ceph) and "running" in type_summary else text
        age = _staleness_suffix(type_summary.get("lastChecked", ""), outdated=_is_unreachable(ceph))
        yield kind, "; ".join((text, *_missing(kind, type_summary, status))) + age


def _count_text(type_summary: Mapping[str, Any], state: str) -> str:
    running, wanted = type_summary.get("running", "?"), type_summary.get("wanted")
    if wanted is None:
        return f"{running} {state}"
    down = len(type_summary.get("down", ()))
    existing = type_summary.get("running", 0) + down
    # The list `down` includes surplus daemons, and is cut off at MOST_NAMES.
    if existing > wanted and 0 < down < overview.MOST_NAMES:
        return f"{running} of {existing} {state}, {wanted or 'none'} wanted"
    if type_summary.get("running", 0) > wanted:
        return f"{running} {state}, {wanted or 'none'} wanted"
    return f"{running} of {wanted} {state}"


def _missing(
    kind: str, type_summary: Mapping[str, Any], status: Mapping[str, Any]
) -> Iterator[str]:
    """Yield a text for the daemons of one type that are down, or may be on unreachable hosts."""
    # `silentHosts` lists the unreachable hosts.
    down, unreachable = (
        type_summary.get("down", ()),
        (status.get(overview.FIELD) or {}).get("silentHosts"),
    )
    unseen = type_summary.get("wanted", 0) - type_summary.get("running", 0) - len(down)
    # The list `down` is cut off at MOST_NAMES. If it is that long, `unseen` may be too high.
    if unreachable and unseen > 0 and "running" in type_summary and len(down) < overview.MOST_NAMES:
        hosts = wording.join_limited(unreachable, _MOST_NAMES)
        yield f"{unseen} not known to serve (unreachable: {hosts})"
    if kind == "mon" and (mons := (status.get("mon") or {}).get("outOfQuorum")):
        since = dict.fromkeys(down, "") | {mon.get("name"): str(mon.get("since")) for mon in mons}
        yield from (f"mon.{name} is out of quorum{_age_suffix(since[name])}" for name in since)
    elif down:
        more = " and others" if len(down) > _MOST_NAMES else ""
        # "Down" is Ceph's verdict on mons and OSDs. Others may run, as an MDS that takes over does.
        label = "down" if kind in {"mon", "osd"} else "not serving"
        yield f"{label}: {', '.join(f'{kind}.{name}' for name in down[:_MOST_NAMES])}{more}"
    # Ceph still lists a mgr for 30 seconds after its host has failed.
    if kind == "mgr":
        for name in (status.get("mgr") or {}).get("unreachable") or ():
            yield f"the host of mgr.{name} is unreachable"


def _hosts_and_requests(summary: Mapping[str, Any], age: str) -> Iterator[tuple[str, str]]:
    """Yield rows for unreachable hosts and for operations.

    A host in maintenance is not listed as unreachable, because it may well be switched off.
    """
    unreachable, requests = summary.get("silentHosts", ()), summary.get("requests", ())
    hosts_in_maintenance = {
        request["host"] for request in requests if request["goal"] == "maintenance"
    }
    if failed := [host for host in unreachable if host not in hosts_in_maintenance]:
        yield "unreachable", wording.join_limited(failed, _MOST_NAMES)
    for operation in summary.get("operations", ()):
        yield operation["kind"], _operation_text(operation, age)
    if "operations" in summary:
        return
    # A status that release 0.2 of this project wrote has no `operations`, only `requests`.
    for request in requests:
        host, goal = request["host"], request["goal"]
        if goal == "maintenance":
            yield goal, f"{host}{age}{', which is unreachable' if host in unreachable else ''}"
        else:
            subject = f"osd.{request['osd']} on" if "osd" in request else "host"
            yield "request", f"{goal} {subject} {host}{age}"


def _operation_text(operation: Mapping[str, str], age: str) -> str:
    state = ": ".join(filter(None, (operation["subject"], operation["progress"])))
    stop = "pause it" if operation["kind"] == "upgrade" else "end it"  # Ceph has no downgrade
    commands = (("go on", operation["resume"]), (stop, operation["cancel"]))
    hints = (f"to {verb}: `{command}`" for verb, command in commands if command)
    return escaping.lines((f"{state}{age}; asked by {operation['owner']}", *hints))


def _version_number(version: str) -> str:
    """Return `19.2.3` for `ceph version 19.2.3 (...)`. Return any other text as it is."""
    words = version.split()
    return words[2] if words[:2] == ["ceph", "version"] and len(words) > 2 else version  # noqa: PLR2004


def _services(ceph: Mapping[str, Any], status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Return the active mgr and the URLs of its services.

    If no mgr is active now, the last active mgr is returned.
    """
    mgr = status.get("mgr") or {}
    # Ceph needs 30 seconds to notice that the host of the active mgr has died.
    is_outdated = _is_unreachable(ceph) or mgr.get("active") in mgr.get("unreachable", ())
    if mgr.get("active"):
        host = f" on {mgr['host']}" if mgr.get("host") else ""
        absent = "" if mgr.get("available") else " was the last; none is active now"
        yield (
            "active mgr",
            f"{mgr['active']}{host}{absent}{_staleness_suffix('', outdated=is_outdated)}",
        )
    for name, url in (mgr.get("services") or {}).items():
        age = _staleness_suffix("", outdated=is_outdated or not mgr.get("available"))
        yield "mgr metrics" if name == "prometheus" else name, f"{url}{age}"


def _capacity(ceph: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    capacity = ceph.get("capacity") or {}
    if capacity.get("bytesTotal"):
        used, total = (capacity.get(name, 0) / 1024**3 for name in ("bytesUsed", "bytesTotal"))
        age = _staleness_suffix(capacity.get("lastUpdated", ""), outdated=_is_unreachable(ceph))
        yield "capacity", f"{used:.1f} of {total:.1f} GiB used{age}"


def _data(summary: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield rows for the failure that the cluster survives, and for a throttled backfill."""
    if survival := summary.get("survives"):
        # `level` is a type of failure domain, such as `host`, of which any one may be lost.
        level, warning = survival.get("level", "").replace("osd", "OSD"), survival.get("warning")
        text = f"the loss of any one {level}" if level else "perhaps no further loss"
        if hosts := survival.get("countsOn"):
            verb = "is" if len(hosts) == 1 else "are"
            text += f", but only while {', '.join(hosts)} (in maintenance) {verb} still on"
        if unknown := survival.get("unknown"):
            text += f"; {'for more, ' if level else ''}it is not known {unknown}"
        yield "survives", f"{text}; WARNING: {warning}" if warning else text
    if summary.get("move") and "operations" not in summary:
        yield "move", summary["move"]


def _last_backup(summary: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    if made := summary.get("lastBackup"):
        yield "last backup", f"{made}{_staleness_suffix(made, outdated=True)}"


def _applied(summary: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for write in summary.get("applied", ()):
        others = write["count"] - len(write["objects"])
        names = ", ".join(write["objects"]) + (f" and {others} more" if others else "")
        yield "applied", f"{write['at']} by {write['by']}: {names}"


def _certificates(summary: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for entry in summary.get("certificates", ()):
        days = -(_seconds_since(entry["expires"]) or 0) // 86400
        left = f"{wording.pluralize(days, 'day')} left ({entry['expires']})"
        state = left if days >= 0 else "EXPIRED, or refused; `orchestrator plan` says why"
        yield "certificate", f"{entry['secret']}: {state}"


def _health_check_rows(ceph: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for code, check in (ceph.get("details") or {}).items():
        yield code, str(check.get("message", ""))


def _replication_rows(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for entry in status.get("replication") or ():
        seconds = _seconds_since(entry.get("lastCopy", ""))
        age = "" if seconds is None else f", last copy {_duration(max(0, seconds))} ago"
        why = f": {entry['message']}" if entry.get("message") else ""
        yield "replication", f"{entry.get('subject')}: {entry.get('health')}{age}{why}"


def _conditions(status: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield a row for each condition that is not already covered by other rows."""
    message = str(status.get("message", ""))
    for condition in status.get("conditions") or ():
        is_safe = (condition.get("type"), condition.get("status")) == ("Redundant", "True")
        if not (is_safe or condition.get("type") in {"Ready", "Progressing", "Healthy"}):
            text = str(condition.get("message", ""))
            text = text.replace(message, "see above") if message else text
            since = _age_suffix(str(condition.get("lastTransitionTime", "")))
            yield f"{condition.get('type')}={condition.get('status')}", f"{text}{since}"


def _staleness_suffix(stamp: str, *, outdated: bool = False) -> str:
    """Return a suffix with a value's age, if the value is old or could not be refreshed."""
    seconds = _seconds_since(stamp)
    if seconds is None:
        return " (last known)" if outdated else ""
    return f" ({_duration(max(0, seconds))} ago)" if outdated or seconds > _FRESH_SECONDS else ""


def _age_suffix(stamp: str) -> str:
    seconds = _seconds_since(stamp)
    if seconds is None:
        return ""
    return f" (for {_duration(seconds)})" if seconds < _TWO_HOURS else f" (since {stamp})"


def _seconds_since(stamp: str) -> int | None:
    try:
        then = datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%SZ").replace(tzinfo=UTC)
    except ValueError:
        return None
    return int((datetime.now(UTC) - then).total_seconds())


def _duration(seconds: int) -> str:
    minutes = seconds // 60
    if seconds < _TWO_HOURS:
        return f"{minutes}m{seconds % 60:02}s"
    return f"{minutes // 60}h{minutes % 60:02}m"
