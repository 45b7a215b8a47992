"""Plans the MDS daemons of a filesystem: how many there are, where they run, and their options.

An MDS is named after its filesystem, plus a letter: `files-a`, `files-b`.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model import names
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Change, PlacedDaemon, Reason
from orchestrator.model.resources import DaemonResources
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.daemons.daemon_repair import Repair, did_not_come_back, needed_repair
from orchestrator.planning.mons import mon_members
from orchestrator.planning.options import option_values, resources
from orchestrator.planning.options.records import config_hash
from orchestrator.planning.placement import host_choice, host_rules, pods
from orchestrator.planning.placement.host_rules import Rules

LIMIT_SHARE, REQUEST_SHARE = 0.5, 0.8
"""The default size of the MDS cache, as a fraction of the daemon's memory.

As in Rook, the cache gets 50% of the memory limit. If there is no limit, the cache gets 80% of
the memory request.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """A planned change to one MDS: it must be set up or removed.

    `daemon` describes the MDS to the Ansible role `mds`.
    """

    change: Change
    host: HostName
    daemon: Mapping[str, Any]


def daemon_names(work: Collection[Work]) -> str:
    """Return the names of the MDS daemons in these planned changes, separated by commas."""
    return ", ".join(one.change.subject for one in work)


def belongs_to_filesystem(filesystem: str, daemon_id: str) -> bool:
    """Return whether an MDS belongs to the filesystem.

    For example, `files-a` belongs to `files`.
    """
    name, _, letter = daemon_id.rpartition("-")
    return name == filesystem and letter.isascii() and letter.isalpha() and letter.islower()


