"""Checks the irreversible settings of a bucket: its placement, versioning and object lock."""

from collections.abc import Collection, Iterator

from orchestrator.kinds.buckets.additional_config import ENABLED, OF_PLACE
from orchestrator.kinds.buckets.bindings import Claim
from orchestrator.model.applications.store_contents import Bucket
from orchestrator.planning.upgrades import known_versions, releases
from orchestrator.shared.well_known import BUCKET_LOCK, BUCKET_RETENTION, BUCKET_VERSIONING


def validation_errors(claim: Claim, name: str, bucket: Bucket) -> Iterator[str]:
    """Yield an error message for each setting of the claim that its bucket cannot accept."""
    config = claim.spec.additional_config
    # OF_PLACE has the keys `bucketPlacement` and `bucketStorageClass`.
    for key, present in zip(OF_PLACE, (bucket.placement, bucket.storage_class), strict=True):
        if config.get(key, "") not in {"", present}:
            yield (
                f"{key} is {config[key]}, but bucket {name} has {present}, and Ceph cannot change "
                f"that: write {present}, remove the key, or make another OBC"
            )
    versioning = config.get(BUCKET_VERSIONING, bucket.versioning)
    if bucket.object_lock and versioning == "Suspended":
        yield (
            f"bucket {name} has object lock, so {BUCKET_VERSIONING} cannot be Suspended: "
            "write Enabled"
        )
    elif BUCKET_LOCK in config and not bucket.object_lock and versioning != ENABLED:
        # List the first Ceph versions that can turn on object lock for an existing bucket.
        first_versions = ", ".join(
            map(releases.format_version, known_versions.LATE_OBJECT_LOCK.firsts)
        )
        yield (
            f"bucket {name} exists, so {BUCKET_LOCK} needs {BUCKET_VERSIONING}: Enabled, "
            f"and Ceph {first_versions} or newer: add that key, or make another OBC"
        )


def permanent_effects(claim: Claim, changed: Collection[str]) -> Iterator[str]:
    """Yield the permanent effects of adding, editing or removing the `changed` keys."""
    config = claim.spec.additional_config
    for key in (*OF_PLACE, BUCKET_VERSIONING, BUCKET_LOCK):
        if key not in changed:
            continue
        if key not in config:
            yield f"without {key} the bucket stays as it is"
        elif key == BUCKET_VERSIONING:
            yield "versioning can be suspended, but never removed"
        elif key == BUCKET_LOCK:
            yield "object lock can never be turned off"
    if BUCKET_RETENTION in changed:
        # The value is a retention mode and a period, separated by a space.
        mode, _, period = config.get(BUCKET_RETENTION, "").partition(" ")
        if mode == "COMPLIANCE":
            yield f"no S3 user can delete a new version for {period}"
        elif not mode:
            yield "locked versions stay locked"
