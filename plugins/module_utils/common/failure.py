"""Collects errors per object, so that one failed pool or user does not stop a whole module."""

from __future__ import annotations

from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ..shared import redact
from .managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

ANY_ERROR = Exception
"""Catch every exception per object, because a list of specific types would miss some."""
_MAX_MESSAGE_LENGTH = 2000


class NotEmptyError(HostError):
    """An object cannot be removed, because it still contains data."""

    def __init__(self, contents: str, what: str = "it") -> None:
        super().__init__(f"{what} is not empty: {contents}")


class Failure:
    """The failure of one object. `name` is the object's name in plans, such as `pool images`.

    Programs should check only `code`. The message is for people.
    """

    def __init__(self, name: str, why: Exception | str, code: str = "Failed") -> None:
        self.object = name
        self.message = describe(why)
        self.code = "NotEmpty" if isinstance(why, NotEmptyError) else code

    def __str__(self) -> str:
        return f"{self.object}: {self.message}"


def describe(why: Exception | str) -> str:
    """Return the message for an error. For a foreign exception, such as KeyError, add its type."""
    text = str(why)
    if isinstance(why, Exception) and "module_utils" not in type(why).__module__:
        text = redact.redact(f"{type(why).__name__}: {text}")
    if len(text) <= _MAX_MESSAGE_LENGTH:
        return text
    # Cut out the middle, because the cause comes after a program's arguments.
    head_length = _MAX_MESSAGE_LENGTH // 2
    tail_length = head_length - len(" … ")
    return f"{text[:head_length]} … {text[-tail_length:]}"


@contextmanager
def collect_failure(name: str, failures: list[Failure]) -> Iterator[None]:
    """Catch any error of the block, and add it to `failures` for the object `name`."""
    try:
        yield
    except ANY_ERROR as error:
        failures.append(Failure(name, error))


def report(failures: Sequence[Failure]) -> dict[str, Any]:
    """Return `msg` and `failures` for a module's result. `msg` groups the objects by error."""
    objects: dict[str, list[str]] = {}
    for failure in failures:
        objects.setdefault(failure.message, []).append(failure.object)
    causes = (f"{', '.join(names)}: {message}" for message, names in objects.items())
    return {"msg": "; ".join(causes), "failures": list(map(vars, failures))}


def report_messages(failures: Sequence[Failure]) -> dict[str, Any]:
    """Like `report`, but for error messages that already name their object."""
    messages = dict.fromkeys(failure.message for failure in failures)
    return {**report(failures), "msg": "; ".join(messages)}
