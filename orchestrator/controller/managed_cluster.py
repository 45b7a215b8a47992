"""Holds the operator's in-memory state for each CephCluster."""

import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.controller.guard import ChildRunner
from orchestrator.controller.object_changes import cluster_view, must_cancel_pass
from orchestrator.controller.resources.tenant_reads import TenantReads
from orchestrator.controller.tokens import Cancellation, Token
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import Raw
from orchestrator.model.names import ClusterKey
from orchestrator.reconcile.one_round import Dependencies
from orchestrator.stores.kubernetes.clusters import OneCluster
from orchestrator.stores.kubernetes.statuses import StatusSubresource


@dataclass(slots=True, kw_only=True)
class ManagedCluster:
    """The operator's in-memory state for one CephCluster.

    A re-created CephCluster has a new uid, so it gets a new ManagedCluster.
    """

    source: OneCluster
    statuses: StatusSubresource
    dependencies: Dependencies
    health: Callable[[], Mapping[str, Any] | None]
    cancellation: Cancellation
    child_runner: ChildRunner
    stopped: threading.Event = field(default_factory=threading.Event)
    tenant_reads: TenantReads = field(default_factory=TenantReads)
    restarting: tuple[Token, frozenset[str]] = field(default_factory=lambda: (Token(), frozenset()))
    """The token of the pass that began the last step, and the nodes where it stops daemons."""
    unready_generations: dict[str, int] = field(default_factory=dict)
    """The generation of each resource that is not ready, by uid. Its status does not have it."""
    _resource_facts: tuple[Facts | None, Facts | None] = (None, None)
    """The facts of the last pass over the resources, and those that the cache had at that time."""

    @property
    def key(self) -> ClusterKey:
        return self.source.key

    @property
    def uid(self) -> str:
        return self.source.uid

    def note_resource_facts(self, facts: Facts) -> None:
        """Remember what a pass over the resources has seen. The cache does not get these facts."""
        self._resource_facts = (facts, self.dependencies.cache.facts.get(self.key))

    @property
    def newest_facts(self) -> Facts | None:
        """The facts that either kind of pass has seen last. They may lack the disks."""
        cached = self.dependencies.cache.facts.get(self.key)
        of_resources, cached_then = self._resource_facts
        return of_resources if cached is cached_then else cached

    def cancel_pass_if_outdated(self, raw: Raw) -> bool:
        """Cancel the running reconcile pass if an edit of the CephCluster has made it outdated.

        For example, a change of the spec cancels the pass. Returns whether the pass was cancelled.
        """
        last_read = self.source.latest
        outdated = bool(last_read) and must_cancel_pass(cluster_view(last_read), cluster_view(raw))
        if outdated:
            self.cancellation.token.cancel("the CephCluster was edited")
        return outdated

    def cancel_restart_on_node(self, node: str) -> None:
        """Cancel a step that restarts a pod on this node: the new pod could not be scheduled."""
        token, nodes = self.restarting
        if node in nodes:
            token.cancel(f"the node {node} was cordoned")

    def stop(self, reason: str) -> None:
        """Stop all reconcile passes and health checks of this cluster.

        This is called when the CephCluster is gone or the operator stops.
        """
        self.stopped.set()
        self.cancellation.end(reason)
        self.child_runner.cancellation.end(reason)
