"""Decides whether a change needs a pass over all ObjectBucketClaims (OBCs), or only over some.

A cluster may have thousands of OBCs. Reading them, with their Secrets, ConfigMaps and buckets,
takes longer than creating one new object.
"""

from orchestrator.kinds.buckets import names
from orchestrator.model.formats.raw import Raw
from orchestrator.stores.kubernetes import claims
from orchestrator.stores.kubernetes.clusters import key_of

Claims = frozenset[str] | None
"""The OBCs that a pass must reconcile, as `namespace/name`. None means all OBCs.

A changed ObjectBucket is listed as `/name`, because it has no namespace. The reader of this set
maps it to its OBC.
"""

UNRELATED_KINDS = frozenset(
    {
        "CephBlockPool",
        "CephBlockPoolRadosNamespace",
        "CephClient",
        "CephFilesystemSubVolumeGroup",
        "CephObjectStoreUser",
    }
)
"""The kinds whose changes do not affect an OBC that is ready."""

# The OBC itself, its ObjectBucket, and the Secret and ConfigMap that have the OBC's name.
_KINDS_AFFECTING_ONE_CLAIM = frozenset({names.KIND, claims.OBJECT_BUCKET.name, *claims.DELIVERED})


def claims_concerned(kind: str, raw: Raw) -> Claims:
    """Return the OBCs that must be reconciled after this object has changed. None means all."""
    if kind in _KINDS_AFFECTING_ONE_CLAIM:
        return frozenset({str(key_of(raw))})
    return frozenset() if kind in UNRELATED_KINDS else None


def merged(first: Claims, second: Claims) -> Claims:
    return None if first is None or second is None else first | second
