"""Describes the health of replication between sites, for a pool, a directory or an RGW zone.

Each resource kind returns `Replication` values from its function `Kind.replication_states`. The
status, the condition Replicating, the metrics and the plan's notices are all derived from them.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from orchestrator.model.names import ObjectKey
from orchestrator.shared import wording

CONDITION = "Replicating"
_MAX_LISTED_NAMES = 10


class Health(StrEnum):
    """From the best to the worst. `SYNCING` ends by itself, and `STUCK` needs somebody's help."""

    OK = "OK"
    SYNCING = "Syncing"
    UNKNOWN = "Unknown"
    STUCK = "Stuck"

    @property
    def rank(self) -> int:
        return list(Health).index(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class Replication:
    """The state of one thing that is copied to or from another site.

    - `subject`: what is replicated, such as `pool vms`; unique within the resource `object`
    - `last_copy`: the copy has all that was written before this time, such as
      `2026-01-31T12:00:00Z`; empty if that is unknown
    - `why`: the cause and the remedy. It must not contain an age, because each change of the text
      creates a new Event.
    - `code`: a more specific reason code for the notice about a stuck replication, if any
    """

    object: ObjectKey
    subject: str
    health: Health
    last_copy: str = ""
    why: str = ""
    code: str = ""

    @property
    def problem(self) -> str:
        """A message for the user. It is empty if replication works."""
        return {
            Health.STUCK: f"the replication of {self.subject} is stuck: {self.why}",
            Health.UNKNOWN: f"it is unknown whether {self.subject} is replicated: {self.why}",
        }.get(self.health, "")


def condition(replications: Sequence[Replication]) -> tuple[str, str, str, str] | None:
    """Return type, status, reason and message of the condition. None if nothing is replicated."""
    if not replications:
        return None
    worst_first = sorted(replications, key=lambda entry: -entry.health.rank)
    problems = "; ".join(entry.problem for entry in worst_first if entry.problem)
    if worst_first[0].health is Health.STUCK:
        return CONDITION, "False", "ReplicationStuck", problems
    if problems:
        return CONDITION, "Unknown", "ReplicationUnknown", problems
    subjects = [entry.subject for entry in replications]
    return CONDITION, "True", "ReplicationWorks", wording.join_limited(subjects, _MAX_LISTED_NAMES)
