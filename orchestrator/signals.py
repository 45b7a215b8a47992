"""Handles signals while a block of code runs. All programs here use this module."""

import signal
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager


@contextmanager
def temporary_handler(
    signal_numbers: Sequence[int], on_signal: Callable[[int], None]
) -> Iterator[None]:
    """Install a callback as the handler of the given signals while the block runs.

    At the end of the block, the old handlers are restored. A signal may interrupt the main thread
    anywhere, so the callback must do no more than set simple values.
    """
    before = [
        signal.signal(number, lambda found, _frame: on_signal(found)) for number in signal_numbers
    ]
    try:
        yield
    finally:
        for number, handler in zip(signal_numbers, before, strict=True):
            signal.signal(number, handler)
