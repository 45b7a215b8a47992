"""Builds a name for a Kubernetes object from a node name, exactly as Rook does.

If the result is too long, a hash replaces the node name, as in Rook's
`k8sutil.TruncateNodeName`. Simply cutting the name could give two nodes the same object name.

A hash also replaces a node name with invalid characters, such as capitals or underscores.
Such a name may come from a node label.
"""

from __future__ import annotations

import hashlib
import re

NAME_LIMIT = 253
"""The maximum length of the name of any Kubernetes object that we read."""

OBJECT_LIMIT = 63
"""The maximum length of the names that we build."""

JOB_LIMIT = 53
"""The maximum length of a Job's name.

Kubernetes adds a suffix to this name for the Job's pods. So the limit is lower than for other
objects.
"""

PART = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
VALID = re.compile(rf"{PART}(\.{PART})*")
HASH_BYTES = 16
LABEL_LIMIT = 63

DISCOVERED_DISKS = "local-device-{}"


def object_name(template: str, node: str, limit: int = OBJECT_LIMIT) -> str:
    """Return the name of a node's Deployment, ConfigMap or similar object.

    In `template`, `{}` stands for the node name.
    """
    name = template.format(node)
    if len(name) <= limit and VALID.fullmatch(name):
        return name
    return template.format(short_hash(node))


def job_name(template: str, node: str) -> str:
    """Return the name of a node's Job. In `template`, `{}` stands for the node name."""
    return object_name(template, node, JOB_LIMIT)


def short_hash(name: str) -> str:
    """Return the first 16 bytes of the name's SHA-256, in hexadecimal."""
    return hashlib.sha256(name.encode()).digest()[:HASH_BYTES].hex()


def label_value(text: str) -> str:
    """Truncate `text` to the length of a label value, and strip trailing punctuation."""
    return re.sub(r"(?<![^A-Za-z0-9])[^A-Za-z0-9]+$", "", text[:LABEL_LIMIT])
