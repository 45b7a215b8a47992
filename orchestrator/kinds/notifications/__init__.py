"""The entries for CephBucketTopic and CephBucketNotification in the table of kinds.

In a `Kind`, `supported_fields` lists the spec fields that are supported (`everywhere`: on hosts and
in Kubernetes).
"""

from orchestrator.kinds.notifications import (
    context,
    planning,
    records,
    removal,
    rules,
    topic_names,
    topics,
)
from orchestrator.kinds.notifications.spec import NotificationSpec, NotificationStatus
from orchestrator.kinds.notifications.topic_spec import TopicSpec, TopicStatus
from orchestrator.model.formats.raw import Raw, text_at, value_at
from orchestrator.model.manifest.kind import RECONCILE_PHASES, Kind
from orchestrator.model.manifest.support import FieldEffects
from orchestrator.model.manifest.surroundings import Surroundings

_DEFAULT_CLUSTER_NAMESPACE = "rook-ceph"
_ENDPOINT_FIELDS = {
    "amqp": ("ackLevel", "exchange"),
    "http": ("sendCloudEvents",),
    "kafka": ("ackLevel", "mechanism", "passwordSecretRef", "useSSL", "userSecretRef"),
}


def _cluster_of_topic(raw: Raw | None, _surroundings: Surroundings) -> str:
    return text_at(raw, "spec", "objectStoreNamespace")


def _cluster_of_notification(raw: Raw, surroundings: Surroundings) -> str:
    """Return the namespace of the CephCluster that is responsible for a notification.

    This is the cluster of the notification's topic. If the topic does not exist, and no cluster has
    handled the notification yet, we choose `rook-ceph`. That cluster then reports the problem.
    """
    namespace = text_at(raw, "metadata", "namespace")
    name = text_at(raw, "spec", "topic")
    cluster_namespace = _cluster_of_topic(
        surroundings.get(records.TOPIC, namespace, name), surroundings
    )
    # Only Kubernetes `has_api_server`. There, a cluster adds a finalizer to what it handles.
    is_unhandled = surroundings.platform.has_api_server and not value_at(
        raw, "metadata", "finalizers"
    )
    return cluster_namespace or (_DEFAULT_CLUSTER_NAMESPACE if is_unhandled else "")


TOPIC = Kind(
    name=records.TOPIC,
    short_names=("cephbt",),
    about="A place to which an object store sends events: a web server, or a broker for AMQP or "
    "Kafka.",
    spec=TopicSpec,
    status=TopicStatus,
    error_rules=rules.TOPIC_ERROR_RULES,
    supported_fields=FieldEffects(
        everywhere=(
            *("objectStoreName", "objectStoreNamespace", "opaqueData", "persistent"),
            *(
                f"endpoint.{section}.{name}"
                for section, own_fields in _ENDPOINT_FIELDS.items()
                for name in ("disableVerifySSL", "uri", *own_fields)
            ),
        )
    ),
    immutable=("objectStoreName", "objectStoreNamespace"),
    phase_names=RECONCILE_PHASES,
    cluster_namespace=_cluster_of_topic,
    read_context=context.read,
    check_context=topic_names.check,
    plan=planning.plan_topics,
    remove=removal.plan_topic,
    created_objects=removal.created_topics,
    name_in_ceph=removal.topic_name,
    status_fields=topics.status_fields,
)

NOTIFICATION = Kind(
    name=records.NOTIFICATION,
    short_names=("cephbn",),
    about="Says which events of buckets go to a topic. An ObjectBucketClaim joins with a label.",
    spec=NotificationSpec,
    status=NotificationStatus,
    error_rules=rules.ERROR_RULES,
    warnings=rules.WARNINGS,
    supported_fields=FieldEffects(
        everywhere=(
            *("events", "topic"),
            *(
                f"filter.{section}Filters[].{name}"
                for section in ("key", "metadata", "tag")
                for name in ("name", "value")
            ),
        )
    ),
    phase_names=RECONCILE_PHASES,
    cluster_namespace=_cluster_of_notification,
    plan=planning.plan,
    remove=removal.plan_notification,
    created_objects=removal.created_notifications,
    name_in_ceph=removal.notification_name,
)
