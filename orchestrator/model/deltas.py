"""Says which values of a daemon, a pool or another subject differ from the manifest."""

from collections.abc import Iterable
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Delta:
    """A value that a change replaces. "" means that it is not set, and None that it is unknown."""

    name: str
    wanted: str
    was: str | None

    def __str__(self) -> str:
        before = "" if self.was is None else f", was {self.was or 'unset'}"
        return f"{self.name} {self.wanted or 'unset'}{before}"


def text(deltas: Iterable[Delta]) -> str:
    return "; ".join(map(str, deltas))
