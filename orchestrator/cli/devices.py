"""`orchestrator devices`: lists every disk and says why it is used or not."""

import sys

import click

from orchestrator.cli import ending, options

WIDE = 240  # the width in columns if the output is no terminal


@click.command()
@options.target_options
@options.output_format_option("table")
@ending.report_user_errors
def devices(target: options.Target, output: str) -> None:
    """Show every disk of every host, whether it is used, and why. Nothing is changed."""
    from rich.console import Console

    from orchestrator.cli import reading, stations
    from orchestrator.console import devices as device_lists
    from orchestrator.console import documents

    station = stations.build_workstation(target, reading.quiet_progress_view(), preview=True)
    listing, seen = station.devices()
    ending.exit_if_no_facts(station, seen)
    if output == "table":
        console = Console() if sys.stdout.isatty() else Console(width=WIDE)
        console.print(device_lists.devices_table(listing))
    else:
        click.echo(documents.dumps(device_lists.devices_document(listing), output))
