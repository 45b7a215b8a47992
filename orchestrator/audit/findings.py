"""Defines the input and the results of the checks of `orchestrator audit`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple

from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import LossEvaluator, LossResult


class Severity(IntEnum):
    """Critical means that clients are stopped, data is damaged, or one failure loses data."""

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


@dataclass(frozen=True, slots=True, kw_only=True)
class Remedy:
    """Commands that are printed only if they are safe in this cluster.

    - `goal`: names the remedy, such as `more PGs for pool images`
    - `blocker`: what must be done first; empty if nothing is known
    - `edits`: the changes of Ceph's maps, for the forecast
    - `added_pg_replicas`: what counts towards `mon_max_pg_per_osd`
    - `effect`: what the user should know besides the forecast
    """

    goal: str
    commands: tuple[str, ...]
    blocker: str = ""
    edits: tuple[Edit, ...] = ()
    added_pg_replicas: int = 0
    effect: str = ""


class Problem(NamedTuple):
    """One problem that a check has found.

    `evidence` is the message, which may abbreviate a list of names. `affected` has the complete
    list. `commands` are the Ceph commands to suggest; one that can do harm must be a Remedy.
    """

    severity: Severity
    evidence: str
    commands: Sequence[str | Remedy] = ()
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
    """All problems of the same severity that one check has found.

    `commands` are safe to run now, and `effects` says what they move. `prerequisites` says what
    must be done before the commands that were left out.
    """

    check: Check
    severity: Severity
    evidence: tuple[str, ...]
    commands: tuple[str, ...]
    affected: tuple[str, ...] = ()
    effects: tuple[str, ...] = ()
    prerequisites: tuple[str, ...] = ()
