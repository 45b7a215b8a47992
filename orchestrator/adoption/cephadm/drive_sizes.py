"""Translates the sizes in cephadm's OSD specs.

cephadm compares a size filter with the text that ceph-volume prints. That text has two decimals and
binary units, so a disk that is sold as 2 TB is "1.82 TB". Our filters compare exact sizes, so each
limit is widened by the rounding of that text. Below, `power` is the index of a unit in "KMGT".
"""

import re
from decimal import Decimal

_UNITS = "KMGT"
_ROUNDING_MARGIN = Decimal("0.005")  # half of the last printed decimal
_EXACT_SIZE = re.compile(r"(\d{1,9}(?:\.\d{0,6})?)([KMGT])B?")
_RANGE_LIMIT = re.compile(r"(\d{1,9})([KMGT])B?")
_VOLUME_SIZE = re.compile(r"(\d{1,15}(?:\.\d{1,6})?) ?([KMGT]?)B?", re.IGNORECASE)


def translate_filter(text: str) -> str | None:
    """Translate a size filter such as `2T` or `1T:4T`. Return None if cephadm would match no disk.

    The result never matches a disk that cephadm would skip. It matches fewer disks only if a limit
    is near 1000 of a unit, and then only disks between 1000 and 1049 of that unit are affected.
    """
    if exact := _EXACT_SIZE.fullmatch(text):
        number, power = _as_printed(exact)
        if number != round(number, 2):
            return None  # ceph-volume never prints more than two decimals
        smallest = max(number - _ROUNDING_MARGIN, Decimal(1))
        return f"{_format_size(smallest, power)}:{_format_size(number + _ROUNDING_MARGIN, power)}"
    low, colon, high = text.partition(":")
    low_match, high_match = _RANGE_LIMIT.fullmatch(low), _RANGE_LIMIT.fullmatch(high)
    is_range = bool(colon and (low or high))
    has_invalid_limit = (low and not low_match) or (high and not high_match)
    if not is_range or has_invalid_limit:
        return None
    lower_limit = _smallest_matching_size(*_as_printed(low_match)) if low_match else ""
    upper_limit = _largest_matching_size(*_as_printed(high_match)) if high_match else ""
    return f"{lower_limit}:{upper_limit}"


def _as_printed(size: re.Match[str]) -> tuple[Decimal, int]:
    """Return the number and the unit, scaled so that the number is from 1 to 999 if possible."""
    number, power = Decimal(size[1]), _UNITS.index(size[2])
    while number >= 1000 and power + 1 < len(_UNITS):  # noqa: PLR2004
        number, power = number / 1000, power + 1
    while number < 1 and power:
        number, power = number * 1000, power - 1
    return number, power


def _smallest_matching_size(number: Decimal, power: int) -> str:
    """Return the smallest exact size whose printed text reaches this lower limit."""
    if number == 1 and power:  # cephadm counts a disk printed as "1000.00 GB" as 1T
        return _format_size(1000 - _ROUNDING_MARGIN, power - 1)
    return _format_size(number.quantize(Decimal("0.01"), "ROUND_CEILING") - _ROUNDING_MARGIN, power)


def _largest_matching_size(number: Decimal, power: int) -> str:
    """Return the largest exact size whose printed text stays within this upper limit."""
    if number < Decimal("1.024") and power:  # up to "1024.00 GB", a size is printed in GB
        return _format_size(number * 1000 + _ROUNDING_MARGIN, power - 1)
    return _format_size(number.quantize(Decimal("0.01"), "ROUND_FLOOR") + _ROUNDING_MARGIN, power)


def _format_size(number: Decimal, power: int) -> str:
    """Format a size with a binary unit, such as `1.815Ti`."""
    return f"{number.normalize():f}{_UNITS[power]}i"


def megabytes(size: object) -> int | None:
    """Parse the size of a DB or WAL device into MiB. A number without a unit means bytes."""
    if not (match := _VOLUME_SIZE.fullmatch(str(size))):
        return None
    number, unit = match.groups()
    exponent = _UNITS.index(unit.upper()) + 1 if unit else 0
    size_in_bytes = int(Decimal(number) * 1024**exponent)
    return size_in_bytes // 2**20 or None
