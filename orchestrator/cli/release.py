"""`orchestrator release`: stops managing an adopted cluster. Its daemons keep running."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options, passwords
from orchestrator.cli.common.sources import Sources
from orchestrator.console.output import echo


@click.command(epilog=ending.EXIT_CODES)
@options.manifest_option
@options.name_option
@options.inventory_option
@click.option("--check", is_flag=True, help="Only show what would be done.")
@options.output_option
@options.timeout_option
@options.lock_option
@passwords.password_options
@ending.report_user_errors
def release(  # noqa: PLR0913 - one for each option
    *,
    manifest: Sources,
    name: str,
    inventories: tuple[Path, ...],
    check: bool,
    output: str,
    timeout_seconds: float,
    lock_seconds: float,
    asked: passwords.PasswordOptions,
) -> NoReturn:
    """Stop managing a cluster. Its daemons keep running.

    A cluster in containers goes to cephadm, whoever made it. One from packages must be adopted.

    Files, users and units become as they were found. What the manifest has added or changed since,
    such as OSDs, pools and options, stays. Another `run` adopts the cluster again.
    """
    from orchestrator.cli.common import reading
    from orchestrator.console import documents, plans
    from orchestrator.reconcile.planner import Release
    from orchestrator.workstation import on_hosts

    view = reading.progress_view(output)
    parsed_manifest = reading.manifest(manifest, name, warn=False)
    # A release must never delete the cluster, even if the manifest marks it for deletion.
    parsed_manifest = replace(
        parsed_manifest, cluster=replace(parsed_manifest.cluster, deleting=False)
    )
    entered_passwords = passwords.prompt_for_passwords(asked)
    workstation = on_hosts.build_workstation(
        parsed_manifest,
        inventories,
        reading.state_directory(),
        reading.quiet_progress_view() if check else view,
        entered_passwords,
    )
    # In this mode, the planner plans the release instead of reconciling the manifest.
    workstation.dependencies.memory.mode = Release()
    if check:
        plan, outcome = workstation.plan()
        ending.exit_if_no_facts(workstation, outcome)
        as_json = documents.dumps_line("check", documents.plan_document(plan))
        echo(as_json if output == "json" else plans.plan_text(parsed_manifest.cluster.key, plan))
        sys.exit(ending.plan_exit_code(plan))
    ending.set_interruption_advice(
        "nothing is undone. To finish the release, call the same command again"
    )
    with view.showing():
        result = workstation.run(timeout_seconds=timeout_seconds, lock_seconds=lock_seconds)
    if output == "json":
        echo(documents.dumps_line("result", documents.result_document(result)))
    ending.finish(workstation, result)
