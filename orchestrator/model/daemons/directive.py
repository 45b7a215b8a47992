"""Defines the directive: what ongoing operations, such as an upgrade, require of one daemon.

Directives are decided during planning, so they are stored in the `View` and not in the facts.
"""

from dataclasses import dataclass
from enum import StrEnum

from orchestrator.model.facts import Daemon


class Suspension(StrEnum):
    """Why a daemon is suspended: it is neither started, nor repaired, nor restarted."""

    LABEL = "it has the label ceph.rook.io/do-not-reconcile"
    MAINTENANCE = "its host is in maintenance"
    UNKNOWN = "Ceph did not say whether its host is in maintenance"


def is_stopped_for_maintenance(daemon: Daemon, suspension: Suspension | None) -> bool:
    """Return whether the daemon is stopped, and no run starts it before its maintenance ends.

    A daemon that is starting does not count. Nor does one whose host has rebooted, because that
    ends its suspension.
    """
    return suspension is Suspension.MAINTENANCE and daemon.stopped


@dataclass(frozen=True, slots=True, kw_only=True)
class Directive:
    """What an upgrade, a runtime conversion or a maintenance requires of one daemon.

    - `upgrade_to`: the Ceph version that the daemon must get now; empty if there is none
    - `is_pinned`: the daemon keeps its version, because a restart would upgrade it too early
    - `version_at_start`: the new Ceph version that a start or a repair gives the daemon, although
      the upgrade does not ask for it; empty if there is none
    - `redeploy_reason`: why the daemon must be redeployed, after its host has changed between
      packages and containers or got another image; empty if it need not be
    """

    upgrade_to: str = ""
    is_pinned: bool = False
    version_at_start: str = ""
    redeploy_reason: str = ""
    suspension: Suspension | None = None


NO_DIRECTIVE = Directive()
"""The directive of a daemon that no operation concerns."""
