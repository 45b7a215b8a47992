"""Compares values of Ceph's options. For Ceph, `1G`, `1Gi` and 1073741824 can be the same value."""

from __future__ import annotations

import re
from typing import Any

_TRUE, _FALSE = ("true", "yes", "on"), ("false", "no", "off")
_NUMBER = re.compile(r"^([+-]?\d*\.?\d+(?:e[+-]?\d+)?)\s*([kmgtpe]?)(i?)b?$", re.IGNORECASE)
_POWERS = " kmgtpe"
_DURATION = re.compile(r"^(\d+)\s*(s|sec|m|min|h|hr|d|day|w|wk)s?$", re.IGNORECASE)
_SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800}


def format_value(value: Any) -> str:  # noqa: ANN401 - whatever YAML gave
    """Format `value` as Ceph does: booleans become `true` and `false`."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def are_equivalent(current: str, wanted: str) -> bool:
    """Return whether two option values mean the same to Ceph, such as `yes` and `true`."""
    if current == wanted:
        return True
    return any(
        _possible_meanings(current, form) & _possible_meanings(wanted, form)
        for form in (1000, 1024)
    )


def _possible_meanings(value: str, base: int) -> set[object]:
    """Return all possible meanings of an option value: `1` can be a number or "true".

    `base` is the number that K stands for: 1000 or 1024.
    """
    word = value.strip().lower()
    meanings: set[object] = set()
    if word in (*_TRUE, "1"):
        meanings.add("true")
    if word in (*_FALSE, "0"):
        meanings.add("false")
    number = _NUMBER.match(word)
    if number:
        power = _POWERS.index(number.group(2) or " ")
        meanings.add(float(number.group(1)) * (1024 if number.group(3) else base) ** power)
    duration = _DURATION.match(word)
    if duration:
        meanings.add(float(duration.group(1)) * _SECONDS[duration.group(2)[0]])
    return meanings
