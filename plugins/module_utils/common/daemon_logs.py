"""Chooses the lines of a daemon's log that an error message quotes."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

_HARMLESS = re.compile(r"Cluster is (is )?misconfigured!|Bailing out of trim thread")
"""What an RGW logs at each start if its zone has no endpoints, which only multisite needs."""
_MOST_READS = 8


def tail(read: Callable[[int], str], count: int) -> str:
    """Return `count` lines that may name a failure's cause. `read(n)` returns the last n lines."""
    harmless = 0
    for _attempt in range(_MOST_READS):
        lines = read(count + harmless).splitlines()
        useful = [line for line in lines if not _HARMLESS.search(line)]
        if len(lines) - len(useful) <= harmless:
            break
        harmless = len(lines) - len(useful)  # they have taken the place of other lines
    return "\n".join(useful).strip()
