"""Decides on which hosts the mirror daemons of one type run, and which daemons need a repair.

To move a daemon, we first start a second daemon with the same id on the new host. This
works because two mirror daemons may use the same key at the same time.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds.mirror_daemons.spec import MirrorSpec
from orchestrator.model import names, retirement
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.model.resources import DaemonResources
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.daemons.daemon_repair import Repair, did_not_come_back, needed_repair
from orchestrator.planning.mons import mon_members
from orchestrator.planning.options import resources
from orchestrator.planning.options.records import config_hash
from orchestrator.planning.placement import host_choice, host_rules
from orchestrator.planning.placement.host_rules import Rules

Work = tuple[Change, str]
"""A planned change to one mirror daemon, and the id of that daemon."""


def daemon_ids(kind: DaemonType, count: int) -> tuple[str, ...]:
    """Return the daemon ids as in Rook: `fs-mirror` for CephFS, or letters for rbd-mirror."""
    if kind is DaemonType.FS_MIRROR:
        return (str(kind),)
    return tuple(map(names.daemon_letter, range(count)))


def managed_daemons(kind: DaemonType, facts: Facts) -> tuple[tuple[Host, Daemon], ...]:
    return tuple((host, one) for host, one in facts.daemons(kind) if one.record)


@dataclass(frozen=True, kw_only=True)
class HostDaemons:
    """Compares the mirror daemons on the hosts with the manifest.

    A host runs at most one daemon of this type.
    """

    kind: DaemonType
    spec: MirrorSpec
    cluster: CephClusterSpec
    facts: Facts

    @cached_property
    def wanted(self) -> tuple[str, ...]:
        return daemon_ids(self.kind, self.spec.daemons)

    @cached_property
    def _present(self) -> tuple[tuple[Host, Daemon], ...]:
        """The existing mirror daemons that we manage, as (host, daemon) pairs.

        We also take over a daemon that somebody else set up, if the manifest needs the same id.
        For example, we take over `rbd-mirror.a` if the manifest asks for one rbd-mirror daemon.
        """
        found = self.facts.daemons(self.kind)
        return tuple((host, one) for host, one in found if one.record or one.id in self.wanted)

    @cached_property
    def _rules(self) -> Rules:
        own = {**self.cluster.placement, str(self.kind): self.spec.placement}
        spec = self.cluster.model_copy(update={"placement": own})
        return Rules(spec=spec, facts=self.facts, kind=self.kind)

    @cached_property
    def _staying(self) -> dict[str, tuple[Host, Daemon]]:
        allowed = (pair for pair in reversed(self._present) if not self._rules.eviction(pair[0]))
        return {one.id: (host, one) for host, one in allowed if one.id in self.wanted}

    @cached_property
    def _missing(self) -> tuple[str, ...]:
        return tuple(one for one in self.wanted if one not in {*self._staying, *self._unseen})

    @cached_property
    def _unseen(self) -> frozenset[str]:
        """The ids of mirror daemons that may be on an unreachable host.

        Such a daemon has a CephX key, but we did not find the daemon on any reachable host.
        """
        silent = (one.name for one in self.facts.hosts.values() if not one.reachable)
        if all(retirement.is_drained(self.facts, name) for name in silent):
            return frozenset()
        users = {one.entity for one in self.facts.cluster.auth} if self.facts.cluster else set()
        with_key = (one for one in self.wanted if self.kind.about.entity(one) in users)
        return frozenset(with_key) - {one.id for _, one in self._present}

    @cached_property
    def _free_hosts(self) -> tuple[Host, ...]:
        taken = {host.name for host, _ in self._present}
        eligible = host_choice.eligible_hosts(self.facts, self.kind)
        return tuple(host for host in eligible if host.name not in taken)

    @cached_property
    def _new_hosts(self) -> tuple[Host, ...]:
        return host_choice.choose(
            len(self._missing),
            [host for host in self._free_hosts if self.kind.about.program in host.binaries],
            load=lambda _host: 0,
            per_host=1,
            rules=self._rules,
        )

    @cached_property
    def to_run(self) -> tuple[Work, ...]:
        """The daemons to start or restart in the next step.

        All new and stopped daemons start first. After that, each step restarts one daemon.
        """
        reason = f"{len(self.wanted)} wanted, {len(self._staying)} exist"
        new = [
            (self._change(Action.CREATE, daemon_id, host, reason), daemon_id)
            for daemon_id, host in zip(self._missing, self._new_hosts, strict=False)
        ]
        repairs = list(self._repairs())
        starts = [(one.change, daemon_id) for one, daemon_id in repairs if not one.restarts]
        restarts = [(one.change, daemon_id) for one, daemon_id in repairs if one.restarts]
        return (*new, *starts) or tuple(() if self._is_one_down else restarts[:1])

    @property
    def _is_one_down(self) -> bool:
        staying = self._staying.values()
        return any(did_not_come_back(one, self._record(one.id)) for _, one in staying)

    def _repairs(self) -> Iterator[tuple[Repair, str]]:
        fsid = self.facts.cluster.fsid if self.facts.cluster else None
        mons = mon_members.members(self.facts)
        for host, one in self._present:
            if one.id in self.wanted and host.reachable and not self._is_replaced(host, one):
                repair = needed_repair(host, one, record=self._record(one.id), fsid=fsid, mons=mons)
                if repair:
                    yield repair, one.id

    def _is_replaced(self, host: Host, daemon: Daemon) -> bool:
        return self._staying.get(daemon.id, (host, daemon))[0] is not host

    @cached_property
    def to_remove(self) -> tuple[Work, ...]:
        """The daemons to remove because they are no longer needed.

        Empty while another daemon must still start.
        """
        found = []
        for host, one in () if self.to_run else self._present:
            if one.id not in self.wanted:
                reason = f"{len(self.wanted)} wanted"
            elif self._is_replaced(host, one):
                reason = f"it runs on {self._staying[one.id][0].name} now"
            else:
                continue
            if one.record and host.reachable:
                found.append((self._change(Action.REMOVE, one.id, host, reason), one.id))
        return tuple(found)

    def _change(self, action: Action, daemon_id: str, host: Host, reason: str) -> Change:
        subject = f"{self.kind}.{daemon_id}"
        return Change(action=action, subject=subject, host=host.name, reason=reason)

    @cached_property
    def _limits(self) -> DaemonResources:
        return resources.read(self.spec.resources.limits, self.spec.resources.requests)

    def _record(self, daemon_id: str) -> str:
        limits = resources.config_hash_fields(self._limits)
        return config_hash(type=str(self.kind), id=daemon_id, **limits)

    def entry(self, daemon_id: str) -> dict[str, Any]:
        """Return one daemon as input for the role `mirror_daemons`."""
        own = {"id": daemon_id, "record": self._record(daemon_id)}
        return {**own, "resources": self._limits.limits} if self._limits.limits else own

    def placement_problems(self) -> Iterator[Reason]:
        lacking, program = len(self._missing) - len(self._new_hosts), self.kind.about.program
        if not lacking:
            return
        text = (
            f"{len(self.wanted)} {program} wanted, and {lacking} of them have no host. A host gets "
            "at most one. Add hosts, or ask for fewer daemons"
        )
        yield Reason(code="MirrorPlacement", message=text)
        for host in self._free_hosts:
            if host.reachable and program not in host.binaries:
                text = f"{program} is not installed; install the package {program} to run it here"
                yield Reason(code="MissingPackage", host=host.name, message=text)
        yield from host_rules.excluded_host_reasons(self._rules, self._free_hosts, self._new_hosts)
