"""Decides which mons must be replaced: down too long, on a wrong host, or at a wrong address."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.formats import durations
from orchestrator.model.plan import PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.stored_requests.retirements import HostGoal
from orchestrator.model.view import View
from orchestrator.planning.mons import mon_members
from orchestrator.planning.network import addresses

DEFAULT_TIMEOUT = 600.0
"""Rook's default for how many seconds a mon may be out of quorum before it is replaced."""


def _has_host_failed_in_run(facts: Facts, mon: PlacedMon) -> bool:
    """Return whether the mon's host is skipped in this run, because a task failed there."""
    return any(
        host.failed_in_run and mon_members.is_data_of(daemon, mon)
        for host, daemon in facts.daemons(DaemonType.MON)
    )


def _start_failed(facts: Facts, mon: PlacedMon) -> bool:
    """Return whether systemd or Kubernetes has stopped trying to start the mon."""
    host = facts.hosts.get(mon.host) if mon.host else None
    daemons = host.daemons_of(DaemonType.MON) if host else ()
    return any(mon_members.is_data_of(daemon, mon) and daemon.failed for daemon in daemons)


@dataclass(frozen=True, slots=True, kw_only=True)
class FailoverEvaluator:
    """Decides which mons must be replaced.

    `evicted` is a callback. It returns why a mon must leave a host, or "" if it may stay.

    With NAT, a mon's address is not among the addresses of its host. That alone is no reason
    to replace a mon that is in quorum.
    """

    spec: CephClusterSpec
    view: View
    evicted: Callable[[Host], str]

    def faults(self, mons: Sequence[PlacedMon]) -> dict[str, str]:
        """Return the mons that must be replaced, by name, each with the reason."""
        faults = {mon.name: self._fault(mon) for mon in mons}
        for mon in self._mons_sharing_a_host(mons, faults):
            faults[mon.name] = f"mon.{mon.name} shares its host, and allowMultiplePerNode is false"
        return {name: why for name, why in faults.items() if why}

    def _fault(self, mon: PlacedMon) -> str:
        return self._placement_fault(mon) or self._address_fault(mon) or self._timeout_fault(mon)

    def _placement_fault(self, mon: PlacedMon) -> str:
        """Return why the mon cannot stay on its host, or "" if it can.

        `mon.host` is None if the mon was found on no host. Its host is then looked up by address.
        If that fails too, the host counts as gone, unless the mon may be on an unreachable host.
        """
        is_any_unreachable = any(not host.reachable for host in self.view.hosts.values())
        if mon.host is not None:
            return self.evicted(self.view.hosts[mon.host])
        address_owner = next(
            (host for host in self.view.hosts.values() if host.address == mon.address), None
        )
        if address_owner is not None:
            return self.evicted(address_owner)
        if is_any_unreachable or not mon.address:
            return ""
        for request in decommissioning.host_requests(self.view):
            if request.goal is HostGoal.DRAIN and mon.name in request.mons:
                return f"{request.host} is drained"
        if self.view.platform.places_daemons:  # in Kubernetes
            return "its node is gone"
        return f"no host of the inventory has {mon.address}"

    def _address_fault(self, mon: PlacedMon) -> str:
        family = self.spec.network.ip_family
        if mon.address and not addresses.is_allowed_ip(mon.address, ranges=(), family=family):
            return f"its address {mon.address} is not of the family {family}"
        if mon.has_service_ip:  # it has the IP of a Kubernetes Service, not of its host
            return ""
        if mon.address and not addresses.is_allowed_ip(
            mon.address, self.spec.public_ranges, family=None
        ):
            ranges = ", ".join(self.spec.public_ranges)
            return f"its address {mon.address} is outside {ranges}"
        if mon.address and not addresses.is_reachable(mon.address):
            return f"no other host can reach its address {mon.address}"
        return self._lost_address_fault(mon)

    def _lost_address_fault(self, mon: PlacedMon) -> str:
        quorum = self.view.cluster.quorum_names if self.view.cluster else ()
        host = self.view.hosts.get(mon.host) if mon.host else None
        if host is None or mon.name in quorum or mon.address in addresses.host_ips(host):
            return ""
        return f"its host does not have the address {mon.address} any more"

    def _timeout_fault(self, mon: PlacedMon) -> str:
        """Return a reason to replace the mon if it has been out of quorum for too long.

        Otherwise return "". Also return "" if it is enough to start the mon. As in Rook, a
        failover timeout of 0 turns this check off.
        """
        limit = timeout(self.spec)
        outage = decommissioning.unexpected_outages(self.view).get(mon.name)
        if not limit or outage is None or outage.seconds <= limit or self._is_any_in_maintenance():
            return ""
        if mon_members.can_be_repaired(self.view, mon) and not _start_failed(self.view, mon):
            return ""
        if _has_host_failed_in_run(self.view, mon):
            return ""
        return f"out of quorum for {outage.seconds:.0f} s, longer than {limit:.0f} s"

    def _is_any_in_maintenance(self) -> bool:
        """Return whether any mon is in maintenance, or has Rook's label for that.

        The quorum may depend on that mon. So the failover timeout is ignored for all mons
        meanwhile.
        """
        mons = self.view.daemons(DaemonType.MON)
        suspensions = (self.view.directive(host, mon).suspension for host, mon in mons)
        return any(suspensions)

    def _mons_sharing_a_host(
        self, mons: Sequence[PlacedMon], faults: Mapping[str, str]
    ) -> Iterator[PlacedMon]:
        """Yield the mons that share a host, although `allowMultiplePerNode` is false.

        Mons that already have another fault do not count, because they are replaced anyway.
        """
        hosts_with_mon: set[str] = set()
        for mon in mons:
            if self.spec.mon.allow_multiple_per_node or mon.host is None or faults[mon.name]:
                continue
            if mon.host in hosts_with_mon:
                yield mon
            hosts_with_mon.add(mon.host)


def timeout(spec: CephClusterSpec) -> float:
    """Return how many seconds a mon may be out of quorum before it is replaced.

    0 means that the mon is never replaced for this reason. If the value in the manifest is
    invalid, Rook's default is used.
    """
    check = spec.health_check.daemon_health.mon
    if check.disabled:
        return 0.0
    if not durations.is_timeout(check.timeout):
        return DEFAULT_TIMEOUT
    return float(durations.seconds(check.timeout))
