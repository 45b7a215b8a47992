"""Reads the nearfull, backfillfull and full ratios from the OSD map."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..shared.stored import RATIO_DIGITS

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Any

KINDS = ("nearfull", "backfillfull", "full")
"""The names of the ratios, from the lowest ratio to the highest.

Ceph reports an error if the values are in another order, such as nearfull above full.
"""


def ratios(osd_dump: Mapping[str, Any]) -> dict[str, float]:
    """Map `nearfull`, `backfillfull` and `full` to their ratios."""
    return {kind: round_ratio(osd_dump[f"{kind}_ratio"]) for kind in KINDS}


def round_ratio(value: Any) -> float:  # noqa: ANN401 - JSON
    """Round a ratio, because Ceph prints 0.85 as 0.8500000238418579."""
    return round(float(value), RATIO_DIGITS)
