"""Trims objects that tenants can write to a bounded size and a known shape when they are read.

Tenants are users of other namespaces, who create ObjectBucketClaims (OBCs), for example. Their huge
or malformed objects must not break the operator. The trimmed copy is called an excerpt. It must
never be written back: each write first gets the full object by name.
"""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.formats.raw import Raw, mapping_at, text_at, texts_at, value_at
from orchestrator.model.manifest.checks import limits
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.shared.kube_names import NAME_LIMIT
from orchestrator.shared.well_known import PROVISIONER_LABEL

Object = dict[str, Any]

SMALL_BYTES = 16_384
"""The size limit. A normal OBC's Secret, set of labels or status is far smaller."""
_MAX_OUR_ENTRIES = 16
_LAST_APPLIED = "orchestrator.ceph.io/last-applied"
"""This annotation has a copy of the whole object, which no informer needs."""

_KINDS = {(kind.api_version, kind.name): kind for kind in CHILDREN}
_OUR_NAME_PARTS = (
    "ceph-orchestrator/",
    "ceph.io",
    "rook.io",
    "objectbucket.io/",
    "do_not_reconcile",
)
_OUR_STATUS_FIELDS = ("conditions", "info", "observedGeneration", "phase")


class Excerpt(dict[str, Any]):
    """An object without its oversized fields. `errors` lists the fields that make it invalid."""

    errors: tuple[Finding, ...] = ()


def trim_listed_object(api_version: str, kind_name: str, labels: str, raw: Object) -> Object:
    """Return the excerpt of a listed object, or the whole object if only an admin can write it.

    `labels` is the list's label selector. `PROVISIONER_LABEL` selects the Secrets and ConfigMaps
    of OBCs. If one of these is too large, only its namespace and name are returned.
    """
    if kind := _KINDS.get((api_version, kind_name)):
        return trim_resource(kind, raw)
    if labels != PROVISIONER_LABEL:
        return raw
    trimmed = _without_managed_fields(raw)
    if _is_small(trimmed):
        return trimmed
    return Excerpt(metadata={key: text_at(raw, "metadata", key) for key in ("namespace", "name")})


def trim_resource(kind: Kind, raw: Raw) -> Excerpt:
    """Return the excerpt of a resource, such as an OBC, with a well-formed status."""
    if isinstance(raw, Excerpt):
        return raw
    is_tenant_kind = bool(kind.cluster_namespace)  # such a kind may be in any namespace
    trimmed, errors = limits.cut_resource(raw, of_tenant=is_tenant_kind)
    excerpt = Excerpt(_without_managed_fields(trimmed))
    excerpt.errors = tuple(errors)
    if errors:
        excerpt["metadata"] = {**_our_metadata(mapping_at(raw, "metadata")), **excerpt["metadata"]}
    if "status" in raw:
        status = readable_status(raw)
        if is_tenant_kind and not _is_small(status):
            status = {key: status[key] for key in _OUR_STATUS_FIELDS if _is_small(status.get(key))}
        excerpt["status"] = status
    return excerpt


def readable_status(raw: Raw) -> Object:
    """Return a resource's status. Fields that we read are dropped if they have the wrong type."""
    status = dict(mapping_at(raw, "status"))
    shapes = {"conditions": list, "cephx": Mapping, "info": Mapping, "phase": str}
    for name, shape in shapes.items():
        if not isinstance(status.get(name), shape):
            status.pop(name, None)
    if "conditions" in status:
        status["conditions"] = [entry for entry in status["conditions"] if text_at(entry, "type")]
    if "info" in status:
        status["info"] = texts_at(status, "info")
    return status


def trim_watched_object(raw: Object) -> Object:
    """Return an object's metadata for an informer, without oversized values.

    An oversized mapping is replaced by its digest, so that its changes are still detected. Our own
    labels, annotations and finalizers are preserved.
    """
    excerpt = _without_managed_fields(raw)
    meta = excerpt["metadata"]
    if _LAST_APPLIED in mapping_at(meta, "annotations"):
        meta["annotations"] = {**meta["annotations"], _LAST_APPLIED: ""}
    oversized = [name for name, value in meta.items() if not _is_small(value)]
    for name in oversized:
        our_entries = _our_metadata(meta).get(name)
        value = meta.pop(name)
        if isinstance(value, Mapping):
            digest = hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()
            meta[name] = {**(our_entries or {}), "digest": digest}
        elif our_entries:
            meta[name] = our_entries
    return excerpt


def _our_metadata(meta: Raw) -> Object:
    """Return our own labels, annotations and finalizers, which say who must clean up."""

    def is_ours(name: str, text: str = "") -> bool:
        return len(name + text) <= 2 * NAME_LIMIT and any(part in name for part in _OUR_NAME_PARTS)

    finalizers = value_at(meta, "finalizers")
    names = filter(is_ours, finalizers) if isinstance(finalizers, list) else ()
    our_entries: Object = {"finalizers": list(names)[-_MAX_OUR_ENTRIES:]}
    for field in ("labels", "annotations"):
        pairs = [
            (name, text) for name, text in texts_at(meta, field).items() if is_ours(name, text)
        ]
        our_entries[field] = dict(pairs[:_MAX_OUR_ENTRIES])
    return our_entries


def _without_managed_fields(raw: Raw) -> Object:
    meta = dict(mapping_at(raw, "metadata"))
    meta.pop("managedFields", None)
    return {**raw, "metadata": meta}


def _is_small(value: object) -> bool:
    """Return whether the value exists, and is within the size limit."""
    return value is not None and len(json.dumps(value)) <= SMALL_BYTES
