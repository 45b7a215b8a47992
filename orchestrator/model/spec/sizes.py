"""Sizes of devices, in the format of cephadm's drive groups: `480G`, `1T:4T`, `:10G`, `40G:`.

Units are decimal, as on the label of a drive. No drive has exactly 480,000,000,000
bytes, so `480G` matches every drive from 479.5 to 480.5 GB. `Gi` and `Ti` are binary.
"""

import re
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache

_UNITS: dict[str, int] = {
    "K": 1000,
    "Ki": 1024,
    "M": 1000**2,
    "Mi": 1024**2,
    "G": 1000**3,
    "Gi": 1024**3,
    "T": 1000**4,
    "Ti": 1024**4,
}
_SIZE = re.compile(r"(\d{1,15})(?:\.(\d{1,6}))?([KMGT]i?)B?")


class SizeError(ValueError):
    """The text is neither a size nor a range of sizes."""


@dataclass(frozen=True, slots=True)
class SizeRange:
    """A range of device sizes in bytes. Both limits are included, and None means no limit."""

    low: Decimal | None
    high: Decimal | None

    def holds(self, size: int) -> bool:
        return (self.low is None or size >= self.low) and (self.high is None or size <= self.high)


@lru_cache(maxsize=256)
def parse(text: str) -> SizeRange:
    """Parse a size or a range of sizes. Raise SizeError with the reason if it is invalid."""
    low, colon, high = text.partition(":")
    if not colon:
        return _rounding_range(text)
    size_range = SizeRange(_parse_bytes(low) if low else None, _parse_bytes(high) if high else None)
    if size_range.low is None and size_range.high is None:
        raise SizeError("has neither a lowest nor a highest size")
    if (
        size_range.low is not None
        and size_range.high is not None
        and size_range.low > size_range.high
    ):
        raise SizeError("has a lowest size above the highest")
    return size_range


def _rounding_range(text: str) -> SizeRange:
    """Return the range of all sizes that round to the size in the text.

    For example, `480G` gives 479.5 to 480.5 GB, and `1.8T` gives 1.75 to 1.85 TB.
    """
    value = _parse_bytes(text)
    _, decimals, unit = _match_size(text).groups(default="")
    half = Decimal(_UNITS[unit]) / (2 * 10 ** len(decimals))  # half a step of the last digit
    return SizeRange(value - half, value + half)


def _parse_bytes(text: str) -> Decimal:
    whole, decimals, unit = _match_size(text).groups(default="0")
    return Decimal(f"{whole}.{decimals}") * _UNITS[unit]


def _match_size(text: str) -> re.Match[str]:
    match = _SIZE.fullmatch(text)
    if match is None:
        raise SizeError("is not a size")
    return match
