"""Defines the input and the results of the checks of `orchestrator audit`."""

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

    `evaluator` simulates a loss: the failure of an OSD, host or rack. `losses` has the results of
    all single losses for each CRUSH level, the worst first. `today` is the result for the cluster
    as it is now.
    """

    facts: Facts
    cluster: Cluster
    evaluator: LossEvaluator
    today: LossResult
    losses: Mapping[str, Sequence[LossResult]]


class Problem(NamedTuple):
    """One problem that a check has found.

    `evidence` is the message, which may abbreviate a list of names. `affected` has the complete
    list. `commands` are the Ceph commands to suggest.
    """

    severity: Severity
    evidence: str
    commands: Sequence[str] = ()
    affected: Sequence[str] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Check:
    """One check in `table.py`. `field` names the manifest field that fixes the problem."""

    name: str
    looks_for: str
    danger: str
    remedy: str
    field: str
    find: Callable[[CheckInputs], Iterable[Problem]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """All problems of the same severity that one check has found."""

    check: Check
    severity: Severity
    evidence: tuple[str, ...]
    commands: tuple[str, ...]
    affected: tuple[str, ...] = ()
