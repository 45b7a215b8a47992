"""Converts the JSON of `bucketLifecycle` to the XML that a gateway takes."""

from collections.abc import Iterator
from xml.etree import ElementTree as ET

_LISTS = ("Rules", "Tags", "Transitions", "NoncurrentVersionTransitions")
"""In XML, each element of such a list has the list's name without the last letter."""
_FIELDS = (
    "AbortIncompleteMultipartUpload",
    "And",
    "Date",
    "Days",
    "DaysAfterInitiation",
    "Expiration",
    "ExpiredObjectDeleteMarker",
    "Filter",
    "ID",
    "Key",
    "NewerNoncurrentVersions",
    "NoncurrentDays",
    "NoncurrentVersionExpiration",
    "ObjectSizeGreaterThan",
    "ObjectSizeLessThan",
    "Prefix",
    "Status",
    "StorageClass",
    "Tag",
    "Value",
)
_SPELLING = {name.lower(): name for name in (*_LISTS, *_FIELDS)}


def as_xml(document: object) -> str:
    """Raises ValueError for an unknown field.

    A gateway would skip it. With a misspelt filter, a rule would then delete all objects.
    """
    root = _element("LifecycleConfiguration", document)
    if root.find("Rule") is None:
        raise ValueError("it has no Rules")
    return ET.tostring(root, encoding="unicode")


def _element(name: str, value: object) -> ET.Element:
    element = ET.Element(name)
    if isinstance(value, dict):
        element.extend([child for key, one in value.items() for child in _children(key, one)])
    elif isinstance(value, list):
        raise ValueError(f"{name} must not be a list")  # noqa: TRY004 - a mistake in a text
    else:
        element.text = str(value).lower() if isinstance(value, bool) else str(value)
    return element


def _children(key: str, value: object) -> Iterator[ET.Element]:
    name = _SPELLING.get(key.lower())
    if name is None:
        raise ValueError(f"{key!r} is no field of a lifecycle")
    if name in _LISTS and isinstance(value, list):
        yield from (_element(name[:-1], one) for one in value)
    elif name in _LISTS and value is not None:
        raise ValueError(f"{name} must be a list")
    elif value is not None:
        yield _element(name, value)
