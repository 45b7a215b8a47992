"""`orchestrator dismiss`: clears the notice NewAndEmpty, or removes an unreadable request."""

import click

from orchestrator.cli.common import ending, options
from orchestrator.console.output import echo


@click.command()
@click.argument("record", metavar="NAME")
@options.target_options
@ending.report_user_errors
def dismiss(target: options.Target, record: str) -> None:
    """End the note NewAndEmpty, or remove an unreadable request.

    NAME is NewAndEmpty, or the name that RequestUnreadable gives, such as host/ceph-2.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.workstation.procedures import dismissal

    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    removed = dismissal.dismiss(workstation, record)
    echo(f"{record}: {'dismissed' if removed else 'there is no such note'}")
