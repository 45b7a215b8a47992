"""Traces an unexpected exception to the one resource that causes it, so that the others go on."""

import traceback
from collections.abc import Callable, Sequence
from typing import TypeVar

Item = TypeVar("Item")


def describe(error: Exception) -> str:
    """Return the exception's type and place. Its text is left out, because it may hold a secret."""
    places = [
        f" in {'/'.join(frame.f_code.co_filename.split('/')[-2:])}:{line}"
        for frame, line in traceback.walk_tb(error.__traceback__)
    ]
    return (
        f"the orchestrator has failed on it ({type(error).__name__}{''.join(places[-1:])}); "
        "remedy: undo its last edit, and report this as a bug"
    )


def find_culprits(
    items: Sequence[Item], attempt: Callable[[Sequence[Item]], object]
) -> list[tuple[Item, Exception]]:
    """Return the items without which `attempt` raises nothing, each with its exception.

    If two fail only together, the later one is blamed. An exception that needs no item is raised.
    """
    accepted: list[Item] = []
    culprits: list[tuple[Item, Exception]] = []

    def admit(group: Sequence[Item]) -> None:
        try:
            attempt((*accepted, *group))
        except Exception as error:  # noqa: BLE001 - returned, whatever it is
            if len(group) == 1:
                culprits.append((group[0], error))
                return
        else:
            accepted.extend(group)
            return
        admit(group[: len(group) // 2])
        admit(group[len(group) // 2 :])

    attempt(())
    admit(items)
    return culprits
