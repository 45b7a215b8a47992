"""Plans the work for CephBucketNotifications.

An ObjectBucketClaim (OBC) selects a notification with a label. Both must be in the same namespace.
`records` reads our entries in the mons' config-key store, which say what we have set up so far.

A "claim" is an OBC. Its `Binding` names its store, bucket and S3 user; `granted` means that it only
has access to another owner's bucket. `contents` has the buckets and notifications that fact
gathering found in RGW.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from orchestrator.kinds.buckets import bindings
from orchestrator.kinds.buckets import names as claim_names
from orchestrator.kinds.buckets.bindings import Binding, Claim
from orchestrator.kinds.notifications import drift, records, topics, work
from orchestrator.kinds.notifications.records import NOTIFICATION, TOPIC, NotificationRecord
from orchestrator.kinds.notifications.spec import NotificationSpec
from orchestrator.kinds.notifications.work import NotificationChange
from orchestrator.kinds.object_stores import contents
from orchestrator.model.applications.store_contents import Bucket
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, ObjectPlan, Reason, assign_to
from orchestrator.model.view import View
from orchestrator.planning.options.config_hashes import config_hash


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    if records.are_unknown(facts):
        return ObjectPlan(blocked=(records.UNKNOWN,))
    changes_and_reasons: list[NotificationChange | Reason] = []
    notices: list[Reason] = []
    for notification in _notifications(wanted, facts):
        changes_and_reasons += work.assign_to_resource(
            notification.child, notification.removals(), notification.additions()
        )
        notices += assign_to(notification.child.key, notification.notices())
    merged = work.to_plan(changes_and_reasons, notices)
    return merged if facts.platform.missing_objects_may_appear else _without_waiting(merged)


def plan_topics(wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for the topics. An edited topic is not ready until its buckets have the edit.

    A bucket keeps its own copy of the topic, and sends events there until its notification is
    written again. Outside Kubernetes the run goes on to that, and no status is read meanwhile.
    """
    of_topics = topics.plan(wanted, view)
    if records.are_unknown(view) or not view.platform.missing_objects_may_appear:
        return of_topics
    waits = (wait for each in _notifications(wanted, view) for wait in each.waits_of_topic())
    return replace(of_topics, blocked=(*of_topics.blocked, *waits))


def _notifications(wanted: Objects, facts: Facts) -> Iterator["_Notification"]:
    for child in wanted.of(NOTIFICATION):
        if not child.deleting:
            resources = _resources_by_namespace(wanted)[child.key.namespace]
            yield _Notification(child=child, namespace_resources=resources, facts=facts)


def _without_waiting(merged: ObjectPlan) -> ObjectPlan:
    """Change the plan so that it does not wait for a missing topic or bucket.

    Each temporary reason in `blocked` becomes a notice. Outside Kubernetes there is no need to
    wait, because `orchestrator run` also creates the topic and the bucket, or reports an error.
    """
    return replace(
        merged,
        blocked=tuple(reason for reason in merged.blocked if not reason.transient),
        notices=(*merged.notices, *(reason for reason in merged.blocked if reason.transient)),
    )


class _NamespaceResources:
    """The topics and claims of one namespace."""

    def __init__(self, children: Sequence[Child[Any]]) -> None:
        self.claims = [child for child in children if child.key.kind == claim_names.KIND]
        self.topics = {child.key.name: child for child in children if child.key.kind == TOPIC}
        self.claims_by_label: dict[str, list[Claim]] = {}
        for claim in self.claims:
            for label in claim.labels:
                self.claims_by_label.setdefault(label, []).append(claim)


@derived
def _resources_by_namespace(wanted: Objects) -> Mapping[str, _NamespaceResources]:
    present = (child for child in wanted.children if not child.deleting)
    by_namespace = grouped(present, lambda child: child.key.namespace)
    return {
        namespace: _NamespaceResources(children) for namespace, children in by_namespace.items()
    }


@derived
def _described_buckets(
    namespace_resources: _NamespaceResources, facts: Facts
) -> frozenset[tuple[str, str]]:
    """Return (store, bucket) for each bound claim of the namespace that has a valid manifest."""
    return frozenset(_bound_buckets(namespace_resources.claims, facts))


def _bound_buckets(claims: Sequence[Claim], facts: Facts) -> set[tuple[str, str]]:
    ready = (bindings.ready_binding(claim, facts) for claim in claims)
    return {(binding.store, binding.bucket) for binding in ready if binding}


