"""Shows what has changed since an earlier report: for people, and as a document."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from orchestrator.audit.changes import Change, Changes
from orchestrator.audit.growth import HORIZON_YEARS, FillTrend, Growth
from orchestrator.console import escaping, findings
from orchestrator.shared.wording import format_bytes, format_duration, join_limited

_SECONDS_PER_DAY = 86400
_MAX_NAMES = 3
_CAPACITY_TOLERANCE = 0.001


@dataclass(frozen=True, slots=True, kw_only=True)
class History:
    """The result of `audit --since`."""

    changes: Changes
    growth: Growth

    @property
    def heading(self) -> str:
        span = format_duration(self.growth.days * _SECONDS_PER_DAY)
        return f"Since the report of {self.growth.earlier.time:%Y-%m-%d %H:%M} UTC, {span} earlier"

    @property
    def rows(self) -> list[tuple[str, str]]:
        """A label and a text for each change, and for each prediction."""
        changed = list(_change_rows(self.changes)) or [("same", "no finding is new or gone")]
        return [*changed, *_growth_rows(self.growth)]


@dataclass(frozen=True, slots=True, kw_only=True)
class DatedAuditReport(findings.AuditReport):
    """An audit with the time of Ceph's report, and with the result of `--since`."""

    reported_at: datetime | None
    history: History | None


def text(report: DatedAuditReport, *, whole: bool) -> str:
    """Format the audit and its history. With `whole`, show all findings in full."""
    todays_audit = findings.text(report, whole=whole)
    if not report.history:
        return todays_audit
    rows = (f"  {label:<7}{cell}" for label, cell in report.history.rows)
    return todays_audit + "\n\n" + escaping.lines([f"{report.history.heading}:", *rows])


def document(report: DatedAuditReport) -> dict[str, Any]:
    return {
        **findings.document(report),
        "reported_at": report.reported_at.isoformat() if report.reported_at else None,
        **({"since": _history_document(report.history)} if report.history else {}),
    }


def _change_rows(changes: Changes) -> Iterator[tuple[str, str]]:
    """Yield a row for each finding that is new, has another severity ("regraded"), or is gone."""
    yield from (("new", _describe(change)) for change in changes.new)
    for change in changes.regraded:
        earlier_severity = change.earlier_severity or change.severity
        label = "worse" if change.severity > earlier_severity else "better"
        yield label, f"{change.code}: {change.severity!s}, was {earlier_severity!s}"
    yield from (("gone", _describe(change)) for change in changes.gone)


def _describe(change: Change) -> str:
    """Describe a new or gone finding by its code and the first line of its evidence."""
    names = f" for {join_limited(change.affected, _MAX_NAMES)}" if change.affected else ""
    more = f" (and {len(change.evidence) - 1} more)" if len(change.evidence) > 1 else ""
    return f"{change.severity!s} {change.code}{names}: {change.evidence[0]}{more}"


def _growth_rows(growth: Growth) -> Iterator[tuple[str, str]]:
    yield "fill", f"the cluster {_prediction(growth.cluster, growth)}"
    if fullest := growth.fullest_osd:
        yield "fill", f"{fullest.name}, the fullest OSD, {_prediction(fullest, growth)}"
    else:
        yield "fill", "the fullest OSD is not known"
    if (first := growth.first_full_osd) and first != fullest:
        yield "fill", f"{first.name}, the first to be full, {_prediction(first, growth)}"
    yield from (("note", caveat) for caveat in _caveats(growth))


def _prediction(trend: FillTrend, growth: Growth) -> str:
    """Say how full the cluster or an OSD is, and when it will reach the full ratio.

    `trend.fill` is the fraction of its capacity that is used. The caller adds the subject.
    """
    fill = f"is at {trend.fill:.0%}"
    limit = f"full ({growth.full_ratio:.0%})"
    rate = f"{format_bytes(abs(trend.bytes_per_day))} a day"
    if trend.days_left == 0:
        return f"{fill}: it is {limit} already"
    if trend.bytes_per_day <= 0:
        return (
            f"{fill} and shrinks by {rate}" if trend.bytes_per_day else f"{fill} and does not grow"
        )
    if trend.days_left is None:
        return f"{fill} and grows by {rate}: not full within {HORIZON_YEARS} years"
    time_left = format_duration(trend.days_left * _SECONDS_PER_DAY)
    return f"{fill} and grows by {rate}: {limit} in {time_left}, on {_full_on(trend, growth)}"


def _full_on(trend: FillTrend, growth: Growth) -> str | None:
    time = growth.full_at(trend)
    return time.date().isoformat() if time else None


def _caveats(growth: Growth) -> Iterator[str]:
    if growth.days < 1:
        yield "the reports are less than a day apart, so the rate says little"
    before, now = growth.earlier.size, growth.today.size
    if abs(now - before) > _CAPACITY_TOLERANCE * now:
        sizes = f"from {format_bytes(before)} to {format_bytes(now)}"
        yield f"the capacity has changed {sizes}; DB devices and missing replicas distort the rate"


def _history_document(history: History) -> dict[str, Any]:
    changes, growth = history.changes, history.growth
    return {
        "reported_at": growth.earlier.time.isoformat(),
        "days": round(growth.days, 3),
        "new": list(map(_change_document, changes.new)),
        "gone": list(map(_change_document, changes.gone)),
        "regraded": list(map(_change_document, changes.regraded)),
        "full_ratio": growth.full_ratio,
        "cluster": _trend_document(growth.cluster, growth),
        "fullest_osd": _trend_document(growth.fullest_osd, growth),
        "first_full_osd": _trend_document(growth.first_full_osd, growth),
        "notes": list(_caveats(growth)),
    }


def _change_document(change: Change) -> dict[str, Any]:
    earlier_severity = change.earlier_severity
    return {
        "code": change.code,
        "severity": str(change.severity),
        **({"earlier_severity": str(earlier_severity)} if earlier_severity else {}),
        "evidence": list(change.evidence),
        "affected": list(change.affected),
    }


def _trend_document(trend: FillTrend | None, growth: Growth) -> dict[str, Any] | None:
    if trend is None:
        return None
    return {
        "name": trend.name,
        "fill": round(trend.fill, 4),
        "bytes_per_day": round(trend.bytes_per_day),
        "days_left": None if trend.days_left is None else round(trend.days_left, 1),
        "full_on": _full_on(trend, growth),
    }
