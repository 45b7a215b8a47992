"""Plans which gateways of an object store are created, repaired or removed, and where."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from orchestrator.kinds.object_stores import options
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.sites import Site
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.resources import DaemonResources
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import firewall
from orchestrator.planning.daemons.daemon_repair import Repair, needed_repair
from orchestrator.planning.mons import mon_members
from orchestrator.planning.options import resources
from orchestrator.planning.options.records import config_hash
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules

RGW = DaemonType.RGW


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """A planned change to one gateway: it must be created, repaired or removed."""

    change: Change
    id: str
    host: HostName


@dataclass(frozen=True, kw_only=True)
class Gateways:
    """Compares the existing gateways of an object store with the store's manifest.

    A host runs at most one gateway of each store. `busy` lists the hosts where this store's
    port is already taken by another store.
    """

    store: str
    spec: ObjectStoreSpec
    cluster: CephClusterSpec
    facts: Facts
    busy: Collection[HostName] = field(default=())
    site: Site | None = None
    settings: tuple[tuple[str, str, str], ...] = ()
    """The gateways' options for the mon config database.

    This is always empty, because gateways on hosts read their options from ceph.conf.
    """

    @property
    def count(self) -> int:
        return max(1, self.spec.gateway.instances)

    @cached_property
    def present(self) -> tuple[tuple[Host, Daemon], ...]:
        return tuple(existing_gateways(self.store, self.facts))

    @property
    def _made_here(self) -> tuple[tuple[Host, Daemon], ...]:
        """The gateways that are not adopted. The manifest decides their hosts and port."""
        return self.present

    @property
    def _conf_options(self) -> dict[str, str]:
        return options.ceph_conf_options(self.store, self.spec, self.site)

    @cached_property
    def _unreachable_ids(self) -> frozenset[str]:
        """The ids of gateways that may be on an unreachable host.

        Such a gateway has a CephX key, but we did not find the gateway on any reachable host.
        """
        if all(host.reachable for host in self.facts.hosts.values()):
            return frozenset()
        return self._ids_with_keys - {daemon.id for _, daemon in self.present}

    @cached_property
    def _ids_with_keys(self) -> frozenset[str]:
        users = self.facts.cluster.auth if self.facts.cluster else ()
        ids = (one.entity.removeprefix(RGW.about.entity("")) for one in users)
        return frozenset(name for name in ids if belongs_to_store(self.store, name))

    @cached_property
    def _rules(self) -> Rules:
        own = {**self.cluster.placement, str(RGW): self.spec.gateway.placement}
        return Rules(
            spec=self.cluster.model_copy(update={"placement": own}), facts=self.facts, kind=RGW
        )

    @cached_property
    def _evicted_ids(self) -> frozenset[str]:
        """The ids of gateways that the placement rules evict from their host.

        They are removed after their replacements exist.
        """
        return frozenset(
            daemon.id for host, daemon in self._made_here if self._rules.eviction(host)
        )

    @cached_property
    def _new_gateway_hosts(self) -> tuple[Host, ...]:
        """The hosts that get a new gateway."""
        taken = {host.name for host, _ in self.present} | set(self.busy)
        free = [host for host in self._candidates if host.name not in taken]
        return host_choice.choose(
            self.count - len(self.present) + len(self._evicted_ids) - len(self._unreachable_ids),
            [host for host in free if RGW.about.program in host.binaries],
            load=lambda _host: 0,
            per_host=1,
            rules=self._rules,
        )

    @property
    def _candidates(self) -> tuple[Host, ...]:
        return host_choice.eligible_hosts(self.facts, RGW)

    @property
    def lacking(self) -> int:
        staying = len(self.present) - len(self._evicted_ids) + len(self._unreachable_ids)
        return max(0, self.count - staying - len(self._new_gateway_hosts))

    @property
    def hosts(self) -> frozenset[HostName]:
        """The hosts of this store's existing and planned gateways.

        The gateways' port is reserved on these hosts, so other stores cannot use it.
        """
        return frozenset({*(host.name for host, _ in self.present), *self._hosts_of_new})

    @property
    def all_seen(self) -> bool:
        """Whether all gateways were found. False if a gateway may be on an unreachable host."""
        return not self._unreachable_ids

    @property
    def _hosts_of_new(self) -> Iterator[HostName]:
        yield from (host.name for host in self._new_gateway_hosts)

    @cached_property
    def work(self) -> tuple[Work, ...]:
        """The gateways that must be created or repaired now.

        First, all new and stopped gateways start together. After that, running gateways restart one
        at a time.
        """
        repairs = list(self._repairs())
        idle = [work for repair, work in repairs if not repair.restarts]
        running = [work for repair, work in repairs if repair.restarts]
        found = (*self._gateway_creations(), *idle)
        return found or tuple(running[:1]) or tuple(self._firewall_changes())

    def _firewall_changes(self) -> Iterator[Work]:
        for host, daemon in self._made_here:
            change = firewall.open_ports_change(host, daemon.name, self._closed_ports(host))
            if change and not daemon.held:
                yield Work(change=change, id=daemon.id, host=host.name)

    @property
    def _port(self) -> int | None:
        """The gateways' port. None if the manifest has its own `rgw_frontends`."""
        return None if options.custom_frontends(self.spec) else self.spec.gateway.port

    def _closed_ports(self, host: Host) -> tuple[str, ...]:
        return firewall.blocked_ports(host, [f"{self._port}/tcp"] if self._port else [])

    def _gateway_creations(self) -> Iterator[Work]:
        used = {daemon.id for _, daemon in self.present} | self._ids_with_keys
        taken = [name.removeprefix(f"{self.store}.") for name in used]
        names = host_choice.next_daemon_ids(len(self._new_gateway_hosts), taken)
        reason = f"{self.count} wanted, {len(self.present)} exist"
        for letter, host in zip(names, self._new_gateway_hosts, strict=True):
            yield self._work(Action.CREATE, f"{self.store}.{letter}", host, reason)

    def _repairs(self) -> Iterator[tuple[Repair, Work]]:
        cluster = self.facts.cluster
        for host, daemon in self.present if cluster else ():
            found = needed_repair(
                host,
                daemon,
                record=self.record(daemon.id),
                fsid=cluster.fsid if cluster else None,
                mons=mon_members.members(self.facts),
            )
            if found and host.reachable:
                yield found, Work(change=found.change, id=daemon.id, host=host.name)

    @cached_property
    def surplus(self) -> tuple[Work, ...]:
        """The gateways that must be removed because there are too many.

        Empty while any gateway must still be created or repaired.
        """
        extra = len(self.present) - self.count
        if extra <= 0 or self.work:
            return ()
        first = sorted(self._made_here, key=lambda one: one[1].id, reverse=True)
        first.sort(key=lambda one: one[1].id not in self._evicted_ids)
        reason = f"{self.count} wanted, {len(self.present)} exist"
        return tuple(
            self._work(Action.REMOVE, daemon.id, host, reason)
            for host, daemon in first[:extra]
            if host.reachable
        )

    @staticmethod
    def _work(action: Action, name: str, host: Host, reason: str) -> Work:
        change = Change(action=action, subject=f"{RGW}.{name}", host=host.name, reason=reason)
        return Work(change=change, id=name, host=host.name)

    @cached_property
    def _limits(self) -> DaemonResources:
        given = self.spec.gateway.resources
        return resources.read(given.limits, given.requests)

    def record(self, name: str) -> str:
        settings = self._conf_options
        return config_hash(
            type=str(RGW), id=name, settings=settings, **resources.config_hash_fields(self._limits)
        )

    def entry(self, name: str) -> dict[str, Any]:
        """Return one gateway as input for the Ansible role `rgw`."""
        limits = self._limits.limits
        settings = self._conf_options
        own: dict[str, Any] = {"id": name, "record": self.record(name), "settings": settings}
        if self._port:
            own["port"] = self._port
        return {**own, "resources": limits} if limits else own

    def removed(self, name: str) -> dict[str, Any]:
        """Return the input for the Ansible role `rgw` to remove one gateway.

        `settings` in the result has the gateway's options in ceph.conf.
        """
        return {"id": name, "settings": self._conf_options}

    def shortfall(self) -> Iterator[Reason]:
        """Report why gateways are missing or unreachable: too few hosts, or a closed port."""
        yield from self._placement_problems()
        for host in (*(host for host, _ in self._made_here), *self._new_gateway_hosts):
            if not host.firewall_managed and (ports := self._closed_ports(host)):
                yield firewall.closed_ports_notice(
                    host, ports, f"object store {self.store} is served"
                )

    def _placement_problems(self) -> Iterator[Reason]:
        if not self.lacking:
            return
        for host in self._candidates:
            if host.reachable and RGW.about.program not in host.binaries:
                text = (
                    "radosgw is not installed; install the package radosgw to place a gateway of "
                )
                yield Reason(
                    code="MissingPackage",
                    host=host.name,
                    message=f"{text}object store {self.store} here",
                )
        text = (
            f"object store {self.store}: {self.count} gateways are wanted and "
            f"{self.count - self.lacking} have a place, at most one on a host; add hosts or lower "
            "spec.gateway.instances"
        )
        yield Reason(code="GatewayPlacement", message=text)
        free = [host for host in self.facts.hosts.values() if host.name not in self.hosts]
        yield from host_rules.excluded_host_reasons(self._rules, free, self._new_gateway_hosts)


def belongs_to_store(store: str, gateway_id: str) -> bool:
    """Return whether the gateway with this id belongs to the object store.

    The id of a gateway is the name of its store, a dot, and one or two letters.
    """
    prefix, _, letters = gateway_id.rpartition(".")
    return prefix == store and 0 < len(letters) <= host_choice.LONGEST_ID and letters.isalpha()


def existing_gateways(store: str, facts: Facts) -> Iterator[tuple[Host, Daemon]]:
    for host, daemon in facts.daemons(RGW):
        if belongs_to_store(store, daemon.id) and (daemon.data or daemon.running or daemon.record):
            yield host, daemon
