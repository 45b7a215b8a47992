"""Passes text safely to the library rich, which would interpret markup and escape codes."""

from rich.console import Console
from rich.text import Text

from orchestrator.console import escaping


def console(*, stderr: bool = False, width: int | None = None) -> Console:
    return Console(stderr=stderr, width=width, markup=False, emoji=False)


def text(content: str, style: str = "") -> Text:
    """Return a cell of a table, or a line."""
    return Text(escaping.line(content), style=style)
