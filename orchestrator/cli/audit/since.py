"""`audit --since`: compares a cluster with an earlier report of it."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path
from typing import Any

import click

from orchestrator import audit
from orchestrator.audit import changes, growth
from orchestrator.audit.findings import Finding
from orchestrator.cli.audit import report_files, sources
from orchestrator.cli.audit.bundles import UnreadableError
from orchestrator.console.audit_history import History

_TIME_FORMAT = "%Y-%m-%d %H:%M:%S UTC"
_KIB = 1024


def read(path: Path) -> sources.Source:
    return sources.of_report(str(path), report_files.read(path))


def history(earlier: sources.Source, today: sources.Source, findings: Sequence[Finding]) -> History:
    """Compare today's `findings` and usage with those of an earlier report."""
    earlier_usage = _usage(earlier)
    usage = _usage(today)
    if today.has_more_than_report and today.report:
        # Today's audit has also used other Ceph commands. What only they show would always seem
        # new, so audit today's report alone for the comparison.
        findings = _findings(sources.of_report(today.name, today.report))
    # A forecast without any changes (`edits`) tells how full each OSD is now.
    osds = today.forecast({"edits": []}).osds
    full_ratio = today.cluster.full_ratios["full"]
    return History(
        changes=changes.compare(_findings(earlier), findings),
        growth=growth.predict(earlier_usage, usage, osds, full_ratio),
    )


def require_comparable(earlier: sources.Source, today: sources.Source) -> None:
    """Refuse reports of different clusters, and an earlier one that is not earlier."""
    if earlier.cluster.fsid != today.cluster.fsid:
        raise UnreadableError(
            f"--since {earlier.name} is a report of the cluster {earlier.cluster.fsid}, not of "
            f"{today.cluster.fsid}; give two reports of one cluster"
        )
    then, now = _usage(earlier).time, _usage(today).time
    if then == now:
        raise UnreadableError(
            f"both reports were made at {now:{_TIME_FORMAT}}; give an earlier one to --since"
        )
    if then > now:
        raise UnreadableError(
            f"--since {earlier.name} was made at {then:{_TIME_FORMAT}}, after the audited "
            f"report of {now:{_TIME_FORMAT}}; swap the two"
        )


def _findings(source: sources.Source) -> Sequence[Finding]:
    return audit.audit(source.facts, source.cluster, source.forecast, advises_hints=False).findings


def _usage(source: sources.Source) -> growth.Usage:
    if source.report is None:
        raise click.UsageError(
            "--since needs a report, a host or --kubeconfig to compare with, not an inventory"
        )
    total = source.report["osd_sum"]
    classes = source.report.get("osd_sum_by_class", {})
    return growth.Usage(
        time=_time(source.report, source.name),
        size=total["kb"] * _KIB,
        used=total["kb_used"] * _KIB,
        used_by_class={name: sums["kb_used"] * _KIB for name, sums in classes.items()},
    )


def _time(report: Mapping[str, Any], name: str) -> datetime:
    if time := report_files.made_at(report):
        return time
    raise UnreadableError(
        f"{name} has the timestamp {report.get('timestamp')!r:.60}, and --since needs a time; "
        "give the report as Ceph has printed it"
    )
