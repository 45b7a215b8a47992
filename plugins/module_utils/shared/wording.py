"""Formats lists and numbers, so that all messages write them in the same way."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Sequence

UNITS = ("B", "KiB", "MiB", "GiB", "TiB", "PiB")
CANCEL_RESTART = "To give up: orchestrator restart --cancel"


def join_limited(names: Sequence[str], limit: int = 8, separator: str = ", ") -> str:
    """Join names up to a maximum number, and count the rest: `a, b and 3 more`."""
    more = f" and {len(names) - limit} more" if len(names) > limit else ""
    return separator.join(names[:limit]) + more


def pluralize(number: int, noun: str, plural: str = "") -> str:
    """Format a number with its noun: `1 run`, `2 runs`. The default plural adds an s."""
    if number == 1:
        return f"{number} {noun}"
    return f"{number} {plural}" if plural else f"{number} {noun}s"


def format_bytes(count: float) -> str:
    """Format a number of bytes as readable text, such as `3.6 TiB`."""
    for unit in UNITS[:-1]:
        if count < 1024:  # noqa: PLR2004 - what each unit has of the one before
            return f"{count:.0f} {unit}" if unit == UNITS[0] else f"{count:.1f} {unit}"
        count /= 1024
    return f"{count:.1f} {UNITS[-1]}"


def format_age(seconds: float) -> str:
    """Format an age, such as `90s`, `5m` or `3d`, in the largest unit that fits at least twice."""
    for unit, length in (("d", 86400), ("h", 3600), ("m", 60)):
        if seconds >= 2 * length:
            return f"{int(seconds // length)}{unit}"
    return f"{int(seconds // 1)}s"


def format_duration(seconds: float) -> str:
    """Format an estimated duration, rounded to one unit, such as `5 min`."""
    for unit, length in (("days", 86400), ("h", 3600), ("min", 60)):
        if seconds >= 2 * length:
            return f"{seconds / length:.0f} {unit}"
    return f"{max(seconds, 1):.0f} s"
