"""Chooses a sample of resources to read, if there are too many to read in every run.

The samples rotate with the time of day, so no state is stored. A run therefore reads the same
sample as a plan that was made just before it.
"""

from __future__ import annotations

import math
import time
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection

SECONDS = 900
"""The time after which the next sample is chosen.

The operator and `run --watch` gather facts more often than this, so they see every sample.
"""

THOROUGH_SECONDS = 45.0
"""The extra time that fact gathering gets when it reads all resources instead of a sample."""


def current_sample(names: Collection[str], limit: int, *, thorough: bool) -> list[str]:
    """Return the names to read now: at most `limit` of them, or all if `thorough` is set."""
    sample_count = 1 if thorough else max(1, math.ceil(len(names) / limit))
    sample_index = int(time.time() // SECONDS) % sample_count
    return sorted(names)[sample_index::sample_count]
