"""Gives text to rich, which would otherwise read `[red]` as markup and pass escape codes on."""

from rich.console import Console
from rich.text import Text

from orchestrator.console import escaping


def console(*, stderr: bool = False, width: int | None = None) -> Console:
    return Console(stderr=stderr, width=width, markup=False, emoji=False)


def text(content: str, style: str = "") -> Text:
    """Return a cell of a table, or a line."""
    return Text(escaping.line(content), style=style)
