"""Starts a pass when a Secret that the CephCluster names has changed, such as a certificate.

No watch covers the Secrets that users create. So they are read once a minute, like those of an
object store.
"""

import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass

import structlog

from orchestrator.ansible.kubernetes import manifest_secrets
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.object_changes import CLUSTER_LABEL, owner_of
from orchestrator.controller.process.logs import log
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import SECRET, Connection

SECONDS = 60.0


@dataclass(slots=True, kw_only=True)
class SecretChecks:
    """Checks the Secrets of one CephCluster, in its own thread."""

    managed: ManagedCluster
    connection: Connection
    queue_pass: Callable[[ClusterKey], None]
    _versions: Mapping[str, str] | None = None

    def start(self, spec: Mapping[str, object]) -> None:
        """Begin with the Secrets of `spec`, because no pass has read the CephCluster yet."""
        name = f"Secrets of {self.managed.key}"
        threading.Thread(target=self._loop, args=(spec,), name=name, daemon=True).start()

    def _loop(self, first_spec: Mapping[str, object]) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            self.check(first_spec)
            while not self.managed.stopped.wait(SECONDS):
                self.check(mapping_at(self.managed.source.latest, "spec"))

    def check(self, spec: Mapping[str, object]) -> None:
        """Queue a pass if a Secret was made, edited or deleted since the last check."""
        try:
            names = manifest_secrets.names(spec)
            versions = {name: version for name in names if (version := self._version(name))}
        except (StoreError, OSError) as error:
            log.debug("the Secrets could not be checked", why=str(error))
            return
        except (AttributeError, KeyError, TypeError):  # the pass reports an invalid spec
            return
        if self._versions is not None and versions != self._versions:
            self.queue_pass(self.managed.key)
        self._versions = versions

    def _version(self, name: str) -> str:
        """Return "" for a missing Secret, and for one of our own, which a watch covers."""
        secret = self.connection.get(SECRET, self.managed.key.namespace, name) or {}
        is_watched = CLUSTER_LABEL in mapping_at(secret, "metadata", "labels") and owner_of(secret)
        return "" if is_watched else text_at(secret, "metadata", "resourceVersion")
