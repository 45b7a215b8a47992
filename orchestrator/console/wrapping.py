"""Wraps text for the terminal, and keeps each `command` whole so that it can be pasted."""

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from rich.console import Console, ConsoleOptions
from rich.segment import Segment
from rich.style import Style

from orchestrator.console import escaping

_NO_BREAK_SPACE = "\N{NO-BREAK SPACE}"
_MIN_WIDTH = 30


def has_command(text: str) -> bool:
    return "`" in text


def lines(text: str, width: int) -> Iterator[str]:
    """Yield the wrapped lines. A command or word that is longer than `width` is not broken."""
    for line in text.split("\n"):
        parts = escaping.line(line.expandtabs()).split("`")
        for index in range(1, len(parts) - 1, 2):  # every second part is between backticks
            parts[index] = parts[index].replace(" ", _NO_BREAK_SPACE)
        rows = textwrap.wrap("`".join(parts), width, break_long_words=False, break_on_hyphens=False)
        yield from (row.replace(_NO_BREAK_SPACE, " ") for row in rows or [""])


@dataclass(frozen=True)
class Rows:
    """A two-column list of (name, text) for rich. Print it with `crop=False`."""

    rows: Sequence[tuple[str, str]]

    def __rich_console__(self, _console: Console, options: ConsoleOptions) -> Iterator[Segment]:
        rows = [(escaping.line(name), text) for name, text in self.rows]
        indent = max((len(name) + 2 for name, _ in rows if name), default=0)
        for name, text in rows:
            for number, line in enumerate(lines(text, max(options.max_width - indent, _MIN_WIDTH))):
                label = name if number == 0 else ""
                yield Segment(label.ljust(indent), Style(bold=True))
                yield Segment(f"{line}\n")
