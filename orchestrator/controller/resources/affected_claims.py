"""Decides whether a change needs a pass over all ObjectBucketClaims (OBCs), or only over some.

A cluster may have thousands of OBCs. Reading them, with their Secrets, ConfigMaps and buckets,
takes longer than creating one new object.
"""

from orchestrator.kinds.buckets import names
from orchestrator.model.formats.raw import Raw
from orchestrator.stores.kubernetes import claims
from orchestrator.stores.kubernetes.clusters import key_of

Claims = frozenset[str] | None
"""The claims that a pass must look at, as `namespace/name`. None stands for all of them.

An ObjectBucket stands for its claim, and has no namespace.
"""

APART_FROM_CLAIMS = frozenset(
    {
        "CephBlockPool",
        "CephBlockPoolRadosNamespace",
        "CephClient",
        "CephFilesystemSubVolumeGroup",
        "CephObjectStoreUser",
    }
)
"""The kinds whose changes leave a ready claim as it is."""

_OF_ONE_CLAIM = frozenset({names.KIND, claims.OBJECT_BUCKET.name, *claims.DELIVERED})


def claims_concerned(kind: str, raw: Raw) -> Claims:
    """Return the claims that a change of this resource, or of this part of a claim, concerns."""
    if kind in _OF_ONE_CLAIM:
        return frozenset({str(key_of(raw))})
    return frozenset() if kind in APART_FROM_CLAIMS else None


def merged(first: Claims, second: Claims) -> Claims:
    return None if first is None or second is None else first | second
