"""`orchestrator logs`: prints the log of one daemon."""

import json
import os
import re
import subprocess
import sys
from datetime import UTC, datetime
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options
from orchestrator.cli.daily import daemons
from orchestrator.console.output import echo

_SECONDS_BY_UNIT = {"s": 1, "m": 60, "h": 3600, "d": 86400}
_DEFAULT_TAIL_LINES = 200
_ALL_LINES = -1


def seconds_ago(_context: click.Context, _option: click.Parameter, text: str | None) -> int:
    """Convert an age such as `1h30m`, or a timestamp, to seconds before now. 0 if not given."""
    if text is None:
        return 0
    if re.fullmatch(r"(?:[0-9]{1,6}[smhd]){1,4}", text):
        parts = re.findall(r"([0-9]{1,6})([smhd])", text)
        return max(1, sum(int(number) * _SECONDS_BY_UNIT[unit] for number, unit in parts))
    try:
        age = datetime.now(UTC) - datetime.fromisoformat(text).astimezone()
    except ValueError:
        raise click.BadParameter(
            f"{text!r}; write it as 90s, 1h30m, 2d or 2026-01-31T22:00"
        ) from None
    return max(1, int(age.total_seconds()) + 1)


class _Command(click.Command):
    """Reads -f as --follow, unless a manifest comes after it as in our other commands."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        def is_manifest(arg: str) -> bool:
            marks = ("/", ".yaml", ".yml", ".json")
            looks_like_path = not arg.startswith("-") and any(mark in arg for mark in marks)
            return arg == "-" or looks_like_path or os.path.lexists(arg)

        rewritten_args = [
            "--follow" if arg == "-f" and not is_manifest(next_arg) else arg
            for arg, next_arg in zip(args, [*args[1:], ""], strict=False)
        ]
        return super().parse_args(ctx, rewritten_args)


@click.command(cls=_Command)
@click.argument("daemon", metavar="NAME", shell_complete=daemons.complete)
@options.target_options
@click.option("--follow", is_flag=True, help="Go on with new lines. -f without a file does it too.")
@click.option("--since", callback=seconds_ago, help="From this age or time on, such as 1h30m.")
@click.option(
    "--tail",
    type=click.IntRange(min=-1),
    help=f"So many last lines; -1 for all. Default: {_DEFAULT_TAIL_LINES}, or all with --since.",
)
@click.option(
    "-o",
    "--output",
    type=click.Choice(["text", "json"]),
    default="text",
    help="json: one object a line.",
)
@ending.report_user_errors
def logs(  # noqa: PLR0913 - one for each option
    target: options.Target, daemon: str, *, follow: bool, since: int, tail: int | None, output: str
) -> NoReturn:
    """Show the log of a daemon, such as osd.3. It needs no quorum."""
    from orchestrator.model.daemons import roster
    from orchestrator.shared.redact import redact

    workstation = daemons.quiet_workstation(target)
    facts = daemons.gather_facts(workstation)
    # A row describes one daemon or auxiliary process. NAME may match several, but must mean one.
    # With a quorum, the rows have the daemons of unreachable hosts too.
    unseen = [name for name, host in facts.hosts.items() if not (host.reachable or facts.cluster)]
    rows = daemons.named([*roster.rows(facts), *roster.auxiliary_processes(facts)], daemon, unseen)
    row = rows[0]
    if any(other.name != row.name for other in rows):
        raise click.UsageError(f"name one of {', '.join(match.name for match in rows)}")
    if tail is None:
        tail = _ALL_LINES if since else _DEFAULT_TAIL_LINES
    with daemons.opened_shell(target, workstation) as shell:
        shell.connect([row.host] if row.host else [])
        command = shell.log(row, since=since, tail=tail, follow=follow)
        pipe = subprocess.PIPE
        with subprocess.Popen(command, stdin=pipe, stdout=pipe, errors="replace") as reader:
            for line in reader.stdout or ():
                text = redact(line.rstrip("\n"))
                entry = {"daemon": row.name, "host": row.host, "line": text}
                echo(json.dumps(entry) if output == "json" else text)
    sys.exit(ending.FAILED if reader.returncode else ending.CONVERGED)
