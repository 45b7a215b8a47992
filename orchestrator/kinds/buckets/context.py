"""Reads the StorageClass, ObjectBucket, Secret and ConfigMap of an ObjectBucketClaim.

Once a claim is bound, we read its bucket and its user only from the StorageClass and the
ObjectBucket. We trust these two objects because only an admin can edit them. A tenant can edit the
claim, the Secret and the ConfigMap.

`Raw` is a Kubernetes object as a dict. `Surroundings` has the operator's settings, and looks up
other objects: in Kubernetes, or else in the manifest file. `platform.has_api_server` is true in
Kubernetes. `settings.serves_claims` is false if the operator is configured to ignore new claims.
"""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field

from orchestrator.kinds.buckets import names
from orchestrator.kinds.object_stores import contents
from orchestrator.model.formats.raw import Raw, text_at, texts_at, value_at
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.platform import Platform
from orchestrator.shared.well_known import DIGEST_ANNOTATION

KEYS = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")
_VARIABLES = ("BUCKET_HOST", "BUCKET_NAME", "BUCKET_PORT", "BUCKET_REGION", "BUCKET_SUBREGION")
_LONGEST_VARIABLE = 1024
_NO_NAMESPACE = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class BucketClass:
    """A StorageClass for buckets. If `bucket` is set, claims get access to that existing bucket."""

    name: str
    provisioner: str
    reclaim_policy: str
    store: str
    namespace: str
    bucket: str
    region: str

    @property
    def is_for_ceph(self) -> bool:
        return f".{self.provisioner}".endswith(f".{names.PROVISIONER}")


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectBucket:
    """The fields that we read from an ObjectBucket. `state` is its `additionalState`."""

    bucket: str
    storage_class: str
    reclaim_policy: str
    phase: str
    host: str
    port: str
    region: str
    config: Mapping[str, str]
    state: Mapping[str, str]
    deleting: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """The Kubernetes objects and settings that are needed to plan an ObjectBucketClaim.

    - `object_bucket`: the claim's own ObjectBucket
    - `conflicting_kinds`: the kinds with a name conflict. For example, it contains "Secret" if an
      unrelated Secret already has the claim's name.
    - `has_keys`: whether the claim's Secret exists and is unchanged
    - `key_digest`: the digest of the secret key in it
    - `config_map`: our variables in the claim's ConfigMap
    """

    platform: Platform = Platform.HOSTS
    settings: OperatorSettings = field(default_factory=OperatorSettings)
    storage_class: BucketClass | None = None
    object_bucket: ObjectBucket | None = None
    conflicting_kinds: tuple[str, ...] = ()
    has_keys: bool = False
    key_digest: str = ""
    config_map: Mapping[str, str] = field(default_factory=dict)


def cluster_namespace(claim: Raw, surroundings: Surroundings) -> str:
    """Return the namespace of the claim's object store.

    Return "" if the claim is for another provisioner.
    """
    if not surroundings.settings.serves_claims:
        return ""
    candidate = _named_object_bucket(claim, surroundings)
    object_bucket = candidate if candidate and is_bound_to(candidate, claim) else None
    if store_namespace := text_at(object_bucket, "spec", "additionalState", "objectStoreNamespace"):
        return store_namespace
    storage_class = _storage_class(claim, surroundings)
    if storage_class is None or not storage_class.is_for_ceph:
        return ""
    provisioner_prefix = storage_class.provisioner.removesuffix(names.PROVISIONER).rstrip(".")
    return storage_class.namespace or provisioner_prefix


def is_new_and_unserved(claim: Raw, surroundings: Surroundings) -> bool:
    """Return whether the claim is new, and the operator is configured to ignore new claims.

    Only an ObjectBucket proves that we have handled a claim before, because a tenant can write
    annotations and finalizers. A deleted claim needs no proof, because we remove only what is
    stored for it in the mons' config-key store.
    """
    if surroundings.settings.serves_claims or text_at(claim, "metadata", "deletionTimestamp"):
        return False
    candidate = _named_object_bucket(claim, surroundings)
    return not (candidate and is_bound_to(candidate, claim))


def read(claim: Raw, surroundings: Surroundings) -> Context:
    storage_class = _storage_class(claim, surroundings)
    if not surroundings.platform.has_api_server:
        return Context(settings=surroundings.settings, storage_class=storage_class)
    namespace_and_name = text_at(claim, "metadata", "namespace"), text_at(claim, "metadata", "name")
    existing = {
        kind: surroundings.get(kind, *namespace_and_name) for kind in ("Secret", "ConfigMap")
    }
    owned = {kind: raw for kind, raw in existing.items() if raw and is_owned(raw, claim)}
    candidate = _named_object_bucket(claim, surroundings)
    existing["ObjectBucket"] = candidate
    if candidate and is_bound_to(candidate, claim):
        owned["ObjectBucket"] = candidate
    return Context(
        platform=surroundings.platform,
        settings=surroundings.settings,
        storage_class=storage_class,
        object_bucket=_object_bucket(owned["ObjectBucket"]) if "ObjectBucket" in owned else None,
        conflicting_kinds=tuple(
            kind for kind, raw in existing.items() if raw and kind not in owned
        ),
        has_keys=_has_keys(owned.get("Secret")),
        key_digest=contents.digest_of_data(
            _data(owned.get("Secret")).get("AWS_SECRET_ACCESS_KEY", "")
        ),
        config_map=_variables(_data(owned.get("ConfigMap"))),
    )


