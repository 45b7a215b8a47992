"""Finds the daemons of a cluster that are missing from the inventory's hosts."""

from collections.abc import Iterator

from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import DaemonName
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.shared.wording import join_limited


def missing_daemons(facts: Facts, cluster: Cluster) -> Iterator[Reason]:
    """Report daemons that Ceph lists, but that were not found on any host.

    Adoption is unsafe while a daemon is missing. For example, the orchestrator would replace a
    missing mon. Later, `orchestrator release` would not restore the host of the old mon.
    """
    located = {daemon.name for host in facts.hosts.values() for daemon in host.daemons}
    located |= {DaemonName(f"mon.{mon_id}") for mon_id in View.of(facts).external_mons}
    known = (
        *(f"mon.{mon.name}" for mon in cluster.mons),
        *(f"mgr.{name}" for name in (cluster.mgr.active, *cluster.mgr.standbys) if name),
        *(f"osd.{osd.id}" for osd in cluster.osds if osd.up or osd.in_),
        *(f"mds.{name}" for filesystem in cluster.filesystems or () for name in filesystem.active),
    )
    if missing := [name for name in known if name not in located]:
        text = (
            f"{join_limited(missing)}: part of the cluster, "
            "but on no reachable host; add the "
            "hosts to the inventory, or remove the daemons from Ceph"
        )
        yield Reason(code="DaemonsNotFound", message=text)
