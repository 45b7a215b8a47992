"""Plans the servers of a CephNFS on hosts: where they run, and which are repaired or removed."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import count
from typing import Any

from orchestrator.kinds.nfs import servers
from orchestrator.kinds.nfs.servers import NFS, Work
from orchestrator.kinds.nfs.spec import NfsSpec
from orchestrator.model import names
from orchestrator.model.facts import Daemon, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import firewall
from orchestrator.planning.daemons.daemon_repair import Repair, did_not_come_back, needed_repair
from orchestrator.planning.mons import mon_members
from orchestrator.planning.options import resources
from orchestrator.planning.options.records import config_hash
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules


@dataclass(frozen=True, kw_only=True)
class HostServers:
    """Compares the existing NFS servers of a CephNFS with its manifest.

    A host runs at most one server of each CephNFS. `busy` lists the hosts where another CephNFS
    already uses the NFS port that we need.
    """

    name: str
    spec: NfsSpec
    cluster: CephClusterSpec
    facts: Facts
    busy: Collection[HostName] = ()

    @cached_property
    def present(self) -> Mapping[str, tuple[Host, Daemon]]:
        return servers.existing(self.name, self.facts)

    @cached_property
    def _rules(self) -> Rules:
        own = {**self.cluster.placement, str(NFS): self.spec.server.placement}
        spec = self.cluster.model_copy(update={"placement": own})
        return Rules(spec=spec, facts=self.facts, kind=NFS, labels={"ceph_nfs": self.name})

    @cached_property
    def _staying(self) -> list[str]:
        """The ids of the NFS servers that do not have to move to another host.

        This includes the servers on unreachable hosts.
        """
        allowed = (one for one, (host, _) in self.present.items() if not self._rules.eviction(host))
        return [*allowed, *servers.unseen(self.name, self.facts)]

    @cached_property
    def _free_hosts(self) -> list[Host]:
        taken = {*(host.name for host, _ in self.present.values()), *self.busy}
        return [one for one in host_choice.eligible_hosts(self.facts, NFS) if one.name not in taken]

    @cached_property
    def new(self) -> Mapping[str, Host]:
        """Map the id of each new server to its host. A new id uses the first free letter."""
        hosts = host_choice.choose(
            self.spec.server.active - len(self._staying),
            [host for host in self._free_hosts if NFS.about.program in host.binaries],
            load=lambda _host: 0,
            per_host=1,
            rules=self._rules,
        )
        ids = (f"{self.name}.{names.daemon_letter(index)}" for index in count())
        free = (one for one in ids if one not in self.present and one not in self._staying)
        return dict(zip(free, hosts, strict=False))

    @cached_property
    def _extra(self) -> list[str]:
        """The ids of the NFS servers to remove when there are more than the manifest asks for.

        Servers that must leave their host are chosen first. After them, the highest id is
        chosen first: `c` before `b`.
        """
        ordered = sorted(self.present, key=lambda one: one not in self._staying)[::-1]
        return ordered[: max(0, len(self.present) - self.spec.server.active)]

    @cached_property
    def work(self) -> tuple[Work, ...]:
        """The servers to start or restart in the next step.

        New and stopped servers start together. After that, each step restarts one server.
        """
        repairs = list(self._repairs())
        starts = (*self._creations(), *(work for repair, work in repairs if not repair.restarts))
        restarts = [] if self._is_one_down else [one for repair, one in repairs if repair.restarts]
        return starts or tuple(restarts[:1]) or tuple(self._firewall_changes())

    @property
    def _is_one_down(self) -> bool:
        kept = (one for _, one in self.present.values() if one.id not in self._extra)
        return any(did_not_come_back(one, self._entry(one.id)["record"]) for one in kept)

    @cached_property
    def surplus(self) -> tuple[Work, ...]:
        """The servers to remove. Empty while another server must still start or restart."""
        reason = f"CephNFS {self.name} wants {self.spec.server.active}"
        found = (self.present[one] for one in (() if self.work else self._extra))
        return tuple(
            servers.removal(one.id, host, self._rules.eviction(host) or reason)
            for host, one in found
            if host.reachable
        )

    def _creations(self) -> Iterator[Work]:
        server = self.spec.server
        reason = f"{server.active} wanted for CephNFS {self.name}, on port {server.port}"
        for name, host in self.new.items():
            subject = f"{NFS}.{name}"
            change = Change(action=Action.CREATE, subject=subject, host=host.name, reason=reason)
            yield Work(change=change, host=host.name, server=self._entry(name))

    def _repairs(self) -> Iterator[tuple[Repair, Work]]:
        fsid = self.facts.cluster.fsid if self.facts.cluster else None
        mons = mon_members.members(self.facts)
        for name, (host, daemon) in self.present.items():
            entry = self._entry(name)
            found = needed_repair(host, daemon, record=entry["record"], fsid=fsid, mons=mons)
            if found and host.reachable and name not in self._extra:
                yield found, Work(change=found.change, host=host.name, server=entry)

    def _firewall_changes(self) -> Iterator[Work]:
        for name, (host, daemon) in self.present.items():
            change = firewall.open_ports_change(host, daemon.name, self._closed_ports(host))
            if change and not daemon.held and name not in self._extra:
                yield Work(change=change, host=host.name, server=self._entry(name))

    def _closed_ports(self, host: Host) -> tuple[str, ...]:
        return firewall.blocked_ports(host, [f"{self.spec.server.port}/tcp"])

    def _entry(self, name: str) -> dict[str, Any]:
        given, settings = self.spec.server.resources, servers.settings(self.name, self.spec)
        amounts = resources.read(given.limits, given.requests)
        record = config_hash(
            type=str(NFS), id=name, **settings, **resources.config_hash_fields(amounts)
        )
        limits = {"resources": amounts.limits} if amounts.limits else {}
        return {"id": name, "record": record, **settings, **limits}

    @property
    def _placed(self) -> int:
        return len(self._staying) + len(self.new)

    def blocked(self) -> Iterator[Reason]:
        if not self._placed:
            yield from self._placement_problems()

    def notices(self) -> Iterator[Reason]:
        if 0 < self._placed < self.spec.server.active:
            yield from self._placement_problems()
        for host in (*(host for host, _ in self.present.values()), *self.new.values()):
            if not host.firewall_managed and (ports := self._closed_ports(host)):
                yield firewall.closed_ports_notice(host, ports, f"CephNFS {self.name} is served")

    def _placement_problems(self) -> Iterator[Reason]:
        server = self.spec.server
        text = (
            f"CephNFS {self.name} wants {server.active} servers, but can place {self._placed}. "
            f"A host can have one server on port {server.port}; add hosts, or change spec.server"
        )
        yield Reason(code="NfsPlacement", message=text)
        ready = [host for host in self._free_hosts if NFS.about.program in host.binaries]
        for host in self._free_hosts:
            if host.reachable and host not in ready:
                text = "NFS-Ganesha for Ceph is not installed; install the packages nfs-ganesha, "
                text += "nfs-ganesha-ceph and nfs-ganesha-rados-grace to place an NFS server here"
                yield Reason(code="MissingPackage", host=host.name, message=text)
        yield from host_rules.excluded_host_reasons(self._rules, ready, tuple(self.new.values()))
