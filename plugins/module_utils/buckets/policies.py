"""Changes the S3 policy of a bucket without taking access away from other users."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from ..s3.client import S3Error
from ..shared.stored import OBC_USER_PREFIXES

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping

    from ..s3.client import Client

    Policy = dict[str, Any]

_QUERY = {"policy": ""}
_GUEST_ACTIONS = (
    "AbortMultipartUpload",
    "DeleteObject",
    "DeleteObjectVersion",
    "GetBucketAcl",
    "GetBucketCORS",
    "GetBucketLocation",
    "GetBucketTagging",
    "GetBucketVersioning",
    "GetObject",
    "GetObjectAcl",
    "GetObjectTagging",
    "GetObjectVersion",
    "GetObjectVersionAcl",
    "ListBucket",
    "ListBucketMultipartUploads",
    "ListBucketVersions",
    "ListMultipartUploadParts",
    "PutObject",
    "PutObjectAcl",
    "PutObjectTagging",
    "PutObjectVersionAcl",
)
"""The S3 actions that an ObjectBucketClaim may use in another owner's bucket.

None of these actions changes the bucket's settings.
"""


def add_grant(policy: Policy, bucket: str, user: str) -> Policy:
    """Return the policy with an added statement that gives the user access to the bucket.

    If the policy already has a statement for this purpose, nothing changes. For example, a
    statement from Rook is kept, although it allows more actions than ours.
    """
    if any(_is_grant(statement, user) for statement in _statements(policy)):
        return policy
    statement = {
        "Sid": user,
        "Effect": "Allow",
        "Principal": {"AWS": [f"arn:aws:iam:::user/{user}"]},
        "Action": [f"s3:{action}" for action in _GUEST_ACTIONS],
        "Resource": [f"arn:aws:s3:::{bucket}", f"arn:aws:s3:::{bucket}/*"],
    }
    return {"Version": "2012-10-17", **policy, "Statement": [*_statements(policy), statement]}


def remove_grant(policy: Policy, user: str) -> Policy:
    remaining = [statement for statement in _statements(policy) if not _is_grant(statement, user)]
    return policy if remaining == _statements(policy) else {**policy, "Statement": remaining}


def replace_keeping_grants(policy: Policy, text: str, guests: Collection[str] = ()) -> Policy:
    """Build a new bucket policy from `text`, but keep the access of other bucket claims.

    Each of these claims has a statement in the old `policy`. The statement's `Sid` is the
    name of the claim's user. We copy the statement in two cases:

    - The name starts with a prefix for claims, such as `obc-`.
    - The name is in `guests`. This is needed because `bucketOwner` allows any user name.
    """
    wanted = json.loads(text) if text else {"Version": "2012-10-17"}
    statements = _statements(wanted)
    wanted_sids = [statement.get("Sid") for statement in statements if isinstance(statement, dict)]
    claim_grants = []
    for statement in _statements(policy):
        sid = str(statement.get("Sid"))
        if sid.startswith(OBC_USER_PREFIXES) or sid in guests:
            claim_grants.append(statement)
    missing_grants = [grant for grant in claim_grants if grant["Sid"] not in wanted_sids]
    return {**wanted, "Statement": [*statements, *missing_grants]}


def update(owner: Client, bucket: str, change: Callable[[Policy], Policy]) -> bool:
    """Apply `change` to the bucket's policy. Return whether the policy has changed."""
    before = read(owner, bucket)
    after = change(before)
    if after == before or (not _statements(before) and not _statements(after)):
        return False
    if _statements(after):
        owner.bucket("PUT", bucket, _QUERY, json.dumps(after).encode())
    else:
        owner.bucket("DELETE", bucket, _QUERY)
    return True


def read(owner: Client, bucket: str) -> Policy:
    try:
        return dict(json.loads(owner.bucket("GET", bucket, _QUERY)))
    except S3Error as error:
        if error.code == "NoSuchBucketPolicy":
            return {}
        raise


def _is_grant(statement: Mapping[str, Any], user: str) -> bool:
    return statement.get("Sid") == user and statement.get("Effect") == "Allow"


def _statements(policy: Mapping[str, Any]) -> list[Any]:
    statements = policy.get("Statement") or []
    return list(statements) if isinstance(statements, list) else [statements]
