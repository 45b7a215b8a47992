"""Compares a topic or a notification in Ceph with its manifest."""

from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import unquote, urlsplit

from orchestrator.kinds.notifications.spec import NotificationSpec
from orchestrator.kinds.object_stores import contents
from orchestrator.model.applications.store_contents import Notification

_DEFAULT_EVENTS = ("s3:ObjectCreated:*", "s3:ObjectRemoved:*")
_MISREPORTED_EVENT = ("s3:ObjectLifecycle:Expiration:Abort", "s3:UnknownEvent")
"""Two spellings of one event. It is not compared, because Ceph reports its name incorrectly."""


def differing_topic_settings(
    settings: Mapping[str, Any], login: Mapping[str, str], present: Mapping[str, str]
) -> list[str]:
    """Return the names of the topic's settings that differ between the manifest and Ceph.

    - `settings`: the wanted settings, as plain values
    - `login`: digests of the user name and password from Secrets; they override those in the URI
    - `present`: the digest of each setting that the topic has in Ceph
    """
    uri = urlsplit(settings["uri"])
    texts = {
        "uri": uri._replace(netloc=uri.netloc.rpartition("@")[2]).geturl(),
        "user": unquote(uri.username or ""),
        "password": unquote(uri.password or ""),
        "persistent": str(settings["persistent"]).lower(),
        "opaqueData": settings["opaque_data"],
        **{name: text for name, text in settings["attributes"].items() if text},
    }
    wanted = {name: contents.digest(text) for name, text in texts.items()} | dict(login)
    return [name for name, digest in wanted.items() if present.get(name) != digest]


def differing_notification_fields(
    spec: NotificationSpec, notifications_named: Sequence[Notification]
) -> list[str]:
    """Return the names of the fields that differ.

    `notifications_named` has the bucket's notifications with this id. There can be one for each
    topic.
    """
    if [present.topic for present in notifications_named] != [spec.topic]:
        return ["topic"]
    present = notifications_named[0]
    wanted = spec.filter
    filters = (
        {rule.name: rule.value for rule in wanted.key_filters if rule.value},
        {rule.name: rule.value for rule in wanted.metadata_filters},
        {rule.name: rule.value for rule in wanted.tag_filters},
    )
    agrees = {
        "events": _events(present.events) == _events(spec.events),
        "filter": filters == (present.key_filters, present.metadata_filters, present.tag_filters),
    }
    return [name for name, same in agrees.items() if not same]


def _events(names: Sequence[str]) -> set[str]:
    """Return the event names in lower case, since releases write `NonCurrent` or `Noncurrent`."""
    return {
        name.lower() for name in names or _DEFAULT_EVENTS if not name.startswith(_MISREPORTED_EVENT)
    }
