"""Chooses which things a look reads, if there are too many to read all of them each time.

The clock decides, so nothing is stored, and a run sees what the plan just before it saw.
"""

from __future__ import annotations

import math
import time
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection

SECONDS = 900
"""How long a turn lasts. The operator and `run --watch` look more often, so they miss no turn."""

THOROUGH_SECONDS = 45.0
"""The extra time of a look that reads everything."""


def due(names: Collection[str], most: int, *, thorough: bool) -> list[str]:
    """Return the names whose turn it is: at most `most`, or all of them with `thorough`."""
    count = 1 if thorough else max(1, math.ceil(len(names) / most))
    return sorted(names)[int(time.time() // SECONDS) % count :: count]
