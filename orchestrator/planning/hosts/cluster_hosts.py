"""Decides which hosts of the inventory belong to the cluster.

An inventory often lists unrelated hosts too. For example, `localhost` is often the
admin's workstation, and its disks must not be used. Another example is a network switch.
If it is unreachable, that must not stop the work on the cluster.

A host with daemons or disks of the cluster always belongs to the cluster.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from orchestrator.model.daemons import inventory_groups, supervisor
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import NO_FSID, Fsid, HostName, is_localhost
from orchestrator.model.plan import Reason
from orchestrator.model.view import View
from orchestrator.planning.hosts import same_machine

WORKSTATION_REASON = (
    "it is the machine on which the orchestrator runs; to make it a host of the cluster, put it "
    f"into a group {inventory_groups.LISTED}"
)
OUTSIDER_REASON = "it is unreachable, and no group of the cluster's daemons names it"


def drop_unrelated_hosts(facts: Facts, *, deleting: bool = False) -> View:
    """Return a view (the facts for the planners) with only the hosts that belong to the cluster.

    If that would leave no hosts, keep all of them. A machine with two names in the inventory
    appears only once in the result.
    """
    view = _keep_cluster_hosts(facts, deleting=deleting)
    return same_machine.merge_duplicates(view, same_machine.find_duplicates(view))


def duplicate_machine_reasons(facts: Facts) -> tuple[Reason, ...]:
    """Report machines of the cluster that have two names in the inventory."""
    return tuple(same_machine.reasons(same_machine.find_duplicates(_keep_cluster_hosts(facts))))


def _keep_cluster_hosts(facts: Facts, *, deleting: bool = False) -> View:
    inventory = _Inventory(facts=facts)
    view = View.of(facts)
    belongs = inventory.may_hold_remains if deleting else inventory.includes
    members = {
        name: inventory.with_localhost_refused(host)
        for name, host in facts.hosts.items()
        if belongs(host)
    }
    return view if not members or members == facts.hosts else view.with_hosts(members)


@dataclass(frozen=True, kw_only=True)
class _Inventory:
    """Decides which hosts of the inventory belong to the cluster.

    Properties are computed on first use, and cached.
    """

    facts: Facts

    def includes(self, host: Host) -> bool:
        """Return whether a host belongs to the cluster.

        In Kubernetes there is no inventory, and every node belongs to it. An unreachable host in no
        daemon group is left out if the inventory has groups for mons and OSDs, unless a daemon is
        missing that may be on this host.
        """
        if not host.platform.has_inventory or self._is_in_daemon_group(host):
            return True
        if host.reachable:
            return not is_localhost(host.name) or self._has_cluster_data(host)
        if self._has_unlocated_daemons:
            return True  # they may be on this unreachable host
        return not is_localhost(host.name) and not self._has_mon_and_osd_groups

    def may_hold_remains(self, host: Host) -> bool:
        """Return whether to search this host for leftovers when the cluster is deleted.

        This is true for every host, with one exception: an admin's workstation (`localhost`)
        that is outside the cluster. `host.name` is the name in the inventory, and `host.hostname`
        is what the machine calls itself. If that is `localhost` too, the host is searched.
        """
        return self.includes(host) or not is_localhost(host.name) or is_localhost(host.hostname)

    def with_localhost_refused(self, host: Host) -> Host:
        """Return `host`, marked as unreachable if its inventory name is `localhost`.

        That name is unsafe, because it means a different machine on each workstation. It is
        allowed only in these cases:
        - The cluster runs in Kubernetes.
        - The cluster has only this host.
        - The machine has no other hostname.
        """
        has_no_other_hostname = is_localhost(host.hostname) or not host.hostname
        if (
            not host.platform.has_inventory
            or not host.reachable
            or not is_localhost(host.name)
            or has_no_other_hostname
            or self._is_localhost_only
        ):
            return host
        text = (
            f"localhost is another machine on every workstation, and this one calls itself "
            f"{host.hostname}; write `{host.hostname} ansible_connection=local` in its place"
        )
        return Host(
            name=host.name,
            reachable=False,
            error=text,
            refusal="HostnameMismatch",
            groups=host.groups,
            labels=host.labels,
            taints=host.taints,
        )

    @cached_property
    def _groups(self) -> frozenset[str]:
        return inventory_groups.group_names(self.facts.hosts.values())

    @cached_property
    def _groups_by_daemon_type(self) -> Mapping[DaemonType, frozenset[str]]:
        """For each type of daemon, the groups whose hosts get new daemons of this type."""
        return {
            kind: frozenset(inventory_groups.allowed_groups(kind, self._groups))
            for kind in DaemonType
        }

    def _is_in_daemon_group(self, host: Host) -> bool:
        """Return whether the host is in an inventory group for daemons, such as `mons`."""
        return any(groups & set(host.groups) for groups in self._groups_by_daemon_type.values())

    @property
    def _has_mon_and_osd_groups(self) -> bool:
        """Whether the inventory has groups for mons and for OSDs."""
        return all(self._groups_by_daemon_type[kind] for kind in (DaemonType.MON, DaemonType.OSD))

    @property
    def _is_localhost_only(self) -> bool:
        """Whether `localhost` is the only host that may have daemons."""
        others = [host for host in self.facts.hosts.values() if not is_localhost(host.name)]
        return not others or (
            self._has_mon_and_osd_groups and not any(map(self._is_in_daemon_group, others))
        )

    def _has_cluster_data(self, host: Host) -> bool:
        """Return whether the host has daemons or disks of this cluster.

        While the cluster's fsid is unknown, only a mon counts, because a workstation may have disks
        of other clusters.
        """
        if not self._fsid:
            return any(mon.data for mon in host.daemons_of(DaemonType.MON))
        fsids = {daemon.fsid for daemon in host.daemons if daemon.data or daemon.running}
        fsids |= {disk.osd.fsid for disk in host.devices if disk.osd}
        fsids |= {osd.fsid for osd in host.osds_lvm}
        return self._fsid in fsids

    @property
    def _fsid(self) -> Fsid:
        stored = self.facts.identity.fsid if self.facts.identity else NO_FSID
        return self.facts.cluster.fsid if self.facts.cluster else stored

    @cached_property
    def _has_unlocated_daemons(self) -> bool:
        """Whether Ceph lists a daemon that we did not find on any reachable host.

        Such a daemon may be on an unreachable host.
        """
        reachable_hosts = [host for host in self.facts.hosts.values() if host.reachable]
        located_names = {daemon.name for host in reachable_hosts for daemon in host.daemons}
        return not located_names.issuperset(self._known_daemon_names())

    def _known_daemon_names(self) -> Iterator[str]:
        for _, mon in self.facts.daemons(DaemonType.MON):
            yield from (f"mon.{member.name}" for member in mon.monmap)
        cluster = self.facts.cluster
        if cluster is None:
            return
        yield from (f"mon.{mon.name}" for mon in cluster.mons)
        yield from (f"mgr.{name}" for name in (cluster.mgr.active, *cluster.mgr.standbys) if name)
        yield from (user.entity for user in cluster.auth if user.entity.startswith("mgr."))
        yield from (f"osd.{osd.id}" for osd in cluster.osds)


def unrelated_hosts(facts: Facts) -> Iterator[tuple[HostName, str]]:
    """Yield the hosts of the inventory that do not belong to the cluster, each with the reason."""
    members = _keep_cluster_hosts(facts).hosts
    for name in facts.hosts:
        if name not in members:
            yield name, WORKSTATION_REASON if is_localhost(name) else OUTSIDER_REASON


def notices(facts: Facts) -> Iterator[Reason]:
    """Yield a notice if `localhost` has Ceph installed, but is excluded from the cluster."""
    for name, why in unrelated_hosts(facts):
        host = facts.hosts[name]
        has_ceph = supervisor.can_run(host, "ceph-mon") or supervisor.can_run(host, "ceph-osd")
        if is_localhost(name) and has_ceph:
            yield Reason(code="HostExcluded", host=name, message=f"nothing is done here: {why}")
