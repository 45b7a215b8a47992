"""`orchestrator what-if`: predicts the effect of losing an OSD, host or rack.

It changes nothing.

A `source` has the facts of a cluster, from its hosts or from a report file. Its function
`forecast`, passed on as `ask`, computes where the data would be after a change. `edits` describe
such a change of Ceph's maps. A "part" is an OSD or a CRUSH bucket, and "healing" is Ceph's recovery
from its loss. `pace` is the cluster's recovery rate in bytes per second.
"""

from __future__ import annotations

import sys
from dataclasses import replace
from typing import TYPE_CHECKING, NoReturn

import click

from orchestrator.cli import report
from orchestrator.cli.audit import sources
from orchestrator.cli.common import ending, options
from orchestrator.console import escaping
from orchestrator.console.output import echo

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from pathlib import Path

    from orchestrator.model.disks.forecast import Edit, Forecast
    from orchestrator.planning.moves.what_if import Ask, LossEvaluator, LossResult, Part

EXIT_CODES = """
\b
Exit codes: 0 clients would be served, 1 it cannot be told,
2 wrong usage, 3 clients would stop, or capacity would run out.
"""


@click.command(name="what-if", epilog=EXIT_CODES)
@sources.source_options
@click.option(
    "--lose",
    multiple=True,
    metavar="PART",
    help="osd.3, host/ceph-2 or rack/r1. Several fail together.",
)
@click.option(
    "--level", "levels", multiple=True, metavar="TYPE", help="Only this level, such as host."
)
@click.option(
    "--must-heal", is_flag=True, help="Also exit with 3 if the capacity to heal is lacking."
)
@click.option(
    "--move",
    "moves",
    multiple=True,
    metavar="'NAME TYPE=BUCKET...'",
    help="Say instead what `ceph osd crush move` would do to the data.",
)
@report.page_option
@options.output_format_option("text")
@options.gathers_facts_early
@ending.report_user_errors
def what_if(  # noqa: PLR0913 - one for each option
    target: options.Target,
    *,
    named: str | None,
    ssh_words: str,
    lose: tuple[str, ...],
    levels: tuple[str, ...],
    must_heal: bool,
    moves: tuple[str, ...],
    page: Path | None,
    output: str,
) -> NoReturn:
    """Say what stops, what is lost and whether Ceph heals, if a part of the cluster fails.

    Without --lose, it shows the worst single loss at each level. Nothing is changed. As `audit`,
    it also reads the output of `ceph report`, or asks one host of any cluster.
    """
    from orchestrator import audit
    from orchestrator.model.daemons import survival
    from orchestrator.planning.moves.what_if import LossEvaluator, UnknownPartError

    if sum(map(bool, (lose, levels, moves))) > 1:
        raise click.UsageError("use only one of --lose, --level and --move")
    # `named` is the command's argument: a report file or a host. `ssh_words` is --ssh-common-args.
    with sources.open_source(named, ssh_words, target) as source:
        evaluator = LossEvaluator(source.facts, source.cluster)
        try:
            parts = [evaluator.find(name) for text in lose for name in text.split(",")]
            _warn_of_unknowns(source, parts, prefix="not known: " if named else "")
            if moves:
                _show_moves(source, [evaluator.move(text) for text in moves], output, page)
        except UnknownPartError as error:
            raise click.UsageError(str(error)) from None
        if parts:
            results = [_evaluate_loss(evaluator, parts, source.forecast)]
        else:
            results = list(
                _worst_loss_per_level(
                    evaluator, levels or survival.levels(source.cluster), source.forecast
                )
            )
        today = audit.outages(source.facts, source.cluster, evaluator, source.forecast)
        results = [(replace(loss, today=today), predicted) for loss, predicted in results]
        losses = [loss for loss, _ in results]
        code = _exit_code(losses, must_heal=must_heal)
        _show(losses, source.facts.pace, output, is_fine=not code, shows_worst_cases=not parts)
        if page:
            worst, worst_forecast = max(results, key=lambda pair: pair[0].rank)
            _write_html_page(page, source, evaluator, worst, worst_forecast)
    sys.exit(code)


def _warn_of_unknowns(source: sources.Source, lost: Sequence[Part], prefix: str) -> None:
    """Print what is not known. It does not matter whether a host that is to be lost answers."""
    needless = {source.unreachable.get(host) for part in lost for host in part.hosts}
    if unknowns := [text for text in source.unknowns if text not in needless]:
        ending.print_to_stderr(f"Warning: {prefix}{'; '.join(unknowns)}")


