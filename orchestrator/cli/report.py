"""`orchestrator report`: writes an HTML page about the last run."""

import os
import shutil
import sys
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.common.sources import Sources
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from orchestrator.console.findings import AuditReport
    from orchestrator.model.disks.forecast import Forecast
    from orchestrator.model.facts import Cluster

_PAGE_START = b"""<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="robots" content="noindex">
"""
"""How each of our pages begins; see `report/head.html.j2`."""


def check_page(_context: click.Context, _option: click.Parameter, page: Path | None) -> Path | None:
    """Return the value of `--report`. Refuse it if the page would replace another kind of file."""
    if page is None or str(page) == "-":
        return page
    try:
        if not page.parent.is_dir():
            raise click.UsageError(f"--report {page}: its folder does not exist; make it")
        if not page.is_file():  # a new file, a pipe or a device
            return page
        with page.open("rb") as file:
            start = file.read(len(_PAGE_START))
    except OSError as error:
        raise click.UsageError(f"--report {page}: {error.strerror}; name a new file") from None
    if start not in {b"", _PAGE_START}:
        raise click.UsageError(
            f"--report would overwrite {page}, which is not a page of this program; name a new "
            "file, such as page.html. To compare with an earlier Ceph report, use `audit --since`"
        )
    return page


page_option = click.option(
    "--report",
    "page",
    type=click.Path(dir_okay=False, path_type=Path),
    callback=check_page,
    help="Also write a page with the CRUSH tree, and the fill of each OSD now and afterwards.",
)


@click.command()
@options.known_manifest_option
@options.name_option
@click.option(
    "-o",
    "--output",
    type=click.Path(dir_okay=False, allow_dash=True, path_type=Path),
    default="report.html",
    show_default=True,
    help="Where to write the page; - prints it.",
)
@ending.report_user_errors
def report(manifest: Sources | None, name: str, output: Path) -> None:
    """Write an HTML page about the last run: its changes with reasons, times, and hosts."""
    from orchestrator.cli.common import reading
    from orchestrator.report import making
    from orchestrator.workstation import on_hosts

    home = reading.state_directory()
    key = reading.cluster_key(home, manifest, name, warn=False)
    page = making.render_last_run(home, key, on_hosts.last_status(home, key), datetime.now(UTC))
    if not page:
        ending.print_to_stderr(
            f"Error: no run of {key} is known here; use `orchestrator run` first"
        )
        sys.exit(ending.FAILED)
    write_whole(output, page)
    if str(output) != "-":
        ending.print_to_stderr(f"{key}: the report of the last run is in {output}")


def write_picture(
    output: Path,
    cluster: "Cluster | None",
    title: str,
    rows: Iterable[tuple[str, str]],
    forecast: "Forecast",
) -> None:
    """Write an HTML page with the CRUSH tree, and each OSD's fill now and after the change."""
    from orchestrator.report import page

    ratios = cluster.full_ratios if cluster else {}
    write_whole(output, page.picture(title, rows, forecast, ratios, datetime.now(UTC)))
    ending.print_to_stderr(f"the page is in {output}")


def write_audit(output: Path, audit_report: "AuditReport") -> None:
    from orchestrator.report import page

    write_whole(output, page.audit(audit_report, datetime.now(UTC)))
    ending.print_to_stderr(f"the page is in {output}")


def write_whole(output: Path, page: str) -> None:
    """Write the text to a file or to stdout. If the disk is full, the old file is kept."""
    if str(output) == "-":
        echo(page, nl=False)
        return
    path = output.resolve()
    try:
        if path.exists() and not path.is_file():  # a pipe or a device
            path.write_text(page, encoding="utf-8")
            return
        _replace_atomically(path, page)
    except OSError as error:
        raise click.FileError(str(output), error.strerror) from error


def _replace_atomically(path: Path, page: str) -> None:
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        temporary.write_text(page, encoding="utf-8")
        if path.exists():
            shutil.copymode(path, temporary)
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)
