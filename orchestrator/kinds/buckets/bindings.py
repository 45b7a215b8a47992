"""Finds the bucket and the user of an ObjectBucketClaim. We call this pair a binding.

A new claim needs its StorageClass to get a binding. We then store the binding in the mons,
and no longer need the StorageClass. If Rook created the bucket, we read the binding from the
claim's ObjectBucket instead.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from pydantic import TypeAdapter, ValidationError

from orchestrator.kinds import known, takeover
from orchestrator.kinds.buckets import additional_config, names
from orchestrator.kinds.buckets.context import BucketClass, Context, ObjectBucket
from orchestrator.kinds.buckets.spec import ClaimSpec
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.shared.stored import OBC_USER_PREFIXES

RETAINED_KEY_PREFIX = "RetainedBucket"
"""The prefix of the keys for retained buckets in the mons' config-key store.

A retained bucket still exists, although its OBC was deleted.
"""

Claim = Child[ClaimSpec]


@dataclass(frozen=True, slots=True, kw_only=True)
class Binding:
    """The bucket and the user of an ObjectBucketClaim. The mons store these fields.

    - `uid`: the Kubernetes uid of the claim
    - `granted`: the bucket existed before the claim, and the claim only got access to it
    - `own_user`: False if `bucketOwner` names the user
    - `ready`: the user and the bucket exist
    - `config`: the digest of each value of `additionalConfig` that was applied
    - `host`, `port`: the bucket's address, as it was given to applications
    - `file`: the digest of the file that gives applications the bucket's address and keys
    - `lifecycle`: the digest of what Ceph made of `bucketLifecycle`
    """

    store: str
    bucket: str
    user: str
    storage_class: str = ""
    uid: str = ""
    granted: bool = False
    own_user: bool = True
    retain: bool = True
    region: str = ""
    ready: bool = False
    config: Mapping[str, str] = field(default_factory=dict)
    host: str = ""
    port: str = ""
    file: str = ""
    lifecycle: str = ""


_BINDING_ADAPTER = TypeAdapter(Binding)


def context_of(claim: Claim) -> Context:
    """Return the objects that were read with the claim, such as its StorageClass."""
    context: Context = claim.context
    return context


def ready_binding(claim: Claim, facts: Facts) -> Binding | None:
    """Return the claim's binding (bucket and user), or None if the bucket is not created yet."""
    binding = existing_binding(claim, facts)
    return binding if binding and binding.ready else None


def existing_binding(claim: Claim, facts: Facts) -> Binding | None:
    """Return the claim's binding (bucket and user) from the mons or from its ObjectBucket.

    The creation of the bucket and the user may be unfinished.
    """
    context = context_of(claim)
    stored = stored_binding(claim, facts)
    if context.object_bucket is None:
        return stored
    from_object_bucket = _of_object_bucket(context.object_bucket, context.storage_class)
    # An admin may change the reclaim policy in the ObjectBucket, as in a PersistentVolume.
    return replace(stored, retain=from_object_bucket.retain) if stored else from_object_bucket


def stored_binding(claim: Claim, facts: Facts) -> Binding | None:
    """Return the claim's binding (bucket and user), as it is stored in the mons.

    In Kubernetes, a claim can be deleted while its bucket remains, and then be re-created under the
    same name. The new claim gets the old binding only if it asks for that bucket.
    """
    binding = _read_binding(f"{names.KIND}/{names.qualified(claim)}", facts)
    if binding is None or not facts.platform.has_api_server:  # only Kubernetes has uids
        return binding
    return binding if binding.uid == claim.uid or _asks_for(claim, binding) else None


def _asks_for(claim: Claim, binding: Binding) -> bool:
    """Return whether a re-created claim asks for the bucket of its predecessor's binding."""
    spec = claim.spec
    if spec.bucket_name or claim.deleting:  # deleting an unbound claim must destroy nothing
        return spec.bucket_name == binding.bucket
    has_generated_name = names.could_be_generated(binding.bucket, spec.generate_bucket_name)
    return spec.storage_class_name == binding.storage_class and (
        binding.granted or has_generated_name
    )


