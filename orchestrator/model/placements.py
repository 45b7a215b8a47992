"""Why each host has, gets or does not get daemons of a kind, as `plan --explain` shows it."""

from dataclasses import dataclass
from enum import StrEnum

from orchestrator.model.facts import DaemonType
from orchestrator.model.names import HostName


class Standing(StrEnum):
    """The relation of a host to a kind of daemon.

    `FITS` means that the host could have such a daemon but is not needed. `UNKNOWN` means that it
    did not answer.
    """

    HOLDS = "holds"
    CHOSEN = "chosen"
    FITS = "fits"
    LEAVES = "leaves"
    EXCLUDED = "excluded"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class HostVerdict:
    """The verdict on one host for one kind of daemon, with the reason in words."""

    daemon: DaemonType
    host: HostName
    standing: Standing
    reason: str