@dataclass(frozen=True, kw_only=True)
class Daemons:
    """Compares the existing MDS daemons of one filesystem with those in its manifest."""

    name: str
    spec: FilesystemSpec
    cluster: CephClusterSpec
    facts: Facts
    adopted: tuple[str, ...] = ()
    """The ids of the MDS daemons that we took over from another tool or person.

    We use these daemons first, and add our own only if the filesystem needs more. We do not
    change the Ceph options of adopted daemons.
    """

    @cached_property
    def wanted(self) -> tuple[str, ...]:
        count = self.spec.metadata_server.daemons
        usual = (f"{self.name}-{names.daemon_letter(index)}" for index in range(count))
        return tuple(dict.fromkeys((*self.adopted, *usual)))[: max(count, len(self.adopted))]

    @cached_property
    def present(self) -> Mapping[str, tuple[Host, Daemon]]:
        """The filesystem's existing MDS daemons by id, including any that we did not set up."""
        return {
            one.id: (host, one)
            for host, one in self.facts.daemons(DaemonType.MDS)
            if (belongs_to_filesystem(self.name, one.id) or one.id in self.adopted)
            and (one.data or one.running or one.record)
        }

    @cached_property
    def rules(self) -> Rules:
        """The placement rules for the MDS daemons, from the filesystem's manifest."""
        own = {**self.cluster.placement, str(DaemonType.MDS): self.spec.metadata_server.placement}
        return Rules(
            spec=self.cluster.model_copy(update={"placement": own}),
            facts=self.facts,
            kind=DaemonType.MDS,
            labels={pods.FILESYSTEM: self.name},
        )

    @cached_property
    def candidates(self) -> tuple[Host, ...]:
        return host_choice.eligible_hosts(self.facts, DaemonType.MDS)

    @cached_property
    def new(self) -> Mapping[str, Host]:
        """Map the id of each missing MDS to the host that is chosen for it.

        Two MDS daemons share a host only if there is no other host.
        """
        missing = [one for one in self.wanted if one not in self.present and one not in self.unseen]
        missing = [one for one in missing if one not in self.adopted]
        there = [host.name for host, _ in self.present.values()]
        places = host_choice.choose(
            len(missing),
            [host for host in self.candidates if DaemonType.MDS.about.program in host.binaries],
            load=lambda host: there.count(host.name),
            per_host=None,
            rules=self.rules,
        )
        return dict(zip(missing, places, strict=False))

    @cached_property
    def unseen(self) -> frozenset[str]:
        """The ids of MDS daemons that may be on an unreachable host.

        Such a daemon has a CephX key, but we did not find the daemon on any reachable host.
        """
        if all(host.reachable for host in self.facts.hosts.values()):
            return frozenset()
        users = self.facts.cluster.auth if self.facts.cluster else ()
        known = {one.entity for one in users}
        entity = DaemonType.MDS.about.entity
        return frozenset(one for one in self.wanted if entity(one) in known) - set(self.present)

    @cached_property
    def lacking(self) -> int:
        """The number of required MDS daemons for which no host was found."""
        return len(self.wanted) - len({*self.present, *self.new, *self.unseen} & set(self.wanted))

    @property
    def limits(self) -> DaemonResources:
        given = self.spec.metadata_server.resources
        return resources.read(given.limits, given.requests)

    def _target(self, daemon_id: str, host: HostName) -> PlacedDaemon:
        text = config_hash(type="mds", id=daemon_id, **resources.config_hash_fields(self.limits))
        return PlacedDaemon(id=daemon_id, host=host, record=text, resources=self.limits)

    def _work(self, change: Change, target: PlacedDaemon) -> Work:
        limits = target.resources.limits
        own = {"id": target.id, "record": target.record}
        daemon = {**own, "resources": limits} if limits else own
        return Work(change=change, host=target.host, daemon=daemon)

    @property
    def reason(self) -> str:
        """The text that explains a new MDS in the plan.

        An example is "2 active wanted for filesystem files".
        """
        server = self.spec.metadata_server
        reason = f"{server.active_count} active wanted for filesystem {self.name}"
        return f"{reason}, each with a standby" if server.active_standby else reason

    def work(self) -> Iterator[Work]:
        """Yield the MDS daemons to create or repair in the next step.

        All new and stopped daemons come first, in one step. After that, each step restarts one
        running daemon. If a restarted daemon is still down, the remaining restarts wait.
        """
        if not self.restarts_one:
            yield from self._work_without_restart
            return
        first, *later = self._restarts
        more = f"; next to restart: {daemon_names(later)}" if later else ""
        yield replace(first, change=replace(first.change, reason=first.change.reason + more))

    @cached_property
    def is_upgrade(self) -> bool:
        """Whether the MDS daemons are being upgraded. Ceph then requires a single active MDS.

        The result is also true while an upgrade is paused and the daemons run a mix of versions.
        For an MDS on an unreachable host, we assume the old version.
        """
        upgrade = self.facts.upgrade
        if upgrade is None:
            return False
        own = [one for _, one in self.present.values()]
        versions = {one.version for one in own if one.version}
        unseen = any(part.unseen for part in upgrade.parts if part.type is DaemonType.MDS)
        mixed = len(versions) > 1 or (unseen and upgrade.target in versions)
        return mixed or any(one.upgrade_to for one in own)

    @property
    def restarts_one(self) -> bool:
        """Whether the next step restarts a running MDS on a host."""
        return (
            bool(self._restarts) and not self._work_without_restart and not self._down_after_restart
        )

    @cached_property
    def _work_without_restart(self) -> tuple[Work, ...]:
        repairs = (work for repair, work in self._repairs() if not repair.restarts)
        return (*self._creations(), *repairs)

    @cached_property
    def _restarts(self) -> tuple[Work, ...]:
        """All pending restarts. Standbys come first, so that each rank fails over only once."""
        there = self.facts.cluster.filesystems or () if self.facts.cluster else ()
        active = next((one.active for one in there if one.name == self.name), ())
        found = (work for repair, work in self._repairs() if repair.restarts)
        return tuple(sorted(found, key=lambda work: work.daemon["id"] in active))

    @cached_property
    def _down_after_restart(self) -> tuple[tuple[Host, Daemon], ...]:
        """The daemons that have their new configuration, but are not running."""
        return tuple(
            (host, one)
            for host, one in self.present.values()
            if one.id in self.wanted
            and did_not_come_back(one, self._target(one.id, host.name).record)
        )

    def _creations(self) -> Iterator[Work]:
        for daemon_id, host in self.new.items():
            name = f"mds.{daemon_id}"
            change = Change(action=Action.CREATE, subject=name, host=host.name, reason=self.reason)
            yield self._work(change, self._target(daemon_id, host.name))

    def _repairs(self) -> Iterator[tuple[Repair, Work]]:
        for daemon_id, (host, daemon) in self.present.items():
            if daemon_id in self.wanted and host.reachable and not host.skipped:
                target = self._target(daemon_id, host.name)
                if found := self._repair(host, daemon, target.record):
                    yield found, self._work(found.change, target)

    def _repair(self, host: Host, daemon: Daemon, text: str) -> Repair | None:
        return needed_repair(
            host,
            daemon,
            record=text,
            fsid=self.facts.cluster.fsid if self.facts.cluster else None,
            mons=mon_members.members(self.facts),
        )

    def surplus(self) -> Iterator[Work]:
        """Yield a removal for each MDS that is no longer needed, if we created that MDS."""
        for daemon_id, (host, daemon) in self.present.items():
            if daemon_id not in self.wanted and daemon.record and not host.skipped:
                name = f"mds.{daemon_id}"
                reason = f"filesystem {self.name} wants {len(self.wanted)} MDS"
                change = Change(action=Action.REMOVE, subject=name, host=host.name, reason=reason)
                yield Work(change=change, host=host.name, daemon={"id": daemon_id})

    def settings(self) -> Iterator[tuple[str, str, str]]:
        """Yield (section, name, value) for each Ceph option that the filesystem's MDS need."""
        cache = self._cache_limit_bytes()
        for daemon_id in self.wanted:
            section = DaemonType.MDS.about.entity(daemon_id)
            if daemon_id not in self.adopted:
                yield section, "mds_join_fs", self.name
            if cache:
                yield section, "mds_cache_memory_limit", str(cache)

    def differing(self) -> Iterator[tuple[str, str, str]]:
        config = self.facts.cluster.config if self.facts.cluster else ()
        known = {(one.section, one.name): one.value for one in config if not one.mask}
        for section, name, value in self.settings():
            if not option_values.are_equivalent(known.get((section, name), ""), value):
                yield section, name, value

    def left_settings(self, entities: Collection[str]) -> Iterator[dict[str, str]]:
        """Yield the Ceph options to delete when some MDS daemons are removed.

        `entities` has the names of these daemons, such as `mds.files-a`.
        """
        for one in self.facts.cluster.config if self.facts.cluster else ():
            if one.section in entities and belongs_to_filesystem(
                self.name, one.section.partition(".")[2]
            ):
                yield {"section": one.section, "name": one.name}

    def _cache_limit_bytes(self) -> int:
        server, given = self.spec.metadata_server, self.limits
        if given.memory_limit:
            share = server.cache_memory_limit_factor
            return int(given.memory_limit * (LIMIT_SHARE if share is None else share))
        share = server.cache_memory_request_factor
        return int(given.memory_request * (REQUEST_SHARE if share is None else share))

    def notices(self) -> Iterator[Reason]:
        """Warn about MDS daemons that have no host, share a host, or have no standby."""
        if self.lacking:
            text = f"filesystem {self.name} wants {len(self.wanted)} MDS, and {self.lacking} of "
            text += "them have no place; add hosts, or lower metadataServer.activeCount"
            yield Reason(code="MdsPlacement", message=text)
            yield from self._placement_problems()
        hosts = [host.name for host, _ in self.present.values()]
        hosts += [host.name for host in self.new.values()]
        shared = sorted({str(name) for name in hosts if hosts.count(name) > 1})
        if shared:
            text = f"filesystem {self.name} has several MDS on {', '.join(shared)}: they stop "
            text += "together with their host. Add hosts for MDS"
            yield Reason(code="MdsTogether", message=text)
        yield from self.without_standby()
        yield from self._delayed_restarts()

    def _delayed_restarts(self) -> Iterator[Reason]:
        for host, daemon in self._down_after_restart if self._restarts else ():
            text = f"{daemon.name} is not running with its new configuration; the restart of "
            text += f"{daemon_names(self._restarts)} waits until it is"
            yield Reason(code="MdsNotBack", host=host.name, message=text)

    def without_standby(self) -> Iterator[Reason]:
        if len(self.wanted) <= self.spec.metadata_server.active_count:
            text = f"filesystem {self.name} has no standby MDS: nobody can use it while an active "
            text += "one is down. Set metadataServer.activeStandby to true"
            yield Reason(code="MdsNoStandby", message=text)

    def _placement_problems(self) -> Iterator[Reason]:
        program = DaemonType.MDS.about.program
        for host in self.candidates:
            if host.reachable and program not in host.binaries:
                text = f"{program} is not installed; install the package {program} to place an MDS "
                yield Reason(code="MissingPackage", host=host.name, message=f"{text}here")
        ready = [host for host in self.candidates if program in host.binaries]
        yield from host_rules.excluded_host_reasons(self.rules, ready, tuple(self.new.values()))
