"""Shows the findings of an audit: for people, as a document, and as metrics."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from orchestrator import audit
from orchestrator.audit.findings import Finding
from orchestrator.console import escaping
from orchestrator.model.derived import grouped
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.formats import prometheus
from orchestrator.model.formats.raw import text_at
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.shared.wording import pluralize

_UNMANAGED_METRIC = (
    "ceph_orchestrator_unmanaged_daemon_up",
    "1 while a daemon that cephadm has left runs",
)
# These limits make the output fit one screen.
_DETAILED_FINDINGS = 2
_LISTED_FINDINGS = 6  # further findings that get one line each
_MOST_LINES = 3  # of evidence, or of commands, in a detailed finding


@dataclass(frozen=True, slots=True, kw_only=True)
class AuditReport:
    """The result of an audit. `accepted` findings were waived by the user with `--accept`.

    `findings` are sorted with the worst first. `unknown` lists what could not be checked.
    """

    facts: Facts
    cluster: Cluster
    findings: Sequence[Finding]
    accepted: Sequence[Finding]
    unknown: Sequence[str]

    @property
    def severity(self) -> str:
        return str(self.findings[0].severity) if self.findings else "none"

    @property
    def versions_note(self) -> str:
        age = pluralize(_versions_age_days(), "day")
        return f"known faults and ends of life are as of {known_versions.CHECKED_ON}, {age} ago"

    @property
    def headline(self) -> str:
        codes = ", ".join(dict.fromkeys(finding.check.name for finding in self.accepted))
        accepted = f"; accepted: {codes}" if codes else ""
        return f"{_heading(self.facts, self.cluster)}. Audit: {_count(self.findings)}{accepted}"


def _heading(facts: Facts, cluster: Cluster) -> str:
    versions = sorted(releases.count_daemons_by_version(cluster, "overall"))
    hosts = pluralize(_count_machines(facts, cluster), "host")
    parts = (
        f"Ceph {', '.join(map(releases.format_version, versions)) or '?'}",
        f"{pluralize(len(cluster.osds), 'OSD')} on {hosts}",
        text_at(cluster.status, "health", "status") or "health not known",
    )
    return ", ".join(parts)


def _count_machines(facts: Facts, cluster: Cluster) -> int:
    """Count the machines with OSDs. One machine may have several hosts in the CRUSH map."""
    machines = {
        daemon.id: host.name
        for host in facts.hosts.values()
        for daemon in host.daemons_of(DaemonType.OSD)
    }
    located = [osd for osd in cluster.osds if str(osd.id) in machines]
    crush_hosts = {osd.host for osd in cluster.osds if osd.host != ""}
    crush_hosts_without_machine = crush_hosts - {osd.host for osd in located}
    return len({machines[str(osd.id)] for osd in located}) + len(crush_hosts_without_machine)


def _count(findings: Sequence[Finding]) -> str:
    """Return a text such as "2 critical, 3 warnings". The word "critical" gets no plural s."""
    counts = Counter(str(finding.severity) for finding in findings)
    texts = [
        f"{count} critical" if severity == "critical" else pluralize(count, severity)
        for severity, count in counts.items()
    ]
    return ", ".join(texts) or "no finding"


def text(report: AuditReport, *, whole: bool) -> str:
    """Format the audit. With `whole`, all findings are in full; otherwise only the worst are."""
    if whole:
        paragraphs = [list(_in_full(finding, max_lines=None)) for finding in report.findings]
    else:
        paragraphs = list(_folded(report.findings))
    footer = [*(f"not known: {subject}" for subject in report.unknown), report.versions_note]
    return "\n\n".join(escaping.lines(lines) for lines in ([report.headline], *paragraphs, footer))


def _folded(findings: Sequence[Finding]) -> Iterator[list[str]]:
    """Yield the paragraphs: the worst findings in full, then a line each, then only their codes."""
    serious = [finding for finding in findings if finding.severity > audit.Severity.HINT]
    detailed = serious[:_DETAILED_FINDINGS]
    yield from (list(_in_full(finding, _MOST_LINES)) for finding in detailed)
    listed = (serious or findings)[len(detailed) :][:_LISTED_FINDINGS]
    lines = list(map(line, listed))
    remaining = findings[len(detailed) + len(listed) :]
    for severity, group in grouped(remaining, lambda finding: finding.severity).items():
        lines.append(f"{severity!s:<9}{', '.join(finding.check.name for finding in group)}")
    if lines:
        yield [*lines, "With --all, each finding has its evidence and remedy."]


def _versions_age_days() -> int:
    return max(0, (datetime.now(UTC).date() - known_versions.CHECKED_ON).days)


def line(finding: Finding) -> str:
    more = f" (and {len(finding.evidence) - 1} more)" if len(finding.evidence) > 1 else ""
    return f"{finding.severity!s:<9}{finding.check.name}: {finding.evidence[0]}{more}"


def _in_full(finding: Finding, max_lines: int | None) -> Iterator[str]:
    """Yield the lines of one finding: its evidence, the danger, the remedy and the commands.

    `max_lines` limits the evidence and the commands; None shows everything. With a limit, only one
    item is shown of `finding.prerequisites` (what must be done before further commands are safe)
    and of `finding.effects` (what data the commands move). `check.field` is the manifest field that
    fixes the problem.
    """
    check = finding.check
    yield f"{finding.severity!s:<9}{check.name}: {finding.evidence[0]}"
    max_further_evidence = None if max_lines is None else max_lines - 1
    max_items = None if max_lines is None else 1
    rows = (
        *(("also", evidence) for evidence in _limited(finding.evidence[1:], max_further_evidence)),
        ("danger", check.danger),
        ("remedy", check.remedy),
        *(("first", step) for step in _limited(finding.prerequisites, max_items)),
        *(("", command) for command in _limited(finding.commands, max_lines)),
        *(("effect", effect) for effect in finding.effects[:max_items]),
        ("field", check.field),
    )
    yield from (f"  {name:<7}{value}" for name, value in rows)


def _limited(lines: Sequence[str], max_lines: int | None) -> list[str]:
    """Return the first `max_lines` lines and a count of the rest. With None, return all lines."""
    if max_lines is None or len(lines) <= max_lines:
        return list(lines)
    return [*lines[:max_lines], f"# --all shows {len(lines) - max_lines} more"]


def document(report: AuditReport) -> dict[str, Any]:
    return {
        "fsid": report.cluster.fsid,
        "severity": report.severity,
        "findings": list(map(_document, report.findings)),
        "accepted": list(map(_document, report.accepted)),
        "unknown": list(report.unknown),
        "versionsTable": {
            "date": known_versions.CHECKED_ON.isoformat(),
            "ageDays": _versions_age_days(),
        },
    }


def _document(finding: Finding) -> dict[str, Any]:
    return {
        "code": finding.check.name,
        "severity": str(finding.severity),
        "evidence": list(finding.evidence),
        "affected": list(finding.affected),
        "danger": finding.check.danger,
        "remedy": finding.check.remedy,
        "commands": list(finding.commands),
        "effects": list(finding.effects),
        "first": list(finding.prerequisites),
        "field": finding.check.field,
    }


def metrics(labels: Mapping[str, str], facts: Facts | None) -> str:
    """Return a file for the textfile collector of Prometheus' node exporter."""
    severities = [
        ({**labels, "code": code}, severity) for code, severity in audit.severities(facts).items()
    ]
    unmanaged_daemons = [
        ({**labels, "host": host.name, "daemon": daemon.name}, int(daemon.running))
        for host in (facts.hosts.values() if facts else ())
        for daemon in host.containers.unmanaged_containers
    ]
    findings_text = prometheus.gauge(audit.METRIC, audit.METRIC_HELP, severities)
    return findings_text + prometheus.gauge(*_UNMANAGED_METRIC, unmanaged_daemons)
