"""Waits until a measured operation has finished."""

import time
from collections.abc import Callable

from lab.proc import LabError


def until(done: Callable[[], bool], who: str, *, seconds: float, pause: float) -> None:
    """Call `done` every `pause` seconds until it is true. Raise LabError after `seconds`."""
    end = time.monotonic() + seconds
    while not done():
        if time.monotonic() > end:
            raise LabError(f"{who} was waited for in vain; the measure is void")
        time.sleep(pause)
