"""Says whether the cluster is shut down, in which case nothing may start.

The mons store that. As they do not run then, each host has a note too, and in Kubernetes the
CephCluster has an annotation.
"""

from collections.abc import Mapping

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.shared.well_known import SHUT_DOWN

HOLD = "so nothing starts until `orchestrator start`"
"""The end of the message. Other code searches a status for it, to detect a shutdown."""


def read(annotations: Mapping[str, str], facts: Facts) -> str:
    """Return who has shut the cluster down and when, or "" if it is not shut down.

    Without a quorum the hosts decide. One that has missed the shutdown or the start is outvoted.
    """
    if SHUT_DOWN in annotations:
        return annotations[SHUT_DOWN] or "by somebody"
    if facts.requests.are_known:
        return facts.requests.shutdown.note if facts.requests.shutdown else ""
    notes_on_mon_hosts = [host.shutdown for host, _ in facts.daemons(DaemonType.MON)]
    notes = notes_on_mon_hosts or [host.shutdown for host in facts.hosts.values() if host.daemons]
    votes_for_shutdown = [note for note in notes if note]
    if votes_for_shutdown and 2 * len(votes_for_shutdown) >= len(notes):
        return max(votes_for_shutdown)
    return ""


def reason(who_and_when: str) -> Reason:
    return Reason(code="ShutDown", message=f"the cluster was shut down {who_and_when}, {HOLD}")
