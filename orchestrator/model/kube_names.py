"""Names of Kubernetes objects that contain the name of a node, exactly as Rook makes them.

The API server refuses names that are too long. If they were cut, two nodes could get the same name.
So the node's part is replaced by a hash, as Rook's `k8sutil.TruncateNodeName` does. The same is
done if the node's name has characters that are not allowed: a node may be known by a label with
capitals and underscores.
"""

import hashlib
import re

OBJECT_LIMIT = 63
JOB_LIMIT = 53
"""The names of Jobs must be shorter than other names, because Kubernetes adds to them for the pods.
"""

PART = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
VALID = re.compile(rf"{PART}(\.{PART})*")
HASH_BYTES = 16
LABEL_LIMIT = 63


def object_name(template: str, node: str) -> str:
    """The name of a Deployment, ConfigMap or similar object.

    In `template`, `{}` stands for the node.
    """
    return _named(template, node, OBJECT_LIMIT)


def job_name(template: str, node: str) -> str:
    """The name of a Job. In `template`, `{}` stands for the node."""
    return _named(template, node, JOB_LIMIT)


def _named(template: str, node: str, limit: int) -> str:
    name = template.format(node)
    valid = len(name) <= limit and VALID.fullmatch(name)
    return name if valid else template.format(hashed(node))


def hashed(node: str) -> str:
    """The first 16 bytes of the name's SHA-256, in hexadecimal."""
    return hashlib.sha256(node.encode()).digest()[:HASH_BYTES].hex()


def label_value(text: str) -> str:
    """The text, cut to the length of a label. It must end in a letter or digit."""
    return re.sub(r"[^A-Za-z0-9]+$", "", text[:LABEL_LIMIT])
