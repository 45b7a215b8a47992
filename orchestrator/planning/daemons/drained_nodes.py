"""Finds the mons and OSDs that `kubectl drain` has evicted, and their cordoned nodes."""

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.shared.wording import join_limited


def awaits_uncordon(host: Host, daemon: Daemon) -> bool:
    """Return whether this mon or OSD was evicted, and waits until its node is uncordoned.

    Kubernetes starts the other types of daemons on another node. A daemon with Rook's
    do-not-reconcile label does not count, nor does one that is tied to no node.
    """
    is_host_bound = (
        daemon.type in {DaemonType.MON, DaemonType.OSD} and not daemon.has_do_not_reconcile_label
    )
    # `running` means that the Deployment is active, and `awaits_process` that no pod runs.
    is_evicted = daemon.running and supervisor.awaits_process(host, daemon)
    return is_host_bound and is_evicted and bool(host.cordon) and not daemon.without_node


def names(facts: Facts, kind: DaemonType) -> str:
    """Return, as text, the names of the drained nodes that have evicted daemons of this type."""
    nodes = [host.name for host, daemon in facts.daemons(kind) if awaits_uncordon(host, daemon)]
    return join_limited(list(dict.fromkeys(nodes)))
