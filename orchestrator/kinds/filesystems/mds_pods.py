"""Plans the MDS daemons of a filesystem in Kubernetes. The scheduler chooses their nodes."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from orchestrator.kinds import known, pod_daemons
from orchestrator.kinds.daemon_sets import in_pods
from orchestrator.kinds.daemon_sets.wanted import SetPlan
from orchestrator.kinds.filesystems.mds import Daemons
from orchestrator.kinds.filesystems.spec import FilesystemSpec
from orchestrator.model.facts import DaemonType
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason
from orchestrator.planning.upgrades import directives


@dataclass(frozen=True, kw_only=True)
class PodDaemons(Daemons):
    """Compares the existing MDS pods of a CephFilesystem with its manifest.

    The base class provides `existing`, the existing MDS daemons as (host, daemon) by id, and
    `view`, the facts together with the state of an upgrade. `child` is the CephFilesystem.
    """

    child: Child[FilesystemSpec]

    @cached_property
    def waits_for_upgrade(self) -> bool:
        """Whether the MDS daemons must keep their version until an upgrade reaches them.

        A daemon's directive says whether it keeps its version (`is_pinned`) or gets a new one now
        (`upgrade_to`). The core daemons are the mons, mgrs and OSDs.
        """
        mds_directives = [self.view.directive(host, mds) for host, mds in self.existing.values()]
        any_pinned = any(directive.is_pinned for directive in mds_directives)
        any_upgrading = any(directive.upgrade_to for directive in mds_directives)
        is_early = directives.core_daemons_differ_from_image(self.view)
        return (any_pinned and not any_upgrading) or (is_early and not self._has_lost_old_mds)

    @property
    def _has_lost_old_mds(self) -> bool:
        """Whether the filesystem exists and has no old MDS left that could serve it."""
        return (
            self.child.key.name in known.filesystems(self.view.cluster)
            and directives.mons_have_version_of_image(self.view)
            and all(
                directives.has_version_of_image(mds, self.view) for _, mds in self.existing.values()
            )
        )

    @cached_property
    def plan(self) -> SetPlan:
        plan = in_pods.plan(self._daemon_set, self.view)
        if not self.waits_for_upgrade:
            return plan
        return SetPlan(
            to_set_up=tuple(mds for mds in plan.to_set_up if mds.change.keeps_version),
            blocked=tuple(reason for reason in plan.blocked if reason.code == "NotServing"),
        )

    def _entry(self, daemon_id: str) -> dict[str, Any]:
        """Describe one MDS for Ansible. `min_available` daemons must run during a node drain."""
        server = self.spec.metadata_server
        min_available = server.active_count - (0 if server.active_standby else 1)
        owner = pod_daemons.describe_owner(self.child, server, min_available)
        return pod_daemons.describe_daemon(DaemonType.MDS, daemon_id, object=owner)

    def notices(self) -> Iterator[Reason]:
        """Warn if the manifest asks for no standby MDS."""
        yield from self.without_standby()
