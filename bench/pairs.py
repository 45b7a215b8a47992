"""Measures two things in turns, so that a busy machine slows both down."""

from collections.abc import Callable, Mapping, Sequence
from statistics import median
from typing import NamedTuple

TURNS = 5


class Pair(NamedTuple):
    """The median seconds of what the orchestrator is compared with, and its own."""

    floor: float
    ours: float

    @property
    def ratio(self) -> float:
        return self.ours / self.floor


def in_turns(floor: Callable[[], float], ours: Callable[[], float], turns: int = TURNS) -> Pair:
    floors, own = zip(*((floor(), ours()) for _ in range(turns)), strict=True)
    return Pair(median(floors), median(own))


def figures(**pairs: Pair) -> dict[str, float]:
    """Return the numbers for the report."""
    return {
        f"{name}_{unit}": value
        for name, pair in pairs.items()
        for unit, value in (
            ("ratio", pair.ratio),
            ("seconds", pair.ours),
            ("floor_seconds", pair.floor),
        )
    }


def medians(rounds: Sequence[Mapping[str, float]]) -> dict[str, float]:
    return {name: median(numbers[name] for numbers in rounds) for name in rounds[0]}
