"""Converts the JSON in `bucketLifecycle` to the XML that an RGW gateway accepts.

We refuse each field that is unknown, is in the wrong place, or has the wrong type. RGW would
silently ignore such a field, and that is dangerous. For example, a rule with a misspelt filter
would delete all objects in the bucket.
"""

from collections.abc import Iterator
from xml.etree import ElementTree as ET

_ROOT = "LifecycleConfiguration"

_LISTS = ("Rules", "Tags", "Transitions", "NoncurrentVersionTransitions")
"""The JSON fields that are lists. In XML, each item has the singular name, such as `Rule`."""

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
"""Maps each section of a bucket lifecycle document to its allowed fields.

Some fields, such as `Filter`, are sections themselves. The others, such as `Days`, hold a
single value.
"""


def as_xml(document: object) -> str:
    """Convert a lifecycle document to XML. Raise ValueError with the reason if it is invalid."""
    root = _element(_ROOT, document)
    if root.find("Rule") is None:
        raise ValueError("it has no Rules")
    for rule in root:
        _check_filter(rule)
    return ET.tostring(root, encoding="unicode")


def _check_filter(rule: ET.Element) -> None:
    """Raise ValueError if a lifecycle rule has conditions in more than one place.

    The three possible places are `Prefix`, `Filter` and `Filter.And`. S3 allows a rule to
    use only one place.
    """
    rule_filter = rule.find("Filter")
    if rule_filter is not None and rule.findtext("Prefix"):
        raise ValueError("a rule with Filter must have its Prefix inside Filter")
    if rule_filter is not None and rule_filter.find("And") is not None and len(rule_filter) > 1:
        raise ValueError("a Filter with And must have all conditions inside And")


def _element(name: str, value: object) -> ET.Element:
    element = ET.Element(name)
    if name in _FIELDS and isinstance(value, dict):
        element.extend(
            [child for key, content in value.items() for child in _children(name, key, content)]
        )
    elif name in _FIELDS:
        raise ValueError(f"{name} must be an object with fields such as {_FIELDS[name][0]}")
    elif isinstance(value, list | dict):
        raise ValueError(f"{name} must be a single value")
    else:
        element.text = str(value).lower() if isinstance(value, bool) else str(value)
    return element


def _children(section: str, key: str, value: object) -> Iterator[ET.Element]:
    name = next((field for field in _FIELDS[section] if field.lower() == key.lower()), None)
    if name is None:
        raise ValueError(f"{section} has no field {key!r}, only {', '.join(_FIELDS[section])}")
    if name in _LISTS and isinstance(value, list):
        yield from (_element(name[:-1], element_value) for element_value in value)
    elif name in _LISTS and value is not None:
        raise ValueError(f"{name} must be a list")
    elif value is not None:
        yield _element(name, value)
