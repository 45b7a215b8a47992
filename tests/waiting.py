"""Lets a test wait until something is true, up to a deadline."""

import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

TIMEOUT_SECONDS = 120.0  # of a busy machine; only what fails waits so long
LONGEST_PAUSE = 3.0


def eventually(
    probe: Callable[[], T],
    seconds: float = TIMEOUT_SECONDS,
    *,
    until: Callable[[T], object] = bool,
    describe: Callable[[T], object] = repr,
    pause: float = 0.03,
) -> T:
    """Call `probe` until `until` accepts its result, and return that result.

    Fail after `seconds`. `describe` turns the last result into the failure message.

    Between two calls, sleep as long as the last one took, but at most `LONGEST_PAUSE` and at least
    `pause` seconds.
    """
    end = (began := time.monotonic()) + seconds
    while not until(result := probe()):
        now = time.monotonic()
        assert now < end, f"not within {seconds:g} s: {describe(result)}"
        # A look that starts programs must leave the processor to what it waits for.
        time.sleep(max(pause, min(now - began, LONGEST_PAUSE)))
        began = time.monotonic()
    return result
