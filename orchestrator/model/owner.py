"""The identity with which an orchestrator holds the lock on a cluster."""

from dataclasses import dataclass

LOCK_SECONDS = 300.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Owner:
    """The owner of a lock on a cluster.

    `name` is the display name. `id` identifies one state directory; it is empty before the first
    run. A lock is valid for `seconds` after it was created or renewed.
    """

    name: str
    id: str = ""
    seconds: float = LOCK_SECONDS
