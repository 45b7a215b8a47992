"""Compares Kubernetes quantities: `4Gi`, `4096Mi` and `4294967296` are the same.

The functions in this file do no I/O.
"""

from __future__ import annotations

import re
from decimal import Decimal, InvalidOperation
from typing import Any

_FACTORS: dict[str, Decimal] = {
    "": Decimal(1),
    **{unit: Decimal(1000) ** -(power + 1) for power, unit in enumerate("mun")},
    **{unit: Decimal(1000) ** (power + 1) for power, unit in enumerate("kMGTPE")},
    **{f"{unit}i": Decimal(1024) ** (power + 1) for power, unit in enumerate("KMGTPE")},
}
_FORM = re.compile(r"([0-9.]+)(?:[eE]([+-]?[0-9]{1,2})|([A-Za-z]*))")
_AMOUNTS = ("limits", "requests")


def quantity(value: Any) -> Decimal | None:  # noqa: ANN401 - JSON
    """Convert a Kubernetes quantity, such as 0.5 or 500m, to a number. Return None if invalid."""
    found = _FORM.fullmatch(str(value))
    unit = _FACTORS.get(found[3] or "") if found else None
    if found is None or unit is None:
        return None
    try:
        return Decimal(found[1]).scaleb(int(found[2] or 0)) * unit
    except InvalidOperation:
        return None


def shortest_form(value: Any) -> Any:  # noqa: ANN401 - JSON
    """Write a quantity in its shortest form, such as 4Gi instead of 4096Mi.

    This is the form that people usually write. A value that is not a quantity is returned
    unchanged.
    """
    number = quantity(value)
    if number is None:
        return value
    whole = ((number / factor, unit) for unit, factor in _FACTORS.items())
    texts = [f"{int(count)}{unit}" for count, unit in whole if count == int(count)]
    return min(texts, key=len) if texts else str(value)


def normalize_resources(value: Any) -> Any:  # noqa: ANN401 - JSON
    """Return a copy of `value` with all limits and requests normalized: `4096Mi` becomes `4Gi`."""
    if hasattr(value, "items"):
        return {
            key: _normalize_quantities(one) if key in _AMOUNTS else normalize_resources(one)
            for key, one in value.items()
        }
    return (
        [normalize_resources(one) for one in value] if isinstance(value, (list, tuple)) else value
    )


def _normalize_quantities(value: Any) -> Any:  # noqa: ANN401 - JSON
    if not hasattr(value, "items"):
        return value
    return {name: shortest_form(one) for name, one in value.items()}
