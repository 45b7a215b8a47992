"""`orchestrator bundle`: writes a support bundle with status and logs."""

import os
import time
from pathlib import Path

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons, logs
from orchestrator.console import escaping
from orchestrator.console.output import echo


@click.command()
@click.argument("file", required=False, type=click.Path(dir_okay=False, path_type=Path))
@options.target_options
@click.option(
    "--since",
    default="1d",
    show_default=True,
    callback=logs.seconds_ago,
    help="The age of the oldest lines of logs.",
)
@click.option(
    "--tail",
    type=click.IntRange(min=-1),
    default=5000,
    show_default=True,
    help="The most lines of each log; -1 for all.",
)
@options.output_format_option("text")
@ending.report_user_errors
def bundle(target: options.Target, file: Path | None, since: int, tail: int, output: str) -> None:
    """Write plan, status, health, versions and logs into one archive, without secrets.

    FILE must not exist; by default it is ceph-bundle-TIME.tar.gz. It needs no quorum.
    """
    from orchestrator.console import documents
    from orchestrator.workstation.procedures import bundle as contents

    file = file or Path(time.strftime("ceph-bundle-%Y%m%dT%H%M%SZ.tar.gz", time.gmtime()))
    if os.path.lexists(file) or not os.access(file.parent, os.W_OK):
        raise click.UsageError(f"{file} must be a new file in a folder that you may write to")
    workstation = daemons.quiet_workstation(target, plans=True)
    facts = daemons.gather_facts(workstation)
    with daemons.opened_shell(target, workstation) as shell:
        texts, missing = contents.gather(workstation, shell, facts, since=since, tail=tail)
    contents.write(file, {**texts, "missing.json": documents.dumps(missing, "json")})
    for name, why in missing.items():
        ending.print_to_stderr(escaping.quoted(f"Warning: without {name}: {why}"))
    summary = {"file": str(file), "files": sorted(texts), "missing": missing}
    text = (
        f"{file}: {len(texts)} files. They have names and addresses; read them before you publish"
    )
    echo(text if output == "text" else documents.dumps(summary, output))
