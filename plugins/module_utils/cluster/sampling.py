"""Chooses which resources fact gathering reads, if there are too many to read all each time.

The clock decides, so nothing is stored, and a run sees what the plan just before it saw.
"""

from __future__ import annotations

import math
import time
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection

SECONDS = 900
"""How long one share is read. The operator and `run --watch` gather more often, and miss none."""

THOROUGH_SECONDS = 45.0
"""The extra time for fact gathering that reads everything."""


def current_sample(names: Collection[str], limit: int, *, thorough: bool) -> list[str]:
    """Return the share of `names` to read now: at most `limit`, or all of them with `thorough`."""
    count = 1 if thorough else max(1, math.ceil(len(names) / limit))
    return sorted(names)[int(time.time() // SECONDS) % count :: count]
