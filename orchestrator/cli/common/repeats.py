"""Warns when an option that takes one value is given several times.

As with kubectl, the last value wins, so that a command line can override an alias. But a user who
writes `--namespace a --namespace b` may expect both to apply.
"""

from collections import Counter
from collections.abc import Iterator

import click

from orchestrator.cli.common import ending


class Group(click.Group):
    """A group that checks the options of all commands below it."""

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Find the command as click does, and print the warnings about its options."""
        name, command, arguments = super().resolve_command(ctx, args)
        if not ctx.resilient_parsing:  # resilient parsing means shell completion
            for warning in _warnings(ctx, command, arguments):
                ending.print_to_stderr(warning)
        return name, command, arguments


def _warnings(
    parent: click.Context, command: click.Command | None, arguments: list[str]
) -> Iterator[str]:
    """Yield a warning for each repeated option of the subcommand that `arguments` selects."""
    while isinstance(command, click.Group) and arguments and arguments[0] in command.commands:
        command = command.commands[arguments[0]]
        arguments = arguments[1:]
    if command is None:
        return
    parser = command.make_parser(click.Context(command, parent, resilient_parsing=True))
    values, _, occurrences = parser.parse_args(list(arguments))
    for option, times in Counter(occurrences).items():
        if times > 1 and _takes_one_value(option):
            yield (
                f"Warning: {max(option.opts, key=len)} takes one value, and is given {times} "
                f"times; only the last counts: {values[str(option.name)]}"
            )


def _takes_one_value(option: click.Parameter) -> bool:
    return isinstance(option, click.Option) and not (option.multiple or option.is_flag)
