"""Chooses the smallest recovery that is enough."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.formats.wording import join_limited
from orchestrator.model.mons import endpoints
from orchestrator.model.mons.recovery import (
    Act,
    Given,
    Left,
    LeftOsd,
    LeftStore,
    Recovery,
    RecoveryStep,
)
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.mons.mon_hosts import Places
from orchestrator.planning.network import addresses
from orchestrator.planning.placement import host_choice
from orchestrator.planning.recovery import census, losses
from orchestrator.planning.recovery.census import Counted, Fate


def plan(
    spec: CephClusterSpec, facts: Facts, left: Mapping[HostName, Left], given: Given
) -> Recovery:
    """`left` has an answer from each host that is reachable."""
    day = _BadDay(spec, facts, left, given)
    begun = any(one.begun for one in left.values())
    if census.has_quorum(facts):
        return day.go_on() if begun else _refusal("the mons have a quorum; nothing is recovered")
    behind = max((store.epoch for store in day.stores.values()), default=0) + 1 < day.epoch
    if behind or not census.are_majority(day.mons, Fate.WHOLE) or (begun and len(day.mons) == 1):
        found = day.recover(begun=begun)
    elif begun:
        found = Recovery()
    else:
        found = _refusal(
            "most mons have their stores and addresses, so nothing is lost. `orchestrator run` "
            "starts them; if they run, look at the network between them and at their clocks"
        )
    return replace(found, findings=tuple(day.findings()))


def _refusal(text: str) -> Recovery:
    return Recovery(blocked=(Reason(code="RecoveryRefused", message=text),))


@dataclass(frozen=True)
class _BadDay:
    spec: CephClusterSpec
    facts: Facts
    left: Mapping[HostName, Left]
    given: Given

    @cached_property
    def stores(self) -> Mapping[tuple[HostName | None, str], LeftStore]:
        return {(host, mon.name): mon for host, one in self.left.items() for mon in one.mons}

    def store(self, one: Counted) -> LeftStore:
        absent = LeftStore(name=one.mon.name, problem="it was not found")
        return self.stores.get((one.mon.host, one.mon.name), absent)

    @cached_property
    def mons(self) -> tuple[Counted, ...]:
        return tuple(
            Counted(one.mon, Fate.UNREAD, problem)
            if one.fate in census.SURVIVED and (problem := self.store(one).problem)
            else one
            for one in census.count(self.facts)
        )

    @cached_property
    def osds(self) -> Sequence[tuple[HostName, LeftOsd]]:
        return [(host, osd) for host, one in self.left.items() for osd in one.osds]

    @property
    def epoch(self) -> int:
        return max((osd.epoch for _, osd in self.osds), default=0)

    @property
    def silent_hosts(self) -> list[HostName]:
        return [name for name in self.facts.hosts if name not in self.left]

    @property
    def strangers(self) -> list[str]:
        """Addresses of mons that ceph.conf has, and no host. They count if no monmap is left."""
        hosts = self.facts.hosts.values()
        if any(one.mon.address for one in self.mons):
            return []
        words = (word for host in hosts for word in re.split(r"[,; ]", host.conf.mon_host))
        named = {endpoints.parse_ip_and_ports([word])[0] or word for word in words}
        ours = {ip for host in hosts for ip in addresses.host_ips(host)}
        return sorted(filter(endpoints.is_address, named - ours))

    def findings(self) -> Iterator[str]:
        for one in self.mons:
            store = self.store(one)
            age = f" (version {store.version}, OSD map {store.epoch})"
            yield f"{one}{age if one.fate in census.SURVIVED else ''}"
        if not self.mons:
            yield "no host has a mon's store"
        yield from (f"{name} does not answer" for name in self.silent_hosts)
        yield from (
            f"the mon at {ip} is on no host of the inventory; add it" for ip in self.strangers
        )
        if whole := sum(not osd.problem for _, osd in self.osds):
            yield f"the data is still on the OSDs; {whole} can be read (OSD map {self.epoch})"
        for host, osd in self.osds:
            if osd.problem:
                yield f"{osd.name} on {host} cannot be read: {osd.problem}"

    def go_on(self) -> Recovery:
        host = next(name for name, one in self.left.items() if one.begun)
        first = next((one.mon for one in self.mons if one.mon.host == host), None)
        steps = tuple(self._start_steps(first)) if first else ()
        findings = ("the mons have a quorum, from a recovery that has not ended",)
        warnings = (losses.BACKUP_TOO_LATE,) if self.given.backup_made else ()
        return Recovery(findings=findings, first=first, steps=steps, warnings=warnings)

    def recover(self, *, begun: bool) -> Recovery:
        if self.spec.mon.stretch_cluster:
            return _refusal("a stretch cluster cannot go on with one mon; recover it by hand")
        survivors = [one for one in self.mons if one.fate in census.SURVIVED]
        survivors.sort(key=lambda one: (-self.store(one).version, one.fate is Fate.MOVED))
        newest = next(iter(survivors), None)
        # A mon that lacks the last OSD maps would give their epochs to other maps.
        rebuilds = newest is None or self.store(newest).epoch < self.epoch
        if blocked := tuple(self._unsaid(rebuilds=rebuilds)):
            return Recovery(blocked=blocked)
        places = Places(spec=self.spec, facts=self.facts)
        first = self._readdressed(places, newest) if newest else self._new_mon(places)
        if first is None:
            text = "no host has an address for the first mon; look at spec.network and placement"
            return Recovery(blocked=(places.doubt,)) if places.doubt else _refusal(text)
        moved = newest is not None and newest.fate is Fate.MOVED
        found = (
            self._rebuild(first, outdated=newest is not None)
            if rebuilds
            else self._reduce(first, moved=moved, stopped=begun)
        )
        absent = [one.name for one in self.mons if one.fate is Fate.SILENT]
        if newest is None:
            absent += [f"any mon on {host}" for host in (*self.silent_hosts, *self.strangers)]
        fence = losses.of_absent_mons(absent, first, finds_it=not (moved or rebuilds))
        return replace(found, warnings=(*found.warnings, *fence))

    def _unsaid(self, *, rebuilds: bool) -> Iterator[Reason]:
        """Only the admin can know that a thing is lost. A rebuild must see every OSD."""
        unknown = {one.name: one.mon.host for one in self.mons if one.fate in census.UNKNOWN}
        others: dict[str, HostName | None] = {
            **dict.fromkeys((*self.silent_hosts, *self.strangers)),
            **{osd.name: None for _, osd in self.osds if osd.problem},
        }
        said = set(self.given.lost)
        for name in sorted(filter(self._is_mistake, said - others.keys())):
            text = f"--lost {name}: no mon, OSD or host of this name is missing; see above"
            yield Reason(code="RecoveryRefused", message=text)
        needed = unknown | others if rebuilds else unknown
        names = [
            name
            for name, host in needed.items()
            if said.isdisjoint((name, host)) and host not in needed
        ]
        if names:
            yield Reason(code="NotKnownLost", message=losses.not_known_lost(names))

    def _is_mistake(self, lost: str) -> bool:
        """A killed recovery may have removed the last trace of a lost mon or address."""
        alive = {one.name for one in self.mons if one.fate in census.SURVIVED}
        alive |= {osd.name for _, osd in self.osds}
        if lost in alive:
            return not any(one.begun for one in self.left.values())
        return not (lost.startswith(("mon.", "osd.")) or endpoints.is_address(lost))

    def _readdressed(self, places: Places, one: Counted) -> PlacedMon | None:
        if one.fate is Fate.WHOLE:
            return one.mon
        address = places.address(self.facts.hosts[_host(one.mon)])
        return replace(one.mon, address=address) if address and not places.doubt else None

    def _new_mon(self, places: Places) -> PlacedMon | None:
        """Prefer a host that had a mon, because clients know its address."""
        for one in self.mons:
            host = self.facts.hosts[_host(one.mon)] if one.mon.host in self.left else None
            if host and (found := places.place(one.mon.name, (), only=host)):
                return found
        used = [name for host in self.facts.hosts.values() for name in host.removed_mons]
        return places.place(host_choice.next_daemon_ids(1, used)[0], ())

    def _reduce(self, first: PlacedMon, *, moved: bool, stopped: bool) -> Recovery:
        text = (
            f"copy the store of {_named(first)}, and start it as the only mon, at {first.address}"
        )
        steps = (
            *self._aside_steps(first),
            *((self._stop_step(()),) if moved else ()),
            RecoveryStep(Act.REDUCE, {_host(first): {}}, text),
            *(self._start_steps(first) if moved or stopped else ()),
        )
        unread = [*self.silent_hosts, *(osd.name for _, osd in self.osds if osd.problem)]
        warnings = losses.of_reduction(first, self.given, unread, moved=moved)
        return Recovery(first=first, steps=steps, warnings=tuple(warnings))

    def _rebuild(self, first: PlacedMon, *, outdated: bool) -> Recovery:
        kept = [osd for _, osd in self.osds if osd.locked and osd.runs]
        newest = [(host, osd) for host, osd in self.osds if osd.epoch == self.epoch > 0]
        sources = [(host, osd) for host, osd in newest if osd not in kept]
        if not sources:
            return _refusal(losses.ALL_LOCKED if newest else "no OSD of the cluster can be read")
        host, source = min(sources, key=lambda pair: (pair[0] != first.host, pair[1].id))
        from_store = outdated and not self.given.backup_made
        options = {
            "epoch": self.epoch,
            "from_store": from_store,
            "caps": self.given.caps,
            "several_ranks": list(self.given.several_ranks),
        }
        if not self.silent_hosts:  # nobody knows which OSDs those have
            options["known_osds"] = [*(osd.name for _, osd in self.osds), *self.given.lost]
        also = ", its old store" if from_store else ", the backup" if self.given.backup_made else ""
        steps = (
            *self._aside_steps(first),
            self._stop_step(kept),
            RecoveryStep(
                Act.EXPORT,
                {host: {"osd": source.uuid}},
                f"read the maps of {source.name} on {host}",
            ),
            RecoveryStep(
                Act.REBUILD,
                {_host(first): options},
                f"make a new store for {_named(first)} from these maps{also} and the keys on the "
                f"hosts, and start it at {first.address}; an old folder is put aside",
            ),
            *self._start_steps(first),
        )
        warnings = list(losses.of_rebuild(self.left, self.given, outdated=outdated))
        if lost := ", ".join(name for name in self.given.lost if not name.startswith("mon.")):
            warnings.append(f"{lost}: never start an OSD again that has run longer than the others")
        aside = join_limited([one.name for one in self.facts.hosts.values() if one.removed_mons])
        if aside and not also:
            warnings.append(f"{aside} may have an older store; docs/recovery.md says how to use it")
        return Recovery(first=first, steps=steps, warnings=tuple(warnings))

    def _aside_steps(self, first: PlacedMon) -> Iterator[RecoveryStep]:
        others: dict[HostName, list[str]] = {}
        for host, mon in self.facts.daemons(DaemonType.MON):
            if (host.name, mon.id) != (first.host, first.name) and (mon.data or mon.running):
                others.setdefault(host.name, []).append(mon.id)
        if others:
            names = ", ".join(f"mon.{one} on {host}" for host, ids in others.items() for one in ids)
            hosts = {host: {"mons": ids} for host, ids in others.items()}
            yield RecoveryStep(Act.ASIDE, hosts, f"stop {names}, and put each folder aside")

    @property
    def _networks(self) -> Mapping[str, object]:
        ranges = {"public": self.spec.public_ranges, "cluster": self.spec.cluster_ranges}
        return {"networks": {f"{name}_network": ",".join(found) for name, found in ranges.items()}}

    def _stop_step(self, kept: Sequence[LeftOsd]) -> RecoveryStep:
        options = {"kept_osds": [osd.id for osd in kept], **self._networks}
        but = f" except {join_limited([osd.name for osd in kept])}" if kept else ""
        text = f"stop all other daemons{but}, and write the mon's address into each ceph.conf"
        return RecoveryStep(Act.STOP, dict.fromkeys(self.left, options), text)

    def _start_steps(self, first: PlacedMon) -> Iterator[RecoveryStep]:
        text = "make public_network and cluster_network fit, where they are set"
        yield RecoveryStep(Act.NETWORKS, {_host(first): self._networks}, text)
        yield RecoveryStep(Act.START, {host: {} for host in self.left}, "start the other daemons")
        yield RecoveryStep(Act.SERVE, {_host(first): {}}, "wait for active placement groups")


def _host(mon: PlacedMon) -> HostName:
    return mon.host or HostName("")


def _named(mon: PlacedMon) -> str:
    return f"mon.{mon.name} on {mon.host}"
