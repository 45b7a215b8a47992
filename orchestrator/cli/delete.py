"""`orchestrator delete`: removes a cluster, or resources such as pools, after confirmation."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options, passwords
from orchestrator.cli.common.sources import Sources
from orchestrator.console import escaping
from orchestrator.console.output import echo


@click.command(epilog=ending.EXIT_CODES)
@click.argument("objects", metavar="[KIND/NAME]...", nargs=-1)
@options.manifest_option
@options.name_option
@options.inventory_option
@click.option("-y", "--yes", is_flag=True, help="Delete without asking.")
@click.option("--check", is_flag=True, help="Only show what would be deleted.")
@options.output_option
@options.timeout_option
@options.lock_option
@passwords.password_options
@ending.report_user_errors
def delete(  # noqa: PLR0913, PLR0917 - one for each option
    objects: tuple[str, ...],
    manifest: Sources,
    name: str,
    inventories: tuple[Path, ...],
    yes: bool,  # noqa: FBT001 - click gives it
    check: bool,  # noqa: FBT001
    output: str,
    timeout_seconds: float,
    lock_seconds: float,
    asked: passwords.PasswordOptions,
) -> NoReturn:
    """Remove the cluster from its hosts, or only the objects that are named.

    The plan is shown first. Daemons and configuration are removed. Data, disks and keys stay, so
    `run` can bring the same cluster back. They are destroyed only if
    spec.cleanupPolicy.confirmation is yes-really-destroy-data.

    For example, this deletes a pool with its data, and nothing else:
    orchestrator delete CephBlockPool/replicapool -f cluster.yaml -i hosts.yml

    An object that still has images, subvolumes or buckets is not deleted. But a filesystem goes
    with all its files, and with the reclaim policy Delete, the bucket of an ObjectBucketClaim goes
    with all its objects.
    """
    from orchestrator.cli import object_deletion
    from orchestrator.cli.common import reading
    from orchestrator.console import documents, plans
    from orchestrator.workstation import on_hosts

    view = reading.progress_view(output)
    kinds = [object_deletion.parse_kind(argument) for argument in objects]
    parsed = reading.manifest(manifest, name)
    # A run removes the cluster if `deleting` is set. With named objects, only those are removed.
    cluster = replace(parsed.cluster, deleting=not objects)
    parsed = replace(parsed, cluster=cluster)
    entered_passwords = passwords.prompt_for_passwords(asked)
    workstation = on_hosts.build_workstation(
        parsed, inventories, reading.state_directory(), view, entered_passwords
    )
    if objects:
        with view.showing(check=True):
            # This also marks the objects for deletion in `workstation`, for the run below.
            plan = object_deletion.plan(workstation, dict(zip(objects, kinds, strict=True)))
        target_text = " ".join(objects)
        consequences = object_deletion.LOST
    else:
        plan, outcome = workstation.plan()
        ending.exit_if_no_facts(workstation, outcome)
        target_text = f"the cluster {plan.fsid}"
        consequences = plans.deletion_text(plan)
    is_refused = bool(objects and plan.blocked)
    if check or is_refused:
        echo(plans.plan_text(cluster.key, plan), err=output == "json")
        if not check:
            ending.report_if_locked_out(workstation, plan)
        sys.exit(ending.BLOCKED if is_refused else ending.plan_exit_code(plan))
    if plan.steps:  # without steps, the reason is printed at the end
        echo(plans.plan_text(cluster.key, plan), err=output == "json")
        echo(consequences, err=output == "json")
        _confirm_deletion(target_text, yes=yes)
    elif not yes:
        # The user has confirmed nothing, so the run must not wait: after a wait,
        # it could find steps that delete something.
        timeout_seconds = 0
    # The usual advice names the next run, but that would set up again what the manifest describes.
    ending.set_interruption_advice(
        "nothing is undone. To finish the deletion, call the same command again"
    )
    with view.showing():
        result = workstation.run(timeout_seconds=timeout_seconds, lock_seconds=lock_seconds)
    if output == "json":
        echo(documents.dumps_line("result", documents.result_document(result)))
    ending.finish(workstation, result)


def _has_terminal() -> bool:
    return sys.stdin.isatty()


def _confirm_deletion(what: str, *, yes: bool) -> None:
    """Ask the user to type `yes`, as terraform destroy does. A script must use --yes instead."""
    if yes:
        return
    if not _has_terminal():
        raise click.UsageError("there is no terminal to ask at; use --yes to delete without asking")
    answer = click.prompt(escaping.line(f"Type yes to delete {what}"), default="", err=True)
    if answer.strip() != "yes":
        ending.print_to_stderr("nothing was changed")
        sys.exit(ending.FAILED)
