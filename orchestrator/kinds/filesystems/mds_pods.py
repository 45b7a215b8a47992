"""Plans the MDS daemons of a filesystem in Kubernetes. The scheduler chooses their nodes."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.filesystems.mds import Daemons, Work
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, Reason
from orchestrator.planning.daemons import upgrades


@dataclass(frozen=True, kw_only=True)
class PodDaemons(Daemons):
    """Compares the existing MDS pods of a CephFilesystem with the wanted MDS pods.

    `active` has the ids of the active MDS daemons. They restart last, so that the filesystem fails
    over only once.
    """

    child: Child[FilesystemSpec]
    active: tuple[str, ...] = ()

    @cached_property
    def lacking(self) -> int:
        return 0

    @cached_property
    def waits(self) -> bool:
        """Whether the MDS daemons must wait until all mons, mgrs and OSDs are upgraded."""
        return upgrades.is_unfinished(self.facts)

    @cached_property
    def is_upgrade(self) -> bool:
        """Whether the MDS daemons are being upgraded. Ceph then requires a single active MDS."""
        return upgrades.is_unfinished(self.facts, (DaemonType.MDS,))

    def work(self) -> Iterator[Work]:
        if self.waits:
            return
        place = pod_daemons.place(self.facts)
        for daemon_id in sorted(self.wanted, key=lambda one: (one in self.active, one)):
            daemon = self._described(daemon_id)
            for change in pod_daemons.change(DaemonType.MDS, daemon, self.facts, self.reason):
                yield Work(change=change, host=place, daemon=daemon)

    def _described(self, daemon_id: str) -> dict[str, Any]:
        server = self.spec.metadata_server
        staying = server.active_count - (0 if server.active_standby else 1)
        owner = pod_daemons.owner(self.child, server, staying)
        return pod_daemons.description(DaemonType.MDS, daemon_id, object=owner)

    def surplus(self) -> Iterator[Work]:
        place = pod_daemons.place(self.facts)
        for daemon_id, (_, daemon) in self.present.items():
            if daemon_id not in self.wanted and daemon.record:
                reason = f"filesystem {self.name} wants {len(self.wanted)} MDS"
                subject = f"mds.{daemon_id}"
                change = Change(action=Action.REMOVE, subject=subject, reason=reason)
                yield Work(change=change, host=place, daemon={"id": daemon_id})

    def notices(self) -> Iterator[Reason]:
        yield from self.without_standby()
