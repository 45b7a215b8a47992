"""Formats numbers for the messages of modules."""

from __future__ import annotations


def pluralize(number: int, noun: str, plural: str = "") -> str:
    """Format a number with its noun: `1 image`, `2 images`. The default plural adds an s."""
    return f"{number} {noun if number == 1 else plural or f'{noun}s'}"
