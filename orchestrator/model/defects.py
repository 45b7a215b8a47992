"""Finds the resource that causes an unexpected exception, so that the others can be reconciled."""

import traceback
from collections.abc import Callable, Sequence
from typing import TypeVar

Item = TypeVar("Item")


def describe(error: Exception) -> str:
    """Return the exception's type and place. Its text is left out, because it may hold a secret."""
    locations = [
        f" in {'/'.join(frame.f_code.co_filename.split('/')[-2:])}:{line}"
        for frame, line in traceback.walk_tb(error.__traceback__)
    ]
    innermost = locations[-1] if locations else ""
    return (
        f"the orchestrator has failed on it ({type(error).__name__}{innermost}); "
        "remedy: undo its last edit, and report this as a bug"
    )


def find_culprits(
    items: Sequence[Item], attempt: Callable[[Sequence[Item]], object]
) -> list[tuple[Item, Exception]]:
    """Bisect `items` to find those that make `attempt` raise. Return each with its exception.

    If two items fail only together, the later one is blamed. If `attempt` fails even with no items,
    that exception is raised.
    """
    accepted: list[Item] = []
    culprits: list[tuple[Item, Exception]] = []

    def try_adding(group: Sequence[Item]) -> None:
        try:
            attempt((*accepted, *group))
        except Exception as error:  # noqa: BLE001 - returned, whatever it is
            if len(group) == 1:
                culprits.append((group[0], error))
                return
        else:
            accepted.extend(group)
            return
        try_adding(group[: len(group) // 2])
        try_adding(group[len(group) // 2 :])

    attempt(())
    try_adding(items)
    return culprits
