"""`orchestrator recover`: recovers a cluster whose mons cannot form a quorum by themselves."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options


@click.command()
@options.target_options
@click.option("--from", "file", type=options.FILE, help="A file of `orchestrator backup`.")
@click.option("--identity", type=options.FILE, help="The private key that opens it.")
@click.option(
    "--lost",
    multiple=True,
    metavar="NAME",
    help="A mon, OSD or host that is gone for good, such as mon.b; may be given more than once.",
)
@click.option("--check", is_flag=True, help="Only show what is lost, and what would be done.")
@click.option("-y", "--yes", is_flag=True, help="Do not ask.")
@options.timeout_option
@options.lock_option
@ending.report_user_errors
def recover(  # noqa: PLR0913 - one for each option
    target: options.Target,
    *,
    file: Path | None,
    identity: Path | None,
    lost: tuple[str, ...],
    check: bool,
    yes: bool,
    timeout_seconds: float,
    lock_seconds: float,
) -> NoReturn:
    """Bring back a cluster whose mons have lost their quorum, their stores or their addresses.

    It says what is lost, shows the smallest recovery that is enough, and asks. It deletes no store.
    If it is interrupted, the same command goes on.

    Exit codes: 0 recovered, 1 a step has failed or the backup cannot be used, 2 wrong usage,
    3 refused or blocked, 10 a recovery is possible (--check).
    """
    from orchestrator.backups import BackupError, age, contents
    from orchestrator.cli.common import kubernetes
    from orchestrator.cli.recovery import recover_hosts

    if (file is None) != (identity is None):
        raise click.UsageError("name the backup with --from, and its private key with --identity")
    try:
        backup = contents.read(age.decrypt(file, identity)) if file and identity else None
        if kubernetes.is_targeted(target):
            kubernetes.import_operator()
            from orchestrator.cli.recovery import recover_kubernetes

            # This call ends the process, so the code after it runs only for a cluster on hosts.
            recover_kubernetes.recover(
                target, backup, check=check, yes=yes, lost=lost, timeout_seconds=timeout_seconds
            )
        command = recover_hosts.Command(target, backup, lost, timeout_seconds, lock_seconds)
        command.recover(check=check, yes=yes)
    except BackupError as error:
        ending.print_to_stderr(f"Error: {file}: {error}")
        sys.exit(ending.FAILED)
