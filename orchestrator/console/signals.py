"""Installs temporary handlers for Unix signals. All programs of this project use it."""

import signal
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager


@contextmanager
def temporary_handler(
    signal_numbers: Sequence[int], on_signal: Callable[[int], None]
) -> Iterator[None]:
    """Handle the given Unix signals with `on_signal`, inside a `with` statement.

    The old handlers are restored afterwards. `on_signal` must only set simple values,
    because a signal can interrupt the main thread at any point.
    """
    before = [
        signal.signal(number, lambda received, _frame: on_signal(received))
        for number in signal_numbers
    ]
    try:
        yield
    finally:
        for number, handler in zip(signal_numbers, before, strict=True):
            signal.signal(number, handler)
