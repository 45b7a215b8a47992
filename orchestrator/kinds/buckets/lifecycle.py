"""Converts the JSON of `bucketLifecycle` to the XML that a gateway takes.

A gateway skips what it does not expect. If it skips a filter, the rule deletes all objects. So we
refuse each field that is unknown, in the wrong place, or of the wrong type.
"""

from collections.abc import Iterator
from xml.etree import ElementTree as ET

_ROOT = "LifecycleConfiguration"

_LISTS = ("Rules", "Tags", "Transitions", "NoncurrentVersionTransitions")
"""In XML, each element of such a list has the list's name without the last letter."""

_CONDITIONS = ("ObjectSizeGreaterThan", "ObjectSizeLessThan", "Prefix", "Tag", "Tags")

_FIELDS = {
    _ROOT: ("Rules",),
    "Rule": (
        "AbortIncompleteMultipartUpload",
        "Expiration",
        "Filter",
        "ID",
        "NoncurrentVersionExpiration",
        "NoncurrentVersionTransitions",
        "Prefix",
        "Status",
        "Transitions",
    ),
    "AbortIncompleteMultipartUpload": ("DaysAfterInitiation",),
    "And": _CONDITIONS,
    "Expiration": ("Date", "Days", "ExpiredObjectDeleteMarker"),
    "Filter": ("And", *_CONDITIONS),
    "NoncurrentVersionExpiration": ("NewerNoncurrentVersions", "NoncurrentDays"),
    "NoncurrentVersionTransition": ("NewerNoncurrentVersions", "NoncurrentDays", "StorageClass"),
    "Tag": ("Key", "Value"),
    "Transition": ("Date", "Days", "StorageClass"),
}
"""The fields of each section. An element that is not a section has a single value."""


def as_xml(document: object) -> str:
    """Raises ValueError with the reason."""
    root = _element(_ROOT, document)
    if root.find("Rule") is None:
        raise ValueError("it has no Rules")
    for rule in root:
        _check_filter(rule)
    return ET.tostring(root, encoding="unicode")


def _check_filter(rule: ET.Element) -> None:
    """A rule has three places for conditions, and S3 allows only one of them."""
    found = rule.find("Filter")
    if found is not None and rule.findtext("Prefix"):
        raise ValueError("a rule with Filter must have its Prefix inside Filter")
    if found is not None and found.find("And") is not None and len(found) > 1:
        raise ValueError("a Filter with And must have all conditions inside And")


def _element(name: str, value: object) -> ET.Element:
    element = ET.Element(name)
    if name in _FIELDS and isinstance(value, dict):
        element.extend([child for key, one in value.items() for child in _children(name, key, one)])
    elif name in _FIELDS:
        raise ValueError(f"{name} must be an object with fields such as {_FIELDS[name][0]}")
    elif isinstance(value, list | dict):
        raise ValueError(f"{name} must be a single value")
    else:
        element.text = str(value).lower() if isinstance(value, bool) else str(value)
    return element


def _children(section: str, key: str, value: object) -> Iterator[ET.Element]:
    name = next((one for one in _FIELDS[section] if one.lower() == key.lower()), None)
    if name is None:
        raise ValueError(f"{section} has no field {key!r}, only {', '.join(_FIELDS[section])}")
    if name in _LISTS and isinstance(value, list):
        yield from (_element(name[:-1], one) for one in value)
    elif name in _LISTS and value is not None:
        raise ValueError(f"{name} must be a list")
    elif value is not None:
        yield _element(name, value)
