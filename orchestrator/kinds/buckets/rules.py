"""Finds mistakes in an ObjectBucketClaim and in the claim's StorageClass.

`claim.context` has what was read with the claim: its StorageClass, its ObjectBucket if it is bound,
and the operator's settings. A `Finding` takes the field's path, a message, a remedy and the value.
"""

import re
from collections.abc import Iterator, Mapping

from orchestrator.kinds.buckets import additional_config, names
from orchestrator.kinds.buckets.context import BucketClass, Context
from orchestrator.kinds.buckets.spec import ClaimSpec
from orchestrator.model import operator_settings
from orchestrator.model.manifest.mistakes.fields import suggest_name
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.objects import Child
from orchestrator.shared.well_known import BUCKET_LOCK, BUCKET_RETENTION, BUCKET_VERSIONING

_STORAGE_CLASS_PATH = ("spec", "storageClassName")
_NEW_BUCKET_NAME = re.compile(r"(?!.*(\.\.|\.-|-\.))(?![0-9.]+$)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")
_EXISTING_BUCKET_NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]*")
_LONGEST_NAME = 253


def check(claim: Child[ClaimSpec]) -> Iterator[Finding]:
    """Yield the mistakes in an ObjectBucketClaim.

    If the claim is already bound, check only the settings that have changed. Rook may have accepted
    the older settings, because its rules are less strict.
    """
    context: Context = claim.context
    if context.object_bucket is None:
        yield from _check_new(claim, context)
    applied = context.object_bucket.config if context.object_bucket else {}
    for key, text in claim.spec.additional_config.items():
        if applied.get(key) != text:
            yield from _check_config(key, text, claim)
    if applied != claim.spec.additional_config:
        yield from _check_object_lock(claim.spec.additional_config)


def _check_object_lock(config: Mapping[str, str]) -> Iterator[Finding]:
    path = ("spec", "additionalConfig")
    if BUCKET_RETENTION in config and BUCKET_LOCK not in config:
        remedy = f"add {BUCKET_LOCK}: Enabled, which can never be turned off"
        yield Finding(
            (*path, BUCKET_RETENTION), "needs object lock", remedy, config[BUCKET_RETENTION]
        )
    if BUCKET_LOCK in config and config.get(BUCKET_VERSIONING) == "Suspended":
        remedy = f"write Enabled, or remove {BUCKET_LOCK}"
        yield Finding(
            (*path, BUCKET_VERSIONING), "is impossible with object lock", remedy, "Suspended"
        )


def _check_new(claim: Child[ClaimSpec], context: Context) -> Iterator[Finding]:
    name = claim.spec.storage_class_name
    if not name:
        yield Finding(_STORAGE_CLASS_PATH, "is required", "name a StorageClass for buckets")
    elif context.storage_class:
        for message, remedy in _storage_class_errors(context.storage_class, context):
            yield Finding(_STORAGE_CLASS_PATH, message, remedy, name)
        yield from _check_bucket_name(claim, context.storage_class)
    elif not context.platform.missing_objects_may_appear:  # in Kubernetes, it may be created later
        yield Finding(
            _STORAGE_CLASS_PATH, "is not a StorageClass in this file", "add the StorageClass", name
        )
    if len(names.object_bucket_name(claim.key.namespace, claim.key.name)) > _LONGEST_NAME:
        yield Finding(("metadata", "name"), "is too long for its ObjectBucket", "shorten it")


def _storage_class_errors(
    storage_class: BucketClass, context: Context
) -> Iterator[tuple[str, str]]:
    """Yield (message, remedy) for each mistake in the claim's StorageClass."""
    # Only Kubernetes has tenants. On hosts, any name that ends like Ceph's provisioner is accepted.
    accepts_any_prefix = not context.platform.has_tenants and storage_class.is_for_ceph
    accepted = _provisioners(storage_class.namespace or "NAMESPACE", context.settings)
    if not (storage_class.store and storage_class.namespace):
        remedy = "give it the parameters objectStoreName and objectStoreNamespace"
        yield "is a StorageClass that names no object store", remedy
    elif not accepts_any_prefix and storage_class.provisioner not in accepted:
        message = f"is a StorageClass of the provisioner {storage_class.provisioner or '(none)'}"
        yield message, f"give it the provisioner {accepted[0]}"
    if storage_class.reclaim_policy not in {"Delete", "Retain"}:
        yield f"has the reclaimPolicy {storage_class.reclaim_policy}", "write Delete or Retain"
    if storage_class.bucket and not _EXISTING_BUCKET_NAME.fullmatch(storage_class.bucket):
        yield (
            f"names the bucket {storage_class.bucket!r}",
            "name an existing bucket, without a tenant",
        )


def _provisioners(namespace: str, settings: operator_settings.OperatorSettings) -> list[str]:
    """Return the provisioner names that the operator serves, with the preferred one first."""
    if settings.provisioner_prefix:
        return [f"{settings.provisioner_prefix}.{names.PROVISIONER}"]
    with_namespace = f"{namespace}.{names.PROVISIONER}"
    if settings.provisioner_by_namespace is None:  # the setting is absent, so serve both names
        return [with_namespace, names.PROVISIONER]
    return [with_namespace if settings.provisioner_by_namespace else names.PROVISIONER]


def _check_bucket_name(claim: Child[ClaimSpec], storage_class: BucketClass) -> Iterator[Finding]:
    spec = claim.spec
    path = ("spec", "bucketName")
    remedy = "use 3 to 63 lower-case letters, digits, dashes and dots; at least one letter"
    if storage_class.bucket:
        return  # as in Rook, the bucket in the StorageClass takes precedence
    if spec.bucket_name:
        if not _NEW_BUCKET_NAME.fullmatch(spec.bucket_name):
            yield Finding(path, "is not a valid name for a bucket", remedy, spec.bucket_name)
    elif not spec.generate_bucket_name:
        yield Finding(path, "is required", "add bucketName or generateBucketName")
    elif not _NEW_BUCKET_NAME.fullmatch(
        names.generated_bucket_name(claim, spec.generate_bucket_name)
    ):
        path = ("spec", "generateBucketName")
        yield Finding(path, "cannot begin the name of a bucket", remedy, spec.generate_bucket_name)


def _check_config(key: str, text: str, claim: Child[ClaimSpec]) -> Iterator[Finding]:
    """Check one entry of `additionalConfig`."""
    context: Context = claim.context
    path = ("spec", "additionalConfig", key)
    allowed_keys = context.settings.claim_config  # None allows all keys
    if key not in additional_config.KEYS:
        suggestion = suggest_name(key, additional_config.KEYS, claim.spec.additional_config)
        yield Finding(path, "is not known", suggestion or "remove it")
    elif allowed_keys is not None and key not in allowed_keys:
        remedy = f"remove it, or ask an admin to add it to {operator_settings.CLAIM_CONFIG}"
        yield Finding(path, "is not allowed", remedy)
    else:
        try:
            additional_config.convert(key, text)
        except ValueError as error:
            yield Finding(path, f"cannot be used: {error}", "correct it", text)
