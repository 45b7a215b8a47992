"""Plans the MDS daemons of a filesystem in Kubernetes. The scheduler chooses their nodes."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.filesystems.mds import Daemons, Work, daemon_names
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.planning.upgrades import turns


@dataclass(frozen=True, kw_only=True)
class PodDaemons(Daemons):
    """Compares the existing MDS pods of a CephFilesystem with its manifest.

    `active` has the ids of the active MDS daemons. These daemons restart last, so that the
    filesystem fails over only once.
    """

    child: Child[FilesystemSpec]
    active: tuple[str, ...] = ()

    @cached_property
    def lacking(self) -> int:
        return 0

    @cached_property
    def waits(self) -> bool:
        """Whether the MDS daemons must wait for their turn in an upgrade."""
        own = [one for _, one in self.present.values()]
        held = any(one.held for one in own) and not any(one.upgrade_to for one in own)
        return held or turns.is_image_ahead(self.facts)

    def work(self) -> Iterator[Work]:
        """Yield the MDS Deployments to write.

        `ceph_kubernetes_daemon` rolls them out one at a time.

        If a daemon is still down after an earlier update, the running daemons are not restarted.
        """
        if self.waits:
            return
        yield from (one for one in self._deployment_changes() if one not in self._delayed_changes)
        reason = (
            "its pod is not running; "
            f"the restart of {daemon_names(self._delayed_changes)} waits for it"
        )
        for name in self._down_daemon_ids if self._delayed_changes else ():
            change = Change(action=Action.START, subject=f"mds.{name}", reason=reason)
            yield Work(
                change=change,
                host=self._delayed_changes[0].host,
                daemon=self._daemon_description(name),
            )

    @cached_property
    def _down_daemon_ids(self) -> tuple[str, ...]:
        """The ids of daemons whose Deployment is up to date, but whose pod is not running."""
        current = set(self.wanted) - {one.daemon["id"] for one in self._deployment_changes()}
        kept = (name for name, (_, one) in self.present.items() if not one.left_alone)
        return tuple(name for name in kept if name in current and not self._is_running(name))

    @cached_property
    def _delayed_changes(self) -> tuple[Work, ...]:
        """The changes to running daemons that must wait, because another daemon is down."""
        running = (one for one in self._deployment_changes() if self._is_running(one.daemon["id"]))
        return tuple(running) if self._down_daemon_ids else ()

    def _is_running(self, daemon_id: str) -> bool:
        return daemon_id in self.present and self.present[daemon_id][1].running_seconds >= 0

    def _deployment_changes(self) -> Iterator[Work]:
        """Yield a change for each MDS Deployment that is missing or outdated.

        Stopped daemons come first, then standby daemons, and then active daemons.
        """
        place = pod_daemons.ansible_host(self.facts)
        for daemon_id in sorted(
            self.wanted, key=lambda one: (self._is_running(one), one in self.active)
        ):
            daemon = self._daemon_description(daemon_id)
            for change in pod_daemons.plan_change(DaemonType.MDS, daemon, self.facts, self.reason):
                yield Work(change=change, host=place, daemon=daemon)

    def _daemon_description(self, daemon_id: str) -> dict[str, Any]:
        server = self.spec.metadata_server
        staying = server.active_count - (0 if server.active_standby else 1)
        owner = pod_daemons.describe_owner(self.child, server, staying)
        return pod_daemons.describe_daemon(DaemonType.MDS, daemon_id, object=owner)

    def surplus(self) -> Iterator[Work]:
        place = pod_daemons.ansible_host(self.facts)
        for daemon_id, (_, daemon) in self.present.items():
            if daemon_id not in self.wanted and daemon.record:
                reason = f"filesystem {self.name} wants {len(self.wanted)} MDS"
                subject = f"mds.{daemon_id}"
                change = Change(action=Action.REMOVE, subject=subject, reason=reason)
                yield Work(change=change, host=place, daemon={"id": daemon_id})

    def notices(self) -> Iterator[Reason]:
        yield from self.without_standby()
