"""The directive for one daemon: what open operations ask of it. It is kept apart from the facts."""

from dataclasses import dataclass
from enum import StrEnum


class Suspension(StrEnum):
    """Why a daemon is suspended: it is neither started, nor repaired, nor restarted."""

    LABEL = "it has the label ceph.rook.io/do-not-reconcile"
    MAINTENANCE = "its host is in maintenance"
    UNKNOWN = "Ceph did not say whether its host is in maintenance"


@dataclass(frozen=True, slots=True, kw_only=True)
class Directive:
    """What an upgrade, a conversion or a maintenance asks of one daemon. By default, nothing.

    - `upgrade_to`: the Ceph version that it must get now
    - `held`: it is pinned to its version, because a restart would upgrade it too early
    - `renewal`: why it must be redeployed to follow its host's runtime or image
    - `rest`: why it is suspended
    """

    upgrade_to: str = ""
    held: bool = False
    renewal: str = ""
    rest: Suspension | None = None


USUAL = Directive()
