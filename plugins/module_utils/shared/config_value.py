"""Compares values of Ceph's options. For Ceph, `1G`, `1Gi` and 1073741824 can be the same value."""

from __future__ import annotations

import re
from decimal import Decimal
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator

TRUE = frozenset({"true", "yes", "on", "1"})
FALSE = frozenset({"false", "no", "off", "0"})

_MAX_PARSED_LENGTH = 64
_POWERS = {"": 0, "K": 1, "M": 2, "G": 3, "T": 4, "P": 5, "E": 6}
# Case counts, as in Ceph: 10M is a size, 10m is a time, and 10g is refused.
_NUMBER = re.compile(r"([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d{1,3})?) ?([KMGTPE]?)(i?)B?")
_LOG_LEVELS = re.compile(r"(\d+)(?:/(\d+))?")
_DURATION_PART = re.compile(r"(\d{1,20}) ?([a-z]{1,7}) ?")
_DAY = 86400
_SECONDS_BY_UNIT = {
    unit: seconds
    for units, seconds in (
        ("s sec secs second seconds", 1),
        ("m min mins minute minutes", 60),
        ("h hr hrs hour hours", 3600),
        ("d day days", _DAY),
        ("w wk week weeks", 7 * _DAY),
        ("mo month months", 30 * _DAY),
        ("y yr year years", 365 * _DAY),
    )
    for unit in units.split()
}


def format_value(value: object) -> str:
    """Format `value` as Ceph does: booleans become `true` and `false`."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def are_equivalent(current: str, wanted: str) -> bool:
    """Return whether two option values mean the same to Ceph, such as `yes` and `true`."""
    return current == wanted or not set(_meanings(current)).isdisjoint(_meanings(wanted))


def _meanings(value: str) -> Iterator[str | Decimal]:
    """Yield what a value means for each type of option: `1` is a number, "true" or a log level."""
    text = " ".join(value.split())
    if len(text) > _MAX_PARSED_LENGTH:
        return
    if text.lower() in TRUE | FALSE:
        yield format_value(text.lower() in TRUE)
    if number := _NUMBER.fullmatch(text):
        digits, prefix, binary_marker = number.groups()
        bases = (1024,) if binary_marker else (1024, 1000)  # `G` depends on the option, `Gi` not
        for base in bases:
            yield Decimal(digits) * base ** _POWERS[prefix]
    if levels := _LOG_LEVELS.fullmatch(text):  # for the log file and the log in memory
        yield f"{int(levels[1])}/{int(levels[2] or levels[1])}"
    duration_parts = _DURATION_PART.findall(text)
    if (
        duration_parts
        and not _DURATION_PART.sub("", text)
        and all(unit in _SECONDS_BY_UNIT for __, unit in duration_parts)
    ):
        yield Decimal(sum(int(count) * _SECONDS_BY_UNIT[unit] for count, unit in duration_parts))
