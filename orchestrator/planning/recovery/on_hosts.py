"""Plans `orchestrator recover` on bare hosts: finds the surviving stores and builds the steps.

`choice.py` chooses the method: START the mons as they are, REDUCE the monmap to one surviving mon,
or REBUILD a mon's store from the OSDs. `first` is the mon that the recovered cluster starts with. A
mon's directory is never deleted; it is renamed ("put aside").

`counted` is a mon of the monmap with the state of its store. `census.SURVIVED` are the states
INTACT and MOVED (its host has another address now). `census.UNKNOWN` are UNREACHABLE and
UNREADABLE.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.mons import endpoints
from orchestrator.model.mons.recovery import (
    HostScan,
    MonStore,
    Recovery,
    RecoveryInputs,
    RecoveryStep,
    ScannedOsd,
    ScannedStore,
    StepKind,
)
from orchestrator.model.names import HostName
from orchestrator.model.plan import PlacedMon
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.mons.mon_hosts import Places
from orchestrator.planning.network import addresses
from orchestrator.planning.placement import host_choice
from orchestrator.planning.recovery import census, choice, losses
from orchestrator.planning.recovery.census import CountedMon, MonState
from orchestrator.planning.recovery.choice import Method, RefusedError
from orchestrator.shared.wording import join_limited


def plan(
    spec: CephClusterSpec, facts: Facts, scans: Mapping[HostName, HostScan], inputs: RecoveryInputs
) -> Recovery:
    """Return the steps of the recovery, or why it is refused.

    `scans` has an answer from each host that is reachable.
    """
    planner = _Planner(spec, facts, scans, inputs)
    if census.has_quorum(facts) and planner.has_begun:
        return planner.resume()
    if census.has_quorum(facts):
        return Recovery(
            blocked=(RefusedError("the mons have a quorum; nothing is recovered").reason,)
        )
    try:
        recovery = planner.recover()
    except RefusedError as error:
        recovery = Recovery(blocked=(error.reason,))
    return replace(recovery, findings=tuple(planner.findings()))


@dataclass(frozen=True)
class _Planner:
    spec: CephClusterSpec
    facts: Facts
    scans: Mapping[HostName, HostScan]
    inputs: RecoveryInputs

    @cached_property
    def stores(self) -> Mapping[tuple[HostName | None, str], ScannedStore]:
        return {(host, mon.name): mon for host, scan in self.scans.items() for mon in scan.mons}

    def store(self, counted: CountedMon) -> ScannedStore:
        absent = ScannedStore(name=counted.mon.name, problem="it was not found")
        return self.stores.get((counted.mon.host, counted.mon.name), absent)

    @cached_property
    def mons(self) -> tuple[CountedMon, ...]:
        """The state of each mon. A surviving store that the scan could not read is `UNREADABLE`."""
        mons = []
        for counted in census.mon_states(self.facts):
            problem = self.store(counted).problem if counted.state in census.SURVIVED else ""
            mons.append(
                CountedMon(counted.mon, MonState.UNREADABLE, problem) if problem else counted
            )
        return tuple(mons)

    @property
    def has_begun(self) -> bool:
        """Whether a host has the mark of an earlier recovery that did not finish."""
        return any(scan.begun for scan in self.scans.values())

    @cached_property
    def osds(self) -> Sequence[tuple[HostName, ScannedOsd]]:
        return choice.osds_in(self.scans)

    @property
    def epoch(self) -> int:
        """The epoch of the newest OSD map that any OSD has."""
        return choice.newest_osd_map(self.scans)

    @property
    def unreachable_hosts(self) -> list[HostName]:
        return [name for name in self.facts.hosts if name not in self.scans]

    @property
    def unknown_mon_ips(self) -> list[str]:
        """The mon IPs in ceph.conf that belong to no host. Empty if a monmap has survived."""
        hosts = self.facts.hosts.values()
        if any(counted.mon.address for counted in self.mons):
            return []
        entries = (entry for host in hosts for entry in re.split(r"[,; ]", host.conf.mon_host))
        ips_in_conf = {endpoints.parse_ip_and_ports([entry])[0] or entry for entry in entries}
        host_ips = {ip for host in hosts for ip in addresses.host_ips(host)}
        return sorted(filter(endpoints.is_address, ips_in_conf - host_ips))

    def findings(self) -> Iterator[str]:
        for counted in self.mons:
            store = self.store(counted)
            age = f" (version {store.version}, OSD map {store.epoch})"
            yield f"{counted}{age if counted.state in census.SURVIVED else ''}"
        if not self.mons:
            yield "no host has a mon's store"
        yield from (f"{name} is unreachable" for name in self.unreachable_hosts)
        yield from (
            f"the mon at {ip} is on no host of the inventory; add it" for ip in self.unknown_mon_ips
        )
        if readable := sum(not osd.problem for _, osd in self.osds):
            yield f"the data is still on the OSDs; {readable} can be read (OSD map {self.epoch})"
        for host, osd in self.osds:
            if osd.problem:
                yield f"{osd.name} on {host} cannot be read: {osd.problem}"

    def resume(self) -> Recovery:
        """Return the last steps of an interrupted recovery, which has restored the quorum."""
        host = next(name for name, scan in self.scans.items() if scan.begun)
        first = next((counted.mon for counted in self.mons if counted.mon.host == host), None)
        steps = tuple(self._start_steps(first)) if first else ()
        findings = ("the mons have a quorum, from a recovery that has not ended",)
        warnings = (losses.BACKUP_TOO_LATE,) if self.inputs.backup_made else ()
        return Recovery(findings=findings, first=first, steps=steps, warnings=warnings)

    def recover(self) -> Recovery:
        """Choose the method and the first mon, and return the steps. May raise RefusedError."""
        remains = self._what_remains()
        wrong = sorted(name for name in self.inputs.lost if self._is_wrongly_called_lost(name))
        if wrong:
            raise choice.unknown_lost_name_error(wrong[0])
        method = choice.choose(remains, self.inputs)
        if method is Method.START and not self.has_begun:
            raise RefusedError(
                "most mons have their stores and addresses, so nothing is lost. `orchestrator run` "
                "starts them; if they run, look at the network between them and at their clocks"
            )
        if method is Method.START and len(self.mons) > 1:
            return Recovery()  # the recovery is done; `orchestrator run` does the rest
        mons_by_name = {counted.mon.name: counted for counted in self.mons}
        newest = next(
            (mons_by_name[store.mon] for store in choice.newest_first(remains.stores)), None
        )
        places = Places(spec=self.spec, facts=self.facts)  # finds hosts and addresses for mons
        first = self._at_current_address(places, newest) if newest else self._new_mon(places)
        if first is None and places.ambiguous_network_reason:
            return Recovery(blocked=(places.ambiguous_network_reason,))
        if first is None:
            text = "no host has an address for the first mon; look at spec.network and placement"
            raise RefusedError(text)
        moved = newest is not None and newest.state is MonState.MOVED
        rebuilds = method is Method.REBUILD
        if rebuilds:
            recovery = self._rebuild(first, outdated=newest is not None)
        else:
            recovery = self._reduce(first, moved=moved, stopped=self.has_begun)
        absent = self._absent_mons(has_store=newest is not None)
        # `finds_it`: an absent mon that returns would find `first`, and learn of its own removal.
        absent_mon_warnings = losses.absent_mons_warning(
            absent, first, finds_it=not (moved or rebuilds)
        )
        return replace(recovery, warnings=(*recovery.warnings, *absent_mon_warnings))

    def _absent_mons(self, *, has_store: bool) -> list[str]:
        """Name the mons that may come back. Without a store, any absent host may have one."""
        absent = [counted.name for counted in self.mons if counted.state is MonState.UNREACHABLE]
        if not has_store:
            absent += [
                f"any mon on {host}" for host in (*self.unreachable_hosts, *self.unknown_mon_ips)
            ]
        return absent

    def _what_remains(self) -> choice.Remains:
        daemons = [mon for _, mon in self.facts.daemons(DaemonType.MON)]
        stores = [
            MonStore(
                mon=counted.mon.name,
                node=_host_name(counted.mon),
                fsid="",
                epoch=max(mon.monmap_epoch for mon in daemons),
                commits=self.store(counted).version,
                osd_epoch=self.store(counted).epoch,
                members={other.mon.name: (other.mon.address, 0) for other in self.mons},
                has_moved=counted.state is MonState.MOVED,
            )
            for counted in self.mons
            if counted.state in census.SURVIVED
        ]
        return choice.Remains(
            stores=stores,
            scans=self.scans,
            unscanned_mons={
                counted.name: counted.mon.host
                for counted in self.mons
                if counted.state in census.UNKNOWN
            },
            unreachable=(*self.unreachable_hosts, *self.unknown_mon_ips),
            is_stretched=bool(self.spec.mon.stretch_cluster),
        )

    def _is_wrongly_called_lost(self, lost: str) -> bool:
        """Return whether a name from `--lost` is unknown, or is that of a surviving daemon.

        An interrupted recovery may have removed the last trace of a lost mon or address.
        """
        alive = {counted.name for counted in self.mons if counted.state in census.SURVIVED}
        alive |= {osd.name for _, osd in self.osds if not osd.problem}
        if lost in alive:
            return not self.has_begun
        has_monmap = any(counted.mon.address for counted in self.mons)
        if lost.startswith("mon.") and not self.has_begun and has_monmap:
            known_mons = {name for host in self.facts.hosts.values() for name in host.removed_mons}
            known_mons |= {counted.mon.name for counted in self.mons}
            return lost.removeprefix("mon.") not in known_mons
        is_known = lost in self.unreachable_hosts or endpoints.is_address(lost)
        return not (is_known or lost.startswith(("mon.", "osd.")))

    def _at_current_address(self, places: Places, counted: CountedMon) -> PlacedMon | None:
        """Return the mon with an address that its host has now, or None if none can be chosen."""
        if counted.state is MonState.INTACT:
            return counted.mon
        address = places.address(self.facts.hosts[_host_name(counted.mon)])
        return (
            replace(counted.mon, address=address)
            if address and not places.ambiguous_network_reason
            else None
        )

    def _new_mon(self, places: Places) -> PlacedMon | None:
        """Place the mon that gets the rebuilt store.

        Prefer a host that had a mon, because clients know its address.
        """
        for counted in self.mons:
            host = (
                self.facts.hosts[_host_name(counted.mon)]
                if counted.mon.host in self.scans
                else None
            )
            if host and (placed := places.place(counted.mon.name, (), only=host)):
                return placed
        used = [name for host in self.facts.hosts.values() for name in host.removed_mons]
        return places.place(host_choice.next_daemon_ids(1, used)[0], ())

    def _reduce(self, first: PlacedMon, *, moved: bool, stopped: bool) -> Recovery:
        """Return the steps that make `first` the only mon.

        If it has `moved` to a new address, all daemons restart. If an earlier try has `stopped`
        them, they are started again.
        """
        text = (
            f"copy the store of {_name_and_host(first)}, "
            f"and start it as the only mon, at {first.address}"
        )
        steps = (
            *self._aside_steps(first),
            *((self._stop_step(spared=()),) if moved else ()),
            RecoveryStep(StepKind.REDUCE, {_host_name(first): {}}, text),
            *(self._start_steps(first) if moved or stopped else ()),
        )
        unread = [*self.unreachable_hosts, *(osd.name for _, osd in self.osds if osd.problem)]
        warnings = losses.monmap_reduction_warnings(first, self.inputs, unread, moved=moved)
        return Recovery(first=first, steps=steps, warnings=tuple(warnings))

    def _rebuild(self, first: PlacedMon, *, outdated: bool) -> Recovery:
        """Return the steps that rebuild the store of `first` from the maps of an OSD.

        `outdated` is true if the mon still has a store, which is older than these maps.
        """
        host, source = choice.source_of_maps(self.scans, first.host)
        from_store = outdated and not self.inputs.backup_made
        options = {
            "epoch": self.epoch,
            "from_store": from_store,
            "caps": self.inputs.caps,
            "several_ranks": list(self.inputs.several_ranks),
        }
        if not self.unreachable_hosts:  # otherwise the list of OSDs may be incomplete
            options["known_osds"] = [*(osd.name for _, osd in self.osds), *self.inputs.lost]
        extra_source = ""
        if from_store:
            extra_source = ", its old store"
        elif self.inputs.backup_made:
            extra_source = ", the backup"
        steps = (
            *self._aside_steps(first),
            self._stop_step(choice.osds_to_keep_running(self.scans)),
            RecoveryStep(
                StepKind.EXPORT,
                {host: {"osd": source.uuid}},
                f"read the maps of {source.name} on {host}",
            ),
            RecoveryStep(
                StepKind.REBUILD,
                {_host_name(first): options},
                f"make a new store for {_name_and_host(first)} from these maps{extra_source} "
                f"and the keys on the hosts, and start it at {first.address}; "
                "an old folder is put aside",
            ),
            *self._start_steps(first),
        )
        warnings = list(losses.rebuild_warnings(self.scans, self.inputs, outdated=outdated))
        if lost := ", ".join(name for name in self.inputs.lost if not name.startswith("mon.")):
            warnings.append(f"{lost}: never start an OSD again that has run longer than the others")
        hosts_with_removed_mons = join_limited(
            [host.name for host in self.facts.hosts.values() if host.removed_mons]
        )
        if hosts_with_removed_mons and not extra_source:
            page = "docs/reference/recovery.md#what-a-rebuilt-mon-store-has"
            warnings.append(
                f"{hosts_with_removed_mons} may have an older store; {page} says how to use it"
            )
        return Recovery(first=first, steps=steps, warnings=tuple(warnings))

    def _aside_steps(self, first: PlacedMon) -> Iterator[RecoveryStep]:
        """Yield the step that stops all mons except `first` and renames their folders, if any."""
        others: dict[HostName, list[str]] = {}
        for host, mon in self.facts.daemons(DaemonType.MON):
            if (host.name, mon.id) != (first.host, first.name) and (mon.data or mon.running):
                others.setdefault(host.name, []).append(mon.id)
        if others:
            names = ", ".join(
                f"mon.{mon_id} on {host}" for host, ids in others.items() for mon_id in ids
            )
            hosts = {host: {"mons": ids} for host, ids in others.items()}
            yield RecoveryStep(StepKind.ASIDE, hosts, f"stop {names}, and put each folder aside")

    @property
    def _networks(self) -> Mapping[str, object]:
        public = ",".join(self.spec.public_ranges)
        cluster = ",".join(self.spec.cluster_ranges)
        return {"networks": {"public_network": public, "cluster_network": cluster}}

    def _stop_step(self, spared: Sequence[ScannedOsd]) -> RecoveryStep:
        options = {"kept_osds": [osd.id for osd in spared], **self._networks}
        exception = f" except {join_limited([osd.name for osd in spared])}" if spared else ""
        text = f"stop all other daemons{exception}, and write the mon's address into each ceph.conf"
        return RecoveryStep(StepKind.STOP, dict.fromkeys(self.scans, options), text)

    def _start_steps(self, first: PlacedMon) -> Iterator[RecoveryStep]:
        text = "make public_network and cluster_network fit, where they are set"
        yield RecoveryStep(StepKind.NETWORKS, {_host_name(first): self._networks}, text)
        yield RecoveryStep(
            StepKind.START, {host: {} for host in self.scans}, "start the other daemons"
        )
        yield RecoveryStep(
            StepKind.SERVE, {_host_name(first): {}}, "wait for active placement groups"
        )


def _host_name(mon: PlacedMon) -> HostName:
    return mon.host or HostName("")


def _name_and_host(mon: PlacedMon) -> str:
    return f"mon.{mon.name} on {mon.host}"
