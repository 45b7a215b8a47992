"""Polls until a condition holds or a timeout expires."""

from __future__ import annotations

import operator
import time
from typing import TYPE_CHECKING, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable

_Answer = TypeVar("_Answer")


def wait_until(
    poll: Callable[[], _Answer],
    seconds: float,
    pause: float,
    done: Callable[[_Answer], object] = bool,
) -> _Answer:
    """Call `poll` at least once, until `done(answer)` or the timeout. Return the last answer."""
    deadline = time.monotonic() + seconds
    while not done(answer := poll()) and time.monotonic() < deadline:
        time.sleep(pause)
    return answer


def wait_while(blocker: Callable[[], _Answer], seconds: float, pause: float) -> _Answer:
    """Poll until `blocker` returns nothing, or the timeout expires. Return its last answer."""
    return wait_until(blocker, seconds, pause, done=operator.not_)
