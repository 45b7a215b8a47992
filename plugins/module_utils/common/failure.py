"""Reports the pools, users or other objects for which a module failed while it handled the rest."""

from __future__ import annotations

from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ..shared import redact
from .managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

ANY_ERROR = Exception
"""The errors that fail only one object: all of them, because any list would miss a cause."""
_LONGEST = 2000


class NotEmptyError(HostError):
    """Something is not removed, because it still holds data."""

    def __init__(self, contents: str, what: str = "it") -> None:
        super().__init__(f"{what} is not empty: {contents}")


class Failure:
    """The error of one object, which `name` names as plans do, such as `pool images`.

    Programs read only `code`.
    """

    def __init__(self, name: str, why: Exception | str, code: str = "Failed") -> None:
        self.object, self.message = name, describe(why)
        self.code = "NotEmpty" if isinstance(why, NotEmptyError) else code

    def __str__(self) -> str:
        return f"{self.object}: {self.message}"


def describe(why: Exception | str) -> str:
    """Return an error as a message. One of Python's own, such as a KeyError, needs its name."""
    text = str(why)
    if isinstance(why, Exception) and "module_utils" not in type(why).__module__:
        text = redact.redact(f"{type(why).__name__}: {text}")
    half = _LONGEST // 2  # the cause comes after a program's arguments
    return text if len(text) <= _LONGEST else f"{text[:half]} … {text[3 - half :]}"


@contextmanager
def collect_failure(name: str, failures: list[Failure]) -> Iterator[None]:
    """Catch any error of the block, and add it to `failures` for the object `name`."""
    try:
        yield
    except ANY_ERROR as error:
        failures.append(Failure(name, error))


def report(failures: Sequence[Failure]) -> dict[str, Any]:
    """Return the keys `msg` and `failures` of a module's result. `msg` has each cause once."""
    objects: dict[str, list[str]] = {}
    for failure in failures:
        objects.setdefault(failure.message, []).append(failure.object)
    causes = (f"{', '.join(names)}: {message}" for message, names in objects.items())
    return {"msg": "; ".join(causes), "failures": list(map(vars, failures))}


def report_messages(failures: Sequence[Failure]) -> dict[str, Any]:
    """Like `report`, for errors whose messages name their objects themselves."""
    messages = dict.fromkeys(failure.message for failure in failures)
    return {**report(failures), "msg": "; ".join(messages)}
