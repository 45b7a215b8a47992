"""`orchestrator devices`: lists every disk and says why it is used or not."""

import sys

import click
from rich.console import Console

from orchestrator.cli import ending, options, reading, stations
from orchestrator.console import devices as device_lists
from orchestrator.console import documents

WIDE = 240  # the width in columns if the output is no terminal


@click.command()
@options.target_options
@options.form_option("table")
@ending.clear_errors
def devices(target: options.Target, output: str) -> None:
    """Show every disk of every host, whether it is used, and why. Nothing is changed."""
    station = stations.of(target, reading.silent(), preview=True)
    listing, seen = station.devices()
    ending.leave_if_unseen(station, seen)
    if output == "table":
        console = Console() if sys.stdout.isatty() else Console(width=WIDE)
        console.print(device_lists.devices_table(listing))
    else:
        click.echo(documents.dumps(device_lists.devices_document(listing), output))
