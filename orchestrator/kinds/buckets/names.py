"""The names that belong to an ObjectBucketClaim. They are the same as in Rook."""

import uuid
from typing import Any

from orchestrator.model.objects import Child
from orchestrator.model.subjects import Noun, Subject

KIND = "ObjectBucketClaim"
GROUP, VERSION = "objectbucket.io", "v1alpha1"
FINALIZER = f"{GROUP}/finalizer"
PROVISIONER = "ceph.rook.io/bucket"
LONGEST_BUCKET = 63

_UUID_NAMESPACE = uuid.uuid5(uuid.NAMESPACE_DNS, GROUP)


def object_bucket_name(namespace: str, name: str) -> str:
    return f"obc-{namespace}-{name}"


def qualified(claim: Child[Any]) -> str:
    return f"{claim.key.namespace}/{claim.key.name}"


def subject(claim: Child[Any]) -> Subject:
    """Return the claim's name for plans and messages. The Ansible modules use the same name."""
    return Subject(Noun.BUCKET_CLAIM, qualified(claim))


def user_name(claim: Child[Any]) -> str:
    return f"{object_bucket_name(claim.key.namespace, claim.key.name)}-{_uid(claim)}"


def generated_bucket_name(claim: Child[Any], prefix: str) -> str:
    """Return a bucket name that consists of the prefix and a UUID.

    The UUID is computed from the claim, so a second attempt never creates a second bucket.
    """
    suffix = f"-{uuid.uuid5(_UUID_NAMESPACE, _uid(claim))}"
    return prefix[: LONGEST_BUCKET - len(suffix)].rstrip(".") + suffix


def could_be_generated(bucket: str, prefix: str) -> bool:
    """Return whether this bucket name could have been generated from `generateBucketName`."""
    suffix_length = len(f"-{_UUID_NAMESPACE}")  # all UUIDs have the same length
    shortened_prefix = prefix[: LONGEST_BUCKET - suffix_length].rstrip(".")
    return bool(prefix) and bucket[:-suffix_length] == shortened_prefix


def _uid(claim: Child[Any]) -> str:
    """Return the claim's uid. If the claim comes from a file, compute a uid from its name."""
    return claim.uid or str(uuid.uuid5(_UUID_NAMESPACE, qualified(claim)))
