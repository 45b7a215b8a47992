"""Checks and converts the values in a claim's `additionalConfig`."""

import json
import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial

from orchestrator.kinds.buckets import lifecycle
from orchestrator.kinds.object_stores import placements
from orchestrator.kinds.object_stores.s3_users.user_namespaces import RESERVED
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared import quantities
from orchestrator.shared.well_known import BUCKET_LOCK, BUCKET_RETENTION, BUCKET_VERSIONING

OWNER = "bucketOwner"
OF_USER = ("maxObjects", "maxSize")
"""The keys that set the quotas of the claim's S3 user. `OF_BUCKET` has those for its bucket."""
OF_BUCKET = (
    "bucketMaxObjects",
    "bucketMaxSize",
    "bucketPolicy",
    "bucketLifecycle",
    BUCKET_VERSIONING,
    BUCKET_LOCK,
    BUCKET_RETENTION,
)
OF_PLACE = ("bucketPlacement", "bucketStorageClass")
"""These keys choose the pools of a new bucket. For an existing bucket they are only checked."""
ENABLED = "Enabled"

_AMOUNT = re.compile(r"-1|[0-9]{1,19}(\.[0-9]{1,9})?([KMGTPE]i|[kMGTPE]|[eE][0-9]{1,2})?")
_USER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.@+=-]*")
_MAX_INT64 = 2**63 - 1
_RETENTION = re.compile(r"(GOVERNANCE|COMPLIANCE) ([1-9][0-9]{0,4})([dy])")
_RETENTION_UNITS = {"d": ("Days", 36500), "y": ("Years", 100)}
"""The name of each retention unit in S3, and its maximum value in S3."""


def _amount(text: str) -> int:
    if not _AMOUNT.fullmatch(text) or quantities.whole(text) > _MAX_INT64:
        raise ValueError('it must be an amount such as "1000" or "2Gi"')
    return quantities.whole(text)


def _policy(text: str) -> str:
    document = json.loads(text)
    if not isinstance(document, dict) or not isinstance(document.get("Statement"), list | dict):
        raise ValueError("it has no Statement")  # noqa: TRY004 - a mistake in a text
    return text


def _lifecycle(text: str) -> str:
    return lifecycle.as_xml(json.loads(text))


def _owner(text: str) -> str:
    if not _USER.fullmatch(text):
        raise ValueError("it must be the id of a user, without a tenant")
    if text in RESERVED or text.startswith("obc-"):
        raise ValueError("this user belongs to the cluster or to an OBC")
    return text


def _placement_name(text: str) -> str:
    if text and not re.fullmatch(placements.NAME, text):
        raise ValueError("it may only have letters, digits, and any of . _ -")
    return text


def _one_of(choices: tuple[str, ...], text: str) -> str:
    if text not in choices:
        raise ValueError(f"it must be {' or '.join(choices)}")
    return text


def _retention(text: str) -> str:
    """Convert a text such as "GOVERNANCE 30d" to the XML of S3's default retention."""
    if match := _RETENTION.fullmatch(text):
        mode, count, unit_letter = match.groups()
        unit, max_count = _RETENTION_UNITS[unit_letter]
        if int(count) <= max_count:
            return (
                f"<DefaultRetention><Mode>{mode}</Mode><{unit}>{count}</{unit}></DefaultRetention>"
            )
    raise ValueError(
        'it must be a mode and at most 100 years, such as "GOVERNANCE 30d" or "COMPLIANCE 1y"'
    )


_CONVERTERS: Mapping[str, Callable[[str], int | str]] = {
    "maxObjects": _amount,
    "maxSize": _amount,
    "bucketMaxObjects": _amount,
    "bucketMaxSize": _amount,
    "bucketPolicy": _policy,
    "bucketLifecycle": _lifecycle,
    OWNER: _owner,
    **dict.fromkeys(OF_PLACE, _placement_name),
    BUCKET_VERSIONING: partial(_one_of, (ENABLED, "Suspended")),
    BUCKET_LOCK: partial(_one_of, (ENABLED,)),
    BUCKET_RETENTION: _retention,
}
KEYS = tuple(_CONVERTERS)


def convert(key: str, text: str) -> int | str:
    """Convert one value of `additionalConfig` into input for the Ansible module.

    Raise ValueError with the reason if the value is invalid.
    """
    try:
        return _CONVERTERS[key](text)
    except json.JSONDecodeError as error:
        raise ValueError(f"it is not JSON: {error}") from None
    except RecursionError:
        raise ValueError("it is nested too deeply") from None


def converted(config: Mapping[str, str]) -> dict[str, int | str]:
    """Convert a claim's settings, except for the owner, to input for the Ansible module.

    Invalid values are left out. They occur only in claims that we took over from Rook,
    because Rook's checks are less strict.
    """
    values = {}
    keys_without_owner = digests(config).keys()
    for key in keys_without_owner:
        with suppress(ValueError):
            values[key] = convert(key, config[key])
    return values


def digests(config: Mapping[str, str]) -> dict[str, str]:
    """Return a short hash of each value in `additionalConfig`, except for the owner.

    We store these hashes in the mons, so that we can detect a later edit of the claim.
    """
    return {
        key: config_hash(text=config[key])
        for key in (*OF_USER, *OF_BUCKET, *OF_PLACE)
        if key in config
    }
