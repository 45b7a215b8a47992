"""Detects manual changes (drift) in the bucket or the S3 user of a bound ObjectBucketClaim.

Only the settings in the claim are compared, because its application may set its own policy or
lifecycle. A `Binding` is what we have stored about the claim: its store, bucket and user.

If `binding.granted` is set, the claim only got access to an existing bucket of another owner. That
access is a statement in the bucket's policy, which we call a grant.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orchestrator.kinds.buckets import additional_config, bindings, names
from orchestrator.kinds.buckets.additional_config import ENABLED
from orchestrator.kinds.buckets.bindings import Binding, Claim
from orchestrator.kinds.object_stores import contents
from orchestrator.model.applications.store_contents import Bucket, User
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts
from orchestrator.shared.stored import OBC_USER_PREFIXES
from orchestrator.shared.well_known import BUCKET_LOCK, BUCKET_RETENTION, BUCKET_VERSIONING


@dataclass(frozen=True, slots=True, kw_only=True)
class Drift:
    """What was changed in a claim's bucket or user behind our back.

    `config` has the keys of `additionalConfig` that differ. `foreign_owner` is the bucket's new
    owner, if that is no longer the claim's user.
    """

    lost_bucket: bool = False
    lost_keys: bool = False
    lost_grant: bool = False
    config: tuple[str, ...] = ()
    foreign_owner: str = ""

    @property
    def fields(self) -> list[str]:
        """The names of the settings that differ, for messages."""
        changed = list(self.config)
        if self.lost_keys:
            changed.append("keys")
        if self.lost_grant:
            changed.append("the access to the bucket")
        return changed


def find(claim: Claim, binding: Binding, facts: Facts) -> Drift:
    """Return how the bucket and user in Ceph differ from the claim. Empty until both are made."""
    if not binding.ready:
        return Drift()
    store = contents.store_contents(binding.store, facts)
    user = store.users.get(binding.user)
    bucket = store.buckets.get(binding.bucket)
    bucket_is_gone = contents.is_gone(binding.bucket, store.buckets)
    delivered_key_digest = bindings.context_of(claim).key_digest
    if delivered_key_digest:  # the claim has a Secret
        key_is_revoked = user is not None and delivered_key_digest not in user.keys
    else:  # `revoked` lists the claims whose applications have keys that Ceph no longer knows
        key_is_revoked = names.qualified(claim) in store.revoked
    lost_grant = False
    foreign_owner = ""
    if binding.granted:
        lost_grant = bucket_is_gone or bool(bucket and _lacks_access(bucket, binding.user))
    elif bucket and bucket.owner != binding.user:
        foreign_owner = bucket.owner
    return Drift(
        lost_bucket=bucket_is_gone and not binding.granted,
        lost_keys=key_is_revoked or contents.is_gone(binding.user, store.users),
        lost_grant=lost_grant,
        config=tuple(_changed_keys(claim, binding, user, bucket, facts)),
        foreign_owner=foreign_owner,
    )


def _changed_keys(
    claim: Claim, binding: Binding, user: User | None, bucket: Bucket | None, facts: Facts
) -> Iterator[str]:
    """Yield the keys of `additionalConfig` whose values differ from those in Ceph."""
    wanted = additional_config.converted(claim.spec.additional_config)
    if user and binding.own_user:  # a user from `bucketOwner` has its own quotas
        yield from _changed_quota_keys(user, wanted, "maxSize", "maxObjects")
    if bucket is None or binding.granted:
        return
    yield from _changed_quota_keys(bucket, wanted, "bucketMaxSize", "bucketMaxObjects")
    if policy := wanted.get("bucketPolicy"):
        grantees = [
            grantee.user
            for grantee in _grantees_by_bucket(facts).get((binding.store, binding.bucket), ())
        ]
        if not _is_same_policy(bucket.policy, str(policy), grantees):
            yield "bucketPolicy"
    # Both `lifecycle` fields are digests: the bucket has that of its present rules, and the binding
    # that of the rules as Ceph stored them when we applied `bucketLifecycle`. A binding that was
    # stored by an earlier release has no digest, so any rules count as intact.
    is_lifecycle_intact = bool(bucket.lifecycle) and binding.lifecycle in {"", bucket.lifecycle}
    if "bucketLifecycle" in wanted and not is_lifecycle_intact:
        yield "bucketLifecycle"
    versioning_and_lock = {
        BUCKET_VERSIONING: bucket.versioning,
        BUCKET_LOCK: ENABLED if bucket.object_lock else "",
        BUCKET_RETENTION: bucket.retention,
    }
    unconverted_config = claim.spec.additional_config
    yield from (
        key
        for key, text in versioning_and_lock.items()
        if key in wanted and unconverted_config[key] != text
    )


def _changed_quota_keys(
    holder: User | Bucket, wanted: Mapping[str, int | str], size_key: str, objects_key: str
) -> Iterator[str]:
    if size_key in wanted and not contents.is_same_size(holder.max_size, int(wanted[size_key])):
        yield size_key
    if objects_key in wanted and holder.max_objects != wanted[objects_key]:
        yield objects_key


def _is_same_policy(present: str, wanted: str, grantees: Sequence[str]) -> bool:
    """Return whether two policies are equal, ignoring statements that grant other claims access.

    The `Sid` of such a statement is the name of the user who gets the access.
    """

    def is_grant(name: str) -> bool:
        return name.startswith(OBC_USER_PREFIXES) or name in grantees

    wanted_rules = _statements(wanted)
    rules_to_compare = []
    for rule in _statements(present):
        is_added_grant = rule not in wanted_rules and is_grant(str(rule.get("Sid")))
        if not is_added_grant:
            rules_to_compare.append(rule)
    return wanted_rules == rules_to_compare


def _lacks_access(bucket: Bucket, user: str) -> bool:
    rules = ((rule.get("Sid"), rule.get("Effect")) for rule in _statements(bucket.policy))
    return bucket.owner != user and (user, "Allow") not in rules


def _statements(policy: str) -> list[Mapping[str, Any]]:
    try:
        rules = json.loads(policy)["Statement"]
    except (KeyError, RecursionError, TypeError, ValueError):  # any application may write it
        return []
    if not isinstance(rules, list):
        rules = [rules]
    return [rule for rule in rules if isinstance(rule, dict)]


@derived
def _grantees_by_bucket(facts: Facts) -> Mapping[tuple[str, str], Sequence[Binding]]:
    grantees = (binding for _, _, binding in bindings.all_stored_bindings(facts) if binding.granted)
    return grouped(grantees, lambda binding: (binding.store, binding.bucket))
