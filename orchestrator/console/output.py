"""Writes to standard output and standard error. Nothing else in a command does.

JSON and YAML pass unchanged, because their writers have encoded every control character.
"""

import click

from orchestrator.console import escaping


def echo(text: str, *, err: bool = False, nl: bool = True) -> None:
    """Print a text whose line breaks are our own. Build it with `escaping.lines`."""
    click.echo(escaping.paragraph(text), err=err, nl=nl)


def echo_line(text: str, *, err: bool = False) -> None:
    """Print a text as one line, whatever it contains."""
    echo(escaping.line(text), err=err)
