"""Finds the fsid and the hosts of the cluster to recover, without querying the mons."""

from dataclasses import replace

from orchestrator.model.facts import Facts
from orchestrator.model.names import Fsid
from orchestrator.model.plan import Reason
from orchestrator.planning.hosts import cluster_hosts
from orchestrator.planning.identity import foreign_hosts, identity


def members(facts: Facts) -> Facts:
    """Return the facts without the hosts of other clusters and tools."""
    usable, excluded = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    foreign_names = {reason.host for reason in excluded}
    return replace(
        usable,
        hosts={name: host for name, host in usable.hosts.items() if name not in foreign_names},
    )


def fsid(facts: Facts) -> Fsid | Reason:
    """Return the fsid of the only cluster on these hosts, or why there is not exactly one.

    OSD labels on disks are used only if no other fsid is found, as on reinstalled hosts.
    """
    hosts = [host for host in facts.hosts.values() if host.reachable]
    fsids = {source.fsid for host in hosts for source in identity.fsids_on_host(host)}
    if facts.identity:
        fsids.add(facts.identity.fsid)
    if not fsids:
        for host in hosts:
            labels = (*host.osds_lvm, *(disk.osd for disk in host.devices))
            fsids |= {label.fsid for label in labels if label and label.fsid}
    if not hosts:
        text = "no host of the inventory is reachable; after a move, it needs the new addresses"
    elif len(fsids) == 1:
        return fsids.pop()
    elif fsids:
        text = (
            f"more than one cluster is found ({', '.join(sorted(fsids))}); see `orchestrator plan`"
        )
    else:
        text = "these hosts have no mon and no OSD of any cluster"
    return Reason(code="RecoveryRefused", message=text)