def is_owned(raw: Raw, claim: Raw) -> bool:
    owners = value_at(raw, "metadata", "ownerReferences")
    uids = [text_at(owner, "uid") for owner in owners] if isinstance(owners, list | tuple) else []
    claim_uid = text_at(claim, "metadata", "uid")
    return bool(claim_uid) and claim_uid in uids


def is_bound_to(object_bucket: Raw, claim: Raw) -> bool:
    """Return whether the ObjectBucket belongs to the claim.

    A claim that was restored from a backup, or applied again, has a new uid. We recognize it by
    the bucket that it asks for. If it names no bucket, it must have the same StorageClass, and
    the bucket must either have existed before (`granted`) or fit its `generateBucketName`.
    """
    reference = texts_at(object_bucket, "spec", "claimRef")
    metadata = texts_at(claim, "metadata")
    has_same_name = all(reference.get(key) == metadata.get(key) for key in ("namespace", "name"))
    has_same_uid = reference.get("uid") == metadata.get("uid")
    asks_for_bucket = _asks_for_bucket(claim, object_bucket)
    has_user = bool(text_at(object_bucket, "spec", "additionalState", "cephUser"))
    return has_user and has_same_name and (has_same_uid or asks_for_bucket)


def _asks_for_bucket(claim: Raw, object_bucket: Raw) -> bool:
    bucket = text_at(object_bucket, "spec", "endpoint", "bucketName")
    spec = texts_at(claim, "spec")
    if spec.get("bucketName") or texts_at(claim, "metadata").get("deletionTimestamp"):
        return bool(bucket) and bucket == spec.get("bucketName")
    bucket_preexisted = text_at(object_bucket, "spec", "additionalState", "granted") == "true"
    generated = names.could_be_generated(bucket, spec.get("generateBucketName", ""))
    storage_class = text_at(object_bucket, "spec", "storageClassName")
    return storage_class == spec.get("storageClassName") and (bucket_preexisted or generated)


def _named_object_bucket(claim: Raw, surroundings: Surroundings) -> Raw | None:
    """Return the ObjectBucket that is named after the claim. It may belong to another claim."""
    if not surroundings.platform.has_api_server:
        return None
    namespace_and_name = text_at(claim, "metadata", "namespace"), text_at(claim, "metadata", "name")
    return surroundings.get(
        "ObjectBucket", _NO_NAMESPACE, names.object_bucket_name(*namespace_and_name)
    )


def _storage_class(claim: Raw, surroundings: Surroundings) -> BucketClass | None:
    name = text_at(claim, "spec", "storageClassName")
    raw = surroundings.get("StorageClass", _NO_NAMESPACE, name) if name else None
    if raw is None:
        return None
    return BucketClass(
        name=name,
        provisioner=text_at(raw, "provisioner"),
        reclaim_policy=_scalar(raw, "reclaimPolicy") or "Delete",
        store=_scalar(raw, "parameters", "objectStoreName"),
        namespace=_scalar(raw, "parameters", "objectStoreNamespace"),
        bucket=_scalar(raw, "parameters", "bucketName"),
        region=_scalar(raw, "parameters", "region"),
    )


def _scalar(raw: Raw, *path: str) -> str:
    """Return the value at `path` as a string, or "" if the value is missing.

    Numbers are converted too, because YAML reads a value such as `2024` as a number.
    """
    value = value_at(raw, *path)
    return "" if value is None else str(value)


def _object_bucket(raw: Raw) -> ObjectBucket:
    return ObjectBucket(
        bucket=text_at(raw, "spec", "endpoint", "bucketName"),
        storage_class=text_at(raw, "spec", "storageClassName"),
        reclaim_policy=text_at(raw, "spec", "reclaimPolicy"),
        phase=text_at(raw, "status", "phase"),
        host=text_at(raw, "spec", "endpoint", "bucketHost"),
        port=_scalar(raw, "spec", "endpoint", "bucketPort"),
        region=text_at(raw, "spec", "endpoint", "region"),
        config=texts_at(raw, "spec", "endpoint", "additionalConfig"),
        deleting=bool(text_at(raw, "metadata", "deletionTimestamp")),
        state=texts_at(raw, "spec", "additionalState"),
    )


def _data(raw: Raw | None) -> dict[str, str]:
    """Return the data of a Secret or ConfigMap. Empty if the object is being deleted."""
    return {} if text_at(raw, "metadata", "deletionTimestamp") else texts_at(raw, "data")


def _variables(data: Mapping[str, str]) -> dict[str, str]:
    """Return our variables of a ConfigMap, cut short because a tenant could store a megabyte."""
    return {name: data[name][:_LONGEST_VARIABLE] for name in _VARIABLES if name in data}


def _has_keys(secret: Raw | None) -> bool:
    """Return whether the Secret has both S3 keys, and they match its digest annotation, if any."""
    values = [_data(secret).get(name, "") for name in KEYS]
    stored_digest = text_at(secret, "metadata", "annotations", DIGEST_ANNOTATION)
    if not all(values):
        return False
    return (
        not stored_digest
        or stored_digest == hashlib.sha256(json.dumps(values).encode()).hexdigest()
    )
