"""What a check gets, and what it finds."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import LossEvaluator, LossResult


class Severity(IntEnum):
    """Critical means that one failure loses data."""

    HINT = 1
    WARNING = 2
    CRITICAL = 3

    def __str__(self) -> str:
        return self.name.lower()


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckInputs:
    """The input of a check.

    `losses` has the results of the single losses at each CRUSH level, the worst first. `today` is
    the result without any loss.
    """

    facts: Facts
    cluster: Cluster
    judge: LossEvaluator
    today: LossResult
    losses: Mapping[str, Sequence[LossResult]]


class Problem(NamedTuple):
    """One problem that a check has found.

    `affected` has all names of a loss, of which the evidence may list only the first.
    """

    severity: Severity
    evidence: str
    commands: Sequence[str] = ()
    affected: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Check:
    """A row of the table. `field` is where a manifest has the remedy."""

    name: str
    looks_for: str
    danger: str
    remedy: str
    field: str
    find: Callable[[CheckInputs], Iterable[Problem]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """All that one check has found with one severity."""

    check: Check
    severity: Severity
    evidence: tuple[str, ...]
    commands: tuple[str, ...]
    affected: tuple[str, ...] = ()
