"""What the open operations ask of one daemon. This stands beside the facts, which stay as seen."""

from dataclasses import dataclass
from enum import StrEnum


class Rest(StrEnum):
    """Why a daemon is neither started, nor repaired, nor restarted."""

    LABEL = "it has the label ceph.rook.io/do-not-reconcile"
    MAINTENANCE = "its host is in maintenance"
    UNKNOWN = "Ceph did not say whether its host is in maintenance"


@dataclass(frozen=True, slots=True, kw_only=True)
class Turn:
    """The usual turn asks nothing.

    - `upgrade_to`: the Ceph version that it must get now
    - `held`: it must not restart, because a restart would upgrade it too early
    - `renewal`: why it must restart to follow its host's runtime or image
    """

    upgrade_to: str = ""
    held: bool = False
    renewal: str = ""
    rest: Rest | None = None


USUAL = Turn()
