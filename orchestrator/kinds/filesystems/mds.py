"""Describes the MDS of a filesystem as a set of daemons, and plans their options.

An MDS is named after its filesystem, plus a letter: `files-a`, `files-b`.

A daemon's `config_hash` is empty if we did not set it up. Its `directive` is what an operation,
such as an upgrade, asks of it.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds import known
from orchestrator.kinds.daemon_sets.on_hosts import HostSet
from orchestrator.kinds.daemon_sets.wanted import DaemonSet, SetPlan, by_resource
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model import names
from orchestrator.model.daemons.resources import DaemonResources
from orchestrator.model.facts import Daemon, DaemonType, Filesystem, Host
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.daemons.daemon_repair import did_not_come_back
from orchestrator.planning.options import option_values, resources
from orchestrator.planning.options.config_hashes import hash_with_settings
from orchestrator.planning.placement import pods

WORKING_STATES = frozenset({"up:active", "up:standby", "up:standby-replay"})
LIMIT_SHARE, REQUEST_SHARE = 0.5, 0.8
"""The default size of the MDS cache, as a fraction of the daemon's memory.

As in Rook, the cache gets 50% of the memory limit. If there is no limit, the cache gets 80% of
the memory request.
"""


def belongs_to_filesystem(filesystem: str, daemon_id: str) -> bool:
    """Return whether an MDS belongs to the filesystem.

    For example, `files-a` belongs to `files`.
    """
    name, _, letter = daemon_id.rpartition("-")
    return name == filesystem and letter.isascii() and letter.isalpha() and letter.islower()


@dataclass(frozen=True, kw_only=True)
class Daemons:
    """Compares the existing MDS daemons of one filesystem with those in its manifest.

    `view` has the facts, together with the operations that are under way, such as an upgrade.
    """

    name: str
    spec: FilesystemSpec
    cluster: CephClusterSpec
    view: View
    adopted: tuple[str, ...] = ()
    """The ids of the MDS daemons that we took over from another tool or person.

    We use these daemons first, and add our own only if the filesystem needs more. We do not
    change the Ceph options of adopted daemons.
    """

    @cached_property
    def wanted_ids(self) -> tuple[str, ...]:
        """The ids of the wanted MDS: all adopted ones, then as many of our own as are needed."""
        count = self.spec.metadata_server.daemons
        generated_ids = (f"{self.name}-{names.daemon_letter(index)}" for index in range(count))
        unique_ids = tuple(dict.fromkeys((*self.adopted, *generated_ids)))
        return unique_ids[: max(count, len(self.adopted))]

    @cached_property
    def existing(self) -> Mapping[str, tuple[Host, Daemon]]:
        """The filesystem's existing MDS daemons by id, including any that we did not set up."""
        same_prefix = by_resource(DaemonType.MDS, "-", self.view).get(self.name, ())
        # An adopted MDS may have any name.
        candidates = self.view.daemons(DaemonType.MDS) if self.adopted else same_prefix
        return {
            daemon.id: (host, daemon)
            for host, daemon in candidates
            if (belongs_to_filesystem(self.name, daemon.id) or daemon.id in self.adopted)
            and (daemon.data or daemon.running or daemon.config_hash)
        }

    @cached_property
    def plan(self) -> SetPlan:
        """Which MDS to create, restart or remove, and on which hosts.

        Several MDS may share a host if no other is free. An MDS is not replaced on another host
        when its own stops matching the placement. In the result, `new_daemon_hosts` has the host of
        each new MDS, and `later_changes` the changes that must wait for their turn.
        """
        return HostSet(
            wanted=self._daemon_set,
            view=self.view,
            cluster=self.cluster,
            placement=self.spec.metadata_server.placement,
            labels={pods.FILESYSTEM: self.name},
            adopted_ids=self.adopted,
            may_share_hosts=True,
            # Two MDS with the same name would evict each other from the FSMap.
            follows_placement=False,
        ).plan

    @property
    def _daemon_set(self) -> DaemonSet:
        """The MDS as a daemon set. Active ones restart last, so each rank fails over only once."""
        return DaemonSet(
            type=DaemonType.MDS,
            owner=f"filesystem {self.name}",
            count=len(self.wanted_ids),
            ids=self.wanted_ids,
            existing=[
                (host, mds)
                for host, mds in self.existing.values()
                if mds.config_hash or mds.id in self.wanted_ids
            ],
            role_input=self._entry,
            creation_reason=self.reason,
            restart_last=self._filesystem.active if self._filesystem else (),
            why_not_working=self._why_not_working,
        )

    @cached_property
    def _filesystem(self) -> Filesystem | None:
        return known.filesystems(self.view.cluster).get(self.name)

    def _why_not_working(self, mds: Daemon) -> str:
        states = self._filesystem.mds_states if self._filesystem else None
        if states is None or states.get(mds.id) in WORKING_STATES:
            return ""
        return f"its state is {states[mds.id]}" if mds.id in states else "the mons do not list it"

    @property
    def limits(self) -> DaemonResources:
        wanted_resources = self.spec.metadata_server.resources
        return resources.read(wanted_resources.limits, wanted_resources.requests)

    def _entry(self, daemon_id: str) -> dict[str, Any]:
        """Return the input of the Ansible role for one MDS: its id, config hash and limits."""
        config_hash = hash_with_settings(
            type="mds", id=daemon_id, **resources.config_hash_fields(self.limits)
        )
        limits = {"resources": self.limits.limits} if self.limits.limits else {}
        return {"id": daemon_id, "record": config_hash, **limits}

    @property
    def reason(self) -> str:
        """The text that explains a new MDS in the plan.

        An example is "2 active wanted for filesystem files".
        """
        server = self.spec.metadata_server
        reason = f"{server.active_count} active wanted for filesystem {self.name}"
        return f"{reason}, each with a standby" if server.active_standby else reason

    @cached_property
    def is_upgrade(self) -> bool:
        """Whether the MDS daemons are being upgraded. Ceph then requires a single active MDS.

        The result is also true while an upgrade is paused and the daemons run a mix of versions.
        For an MDS on an unreachable host, we assume the old version.
        """
        upgrade = self.view.upgrade
        if upgrade is None:
            return False
        existing_daemons = self.existing.values()
        versions = {mds.version for _, mds in existing_daemons if mds.version}
        has_unreachable_old_mds = any(
            part.unseen for part in upgrade.parts if part.type is DaemonType.MDS
        )
        has_mixed_versions = len(versions) > 1 or (
            has_unreachable_old_mds and upgrade.target in versions
        )
        return has_mixed_versions or any(
            self.view.directive(host, mds).upgrade_to for host, mds in existing_daemons
        )

    def settings(self) -> Iterator[tuple[str, str, str]]:
        """Yield (section, name, value) for each Ceph option that the filesystem's MDS need."""
        cache = self._cache_limit_bytes()
        for daemon_id in self.wanted_ids:
            section = DaemonType.MDS.traits.entity(daemon_id)
            if daemon_id not in self.adopted:
                yield section, "mds_join_fs", self.name
            if cache and self._gets_wanted_memory(daemon_id):
                yield section, "mds_cache_memory_limit", str(cache)

    def _gets_wanted_memory(self, daemon_id: str) -> bool:
        """Return whether the MDS has the manifest's memory settings, or starts with them now.

        A running MDS follows a new cache size at once, and could outgrow its former memory limit.
        So it gets the size only after its restart, which may be refused.
        """
        _, daemon = self.existing.get(daemon_id, (None, None))
        if daemon and daemon.config_hash in {"", self._entry(daemon_id)["record"]}:
            return True
        return not (daemon and daemon.running) and any(
            mds.id == daemon_id and not mds.change.keeps_version for mds in self.plan.to_set_up
        )

    def differing_settings(self) -> Iterator[tuple[str, str, str]]:
        """Yield the `settings` that have another value in Ceph's config database."""
        config = self.view.cluster.config if self.view.cluster else ()
        stored = {
            (option.section, option.name): option.value for option in config if not option.mask
        }
        for section, name, value in self.settings():
            if not option_values.are_equivalent(stored.get((section, name), ""), value):
                yield section, name, value

    def leftover_settings(self, entities: Collection[str]) -> Iterator[dict[str, str]]:
        """Yield the Ceph options to delete when some MDS daemons are removed.

        `entities` has the names of these daemons, such as `mds.files-a`.
        """
        for option in self.view.cluster.config if self.view.cluster else ():
            daemon_id = option.section.partition(".")[2]
            if option.section in entities and belongs_to_filesystem(self.name, daemon_id):
                yield {"section": option.section, "name": option.name}

    def _cache_limit_bytes(self) -> int:
        server = self.spec.metadata_server
        limits = self.limits
        if limits.memory_limit:
            share = server.cache_memory_limit_factor
            return int(limits.memory_limit * (LIMIT_SHARE if share is None else share))
        share = server.cache_memory_request_factor
        return int(limits.memory_request * (REQUEST_SHARE if share is None else share))

    def notices(self) -> Iterator[Reason]:
        """Warn about MDS daemons that have no host, share a host, or have no standby."""
        if unplaced_count := self.plan.unplaced_count:
            text = (
                f"filesystem {self.name} wants {len(self.wanted_ids)} MDS, and {unplaced_count} of "
                "them cannot be placed; add hosts, or lower metadataServer.activeCount"
            )
            yield Reason(code="MdsPlacement", message=text)
            yield from self.plan.rejected_host_reasons
        hosts = [host.name for host, _ in self.existing.values()]
        hosts += [host.name for host in self.plan.new_daemon_hosts.values()]
        shared = sorted({str(name) for name in hosts if hosts.count(name) > 1})
        if shared:
            text = f"filesystem {self.name} has several MDS on {', '.join(shared)}: they stop "
            text += "together with their host. Add hosts for MDS"
            yield Reason(code="MdsTogether", message=text)
        yield from self.without_standby()
        yield from self._delayed_restarts()

    def _delayed_restarts(self) -> Iterator[Reason]:
        """Report each MDS that did not come back from its restart, if others wait for it."""
        waiting = ", ".join(change.subject for change in self.plan.later_changes)
        if not waiting:
            return
        for host, daemon in self.existing.values():
            if daemon.id not in self.wanted_ids:
                continue
            wanted_hash = self._entry(daemon.id)["record"]
            if not did_not_come_back(daemon, wanted_hash, self.view.directive(host, daemon)):
                continue
            text = f"{daemon.name} is not running with its new configuration; the restart of "
            text += f"{waiting} waits until it is"
            yield Reason(code="MdsNotBack", host=host.name, message=text)

    def without_standby(self) -> Iterator[Reason]:
        if len(self.wanted_ids) <= self.spec.metadata_server.active_count:
            text = f"filesystem {self.name} has no standby MDS: nobody can use it while an active "
            text += "one is down. Set metadataServer.activeStandby to true"
            yield Reason(code="MdsNoStandby", message=text)
