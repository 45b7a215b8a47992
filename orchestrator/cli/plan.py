"""`orchestrator plan`: shows what `run` would change, and changes nothing."""

import sys
from typing import NoReturn

import click

from orchestrator.cli import ending, options


@click.command(epilog=ending.EXIT_CODES)
@options.target_options
@options.output_format_option("text")
@click.option("--explain", is_flag=True, help="Say for each host why it was chosen or not.")
@click.option("--diff", is_flag=True, help="Show how files and options would change.")
@options.thorough_option
@ending.report_user_errors
def plan(
    target: options.Target, output: str, *, explain: bool, diff: bool, thorough: bool
) -> NoReturn:
    """Show every change that `run` would make now. Nothing is changed.

    With --kubeconfig and -f, the plan is for the manifest in the file, as if it were applied.
    """
    from orchestrator.cli import reading, stations
    from orchestrator.console import differences, documents, placements, plans

    station = stations.build_workstation(target, reading.quiet_progress_view(), preview=True)
    station.world.thorough = thorough
    wanted, seen = station.plan()
    ending.exit_if_no_facts(station, seen)
    rehearsed = station.rehearse() if diff else ()
    if output == "text":
        click.echo(plans.plan_text(station.cluster.key, wanted))
        if rehearsed:
            click.echo(differences.dry_run_text(rehearsed))
        if explain:
            click.echo(placements.placements_text(station.placements(wanted)))
    else:
        placed = placements.placements_document(station.placements(wanted))
        written = {"differences": differences.dry_run_documents(rehearsed)} if diff else {}
        click.echo(
            documents.dumps({**documents.plan_document(wanted), **placed, **written}, output)
        )
    sys.exit(ending.plan_exit_code(wanted))
