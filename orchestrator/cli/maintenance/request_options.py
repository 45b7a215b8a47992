"""The options that the commands `orchestrator osd` and `orchestrator host` share."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import wraps
from typing import Any

import click

from orchestrator.cli.common import ending, options
from orchestrator.console.output import echo

EXIT_CODES = """
\b
Exit codes: 0 the request is stored (--wait: carried out), 1 a run failed,
2 wrong usage, 3 refused or blocked, 10 changes pending (--check).
"""

zap_option = click.option(
    "--zap", is_flag=True, help="Wipe the devices of each OSD after it is destroyed."
)
force_option = click.option(
    "--force",
    is_flag=True,
    help="Do not wait until all replicas exist again. All data must still be available.",
)
_OPTIONS = (
    options.target_options,
    click.option("-y", "--yes", is_flag=True, help="Go on without asking."),
    click.option("--check", is_flag=True, help="Only show what would be done."),
    click.option("--wait", is_flag=True, help="Stay until the request is carried out, or stuck."),
    click.option(
        "--timeout",
        type=click.FloatRange(min=0),
        help="With --wait: give up after this many seconds. The request stays.",
    ),
    options.output_option,
    options.lock_option,
    ending.report_user_errors,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Invocation:
    """The options of every `orchestrator osd` and `orchestrator host` subcommand."""

    target: options.Target
    yes: bool
    check: bool
    wait: bool
    timeout: float | None
    output: str
    lock_seconds: float

    def say(self, text: str) -> None:
        echo(text, err=self.output == "json")


def shared_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that all `osd` and `host` subcommands share.

    The subcommand receives their values in its first argument, an `Invocation`.
    """

    @wraps(command)
    def wrapper(**arguments: Any) -> None:  # noqa: ANN401 - whatever the other options are
        shared = {name: arguments.pop(name) for name in Invocation.__dataclass_fields__}
        command(Invocation(**shared), **arguments)

    decorated: Callable[..., None] = wrapper
    for option in reversed(_OPTIONS):
        decorated = option(decorated)
    return decorated
