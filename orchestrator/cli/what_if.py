"""`orchestrator what-if`: says what a loss would do. It only reads."""

from __future__ import annotations

import sys
import time
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NoReturn

import click

from orchestrator.cli import ending, options, report
from orchestrator.cli.daily import daemons

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from pathlib import Path

    from orchestrator import app
    from orchestrator.model.disks.forecast import Edit, Forecast
    from orchestrator.planning.moves.what_if import Judge, Part, Verdict

EXIT_CODES = """
\b
Exit codes: 0 clients would be served, 1 the cluster cannot tell now,
2 wrong usage, 3 clients would stop, or data would have no room.
"""
# Seconds before each try. After a split, or a change of the mgr, PGs take some seconds to report.
_PAUSES = (0, 5, 10, 15)


@click.command(name="what-if", epilog=EXIT_CODES)
@options.target_options
@click.option(
    "--lose",
    multiple=True,
    metavar="PART",
    help="osd.3, host/ceph-2 or rack/r1. Several fail together.",
)
@click.option(
    "--level", "levels", multiple=True, metavar="TYPE", help="Only this level, such as host."
)
@click.option("--must-heal", is_flag=True, help="Also exit with 3 if the lost copies have no room.")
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
    lose: tuple[str, ...],
    levels: tuple[str, ...],
    must_heal: bool,
    moves: tuple[str, ...],
    page: Path | None,
    output: str,
) -> NoReturn:
    """Say what stops, what is lost and whether Ceph heals, if a part of the cluster fails.

    Without --lose, it shows the worst single loss at each level. Nothing is changed.
    """
    from orchestrator.cli import reading, stations
    from orchestrator.console import documents, verdicts
    from orchestrator.model.daemons import survival
    from orchestrator.planning.moves.what_if import Judge, UnknownPartError

    if sum(map(bool, (lose, levels, moves))) > 1:
        raise click.UsageError("use only one of --lose, --level and --move")
    station = stations.build_workstation(target, reading.quiet_progress_view())
    facts = daemons.look(station)
    if not (facts.cluster and facts.cluster.osds) or facts.cluster.filesystems is None:
        raise click.ClickException("Ceph does not answer, or has no OSD; see `orchestrator plan`")
    for host in (host for host in facts.hosts.values() if not host.reachable):
        ending.print_to_stderr(
            f"Warning: {host.name} does not answer; if it is off, add `--lose host/{host.name}`"
        )
    judge = Judge(facts, facts.cluster)
    try:
        parts = [judge.find(name) for text in lose for name in text.split(",")]
        if moves:
            _show_moves(station, [judge.move(text) for text in moves], output, page)
    except UnknownPartError as error:
        raise click.UsageError(str(error)) from None
    if parts:
        found = [_lose(station, judge, parts)]
    else:
        found = list(_worst(station, judge, levels or survival.levels(facts.cluster)))
    is_fine = all(one.survives and (one.can_heal or not must_heal) for one, _ in found)
    if output == "text":
        heading = [] if parts else ["The worst single loss at each level:"]
        click.echo("\n\n".join((*heading, *(verdicts.text(one, facts.pace) for one, _ in found))))
    else:
        losses = [verdicts.document(one) for one, _ in found]
        click.echo(documents.dumps({"ok": is_fine, "losses": losses}, output))
    if page:
        worst, told = max(found, key=lambda pair: pair[0].gravity)
        told = told if told.osds else _lose(station, judge, worst.lost)[1]
        rows = verdicts.rows(worst, facts.pace)
        report.write_picture(page, station, verdicts.headline(worst), rows, told)
    sys.exit(ending.CONVERGED if is_fine else ending.BLOCKED)


def ask(station: app.Workstation, **question: Any) -> Forecast:  # noqa: ANN401 - JSON
    from orchestrator import reconcile

    for pause in _PAUSES:
        time.sleep(pause)
        with station.interruption.noticed():
            told = reconcile.ask(station.world, question)
        if not (told and told.forecast and told.forecast.transient):
            break
    if not (told and told.forecast) or told.forecast.error:
        why = told.forecast.error if told and told.forecast else "it does not answer"
        raise click.ClickException(f"the cluster cannot tell where its data is: {why}")
    return replace(told.forecast, asked=question.get("edits", ()), pace=daemons.look(station).pace)


def _lose(
    station: app.Workstation, judge: Judge, parts: Sequence[Part]
) -> tuple[Verdict, Forecast]:
    told = ask(station, lose=[item for part in parts for item in judge.items(part)])
    return judge.verdict(parts, told.losses[0]), told


def _worst(
    station: app.Workstation, judge: Judge, levels: Sequence[str]
) -> Iterator[tuple[Verdict, Forecast]]:
    known = dict.fromkeys(part.level for part in judge.parts.values())
    for level in (level for level in levels if level not in known):
        raise click.UsageError(f"the cluster has no level {level}; it has {', '.join(known)}")
    told = ask(station, each=list(levels))
    for level in levels:
        scattered = [
            x for x in judge.parts.values() if x.level == level and len(judge.items(x)) > 1
        ]
        own = (replace(_lose(station, judge, [x])[0].damage, name=x.item) for x in scattered)
        worst = judge.worst(level, [*told.losses, *own])
        yield (worst, told) if worst.damage.healing else _lose(station, judge, worst.lost)


def _show_moves(
    station: app.Workstation, edits: Sequence[Edit], output: str, page: Path | None
) -> NoReturn:
    from orchestrator.console import documents, forecasts

    told = ask(station, edits=edits)
    cluster = daemons.look(station).cluster
    places = cluster.crush_hosts.values() if cluster else ()
    known = {" ".join(pair) for above in places for pair in above.items()}
    tops = sorted({osd.place[0] for osd in told.osds} - known)
    harms = [*told.harms.values(), *(f"{top} would be outside all roots in use" for top in tops)]
    if output == "text":
        click.echo("\n".join((*forecasts.lines(told), *(f"warning: {x}" for x in harms))).strip())
    else:
        document = {"ok": not harms, "warnings": harms, "data": forecasts.document(told)}
        click.echo(documents.dumps(document, output))
    if page:
        report.write_picture(page, station, "after the move", forecasts.summary(told), told)
    sys.exit(ending.BLOCKED if harms else ending.CONVERGED)