def _exit_code(losses: Sequence[LossResult], *, must_heal: bool) -> int:
    """Return one of `EXIT_CODES`: CONVERGED is 0, FAILED is 1, and BLOCKED is 3."""
    if any(loss.stops or (must_heal and loss.cannot_heal) for loss in losses):
        return ending.BLOCKED
    is_sure = all(loss.survives and (loss.can_heal or not must_heal) for loss in losses)
    return ending.CONVERGED if is_sure else ending.FAILED


def _show(
    results: Sequence[LossResult], pace: int, output: str, *, is_fine: bool, shows_worst_cases: bool
) -> None:
    from orchestrator.console import documents, what_if_answers

    if output == "text":
        heading = ["The worst single loss at each level:"] if shows_worst_cases else []
        echo("\n\n".join((*heading, *(what_if_answers.text(loss, pace) for loss in results))))
    else:
        losses = list(map(what_if_answers.document, results))
        echo(documents.dumps({"ok": is_fine, "losses": losses}, output))


def _write_html_page(
    page: Path,
    source: sources.Source,
    evaluator: LossEvaluator,
    worst: LossResult,
    predicted: Forecast,
) -> None:
    from orchestrator.console import what_if_answers

    # The forecast for all losses of a level lacks the OSDs' fills, so ask about the worst alone.
    if not predicted.osds:
        _, predicted = _evaluate_loss(evaluator, worst.lost, source.forecast)
    rows = what_if_answers.rows(worst, source.facts.pace)
    title = what_if_answers.headline(worst)
    report.write_picture(page, source.cluster, f"{source.name} {title}", rows, predicted)


def forecast(ask: Ask, edits: Sequence[Edit], pace: int) -> Forecast:
    predicted = ask({"edits": edits})
    _fail_if_error(predicted.error)
    return replace(predicted, asked=tuple(edits), pace=pace)


def _fail_if_error(why: str) -> None:
    if why:
        raise click.ClickException(f"the cluster cannot tell where its data is: {why}")


def _evaluate_loss(
    evaluator: LossEvaluator, parts: Sequence[Part], ask: Ask
) -> tuple[LossResult, Forecast]:
    """Evaluate the loss of these parts. Fail if the forecast has a transient error.

    That happens if no mgr is active. The PG states are then stale too, so we cannot fall back on
    the CRUSH rules alone.
    """
    loss, predicted = evaluator.evaluate_loss(parts, ask)
    if predicted.transient:
        _fail_if_error(predicted.error)
    return loss, predicted


def _worst_loss_per_level(
    evaluator: LossEvaluator, levels: Sequence[str], ask: Ask
) -> Iterator[tuple[LossResult, Forecast]]:
    known_levels = dict.fromkeys(part.level for part in evaluator.parts.values())
    if unknown := [level for level in levels if level not in known_levels]:
        raise click.UsageError(
            f"the cluster has no level {unknown[0]}; it has {', '.join(known_levels)}"
        )
    predicted = ask(evaluator.question_about_each(levels))
    if predicted.transient:
        _fail_if_error(predicted.error)
    for level in levels:
        # The forecast does not simulate each recovery. If the worst loss has none, ask about it.
        worst = evaluator.evaluate_each(level, predicted)[0]
        yield (
            (worst, predicted)
            if worst.damage.healing
            else _evaluate_loss(evaluator, worst.lost, ask)
        )


def _show_moves(
    source: sources.Source, edits: Sequence[Edit], output: str, page: Path | None
) -> NoReturn:
    from orchestrator.console import documents, forecasts

    predicted = forecast(source.forecast, edits, source.facts.pace)
    # A bucket is written as `root default`. An OSD's `place` lists its buckets from the root down.
    host_locations = source.cluster.crush_hosts.values()
    known_buckets = {" ".join(pair) for location in host_locations for pair in location.items()}
    unknown_roots = sorted({osd.place[0] for osd in predicted.osds} - known_buckets)
    harms = [
        *predicted.harms.values(),
        *(f"{root} would be outside all roots in use" for root in unknown_roots),
    ]
    # `harms` say why the move should not be made. `estimate` says why the figures are not exact.
    warnings = [*harms, predicted.estimate] if predicted.estimate else harms
    if output == "text":
        echo(
            escaping.lines(
                (*forecasts.lines(predicted), *(f"warning: {text}" for text in warnings))
            ).strip()
        )
    else:
        document = {"ok": not warnings, "warnings": warnings, "data": forecasts.document(predicted)}
        echo(documents.dumps(document, output))
    if page:
        title = f"{source.name} after rebalancing"
        report.write_picture(page, source.cluster, title, forecasts.summary(predicted), predicted)
    if harms:
        sys.exit(ending.BLOCKED)
    sys.exit(ending.FAILED if predicted.estimate else ending.CONVERGED)
