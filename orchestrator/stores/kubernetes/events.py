"""Writes Events about a CephCluster or another object. `kubectl describe` shows them."""

import hashlib
import re
import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from orchestrator.model.formats.times import timestamp
from orchestrator.shared.kube_names import NAME_LIMIT
from orchestrator.stores.kubernetes.clusters import key_of, reference
from orchestrator.stores.kubernetes.connection import EVENT, Connection

NORMAL, WARNING = "Normal", "Warning"
LONGEST_MESSAGE = 1000
REPEAT_INTERVAL = timedelta(minutes=20)
"""How often an Event about a lasting state is written again. Kubernetes drops it after an hour."""


@dataclass(frozen=True, slots=True)
class Events:
    """Writes Events. If the same Event is written again, only its count grows."""

    connection: Connection
    now: Callable[[], datetime]
    _recent: dict[str, tuple[str, datetime]] = field(default_factory=dict)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def write(
        self, raw: Mapping[str, Any], kind: str, reason: str, message: str, topic: str = ""
    ) -> None:
        """Write an Event about a Kubernetes object. `kind` is Normal or Warning.

        An Event with a `topic` reports a lasting state, which every pass finds again. A new text
        replaces the former one. The same text is written again only after `REPEAT_INTERVAL`.
        """
        text = message if len(message) <= LONGEST_MESSAGE else f"{message[: LONGEST_MESSAGE - 1]}…"
        key = key_of(raw)
        involved_object = reference(raw)
        digest = _digest(involved_object["uid"], kind, reason, topic or text)
        prefix = key.name[: NAME_LIMIT - len(f".{digest}")].rstrip(".-")
        name = f"{prefix}.{digest}"
        if topic and self._recent_text(name) == text:
            return
        existing = self.connection.get(EVENT, key.namespace, name)
        if existing:
            repetition = {
                "count": int(existing.get("count") or 1) + 1,
                "lastTimestamp": self._timestamp_now(),
            }
            self.connection.patch(EVENT, key.namespace, name, {**repetition, "message": text})
        else:
            self.connection.create(EVENT, self._event(involved_object, name, (kind, reason, text)))
        if topic:
            with self._lock:
                self._recent.pop(name, None)  # reinsert, so that the dict stays ordered by age
                self._recent[name] = text, self.now()

    def _recent_text(self, name: str) -> str | None:
        """Return the text of this Event if it was written within `REPEAT_INTERVAL`, or else None.

        Older entries are dropped from `_recent`, which maps Event names to their text and time.
        """
        expiry_time = self.now() - REPEAT_INTERVAL
        with self._lock:
            while self._recent:
                oldest_name = next(iter(self._recent))
                _, written_at = self._recent[oldest_name]
                if written_at > expiry_time:
                    break
                del self._recent[oldest_name]
            return self._recent[name][0] if name in self._recent else None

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
            "firstTimestamp": self._timestamp_now(),
            "lastTimestamp": self._timestamp_now(),
            "count": 1,
        }

    def _timestamp_now(self) -> str:
        return timestamp(self.now())


def component(kind: str) -> str:
    """Return the `source.component` for Events about resources of this `kind`.

    For a CephCluster, this is rook-ceph-cluster-controller. The names are the same as in Rook,
    because people filter Events by them.
    """
    hyphenated = re.sub(r"(?<=[a-z])(?=[A-Z])", "-", kind).lower()
    return f"rook-{hyphenated}-controller"


def _digest(*parts: str) -> str:
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:16]
