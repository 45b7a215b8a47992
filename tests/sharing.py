"""Clusters that several files use. After each file they must be healthy, with an empty plan.

Otherwise a later file would fail, and nobody could tell which one has left the damage.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

_CHECKS: dict[str, Callable[[], object]] = {}


@contextmanager
def checked_after_each_file(name: str, check: Callable[[], object]) -> Iterator[None]:
    """Call `check` after each file during the block. It fails with an exception."""
    _CHECKS[name] = check
    try:
        yield
    finally:
        del _CHECKS[name]


def forget_all() -> None:
    """Check no more: after a Ctrl-C, or after the last file of a lab has taken a host away."""
    for name in _CHECKS:
        _CHECKS[name] = lambda: None


def check_all(file: str) -> None:
    """Check each shared cluster, and blame a failure on the test file that has just ended."""
    for name, check in _CHECKS.items():
        try:
            check()
        except Exception as error:
            raise AssertionError(f"{file} has left {name} unsound: {error}") from error
