"""Reads which bucket topics and notifications we have set up.

Each has an entry in the mons' config-key store. The topics and notifications themselves are in the
metadata pool of their object store. If that pool was deleted, they are lost, so their entries are
ignored.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds import sites
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Reason
from orchestrator.model.subjects import Noun, Subject

TOPIC, NOTIFICATION = "CephBucketTopic", "CephBucketNotification"

_NAME_PARTS = ("store", "namespace", "name", "topic", "bucket")
UNKNOWN = Reason(
    code="NotificationsUnknown",
    message="Ceph did not tell which topics and notifications there are, so none is changed",
    transient=True,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class NotificationRecord:
    """Our entry for one topic or one bucket notification in the mons' config-key store.

    - `settings_hash`: a hash of the settings, or `new` while the creation is unfinished
    - `zonegroup`: needed to build a topic's ARN
    - `was_taken_over`: True if somebody else created the topic or notification, and we took it over

    Only a notification has the fields `bucket` (where events happen) and `topic` (where they go).
    """

    store: str
    namespace: str
    name: str
    topic: str = ""
    bucket: str = ""
    settings_hash: str = ""
    zonegroup: str = ""
    was_taken_over: bool = False

    @property
    def subject(self) -> Subject:
        """The name of this topic or notification in plans and in Ansible error messages."""
        name = f"{self.namespace}/{self.name}"
        if self.bucket:
            return Subject(Noun.NOTIFICATION, name, Subject(Noun.BUCKET, self.bucket))
        return Subject(Noun.TOPIC, name, Subject(Noun.OBJECT_STORE, self.store))

    def module_input(self, facts: Facts, wanted: Objects | None = None) -> dict[str, Any]:
        """Return the `ceph_bucket_notification` options that select this topic or notification."""
        return {
            "name": self.name,
            "namespace": self.namespace,
            "store": self.store,
            **foreign_gateways.realm_input(self.store, facts, wanted),
            **({"topic": self.topic, "bucket": self.bucket} if self.bucket else {}),
        }


def are_unknown(facts: Facts) -> bool:
    """Return whether our creation markers or the list of pools could not be read."""
    cluster = facts.cluster
    return cluster is not None and (cluster.creation_markers is None or cluster.pools is None)


def find_by_name(kind: str, name: str, facts: Facts) -> Sequence[NotificationRecord]:
    """Return the entries with this name, from all stores and namespaces."""
    return _by_name(kind, facts).get(name, ())


def find_for_resource(key: ObjectKey, facts: Facts) -> Sequence[NotificationRecord]:
    return _by_resource(key.kind, facts).get((key.namespace, key.name), ())


@derived
def _by_name(kind: str, facts: Facts) -> Mapping[str, Sequence[NotificationRecord]]:
    return grouped(read(kind, facts), lambda record: record.name)


@derived
def _by_resource(kind: str, facts: Facts) -> Mapping[tuple[str, str], Sequence[NotificationRecord]]:
    return grouped(read(kind, facts), lambda record: (record.namespace, record.name))


def read(kind: str, facts: Facts) -> Iterator[NotificationRecord]:
    """Yield the entries of one kind, `TOPIC` or `NOTIFICATION`.

    An entry's name is `STORE/NAMESPACE/NAME`, followed by `/TOPIC/BUCKET` for a notification. Its
    text is the hash of the settings, optionally followed by `:ZONEGROUP`.
    """
    for name, text, was_taken_over in sites.records_in_stores(kind, facts.cluster):
        settings_hash, _, zonegroup = text.partition(":")
        parts = dict(zip(_NAME_PARTS, name.split("/"), strict=False))
        yield NotificationRecord(
            **parts, settings_hash=settings_hash, zonegroup=zonegroup, was_taken_over=was_taken_over
        )