def all_stored_bindings(facts: Facts) -> Iterator[tuple[str, str, Binding]]:
    """Yield (namespace, name, binding) for each claim whose binding is stored in the mons."""
    # The config-key entries of claims are named `ObjectBucketClaim/<namespace>/<name>`.
    for key, text in known.records(names.KIND, facts.cluster).items():
        if binding := _parse_binding(text):
            namespace, _, name = key.partition("/")
            yield namespace, name, binding


def new_binding(claim: Claim, storage_class: BucketClass, facts: Facts) -> Binding:
    """Choose the bucket and the user for a claim that is not bound yet.

    A StorageClass that names a bucket only grants access to that existing bucket.
    """
    owner = claim.spec.additional_config.get(additional_config.OWNER, "")
    generated_name = names.generated_bucket_name(claim, claim.spec.generate_bucket_name)
    bucket = storage_class.bucket or claim.spec.bucket_name or generated_name
    retained_binding = None
    if not storage_class.bucket:
        retained_binding = find_retained_binding(claim, storage_class.store, bucket, facts)
    if owner:
        user = owner
    elif retained_binding and retained_binding.own_user:
        user = retained_binding.user  # the user of a deleted claim still owns this bucket
    else:
        user = names.user_name(claim)
    return Binding(
        store=storage_class.store,
        bucket=bucket,
        user=user,
        storage_class=storage_class.name,
        granted=bool(storage_class.bucket),
        own_user=not owner,
        retain=storage_class.reclaim_policy != "Delete",
        region=storage_class.region,
        config=retained_binding.config if retained_binding else {},
    )


def find_retained_binding(claim: Claim, store: str, bucket: str, facts: Facts) -> Binding | None:
    """Return the last binding (bucket and user) of a retained bucket, or None.

    A retained bucket still exists, although its old claim was deleted. Only old claims from the
    namespace of `claim` are considered.
    """
    return _read_binding(f"{RETAINED_KEY_PREFIX}/{claim.key.namespace}/{store}/{bucket}", facts)


def _read_binding(key: str, facts: Facts) -> Binding | None:
    """Return the binding that the mons' config-key store has under `key`, or None."""
    return _parse_binding(takeover.stored_record(key, facts.cluster))


def _parse_binding(text: str) -> Binding | None:
    try:
        return _BINDING_ADAPTER.validate_json(text) if text else None
    except ValidationError:
        return None


def _of_object_bucket(object_bucket: ObjectBucket, storage_class: BucketClass | None) -> Binding:
    """Return the binding (bucket and user) that an ObjectBucket describes.

    The field `granted` means that the bucket existed before the claim. Rook's ObjectBuckets lack
    this field, so we guess its value. The first matching case decides:

    1. The StorageClass exists: True if its `bucketName` is this bucket, or else False.
    2. The user comes from `bucketOwner`: True, because this user may have other buckets.
    3. Rook created the user: False. A wrong guess is harmless here, because we delete a bucket
       only if this user owns it.
    """
    user = object_bucket.state["cephUser"]
    has_bucket_owner = bool(object_bucket.state.get(additional_config.OWNER))
    is_generated_user = user.startswith(OBC_USER_PREFIXES) and not has_bucket_owner
    guessed_granted = (
        storage_class.bucket == object_bucket.bucket if storage_class else not is_generated_user
    )
    granted_text = object_bucket.state.get("granted", str(guessed_granted).lower())
    store_of_class = storage_class.store if storage_class else ""
    return Binding(
        store=object_bucket.state.get("objectStoreName") or store_of_class,
        bucket=object_bucket.bucket,
        user=user,
        storage_class=object_bucket.storage_class,
        granted=granted_text == "true",
        own_user=is_generated_user,
        retain=object_bucket.reclaim_policy != "Delete",
        ready=True,
        config=additional_config.digests(object_bucket.config),
        host=object_bucket.host,
        port=object_bucket.port,
        region=object_bucket.region,
    )
