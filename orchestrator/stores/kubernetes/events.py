"""Writes Events about a CephCluster or another object. `kubectl describe` shows them."""

import hashlib
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from orchestrator.condition_times import timestamp
from orchestrator.stores.kubernetes.clusters import key_of, reference
from orchestrator.stores.kubernetes.connection import EVENT, Connection

NORMAL, WARNING = "Normal", "Warning"
LONGEST_MESSAGE = 1000


@dataclass(frozen=True, slots=True)
class Events:
    """Writes Events. If the same Event is written again, only its count grows."""

    connection: Connection
    now: Callable[[], datetime]

    def tell(self, raw: Mapping[str, Any], kind: str, reason: str, message: str) -> None:
        """Write an Event about a Kubernetes object. `kind` is Normal or Warning."""
        text = message[:LONGEST_MESSAGE]
        key, about = key_of(raw), reference(raw)
        name = f"{key.name}.{_digest(about['uid'], kind, reason, text)}"
        known = self.connection.get(EVENT, key.namespace, name)
        if known:
            again = {"count": int(known.get("count") or 1) + 1, "lastTimestamp": self._stamp()}
            self.connection.patch(EVENT, key.namespace, name, again)
        else:
            self.connection.create(EVENT, self._event(about, name, (kind, reason, text)))

    def _event(
        self, involved_object: Mapping[str, Any], name: str, content: tuple[str, str, str]
    ) -> dict[str, Any]:
        kind, reason, message = content
        return {
            "apiVersion": EVENT.api_version,
            "kind": EVENT.name,
            "metadata": {"name": name, "namespace": involved_object["namespace"]},
            "involvedObject": dict(involved_object),
            "type": kind,
            "reason": reason,
            "message": message,
            "source": {"component": component(involved_object["kind"])},
            "firstTimestamp": self._stamp(),
            "lastTimestamp": self._stamp(),
            "count": 1,
        }

    def _stamp(self) -> str:
        return timestamp(self.now())


def component(kind: str) -> str:
    """Return the `source.component` for Events about resources of this `kind`.

    For a CephCluster, this is rook-ceph-cluster-controller. The names are the same as in Rook,
    because people filter Events by them.
    """
    words = re.sub(r"(?<=[a-z])(?=[A-Z])", "-", kind).lower()
    return f"rook-{words}-controller"


def _digest(*parts: str) -> str:
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:16]
