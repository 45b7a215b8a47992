"""Builds and compares the XML that tells a bucket which events go to a topic.

This module sends no requests.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from xml.etree import ElementTree as ET

if TYPE_CHECKING:
    from collections.abc import Mapping

_NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/"
_FILTERS = {"key_filters": "S3Key", "metadata_filters": "S3Metadata", "tag_filters": "S3Tags"}
_DEFAULT_EVENTS = {"s3:ObjectCreated:*", "s3:ObjectRemoved:*"}


def configuration(wanted: Mapping[str, Any], topic_arn: str) -> ET.Element:
    notification = ET.Element("TopicConfiguration")
    ET.SubElement(notification, "Id").text = wanted["name"]
    ET.SubElement(notification, "Topic").text = topic_arn
    for event in wanted["events"]:
        ET.SubElement(notification, "Event").text = event
    filters = ET.SubElement(notification, "Filter")
    for option, tag in _FILTERS.items():
        if not wanted.get(option):
            continue
        group = ET.SubElement(filters, tag)
        for rule in wanted[option]:
            element = ET.SubElement(group, "FilterRule")
            ET.SubElement(element, "Name").text = rule["name"]
            ET.SubElement(element, "Value").text = rule["value"]
    return notification


def body(notification: ET.Element) -> bytes:
    """Return the body of the request that adds one notification to a bucket.

    Unlike Amazon S3, Ceph keeps the bucket's other notifications.
    """
    root = ET.Element("NotificationConfiguration", xmlns=_NAMESPACE)
    root.append(notification)
    return ET.tostring(root, encoding="unicode").encode()


def find(answer: ET.Element, name: str) -> list[ET.Element]:
    """Find a bucket's notifications with the id `name`. Ceph keeps one for each topic."""
    all_notifications = answer.iter("TopicConfiguration")
    return [
        notification for notification in all_notifications if notification.findtext("Id") == name
    ]


def topic_of(notification: ET.Element) -> str:
    return (notification.findtext("Topic") or "").rpartition(":")[2]


def differences(wanted: ET.Element, existing: ET.Element) -> list[str]:
    """Return the names of the settings in which two notifications differ."""
    wanted_settings, existing_settings = _settings(wanted), _settings(existing)
    return [name for name in wanted_settings if wanted_settings[name] != existing_settings[name]]


def _settings(notification: ET.Element) -> dict[str, object]:
    filters: dict[str, object] = {}
    for option, tag in _FILTERS.items():
        rules = notification.iterfind(f"Filter/{tag}/FilterRule")
        label = option.replace("_", " ")
        filters[label] = {(rule.findtext("Name"), rule.findtext("Value")) for rule in rules}
    events = {event.text or "" for event in notification.iter("Event")} or _DEFAULT_EVENTS
    return {"topic": topic_of(notification), "events": events, **filters}
