"""Tells which bucket and which user a claim has, or will get.

The mons have a record of each claim that we have worked on. A claim that Rook has bound has only
its ObjectBucket. Once one of the two exists, the StorageClass is no longer needed.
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

RETAINED = "RetainedBucket"
"""The kind of the record that a bucket gets if it stays after its claim is deleted."""

_ROOKS_USERS = ("obc-", "ceph-user-")
"""The prefixes of the users that Rook creates for claims. Old releases use the second one."""

Claim = Child[ClaimSpec]


@dataclass(frozen=True, slots=True, kw_only=True)
class Binding:
    """A claim's bucket and user. This is also the form of its record.

    - `granted`: the bucket existed before, and the claim has only access to it
    - `own_user`: False if `bucketOwner` names the user
    - `ready`: the user and the bucket exist
    - `config`: the digest of each value of `additionalConfig` that was applied
    - `host`, `port`: where applications were told to find the bucket
    - `file`: the digest of the file with the seven variables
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


_RECORD = TypeAdapter(Binding)


def context_of(claim: Claim) -> Context:
    context: Context = claim.context
    return context


def bound(claim: Claim, facts: Facts) -> Binding | None:
    """The claim's binding, if its bucket exists."""
    found = existing(claim, facts)
    return found if found and found.ready else None


def existing(claim: Claim, facts: Facts) -> Binding | None:
    """The claim's binding, from its record or its ObjectBucket. It may be unfinished."""
    context = context_of(claim)
    found = recorded(claim, facts)
    if context.object_bucket is None:
        return found
    told = _of_object_bucket(context.object_bucket, context.storage_class)
    # An admin may change the reclaim policy in the ObjectBucket, as in a PersistentVolume.
    return replace(found, retain=told.retain) if found else told


def recorded(claim: Claim, facts: Facts) -> Binding | None:
    """The claim's record.

    In Kubernetes, a deleted claim with the same name may have left a record. That record counts
    only if the new claim names the same bucket.
    """
    found = _read(f"{names.KIND}/{names.qualified(claim)}", facts)
    if found is None or not facts.in_kubernetes:
        return found
    return found if found.uid == claim.uid or found.bucket == claim.spec.bucket_name else None


def all_recorded(facts: Facts) -> Iterator[tuple[str, str, Binding]]:
    """Yield namespace, name and binding of each claim that has a record."""
    for key, text in known.records(names.KIND, facts.cluster).items():
        if found := _parse(text):
            namespace, _, name = key.partition("/")
            yield namespace, name, found


def new(claim: Claim, asked: BucketClass, facts: Facts) -> Binding:
    """The binding for a claim that has none."""
    owner = claim.spec.additional_config.get(additional_config.OWNER, "")
    generated = names.generated_bucket_name(claim, claim.spec.generate_bucket_name)
    bucket = asked.bucket or claim.spec.bucket_name or generated
    earlier = None if asked.bucket else retained(claim, asked.store, bucket, facts)
    return Binding(
        store=asked.store,
        bucket=bucket,
        user=owner or (earlier.user if earlier and earlier.own_user else names.user_name(claim)),
        storage_class=asked.name,
        granted=bool(asked.bucket),
        own_user=not owner,
        retain=asked.reclaim_policy != "Delete",
        region=asked.region,
        config=earlier.config if earlier else {},
    )


def retained(claim: Claim, store: str, bucket: str, facts: Facts) -> Binding | None:
    """The last binding of a bucket that a claim in the same namespace has left behind."""
    return _read(f"{RETAINED}/{claim.key.namespace}/{store}/{bucket}", facts)


def _read(key: str, facts: Facts) -> Binding | None:
    return _parse(takeover.stored_record(key, facts.cluster))


def _parse(text: str) -> Binding | None:
    try:
        return _RECORD.validate_json(text) if text else None
    except ValidationError:
        return None


def _of_object_bucket(found: ObjectBucket, asked: BucketClass | None) -> Binding:
    """The binding that an ObjectBucket describes.

    Rook does not record whether the bucket was granted, so we look at the StorageClass. If the
    class is gone, a bucket of `bucketOwner` counts as granted, because that user may have other
    buckets. For other users we need no guess: the module deletes only a bucket that they own.
    """
    user = found.state["cephUser"]
    own_user = user.startswith(_ROOKS_USERS) and not found.state.get(additional_config.OWNER)
    guessed = asked.bucket == found.bucket if asked else not own_user
    return Binding(
        store=found.state.get("objectStoreName") or (asked.store if asked else ""),
        bucket=found.bucket,
        user=user,
        storage_class=found.storage_class,
        granted=found.state.get("granted", str(guessed).lower()) == "true",
        own_user=own_user,
        retain=found.reclaim_policy != "Delete",
        ready=True,
        config=additional_config.digests(found.config),
        host=found.host,
        port=found.port,
        region=found.region,
    )
