"""`orchestrator audit`: finds the hidden risks of any cluster. It only reads."""

from __future__ import annotations

import difflib
import sys
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli import report
from orchestrator.cli.audit import sources
from orchestrator.cli.common import options
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from collections.abc import Sequence

EXIT_CODES = """
\b
Exit codes: 0 no finding above a hint, 1 the cluster cannot be asked,
2 wrong usage or no report, 3 a warning, 4 a critical finding.
"""
_EXIT_CODE_BY_SEVERITY = {"warning": 3, "critical": 4}


@click.command(epilog=EXIT_CODES)
@sources.source_options
@click.option("--all", "whole", is_flag=True, help="Show each finding with all of its remedy.")
@click.option(
    "--accept",
    multiple=True,
    metavar="CODE",
    help="Let these findings not count for the exit code; may be given more than once.",
)
@click.option(
    "--report",
    "page",
    type=click.Path(dir_okay=False, path_type=Path),
    callback=report.check_page,
    help="Also write a page with the findings and the CRUSH tree.",
)
@click.option(
    "--since",
    "earlier_path",
    metavar="REPORT",
    type=click.Path(allow_dash=True, path_type=Path),
    help="Compare with this earlier report: what is new or gone, and when the OSDs will be full.",
)
@options.output_format_option("text")
def audit(  # noqa: PLR0913 - one for each option
    target: options.Target,
    *,
    named: str | None,
    ssh_words: str,
    whole: bool,
    accept: tuple[str, ...],
    page: Path | None,
    earlier_path: Path | None,
    output: str,
) -> NoReturn:
    """Find the risks that HEALTH_OK hides, in any Ceph cluster.

    Give the output of `ceph report` as a file or as -, or name one host with an admin's key.
    Nothing is installed or changed there.
    """
    from orchestrator import audit as checks
    from orchestrator.cli.audit import report_files, since
    from orchestrator.console import audit_history

    accepted_codes = _known_codes([code for text in accept for code in text.split(",")])
    # `named` is the command's argument: a report file, `-` for standard input, or a host.
    if named == str(earlier_path) == "-":
        raise click.UsageError("only one report can be piped in; give the other as a file")
    earlier = since.read(earlier_path) if earlier_path else None
    # `ssh_words` is --ssh-common-args, and `target` has the options -f, -i and --kubeconfig.
    with sources.open_source(named, ssh_words, target, by_kubectl=True) as opened:
        if earlier:
            since.require_comparable(earlier, opened)
        source = sources.with_details(opened)
        # Hints get their commands only with --all (`whole`), --report (`page`), JSON or YAML.
        shows_hints = whole or bool(page) or output != "text"
        audited = checks.audit(
            source.facts, source.cluster, source.forecast, advises_hints=shows_hints
        )
    unknown = list(audited.unknown)
    if source.unknowns:  # texts about the facts that this source does not provide
        unknown.append("; ".join(source.unknowns))
    audit_report = audit_history.DatedAuditReport(
        facts=source.facts,
        cluster=source.cluster,
        findings=[
            finding for finding in audited.findings if finding.check.name not in accepted_codes
        ],
        accepted=[finding for finding in audited.findings if finding.check.name in accepted_codes],
        unknown=unknown,
        reported_at=report_files.made_at(source.report or {}),
        history=since.history(earlier, source, audited.findings) if earlier else None,
    )
    if output == "text":
        echo(audit_history.text(audit_report, whole=whole))
    else:
        from orchestrator.console import documents

        echo(documents.dumps(audit_history.document(audit_report), output))
    if page:
        report.write_audit(page, audit_report)
    sys.exit(_EXIT_CODE_BY_SEVERITY.get(audit_report.severity, 0))


def _known_codes(codes: Sequence[str]) -> set[str]:
    from orchestrator.audit.table import CHECKS

    names = [check.name for check in CHECKS]
    if unknown := [code for code in codes if code not in names]:
        similar_names = difflib.get_close_matches(unknown[0], names) or names
        raise click.UsageError(
            f"--accept {unknown[0]}: there is no such code; write one of {', '.join(similar_names)}"
        )
    return set(codes)
