"""The fields of a CephBucketNotification, and those of its status."""

from typing import Literal

from orchestrator.kinds.object_stores.spec import Text
from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int64, Section

Event = Literal[
    "s3:ObjectCreated:*",
    "s3:ObjectCreated:Put",
    "s3:ObjectCreated:Post",
    "s3:ObjectCreated:Copy",
    "s3:ObjectCreated:CompleteMultipartUpload",
    "s3:ObjectRemoved:*",
    "s3:ObjectRemoved:Delete",
    "s3:ObjectRemoved:DeleteMarkerCreated",
    "s3:ObjectLifecycle:Expiration:Current",
    "s3:ObjectLifecycle:Expiration:NonCurrent",
    "s3:ObjectLifecycle:Expiration:DeleteMarker",
    "s3:ObjectLifecycle:Expiration:AbortMultipartUpload",
    "s3:ObjectLifecycle:Transition:Current",
    "s3:ObjectLifecycle:Transition:NonCurrent",
    "s3:LifecycleExpiration:*",
    "s3:LifecycleExpiration:Delete",
    "s3:LifecycleExpiration:DeleteMarkerCreated",
    "s3:LifecycleTransition",
    "s3:ObjectSynced:*",
    "s3:ObjectSynced:Create",
    "s3:ObjectSynced:Delete",
    "s3:ObjectSynced:DeletionMarkerCreated",
    "s3:Replication:*",
    "s3:Replication:Create",
    "s3:Replication:Delete",
    "s3:Replication:DeletionMarkerCreated",
    "s3:ObjectRestore:*",
    "s3:ObjectRestore:Post",
    "s3:ObjectRestore:Completed",
    "s3:ObjectRestore:Delete",
]


class KeyFilter(Section):
    name: Literal["prefix", "suffix", "regex"]
    value: str


class NamedFilter(Section):
    name: Text
    value: str


class Filter(Section):
    key_filters: tuple[KeyFilter, ...] = ()
    metadata_filters: tuple[NamedFilter, ...] = ()
    tag_filters: tuple[NamedFilter, ...] = ()


class NotificationSpec(Section):
    topic: Text
    events: tuple[Event, ...] = ()
    filter: Filter = Filter()


class NotificationStatus(Section):
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
