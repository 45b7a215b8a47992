"""`orchestrator run`: changes the hosts until they match the manifest."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli import report
from orchestrator.cli.common import ending, options
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from orchestrator.console import progress
    from orchestrator.reconcile.one_round import Result
    from orchestrator.workstation import on_hosts


@click.command(epilog=ending.EXIT_CODES)
@options.target_options
@options.output_option
@options.timeout_option
@options.lock_option
@options.thorough_option
@options.allow_partial_option
@click.option("--check", is_flag=True, help="Run in Ansible's check mode and change nothing.")
@click.option(
    "-y",
    "--yes",
    is_flag=True,
    help="Do not ask before a pool goes down to one replica. Without a terminal, a run goes on "
    "without asking anyway.",
)
@click.option(
    "--plan",
    "plan_file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Do no more than this file of `plan --save` shows, or refuse.",
)
@click.option(
    "--overwrite", is_flag=True, help="Apply these files although others have applied newer ones."
)
@click.option(
    "--watch",
    "watching",
    is_flag=True,
    help="Keep running, and apply changes of the manifest or the inventory.",
)
@click.option(
    "--interval",
    type=click.FloatRange(min=1),
    default=300.0,
    show_default=True,
    help="With --watch: run again after about this many seconds, or sooner if work is left. "
    "With 3 or more mons, half of their timeout is the limit.",
)
@click.option(
    "--metrics-file",
    type=click.Path(dir_okay=False, path_type=Path),
    help="After each run, write the findings of `audit` there, for Prometheus' node exporter.",
)
@options.gathers_facts_early
@ending.report_user_errors
def run(  # noqa: PLR0913 - one for each option
    target: options.Target,
    output: str,
    timeout_seconds: float,
    lock_seconds: float,
    *,
    thorough: bool,
    allow_partial: bool,
    check: bool,
    yes: bool,
    plan_file: Path | None,
    overwrite: bool,
    watching: bool,
    interval: float,
    metrics_file: Path | None,
) -> NoReturn:
    """Change the hosts, or the daemons in Kubernetes, until they match the manifest."""
    from orchestrator.cli import watch
    from orchestrator.cli.common import confirmation, reading, workstations
    from orchestrator.console import documents

    single_run_options = {"check": check, "plan": plan_file, "overwrite": overwrite}
    used_options = [name for name, value in single_run_options.items() if value]
    _check_options(used_options if watching else [], metrics_file)
    view = reading.progress_view(output)
    can_prompt = not yes and confirmation.has_terminal(target)

    def reconcile(workstation: on_hosts.Workstation) -> Result:
        def once() -> Result:
            with view.showing():
                return workstation.run(timeout_seconds=timeout_seconds, lock_seconds=lock_seconds)

        workstation.dependencies.thorough = thorough
        if can_prompt and watching:
            workstation.dependencies.review = confirmation.block_unconfirmed_steps
        result = (
            confirmation.run_and_ask(workstation.dependencies, once)
            if can_prompt and not watching
            else once()
        )
        if output == "json":
            echo(documents.dumps_line("result", documents.result_document(result)))
        _write_metrics(metrics_file, workstation, result)
        return result

    if watching:
        watch.watch(target, view, reconcile, output=output, interval=interval)
    workstation = workstations.build_workstation(target, view)
    if workstation.cluster.deleting and target.manifest and target.inventories:
        raise click.UsageError(f"{target.manifest}: {reading.TO_BE_DELETED}")
    if overwrite and target.inventories:  # with nothing to compare, no file counts as outdated
        workstation.dependencies.memory.seen_descriptions = {}
    if plan_file:
        _hold_to_saved_plan(workstation, plan_file)
    if check:
        workstation.dependencies.thorough = thorough
        _run_check_mode(workstation, view, output, allow_partial=allow_partial)
    ending.finish(workstation, reconcile(workstation), allow_partial=allow_partial)


def _check_options(clashing_with_watch: list[str], metrics_file: Path | None) -> None:
    if clashing_with_watch:
        raise click.UsageError(f"--{clashing_with_watch[0]} and --watch cannot be used together")
    if metrics_file and not metrics_file.parent.is_dir():
        raise click.UsageError(f"--metrics-file {metrics_file}: its folder does not exist; make it")


def _hold_to_saved_plan(workstation: on_hosts.Workstation, path: Path) -> None:
    """Exit if the plan has grown since it was saved. Otherwise hold the run to what it shows."""
    from orchestrator.console import escaping
    from orchestrator.workstation import saved_plans

    try:
        saved = saved_plans.read(path)
    except saved_plans.NoSavedPlanError as error:
        text = (
            f"--plan {path} is no saved plan ({error}); write one with `orchestrator plan --save`"
        )
        raise click.UsageError(text) from None
    workstation.dependencies.memory.saved_plan = saved.signatures
    plan, outcome = workstation.plan()
    ending.exit_if_no_facts(workstation, outcome)
    changed = [*saved_plans.differences(saved, workstation, plan)]
    if not changed and plan.approvals:
        changed.append(plan.approvals[0].reason.message)
    if changed:
        lines = escaping.lines(f"  {line}" for line in changed)
        ending.refuse(f"{path} is out of date; save and read a new plan\n{lines}")


def _write_metrics(path: Path | None, workstation: on_hosts.Workstation, result: Result) -> None:
    if path is None:
        return
    from orchestrator.console import findings

    labels = {"namespace": workstation.cluster.key.namespace, "name": workstation.cluster.key.name}
    try:
        report.write_whole(path, findings.metrics(labels, result.facts))
    except click.FileError as error:  # a missing metrics file must not stop the reconciliation
        ending.print_to_stderr(f"Warning: {error.format_message()}")


def _run_check_mode(
    workstation: on_hosts.Workstation,
    view: progress.ProgressView,
    output: str,
    *,
    allow_partial: bool,
) -> NoReturn:
    """Show what a run would change. The exit code is the same as for `plan`."""
    from orchestrator.console import differences, documents, plans

    with view.showing(check=True):
        plan, outcome = workstation.plan()
        ending.exit_if_no_facts(workstation, outcome)
        dry_runs = workstation.dry_run()
    if output == "json":
        document = {
            **documents.plan_document(plan),
            "differences": differences.dry_run_documents(dry_runs),
        }
        echo(documents.dumps_line("check", document))
    else:
        echo(plans.plan_text(workstation.cluster.key, plan))
        echo(differences.dry_run_text(dry_runs))
    sys.exit(ending.plan_exit_code(plan, allow_partial=allow_partial))
