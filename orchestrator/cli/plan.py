"""`orchestrator plan`: shows what `run` would change, and changes nothing."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli import report, what_if
from orchestrator.cli.audit import sources
from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from orchestrator.model.plan import Plan
    from orchestrator.workstation.on_hosts import Workstation


@click.command(epilog=ending.EXIT_CODES)
@options.target_options
@options.output_format_option("text")
@click.option("--explain", is_flag=True, help="Say for each host why it was chosen or not.")
@click.option("--diff", is_flag=True, help="Show how files and options would change.")
@click.option("-v", "--verbose", is_flag=True, help="List each change and note, however many.")
@click.option(
    "--strict",
    is_flag=True,
    help="Exit with 3 if anything is blocked for good, even if other changes are pending.",
)
@click.option(
    "--save",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Also write the plan to this file, for `run --plan`.",
)
@options.thorough_option
@options.allow_partial_option
@report.page_option
@options.gathers_facts_early
@ending.report_user_errors
def plan(  # noqa: PLR0913 - one for each option
    target: options.Target,
    output: str,
    *,
    explain: bool,
    diff: bool,
    verbose: bool,
    strict: bool,
    thorough: bool,
    allow_partial: bool,
    page: Path | None,
    save: Path | None,
) -> NoReturn:
    """Show the changes that `run` would make now. Nothing is changed.

    With --kubeconfig and -f, the plan is for the manifest in the file, as if it were applied.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.console import differences, documents, placements, plans
    from orchestrator.workstation import saved_plans

    if save:
        _refuse_other_file(save)
    workstation = workstations.build_workstation(
        target, reading.quiet_progress_view(), preview=True
    )
    workstation.dependencies.thorough = thorough
    computed_plan, outcome = workstation.plan()
    ending.exit_if_no_facts(workstation, outcome)
    if save:
        saved = saved_plans.document(workstation, computed_plan)
        report.write_whole(save, documents.dumps(saved, "json") + "\n")
    dry_runs = workstation.dry_run() if diff else ()  # runs the steps in Ansible's check mode
    if output == "text":
        echo(plans.plan_text(workstation.cluster.key, computed_plan, verbose=verbose))
        if dry_runs:
            echo(differences.dry_run_text(dry_runs))
        if explain:
            echo(placements.placements_text(workstation.placements(computed_plan)))
    else:
        placement_document = placements.placements_document(workstation.placements(computed_plan))
        diffs = {"differences": differences.dry_run_documents(dry_runs)} if diff else {}
        echo(
            documents.dumps(
                {**documents.plan_document(computed_plan), **placement_document, **diffs}, output
            )
        )
    if page:  # the HTML file that --report names
        _write_page(page, workstation, computed_plan)
    needs_a_person = any(
        not reason.transient and not (allow_partial and reason.is_isolated)
        for reason in computed_plan.blocked
    )
    code = ending.plan_exit_code(computed_plan, allow_partial=allow_partial)
    sys.exit(ending.BLOCKED if strict and needs_a_person else code)


def _write_page(page: Path, workstation: "Workstation", computed_plan: "Plan") -> None:
    """Write an HTML page that shows how full each OSD will be after the plan."""
    from orchestrator.console import forecasts

    forecast = computed_plan.forecast
    facts = daemons.gather_facts(workstation)
    if not (forecast and forecast.osds):
        # `map_edits` are the plan's changes that move data, and `pace` is the recent recovery rate.
        forecast = what_if.forecast(
            sources.forecaster(workstation), list(computed_plan.map_edits), facts.pace
        )
    rows = (
        *forecasts.summary(forecast),
        *(("blocked", blocker.message) for blocker in computed_plan.blocked),
    )
    report.write_picture(
        page, facts.cluster, f"{workstation.cluster.key} after the plan", rows, forecast
    )


def _refuse_other_file(path: Path) -> None:
    """Raise a usage error if saving would overwrite anything but an earlier plan."""
    from orchestrator.workstation import saved_plans

    try:
        if path.exists() and path.stat().st_size:
            saved_plans.read(path)
    except saved_plans.NoSavedPlanError:
        raise click.UsageError(
            f"--save {path} exists, and is no saved plan; name another"
        ) from None
