"""Quantities in the format of Kubernetes: `500m`, `1.5`, `4Gi`, `2G`, `1e3`."""

from __future__ import annotations

import re
from decimal import ROUND_CEILING, Decimal

_POWER_OF_10 = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_POWER_OF_1024 = {"Ki": 1, "Mi": 2, "Gi": 3, "Ti": 4, "Pi": 5, "Ei": 6}
_MAX_EXPONENT = Decimal(30)
"""Exponents are capped at this value. Kubernetes only allows values up to 2^63."""

_QUANTITY = re.compile(r"([+-]?[0-9.]+)(?:([eE][+-]?[0-9.]+)|([A-Za-z]*))")


def exact(quantity: int | str) -> Decimal:
    """Convert a validated Kubernetes quantity to its exact value: `500m` gives 0.5."""
    match = _QUANTITY.fullmatch(str(quantity))
    if match is None:
        raise ValueError(f"{quantity!r} is no quantity")
    number = Decimal(match[1])
    exponent = match[2]
    suffix = match[3] or ""
    if exponent:
        return number.scaleb(int(max(-_MAX_EXPONENT, min(Decimal(exponent[1:]), _MAX_EXPONENT))))
    if suffix in _POWER_OF_1024:
        return number * (1 << 10 * _POWER_OF_1024[suffix])
    return number.scaleb(_POWER_OF_10[suffix])


def whole(quantity: int | str) -> int:
    """Convert a Kubernetes quantity to whole units, such as bytes. The result is rounded up."""
    return int(exact(quantity).to_integral_value(ROUND_CEILING))


def thousandths(quantity: int | str) -> int:
    """Convert a Kubernetes quantity to thousandths, rounded up: `1.5` CPUs gives 1500."""
    return int((exact(quantity) * 1000).to_integral_value(ROUND_CEILING))
