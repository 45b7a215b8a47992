"""Durations in the format of Go, as in the manifest: `45s`, `1h30m`, `1.5m`."""

import re
from decimal import Decimal

_UNITS = {
    "ns": Decimal("1e-9"),
    "us": Decimal("1e-6"),
    "µs": Decimal("1e-6"),
    "μs": Decimal("1e-6"),
    "ms": Decimal("1e-3"),
    "s": Decimal(1),
    "m": Decimal(60),
    "h": Decimal(3600),
}
_PART = re.compile(r"(?<![0-9])([0-9]+(?:\.[0-9]*)?|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h)")
_WHOLE = re.compile(rf"[+-]?(?:0|(?:{_PART.pattern})+)")


def is_valid(text: str) -> bool:
    return bool(_WHOLE.fullmatch(text))


def is_timeout(text: str) -> bool:
    """Return whether the text is a valid duration of zero or more seconds."""
    return is_valid(text) and seconds(text) >= 0


def seconds(text: str) -> Decimal:
    """Convert a duration such as `1h30m` to seconds.

    An empty string gives 0. Any other `text` must be valid: see `is_valid`.
    """
    total = sum((Decimal(number) * _UNITS[unit] for number, unit in _PART.findall(text)), Decimal())
    return -total if text.startswith("-") else total
