"""`orchestrator backup`: saves the state that cannot be rebuilt from OSDs, and verifies backups."""

from __future__ import annotations

import os
import sys
from collections import Counter
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.backups import BackupError, age
from orchestrator.cli.common import ending, options
from orchestrator.cli.common.folder import is_cluster_on_command_line
from orchestrator.console.output import echo, echo_line

if TYPE_CHECKING:
    from collections.abc import Callable

    from orchestrator.backups.contents import Backup
    from orchestrator.model.names import ClusterKey


@click.group(invoke_without_command=True)
@options.target_options
@click.option(
    "-o",
    "--output",
    "file",
    type=click.Path(dir_okay=False, path_type=Path),
    help="The file to write. It must not exist.",
)
@click.option(
    "-r",
    "--recipient",
    "recipients",
    multiple=True,
    help="A public key of age or SSH, or a file of such keys; may be given more than once.",
)
@ending.report_user_errors
def backup(target: options.Target, file: Path | None, recipients: tuple[str, ...]) -> None:
    """Save the keys, options and maps of a cluster in an encrypted file.

    A mon's host, or the operator's pod, encrypts the file with age. Only the private keys of the
    recipients open it.
    """
    if click.get_current_context().invoked_subcommand:
        if file or recipients or is_cluster_on_command_line():
            raise click.UsageError("write the options after `verify`")
        return
    if file is None or not recipients:
        raise click.UsageError("name the new file with -o, and who may open it with --recipient")
    if os.path.lexists(file):
        raise click.UsageError(f"-o {file} exists, and is never overwritten; choose another name")
    if not (file.parent.is_dir() and os.access(file.parent, os.W_OK)):
        raise click.UsageError(f"-o {file}: {file.parent} is not a folder that you may write to")
    keys = [key for recipient in recipients for key in _public_keys(recipient)]
    # With `recorded`, the cluster stores the time of this backup.
    cluster = _saver(target)(file, keys, recorded=True)
    echo_line(f"{cluster}: saved in {file}; keep it outside the cluster")


@backup.command()
@click.argument("file", type=options.FILE)
@click.option(
    "--identity", type=options.FILE, required=True, help="The private key of one recipient."
)
@options.target_options
@ending.report_user_errors
def verify(file: Path, identity: Path, target: options.Target) -> NoReturn:
    """Say whether a backup opens, is whole, and is still enough for the cluster.

    Without -f and -i, or --kubeconfig, only the file is checked.

    Exit codes: 0 it is good, 1 it cannot be used, 3 the cluster does not answer, 10 the cluster has
    changed since.
    """
    from orchestrator.backups import contents
    from orchestrator.shared.wording import pluralize
    from orchestrator.workstation.procedures.backup import read_cluster

    save = _saver(target) if _names_cluster(target) else None
    try:
        saved = contents.read(age.decrypt(file, identity))
        counts = sorted(Counter(item.kind for item in saved.items).items())
        echo_line(f"{file} opens and is whole: cluster {saved.fsid}, made {saved.created_at}")
        echo_line(f"it has {', '.join(pluralize(count, kind) for kind, count in counts)}")
        if save is None:
            echo("to compare it with the cluster, add -f and -i, or --kubeconfig")
            sys.exit(ending.CONVERGED)
        current = read_cluster(save)
    except BackupError as error:
        _refuse(file, str(error))
    if current.fsid != saved.fsid:
        _refuse(file, f"it is of another cluster; this one is {current.fsid}")
    differences = contents.differences(saved, current)
    for item, change_type in differences.items():
        echo_line(f"  {change_type:<7}  {item.kind} {item.name}")
    echo("the cluster has changed since; make a new backup" if differences else "it is up to date")
    sys.exit(ending.PENDING if differences else ending.CONVERGED)


def list_what_is_newer(saved: Backup, target: options.Target) -> None:
    """After a recovery, print the items that are newer in the cluster than in the backup."""
    from orchestrator.backups import BackupError, contents
    from orchestrator.stores import StoreError
    from orchestrator.workstation.procedures.backup import read_cluster

    try:
        differences = contents.differences(saved, read_cluster(_saver(target)))
    except (click.ClickException, BackupError, StoreError) as error:
        echo_line(f"note: the cluster could not be compared with the backup: {error}")
        return
    for item, change_type in differences.items():
        if change_type != "removed" and item.kind in {"user", "filesystem", "passphrase", "module"}:
            echo_line(f"note: {item.kind} {item.name} is newer than the backup, and is kept")


def _refuse(file: Path, why: str) -> NoReturn:
    ending.print_to_stderr(f"Error: {file}: {why}")
    sys.exit(ending.FAILED)


def _names_cluster(target: options.Target) -> bool:
    return bool(target.manifest or target.inventories or target.kubeconfig or target.namespace)


def _public_keys(recipient: str) -> list[str]:
    """Return the keys of one --recipient, which is a public key or a file of such keys."""
    from orchestrator.cli.common import texts

    try:
        # Path.exists raises an error for an RSA key, which is too long for the name of a file.
        if os.path.exists(recipient):  # noqa: PTH110
            return age.recipients(texts.read_manifest_text(Path(recipient)), recipient)
        return age.recipients(recipient, "--recipient, which names no file,")
    except BackupError as error:
        raise click.UsageError(str(error)) from error


def _saver(target: options.Target) -> Callable[..., ClusterKey]:
    """Return the function that writes a backup of this cluster, on hosts or in Kubernetes.

    It takes the file and the recipients' keys. With `recorded`, the cluster stores the backup's
    time.
    """
    from orchestrator.cli.common import kubernetes, reading, workstations
    from orchestrator.workstation.procedures.backup import save_from_host

    if kubernetes.is_targeted(target):
        kubernetes.refuse_options_for_hosts(target)
        kubernetes.import_operator()
        from orchestrator.cli.recovery import backup_kubernetes

        return partial(backup_kubernetes.save, target)
    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    return partial(save_from_host, workstation)
