"""Plans the removal of a deleted CephBucketTopic or CephBucketNotification from Ceph.

`records` reads our entries in the mons' config-key store, which say what we have set up. A topic
without such an entry stays in Ceph. `was_taken_over` marks one that somebody else created and we
took over.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.notifications import records, topics, work
from orchestrator.kinds.notifications.records import NOTIFICATION, TOPIC
from orchestrator.kinds.notifications.spec import NotificationSpec
from orchestrator.kinds.notifications.topic_spec import Endpoint, TopicSpec
from orchestrator.model.facts import Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import ObjectPlan
from orchestrator.model.subjects import Noun, Subject

_NO_EVENTS = "the bucket no longer sends these events"


def plan_topic(topic: topics.Topic, facts: Facts) -> ObjectPlan:
    """Return the plan that removes a topic, and our notifications that use the topic.

    The notifications must be removed too. Before Ceph 19, a notification keeps sending events after
    its topic is deleted.
    """
    if facts.cluster is None or records.are_unknown(facts):
        return ObjectPlan(blocked=(records.UNKNOWN,))
    stored_topic = topics.find_stored_record(topic, facts)
    if stored_topic is None:
        return takeover.leave_in_ceph(Subject(Noun.TOPIC, topic.key.name))
    notification_removals = (
        work.removal(notification, _NO_EVENTS, facts)
        for notification in records.read(NOTIFICATION, facts)
        if (notification.store, notification.topic) == (stored_topic.store, stored_topic.name)
    )
    return work.to_plan(
        (*notification_removals, work.removal(stored_topic, "events in its queue are lost", facts))
    )


def plan_notification(child: Child[NotificationSpec], facts: Facts) -> ObjectPlan:
    if facts.cluster is None or records.are_unknown(facts):
        return ObjectPlan(blocked=(records.UNKNOWN,))
    return work.to_plan(
        work.removal(notification, _NO_EVENTS, facts)
        for notification in records.find_for_resource(child.key, facts)
    )


def topic_name(topic: topics.Topic) -> str:
    return f"{topic.spec.object_store_name}/{notification_name(topic)}"


def notification_name(child: Child[Any]) -> str:
    return f"{child.key.namespace}/{child.key.name}"


def created_topics(facts: Facts) -> Iterator[topics.Topic]:
    for topic in records.read(TOPIC, facts):
        spec = TopicSpec(
            endpoint=Endpoint(),
            object_store_name=topic.store,
            object_store_namespace=facts.namespace,
        )
        if not topic.was_taken_over:
            yield Child(key=ObjectKey(TOPIC, topic.namespace, topic.name), spec=spec)


def created_notifications(facts: Facts) -> Iterator[Child[NotificationSpec]]:
    """Yield each bucket notification that we created or adopted.

    The orchestrator may delete any of these notifications when the user asks for it. This is safe
    even for an adopted notification, because no data is lost. Users can already delete a
    notification from a bucket by removing a label from the ObjectBucketClaim.
    """
    topic_by_notification = {
        (notification.namespace, notification.name): notification.topic
        for notification in records.read(NOTIFICATION, facts)
    }
    for (namespace, name), topic in topic_by_notification.items():
        yield Child(
            key=ObjectKey(NOTIFICATION, namespace, name), spec=NotificationSpec(topic=topic)
        )
