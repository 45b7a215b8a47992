"""Compares Kubernetes quantities: `4Gi`, `4096Mi` and `4294967296` are the same.

The functions in this file do no I/O.
"""

from __future__ import annotations

from decimal import Decimal, InvalidOperation
from typing import Any

from ...shared.quantities import exact

_UNITS = ("", *"munkMGTPE", *(f"{unit}i" for unit in "KMGTPE"))
_MAX_DIGITS = 20
_KEYS_WITH_QUANTITIES = ("limits", "requests")


def quantity(value: Any) -> Decimal | None:  # noqa: ANN401 - JSON
    """Convert a Kubernetes quantity, such as 0.5 or 500m, to a number. Return None if invalid."""
    try:
        number = exact(value)
    except (ValueError, KeyError, InvalidOperation):
        return None
    # A hash such as 12e345 only looks like a quantity.
    return number if abs(number.adjusted()) < _MAX_DIGITS else None


def shortest_form(value: Any) -> Any:  # noqa: ANN401 - JSON
    """Write a quantity in its shortest form, such as 4Gi instead of 4096Mi.

    This is the form that people usually write. A value that is not a quantity is returned
    unchanged.
    """
    number = quantity(value)
    if number is None:
        return value
    counts_in_units = ((number / exact(f"1{unit}"), unit) for unit in _UNITS)
    texts = [f"{int(count)}{unit}" for count, unit in counts_in_units if count == int(count)]
    return min(texts, key=len) if texts else str(value)


def normalize_resources(value: Any) -> Any:  # noqa: ANN401 - JSON
    """Return a copy of `value` with all limits and requests normalized: `4096Mi` becomes `4Gi`."""
    if hasattr(value, "items"):
        return {
            key: _normalize_quantities(child)
            if key in _KEYS_WITH_QUANTITIES
            else normalize_resources(child)
            for key, child in value.items()
        }
    if isinstance(value, (list, tuple)):
        return [normalize_resources(child) for child in value]
    return value


def _normalize_quantities(value: Any) -> Any:  # noqa: ANN401 - JSON
    if not hasattr(value, "items"):
        return value
    return {name: shortest_form(amount) for name, amount in value.items()}
