"""`orchestrator what-if`: says what a loss would do. It only reads."""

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
    from orchestrator.planning.moves.what_if import Ask, Judge, LossVerdict, Part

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
@options.looks_first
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
    from orchestrator.model.daemons import survival
    from orchestrator.planning.moves.what_if import Judge, UnknownPartError

    if sum(map(bool, (lose, levels, moves))) > 1:
        raise click.UsageError("use only one of --lose, --level and --move")
    with sources.opened(named, ssh_words, target) as source:
        if source.lacks:
            ending.print_to_stderr(
                f"Warning: {'not known: ' * bool(named)}{'; '.join(source.lacks)}"
            )
        judge = Judge(source.facts, source.cluster)
        try:
            parts = [judge.find(name) for text in lose for name in text.split(",")]
            if moves:
                _show_moves(source, [judge.move(text) for text in moves], output, page)
        except UnknownPartError as error:
            raise click.UsageError(str(error)) from None
        if parts:
            found = [_lose(judge, parts, source.ask)]
        else:
            found = list(_worst(judge, levels or survival.levels(source.cluster), source.ask))
        verdicts = [verdict for verdict, _ in found]
        code = _exit_code(verdicts, must_heal=must_heal)
        _show(verdicts, source.facts.pace, output, is_fine=not code, is_chosen=not parts)
        if page:
            _draw(page, source, judge, *max(found, key=lambda pair: pair[0].rank))
    sys.exit(code)


def _exit_code(verdicts: Sequence[LossVerdict], *, must_heal: bool) -> int:
    if any(one.stops or (must_heal and one.cannot_heal) for one in verdicts):
        return ending.BLOCKED
    is_sure = all(one.survives and (one.can_heal or not must_heal) for one in verdicts)
    return ending.CONVERGED if is_sure else ending.FAILED


def _show(
    found: Sequence[LossVerdict], pace: int, output: str, *, is_fine: bool, is_chosen: bool
) -> None:
    from orchestrator.console import documents, what_if_answers

    if output == "text":
        heading = ["The worst single loss at each level:"] if is_chosen else []
        echo("\n\n".join((*heading, *(what_if_answers.text(one, pace) for one in found))))
    else:
        losses = list(map(what_if_answers.document, found))
        echo(documents.dumps({"ok": is_fine, "losses": losses}, output))


def _draw(
    page: Path, source: sources.Source, judge: Judge, worst: LossVerdict, told: Forecast
) -> None:
    from orchestrator.console import what_if_answers

    told = told if told.osds else _lose(judge, worst.lost, source.ask)[1]
    rows, title = what_if_answers.rows(worst, source.facts.pace), what_if_answers.headline(worst)
    report.write_picture(page, source.cluster, f"{source.name} {title}", rows, told)


def forecast(ask: Ask, edits: Sequence[Edit], pace: int) -> Forecast:
    told = ask({"edits": edits})
    _refuse(told.error)
    return replace(told, asked=tuple(edits), pace=pace)


def _refuse(why: str) -> None:
    if why:
        raise click.ClickException(f"the cluster cannot tell where its data is: {why}")


def _lose(judge: Judge, parts: Sequence[Part], ask: Ask) -> tuple[LossVerdict, Forecast]:
    """Without a mgr, the states of the PGs are old too. Then the rules do not help."""
    verdict, told = judge.lose(parts, ask)
    _refuse(told.error if told.transient else "")
    return verdict, told


def _worst(judge: Judge, levels: Sequence[str], ask: Ask) -> Iterator[tuple[LossVerdict, Forecast]]:
    known = dict.fromkeys(part.level for part in judge.parts.values())
    for level in (level for level in levels if level not in known):
        raise click.UsageError(f"the cluster has no level {level}; it has {', '.join(known)}")
    told = ask({"each": list(levels)})
    _refuse(told.error if told.transient else "")
    for level in levels:
        worst = judge.each(level, told, ask)[0]
        yield (worst, told) if worst.damage.healing else _lose(judge, worst.lost, ask)


def _show_moves(
    source: sources.Source, edits: Sequence[Edit], output: str, page: Path | None
) -> NoReturn:
    from orchestrator.console import documents, forecasts

    told = forecast(source.ask, edits, source.facts.pace)
    places = source.cluster.crush_hosts.values()
    known = {" ".join(pair) for above in places for pair in above.items()}
    tops = sorted({osd.place[0] for osd in told.osds} - known)
    harms = [*told.harms.values(), *(f"{top} would be outside all roots in use" for top in tops)]
    if output == "text":
        echo(escaping.lines((*forecasts.lines(told), *(f"warning: {x}" for x in harms))).strip())
    else:
        document = {"ok": not harms, "warnings": harms, "data": forecasts.document(told)}
        echo(documents.dumps(document, output))
    if page:
        title = f"{source.name} after rebalancing"
        report.write_picture(page, source.cluster, title, forecasts.summary(told), told)
    sys.exit(ending.BLOCKED if harms else ending.CONVERGED)
