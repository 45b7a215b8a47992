"""The placement decision for each host and daemon type, as `plan --explain` shows it."""

from dataclasses import dataclass
from enum import StrEnum

from orchestrator.model.facts import DaemonType
from orchestrator.model.names import HostName


class PlacementResult(StrEnum):
    """The placement result of one host for one daemon type.

    - `HOLDS`: the host has such a daemon, and keeps it
    - `CHOSEN`: the host gets a new daemon
    - `FITS`: the host is eligible, but not needed
    - `LEAVES`: the host has such a daemon, but may not keep it
    - `EXCLUDED`: the host is not eligible
    - `UNKNOWN`: the host is unreachable
    """

    HOLDS = "holds"
    CHOSEN = "chosen"
    FITS = "fits"
    LEAVES = "leaves"
    EXCLUDED = "excluded"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class PlacementDecision:
    """The placement decision for one host and one daemon type, with a readable reason."""

    daemon: DaemonType
    host: HostName
    result: PlacementResult
    reason: str