@derived
def _claimed_buckets(facts: Facts) -> frozenset[tuple[str, str]]:
    """Return (store, bucket) for each claim that is stored in the mons."""
    return frozenset(
        (binding.store, binding.bucket) for _, _, binding in bindings.all_stored_bindings(facts)
    )


@dataclass(frozen=True, kw_only=True)
class _Notification:
    """Compares one CephBucketNotification with the notifications that we set up on buckets."""

    child: Child[NotificationSpec]
    namespace_resources: _NamespaceResources
    facts: Facts

    @property
    def _label(self) -> str:
        return f"bucket-notification-{self.child.key.name}"

    @cached_property
    def _records(self) -> Mapping[tuple[str, str, str], NotificationRecord]:
        """Our entries for this notification, one for each bucket and topic that we set it up on."""
        stored = records.find_for_resource(self.child.key, self.facts)
        return {(record.store, record.topic, record.bucket): record for record in stored}

    @property
    def _labelled_claims(self) -> Sequence[Claim]:
        return self.namespace_resources.claims_by_label.get(self._label, ())

    @cached_property
    def _subscribed_claims(self) -> list[Claim]:
        """The claims whose label also has the right value, which is the notification's name."""
        return [
            claim
            for claim in self._labelled_claims
            if claim.labels[self._label] == self.child.key.name
        ]

    @cached_property
    def _topic(self) -> topics.Topic | None:
        return self.namespace_resources.topics.get(self.child.spec.topic)

    @cached_property
    def _ready_topic(self) -> NotificationRecord | None:
        """The stored entry of the notification's topic, or None if the topic is not up to date.

        Topics have the same type of entry as notifications.
        """
        if self._topic is None or topics.is_gone(self._topic, self.facts):
            return None
        stored = topics.find_stored_record(self._topic, self.facts)
        settings = topics.wanted_record(self._topic, self.facts).settings_hash
        return stored if stored and stored.settings_hash == settings else None

    def additions(self) -> Iterator[NotificationChange | Reason]:
        """Yield the changes that write this notification to buckets, and what blocks them."""
        name = self.child.spec.topic
        if self._topic is None:
            text = f"its namespace has no valid topic {name}; correct spec.topic"
            # `dangling` marks a reference to a resource that the manifests do not define.
            yield replace(self._impossible_reason(text), dangling=True)
        elif self._ready_topic is None:
            store = self._topic.spec.object_store_name
            for claim in self._subscribed_claims:
                yield from self._incompatibilities(claim, store)
            yield self._waiting_reason(f"its topic {name}")
        else:
            for claim in self._subscribed_claims:
                yield from self._plan_claim(claim, self._ready_topic)

    def waits_of_topic(self) -> Iterator[Reason]:
        """Yield a reason for the topic if a bucket still has its former settings."""
        changes = (item for item in self.additions() if isinstance(item, NotificationChange))
        if self._topic and any(change.renews_topic for change in changes):
            text = f"events may still go to the former endpoint of topic {self._topic.key.name}, "
            text += f"until {self._subject} is written to its buckets again"
            yield Reason(
                code="NotificationWaits", message=text, transient=True, object=self._topic.key
            )

    def _plan_claim(
        self, claim: Claim, topic: NotificationRecord
    ) -> Iterator[NotificationChange | Reason]:
        binding = bindings.ready_binding(claim, self.facts)
        name = claim.key.name
        if incompatibilities := list(self._incompatibilities(claim, topic.store)):
            yield from incompatibilities
        elif binding is None or contents.is_gone(binding.bucket, self._buckets_in(binding.store)):
            yield self._waiting_reason(f"the bucket of OBC {name}")
        else:
            yield from self._plan_bucket(claim, binding, topic)

    def _incompatibilities(self, claim: Claim, topic_store: str) -> Iterator[Reason]:
        """Yield why the claim's bucket cannot send events to the topic.

        For a claim that is not bound yet, the store comes from its StorageClass. A StorageClass
        that names a bucket gives access to that existing bucket, which the claim does not own.
        """
        name = claim.key.name
        storage_class = claim.context.storage_class
        if binding := bindings.ready_binding(claim, self.facts):
            store = binding.store
            foreign_bucket = binding.bucket if binding.granted else ""
        elif storage_class:
            store, foreign_bucket = storage_class.store, storage_class.bucket
        else:
            return
        if store != topic_store:
            stores = f"is in object store {store}, and the topic is in {topic_store}"
            yield self._impossible_reason(f"the bucket of OBC {name} {stores}; use one store")
        elif foreign_bucket:
            text = f"OBC {name} does not own bucket {foreign_bucket}"
            yield self._impossible_reason(f"{text}; remove its label {self._label}")

    def _plan_bucket(
        self, claim: Claim, binding: Binding, topic: NotificationRecord
    ) -> Iterator[NotificationChange]:
        """Yield a change if the notification on this bucket is new, edited, lost or altered.

        Our stored entry shows whether the manifests have changed. If they have not, the bucket's
        live notifications show whether somebody else has deleted or altered ours.
        """
        settings = {"user": binding.user, **_settings(self.child.spec)}
        wanted_record = NotificationRecord(
            store=binding.store,
            namespace=topic.namespace,
            name=self.child.key.name,
            topic=topic.name,
            bucket=binding.bucket,
            settings_hash=config_hash(**settings, topic=topic.settings_hash, claim=claim.uid),
        )
        stored_record = self._records.get(
            (wanted_record.store, wanted_record.topic, wanted_record.bucket)
        )
        module_input = {**wanted_record.module_input(self.facts), **settings}
        write_change = work.create_or_update(
            self.child,
            stored_record,
            wanted_record,
            module_input,
            f"events go to topic {topic.name}",
        )
        bucket = self._buckets_in(binding.store).get(binding.bucket)
        live_notifications = (
            [other for other in bucket.notifications if other.name == wanted_record.name]
            if bucket
            else []
        )
        differing_fields = (
            drift.differing_notification_fields(self.child.spec, live_notifications)
            if live_notifications
            else []
        )
        if stored_record is None or stored_record.settings_hash != wanted_record.settings_hash:
            is_update = write_change.change.action is Action.UPDATE
            yield (
                write_change.with_reason(Action.UPDATE, contents.edit_reason(differing_fields))
                if is_update and differing_fields
                else replace(write_change, renews_topic=is_update)
            )
        elif bucket and not live_notifications:
            yield write_change.with_reason(Action.CREATE, contents.GONE)
        elif differing_fields:
            yield write_change.with_reason(Action.UPDATE, contents.drift_reason(differing_fields))

    def _buckets_in(self, store: str) -> Mapping[str, Bucket | None]:
        return contents.store_contents(store, self.facts).buckets

    def removals(self) -> Iterator[NotificationChange]:
        """Yield the changes that remove this notification from buckets that no longer need it.

        The labels of an ObjectBucketClaim say which notifications its bucket needs. If the claim
        exists but its manifest is missing or invalid, we cannot read the labels. In that case the
        bucket keeps the notification.
        """
        subscribed = _bound_buckets(self._subscribed_claims, self.facts)
        claimed = _claimed_buckets(self.facts)
        for record in self._records.values():
            store_and_bucket = (record.store, record.bucket)
            if store_and_bucket in subscribed:
                ready_topic = self._ready_topic
                if (
                    ready_topic
                    and ready_topic.store == record.store
                    and ready_topic.name != record.topic
                ):
                    yield work.removal(record, f"it leaves topic {record.topic}", self.facts)
            elif store_and_bucket in _described_buckets(self.namespace_resources, self.facts):
                yield work.removal(record, f"the OBC lacks the label {self._label}", self.facts)
            elif store_and_bucket not in claimed:
                yield work.removal(record, "the bucket's OBC is deleted", self.facts)

    def notices(self) -> Iterator[Reason]:
        name = self.child.key.name
        for claim in self._labelled_claims:
            if claim.labels[self._label] != name:
                text = f"{self._subject}: OBC {claim.key.name} does not join, because its label "
                text += f"{self._label} has another value than {name}"
                yield Reason(code="NotificationLabelIgnored", message=text)

    @property
    def _subject(self) -> str:
        return f"notification {self.child.key.namespace}/{self.child.key.name}"

    def _impossible_reason(self, text: str) -> Reason:
        return Reason(code="NotificationImpossible", message=f"{self._subject}: {text}")

    def _waiting_reason(self, what: str) -> Reason:
        text = f"{self._subject} waits for {what}"
        return Reason(code="NotificationWaits", message=text, transient=True)


def _settings(spec: NotificationSpec) -> Mapping[str, Any]:
    return {"events": list(dict.fromkeys(spec.events)), **spec.filter.model_dump(mode="json")}
