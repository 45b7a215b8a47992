"""The identity with which an orchestrator holds the lock on a cluster."""

from dataclasses import dataclass

LOCK_SECONDS = 300.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Owner:
    """The owner of a lock on a cluster.

    - `name`: the display name
    - `id`: identifies the orchestrator's state directory; empty before the first run
    - `seconds`: how long a lock stays valid after it was created or renewed
    """

    name: str
    id: str = ""
    seconds: float = LOCK_SECONDS
