"""Translates the sizes in cephadm's OSD specs.

cephadm compares a size filter with the text that ceph-volume prints. That text has two decimals and
binary units, so a disk that is sold as 2 TB is "1.82 TB". Below, `power` is the index of a unit in
"KMGT".
"""

import re
from decimal import Decimal

_LETTERS = "KMGT"
_HALF = Decimal("0.005")  # half of the last printed decimal
_EXACT = re.compile(r"(\d{1,9}(?:\.\d{0,6})?)([KMGT])B?")
_LIMIT = re.compile(r"(\d{1,9})([KMGT])B?")
_VOLUME = re.compile(r"(\d{1,15}(?:\.\d{1,6})?) ?([KMGT]?)B?", re.IGNORECASE)


def translate_filter(text: str) -> str | None:
    """Translate a size filter such as `2T` or `1T:4T`. Return None if cephadm would match no disk.

    The result never matches a disk that cephadm would skip. It matches fewer disks only if a limit
    is near 1000 of a unit, and then only disks between 1000 and 1049 of that unit are affected.
    """
    if exact := _EXACT.fullmatch(text):
        number, power = _as_printed(exact)
        if number != round(number, 2):
            return None
        return f"{_binary(max(number - _HALF, Decimal(1)), power)}:{_binary(number + _HALF, power)}"
    low, colon, high = text.partition(":")
    lowest, highest = _LIMIT.fullmatch(low), _LIMIT.fullmatch(high)
    if not colon or (low and not lowest) or (high and not highest) or not (low or high):
        return None
    first = _lowest(*_as_printed(lowest)) if lowest else ""
    return f"{first}:{_highest(*_as_printed(highest)) if highest else ''}"


def _as_printed(size: re.Match[str]) -> tuple[Decimal, int]:
    """Return the number and the unit, scaled so that the number is from 1 to 999 if possible."""
    number, power = Decimal(size[1]), _LETTERS.index(size[2])
    while number >= 1000 and power + 1 < len(_LETTERS):  # noqa: PLR2004
        number, power = number / 1000, power + 1
    while number < 1 and power:
        number, power = number * 1000, power - 1
    return number, power


def _lowest(number: Decimal, power: int) -> str:
    if number == 1 and power:
        return _binary(1000 - _HALF, power - 1)
    return _binary(number.quantize(Decimal("0.01"), "ROUND_CEILING") - _HALF, power)


def _highest(number: Decimal, power: int) -> str:
    if number < Decimal("1.024") and power:
        return _binary(number * 1000 + _HALF, power - 1)
    return _binary(number.quantize(Decimal("0.01"), "ROUND_FLOOR") + _HALF, power)


def _binary(number: Decimal, power: int) -> str:
    return f"{number.normalize():f}{_LETTERS[power]}i"


def megabytes(size: object) -> int | None:
    """Parse the size of a DB or WAL device into MiB. A number without a unit means bytes."""
    if not (match := _VOLUME.fullmatch(str(size))):
        return None
    power = _LETTERS.index(match[2].upper()) + 1 if match[2] else 0
    return int(Decimal(match[1]) * 1024**power) >> 20 or None
