"""Protects a cluster's data if its namespace is deleted, which may also stop the operator."""

import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from orchestrator import status
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.process.logs import log
from orchestrator.model.formats.raw import Raw
from orchestrator.status import condition_times
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import data_protection
from orchestrator.stores.kubernetes.connection import Connection, Kind
from orchestrator.stores.kubernetes.deletion_intent import (
    INDIRECT,
    DeletionIntents,
    namespace_message,
)

REPORT_SECONDS = 5.0
"""The timeout for the last status, so that an unreachable API server cannot delay the exit."""


@dataclass(frozen=True, slots=True)
class NamespaceGuard:
    """Manages the finalizers of PVCs and disk keys.

    Only the long-running operator uses this class. After a single command, nothing would be left to
    remove these finalizers.
    """

    connection: Connection

    def protect(self, managed: ManagedCluster) -> None:
        """Bring the finalizers of a cluster's PVCs and disk keys up to date.

        None is added if the CephCluster is being deleted, or has Rook's do-not-reconcile label.
        `managed.source.latest` is the CephCluster as it was last read.
        """
        view = cluster_view(managed.source.latest)
        namespace = managed.key.namespace
        _call_and_log_errors(lambda: data_protection.release_deleted(self.connection, namespace))
        if not (view.deleting or view.do_not_reconcile):
            _call_and_log_errors(lambda: data_protection.protect(self.connection, namespace))

    def release_if_deleted(self, kind: Kind, raw: Raw) -> None:
        """Remove our finalizer from a deleted PVC or disk key, even if no pass would do so.

        No pass runs if the cluster is paused or no longer exists.
        """
        _call_and_log_errors(lambda: data_protection.release_if_deleted(self.connection, kind, raw))

    def report_at_exit(self, clusters: Sequence[ManagedCluster]) -> None:
        """Write the status of each cluster whose namespace is being deleted, before we exit.

        Kubernetes deletes the pods of a namespace first, so there may be no later chance.
        """

        def report() -> None:
            for managed in clusters:
                _call_and_log_errors(partial(self._report, managed))

        thread = threading.Thread(target=report, name="last status", daemon=True)
        thread.start()
        thread.join(REPORT_SECONDS)

    def _report(self, managed: ManagedCluster) -> None:
        """If the namespace is terminating, write the conditions Deleting and DeletionIsBlocked.

        The reason `INDIRECT` says that the user did not delete the CephCluster itself.
        """
        if not DeletionIntents(self.connection).is_terminating(managed.key.namespace):
            return
        text = namespace_message(managed.key.namespace)
        now = managed.dependencies.now()
        blocked = condition_times.deletion_condition(blocked=True, reason=INDIRECT, text=text)

        def with_deletion_conditions(before: dict[str, object]) -> dict[str, object]:
            after = dict(before)
            for condition in (status.deleting_condition(), blocked):
                after.update(condition_times.status_fields(condition, after, now))
            return after

        managed.statuses.change(managed.key, with_deletion_conditions)


def _call_and_log_errors(work: Callable[[], None]) -> None:
    try:
        work()
    except StoreError as error:
        log.warning("the guard against a deletion of the namespace failed", why=str(error))
