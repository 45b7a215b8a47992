"""`orchestrator upgrade`: shows, pauses and resumes an upgrade of Ceph."""

from __future__ import annotations

import sys
from dataclasses import replace
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.console import escaping
from orchestrator.console.output import echo
from orchestrator.model.daemons.upgrade import ORDER, PAUSE_ANNOTATION, Pause

if TYPE_CHECKING:
    from orchestrator.model.facts import Cluster
    from orchestrator.model.plan import Plan
    from orchestrator.model.spec import CephCluster
    from orchestrator.planning.upgrades.remainder import Remainder


@click.group()
def upgrade() -> None:
    """Show, pause or resume an upgrade of Ceph.

    To begin an upgrade, change spec.cephVersion.image.
    """


@upgrade.command()
@options.target_options
@options.output_format_option("text")
@ending.report_user_errors
def status(target: options.Target, output: str) -> NoReturn:
    """Show how far the upgrade is, and what it waits for.

    The exit code is 3 if it shows anything as blocked, such as a paused upgrade or a dead host.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.console import documents, plans, upgrades
    from orchestrator.planning.upgrades import former_pods, releases, remainder
    from orchestrator.planning.upgrades.upgrade_blockers import pauses

    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    plan, outcome = workstation.plan()
    ending.exit_if_no_facts(workstation, outcome)
    # Only the CephCluster's own blockers can prevent an upgrade from starting.
    if plan.upgrade is None:
        plan = replace(
            plan, blocked=tuple(blocker for blocker in plan.blocked if blocker.object is None)
        )
    facts = workstation.dependencies.cache.facts.get(workstation.cluster.key)
    if facts:
        progress, waits = former_pods.add_to(plan.upgrade, facts)
        plan = replace(plan, upgrade=progress, blocked=(*plan.blocked, *waits))
    cluster = facts.cluster if facts else None
    all_pauses = list(pauses(workstation.cluster.annotations, cluster))
    left = remainder.find(workstation.cluster.spec, facts) if facts else remainder.Remainder()
    if output == "text":
        lines = _stage_lines(plan, cluster, left)
        if all(reason.code != "UpgradePaused" for reason in plan.blocked):
            pause_lines = [
                upgrades.pause_line(Pause(before=before, remedy=remedy))
                for before, remedy in all_pauses
            ]
            lines += [line for line in pause_lines if line not in lines]  # the stages have some
        lines += plans.blocked_lines(plan.blocked)
        echo(escaping.lines(lines))
    else:
        document = documents.plan_document(plan)
        shown = {key: document.get(key) for key in ("upgrade", "blocked")}
        if left.is_mixed:  # a refused image leaves no stages, although the upgrade is unfinished
            shown["versions"] = {
                releases.format_version(version): count
                for version, count in sorted(left.running.items())
            }
        if left.last_stage and not plan.upgrade:
            shown["lastStage"] = list(left.last_stage)
        if all_pauses:
            shown["pauses"] = [
                {"before": before, "remedy": remedy} for before, remedy in all_pauses
            ]
        echo(documents.dumps(shown, output))
    sys.exit(ending.BLOCKED if plan.blocked else ending.CONVERGED)


def _stage_lines(plan: Plan, cluster: Cluster | None, left: Remainder) -> list[str]:
    from orchestrator.console import upgrades
    from orchestrator.planning.upgrades import releases

    counts = releases.describe_counts(left.running)
    if plan.upgrade:
        return [*upgrades.progress_lines(plan)]
    if cluster is None and plan.blocked:  # without a blocker, it is yet to be created
        return ["Ceph does not answer, so it is not known whether an upgrade is in progress"]
    if plan.blocked and left.is_mixed:
        return [f"the daemons have different versions: {counts}"]
    if left.last_stage:
        return [
            f"the daemons have one version: {counts}"
            if counts
            else "Ceph did not tell its versions",
            f"left of the upgrade's last stage: {', '.join(left.last_stage)}",
            "`orchestrator status` says what that waits for",
        ]
    return ["no upgrade is in progress", *upgrades.new_image_lines(plan)]


@upgrade.command()
@options.target_options
@click.option(
    "--before",
    type=click.Choice([str(kind) for kind in ORDER]),
    help="Go on until it is the turn of these daemons.",
)
@ending.report_user_errors
def pause(target: options.Target, before: str | None) -> None:
    """Pause the upgrade until `upgrade resume`. A step that is already planned still runs.

    The pause is stored in the cluster. It also applies to an upgrade that has not begun yet.
    """
    from orchestrator.cli.common import kubernetes

    if kubernetes.is_targeted(target):
        key = kubernetes.annotate(target, PAUSE_ANNOTATION, before or "true")
    else:
        key = _store_pause(target, paused=True, before=before or "").key
    echo(f"{key}: upgrades pause before the next {before or 'daemon'}")
    # A step is planned from the last look, and does not read the pause again.
    echo("a step that was planned before this moment still runs, and may restart daemons")


@upgrade.command()
@options.target_options
@ending.report_user_errors
def resume(target: options.Target) -> None:
    """End a pause. The next `run`, `run --watch` or the operator goes on with the upgrade."""
    from orchestrator.cli.common import kubernetes

    if kubernetes.is_targeted(target):
        key = kubernetes.annotate(target, PAUSE_ANNOTATION, None)
        echo(f"{key}: upgrades are not paused")
        return
    cluster = _store_pause(target, paused=False)
    if cluster.annotations.get(PAUSE_ANNOTATION, "false") != "false":
        ending.print_to_stderr(
            f"Error: the annotation {PAUSE_ANNOTATION} still pauses it; remove that"
        )
        sys.exit(ending.BLOCKED)
    # Nothing was planned, so it is not known whether the upgrade can go on, or exists at all.
    advice = "`orchestrator upgrade status` shows what is left for the next run"
    echo(f"{cluster.key}: upgrades are not paused; {advice}")


def _store_pause(target: options.Target, *, paused: bool, before: str = "") -> CephCluster:
    """Store or end the pause in the mons of a cluster on hosts, and return its manifest.

    First try the host that ran Ceph's commands last time. If that fails, gather facts to find one.
    """
    from orchestrator.cli.common import reading, workstations
    from orchestrator.workstation.procedures import mon_playbooks

    workstation = workstations.build_workstation(target, reading.quiet_progress_view(), warn=False)
    variables = {"upgrade_paused": paused, "upgrade_pause_before": before}
    if not mon_playbooks.store_on_last_host(workstation, "upgrade_pause.yml", variables):
        why = "the pause is stored in the mons, and they do not answer; try again"
        if paused:  # no annotation ends a stored pause
            why += f", or use the annotation {PAUSE_ANNOTATION}"
        mon_playbooks.gather_and_run(
            workstation, "upgrade_pause.yml", variables, without_quorum=why
        )
    return workstation.cluster
