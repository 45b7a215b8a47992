"""Writes to standard output and standard error. All output of a command passes through here.

Control characters are escaped. JSON and YAML pass unchanged, because their encoders have already
escaped them.
"""

import click

from orchestrator.console import escaping


def echo(text: str, *, err: bool = False, nl: bool = True) -> None:
    """Print a text and keep its line breaks. Build multi-line texts with `escaping.lines`."""
    click.echo(escaping.paragraph(text), err=err, nl=nl)


def echo_line(text: str, *, err: bool = False) -> None:
    """Print a text as one line, whatever it contains."""
    echo(escaping.line(text), err=err)
