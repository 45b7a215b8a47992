"""Backs up all clusters periodically, in a separate thread, so that no reconcile pass waits."""

import threading
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from orchestrator.backups import BackupError, destination
from orchestrator.controller.announcements import EventWriter
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.model.formats.raw import Raw, value_at
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of
from orchestrator.stores.kubernetes.events import NORMAL, WARNING

PAUSE_SECONDS = 60.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Backups:
    """Saves a backup of each cluster that has changed."""

    environment: Mapping[str, str]
    take_backup: Callable[..., Mapping[str, Any]]
    write_event: EventWriter
    metrics: Metrics

    def run(self, clusters: Callable[[], Iterable[ManagedCluster]], end: threading.Event) -> None:
        while not end.wait(PAUSE_SECONDS):
            for managed in clusters():
                try:
                    self.back_up_if_changed(managed.source.latest)
                except Exception:  # noqa: BLE001 - logged; the backups must go on
                    log.exception("the backup broke", cluster=str(managed.key))

    def back_up_if_changed(self, cluster: Raw) -> None:
        """Back up one CephCluster if it has changed, and report the result in an Event."""
        if not _has_own_mons(cluster):
            return
        key = key_of(cluster)
        try:
            file = self._save(key.namespace)
        except (BackupError, StoreError, OSError) as error:
            log.warning("the backup failed", cluster=str(key), why=str(error))
            self.metrics.failures.labels(key.namespace, key.name, "backup").inc()
            self.metrics.backup_succeeded.labels(key.namespace, key.name).set(0)
            self.write_event(cluster, WARNING, "BackupFailed", str(error), "backup")
            return
        if self.environment.get(destination.FOLDER):
            self.metrics.backup_succeeded.labels(key.namespace, key.name).set(1)
        if file:
            self.write_event(cluster, NORMAL, "BackupSaved", f"saved in {file}", "backup")

    def _save(self, namespace: str) -> str:
        """Return the path of the new backup, or "" if none was saved."""
        target = destination.read(self.environment)
        if target is None:
            return ""
        result = self.take_backup(
            namespace=namespace, folder=str(target.folder), recipients=target.recipients
        )
        return str(result["file"])


def _has_own_mons(cluster: Raw) -> bool:
    if is_being_deleted(cluster) or value_at(cluster, "spec", "external", "enable"):
        return False
    return bool(value_at(cluster, "status", "ceph", "fsid"))
