"""Maintains the Role that limits the disk discovery pods to writing the nodes' ConfigMaps.

The token of these pods is on every node, so it must not be able to write other ConfigMaps: those
set the environment of the operator and of the OSDs. RBAC has no wildcards in resourceNames, so the
Role must be updated whenever a node is added or removed.
"""

import threading
from collections.abc import Iterable
from dataclasses import dataclass, field

from orchestrator.controller.process.logs import log
from orchestrator.shared import kube_names
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.clusters import key_of
from orchestrator.stores.kubernetes.connection import NODE, Connection, ForbiddenError, Kind, Object

ROLE = Kind("rbac.authorization.k8s.io/v1", "Role")
NAME = "rook-discover"
RETRY_SECONDS, RESYNC_SECONDS = 10.0, 600.0


def rules_for(nodes: Iterable[str]) -> list[Object]:
    """Return the Role's rules. Without nodes there is none: it would allow all names."""
    names = sorted(kube_names.object_name(kube_names.DISCOVERED_DISKS, node) for node in nodes)
    rule = {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["create", "patch"]}
    return [{**rule, "resourceNames": names}] if names else []


@dataclass(frozen=True, slots=True)
class DiscoveryRole:
    """Updates the Role's rules at startup, periodically, and on request."""

    connection: Connection
    namespace: str
    update_requested: threading.Event = field(default_factory=threading.Event)

    def run(self, stopped: threading.Event) -> None:
        while not stopped.is_set():
            pause = RESYNC_SECONDS
            try:
                self._write()
            except StoreError as error:
                log.warning("the discovery's Role could not be written", why=str(error))
                pause = RESYNC_SECONDS if isinstance(error, ForbiddenError) else RETRY_SECONDS
            if self.update_requested.wait(pause):
                self.update_requested.clear()

    def _write(self) -> None:
        if role := self.connection.get(ROLE, self.namespace, NAME):
            rules = rules_for(key_of(node).name for node in self.connection.list(NODE))
            if rules != (role.get("rules") or []):
                self.connection.replace(ROLE, {**role, "rules": rules})
