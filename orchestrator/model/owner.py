"""Who works on a cluster, as others see it."""

from dataclasses import dataclass

LOCK_SECONDS = 300.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Owner:
    """The owner of a lock on a cluster.

    `name` is for people. `id` belongs to one state directory; it is empty before the first run.
    Others respect a lock for `seconds` after it was created or renewed.
    """

    name: str
    id: str = ""
    seconds: float = LOCK_SECONDS
