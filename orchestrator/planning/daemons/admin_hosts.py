"""Chooses the host on which `ceph` commands run."""

from collections.abc import Sequence

from orchestrator.model.facts import Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon
from orchestrator.planning.daemons.daemon_repair import parse_mon_host


def admin_host(facts: Facts, mons: Sequence[PlacedMon]) -> HostName:
    """Choose a reachable mon host for running `ceph` commands.

    First, prefer the hosts whose mon is in quorum. Among the candidates, prefer a host with an
    intact ceph.conf and the admin key, because `ceph` commands need both.
    """
    quorum = facts.cluster.quorum_names if facts.cluster else ()
    quorum_hosts = reachable_hosts(facts, [mon for mon in mons if mon.name in quorum])
    addresses = {mon.address for mon in mons}
    return min(
        quorum_hosts or reachable_hosts(facts, mons),
        key=lambda name: _conf_and_key_faults(facts.hosts[name], facts, addresses),
    )


def _conf_and_key_faults(host: Host, facts: Facts, mon_addresses: set[str]) -> tuple[bool, bool]:
    """Return two booleans for the host: (ceph.conf is damaged, admin key is missing).

    An intact ceph.conf contains this cluster's fsid and at least one of `mon_addresses`.
    """
    has_our_fsid = facts.cluster is None or host.conf.fsid == facts.cluster.fsid
    listed = {address for _, address, _ in parse_mon_host(host.conf.mon_host)}
    is_conf_intact = has_our_fsid and bool(listed & mon_addresses)
    return not is_conf_intact, not host.admin_keyring


def reachable_hosts(facts: Facts, mons: Sequence[PlacedMon]) -> tuple[HostName, ...]:
    """Return the hosts of the given mons.

    Unreachable hosts are left out.
    """
    return tuple(mon.host for mon in mons if mon.host and _is_reachable(facts, mon.host))


def _is_reachable(facts: Facts, name: HostName) -> bool:
    host = facts.hosts.get(name)
    return host is not None and host.reachable
