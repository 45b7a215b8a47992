"""Translates the sizes in cephadm's OSD specs.

cephadm compares a size filter with the text that ceph-volume prints. That text has two decimals and
binary units, so a disk that is sold as 2 TB is "1.82 TB". Our filters compare exact sizes, so each
limit is widened by the rounding of that text. Below, `power` is the index of a unit in "KMGT".
"""

import re
from decimal import Decimal

_LETTERS = "KMGT"
_ROUNDING_MARGIN = Decimal("0.005")  # half of the last printed decimal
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
            return None  # ceph-volume never prints more than two decimals
        smallest = max(number - _ROUNDING_MARGIN, Decimal(1))
        return f"{_binary(smallest, power)}:{_binary(number + _ROUNDING_MARGIN, power)}"
    low, colon, high = text.partition(":")
    lowest, highest = _LIMIT.fullmatch(low), _LIMIT.fullmatch(high)
    is_range = colon and (low or high)
    has_invalid_limit = (low and not lowest) or (high and not highest)
    if not is_range or has_invalid_limit:
        return None
    lower_limit = _lowest(*_as_printed(lowest)) if lowest else ""
    upper_limit = _highest(*_as_printed(highest)) if highest else ""
    return f"{lower_limit}:{upper_limit}"


def _as_printed(size: re.Match[str]) -> tuple[Decimal, int]:
    """Return the number and the unit, scaled so that the number is from 1 to 999 if possible."""
    number, power = Decimal(size[1]), _LETTERS.index(size[2])
    while number >= 1000 and power + 1 < len(_LETTERS):  # noqa: PLR2004
        number, power = number / 1000, power + 1
    while number < 1 and power:
        number, power = number * 1000, power - 1
    return number, power


def _lowest(number: Decimal, power: int) -> str:
    """Return the smallest exact size whose printed text reaches this lower limit."""
    if number == 1 and power:  # cephadm counts a disk printed as "1000.00 GB" as 1T
        return _binary(1000 - _ROUNDING_MARGIN, power - 1)
    return _binary(number.quantize(Decimal("0.01"), "ROUND_CEILING") - _ROUNDING_MARGIN, power)


def _highest(number: Decimal, power: int) -> str:
    """Return the largest exact size whose printed text stays within this upper limit."""
    if number < Decimal("1.024") and power:  # up to "1024.00 GB", a size is printed in GB
        return _binary(number * 1000 + _ROUNDING_MARGIN, power - 1)
    return _binary(number.quantize(Decimal("0.01"), "ROUND_FLOOR") + _ROUNDING_MARGIN, power)


def _binary(number: Decimal, power: int) -> str:
    """Format a size with a binary unit, such as `1.815Ti`."""
    return f"{number.normalize():f}{_LETTERS[power]}i"


def megabytes(size: object) -> int | None:
    """Parse the size of a DB or WAL device into MiB. A number without a unit means bytes."""
    if not (match := _VOLUME.fullmatch(str(size))):
        return None
    power = _LETTERS.index(match[2].upper()) + 1 if match[2] else 0
    size_in_bytes = int(Decimal(match[1]) * 1024**power)
    return size_in_bytes // 2**20 or None
