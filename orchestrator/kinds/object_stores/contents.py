"""Looks up an object store's users, buckets and topics in the facts, and describes drift.

In these mappings, the value None means that Ceph confirmed that the item does not exist. A missing
key means that it was not read.
"""

import base64
import hashlib
from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.model.applications.store_contents import Contents, User
from orchestrator.model.deltas import Delta
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason

NOT_APPLIED = "the edited manifest is applied; Ceph has shown no value that differs"
GONE = "it is gone from Ceph"
NEW_KEYS = "its keys are new, and it has no buckets"
_UNREAD = Contents()
_KIB = 1024
_UNLIMITED = -1


def store_contents(store: str, facts: Facts) -> Contents:
    return facts.cluster.object_stores.stores.get(store, _UNREAD) if facts.cluster else _UNREAD


def is_gone(name: str, items: Mapping[str, object]) -> bool:
    return name in items and items[name] is None


def digest(secret: str) -> str:
    return f"sha256:{hashlib.sha256(secret.encode('utf-8', 'replace')).hexdigest()}"


def digest_of_data(encoded: str) -> str:
    """Return the digest of a value in the `data` of a Secret, or "" if it has none."""
    try:
        return digest(base64.b64decode(encoded).decode()) if encoded else ""
    except ValueError:
        return ""


def edit_reason(fields: list[str]) -> str:
    """Return the plan's text for an edited manifest. It names the fields, but not the values."""
    return f"new {', '.join(fields)}" if fields else NOT_APPLIED


def drift_reason(fields: list[str]) -> str:
    """Return the plan's text for a change that reverts these fields to the manifest."""
    return f"Ceph differs in {', '.join(fields)}"


def is_same_size(present: int, wanted: int) -> bool:
    """Return whether a size quota is as wanted. `radosgw-admin` rounds it up to whole KiB."""
    if wanted < 0:  # unlimited
        return present == _UNLIMITED
    rounded_up = (wanted + _KIB - 1) // _KIB * _KIB
    return present in {wanted, rounded_up}


def user_differences(wanted: Mapping[str, Any], user: User) -> tuple[Delta, ...]:
    """Return the fields in which a user differs from its input for `ceph_object_user`."""
    # Ceph reports the right "read, write" as "*".
    caps = {name: "*" if "," in right else right for name, right in wanted["caps"].items()}
    size = user.max_size if is_same_size(user.max_size, wanted["max_size"]) else wanted["max_size"]
    wanted_and_present = {
        "displayName": (wanted["display_name"], user.display_name),
        "capabilities": (caps, user.caps),
        "opMask": (wanted["operations"], user.operations),
        "maxBuckets": (max(_UNLIMITED, wanted["max_buckets"]), max(_UNLIMITED, user.max_buckets)),
        "maxSize": (size, user.max_size),
        "maxObjects": (max(_UNLIMITED, wanted["max_objects"]), user.max_objects),
        "accountRef": (wanted.get("account_id", user.account_id), user.account_id),
        "defaultPlacement": (wanted.get("placement", user.placement), user.placement),
        "defaultStorageClass": (
            wanted.get("storage_class", user.storage_class),
            user.storage_class,
        ),
    }
    return tuple(
        Delta(name, str(new), str(old))
        for name, (new, old) in wanted_and_present.items()
        if new != old
    )


def suspension_notices(name: str, store: str, facts: Facts) -> Iterator[Reason]:
    """Yield a notice if the user is suspended.

    We do not undo that: no manifest has a field for it, and the admin had a reason.
    """
    user = store_contents(store, facts).users.get(name)
    if user and user.suspended:
        text = f"user {name} of object store {store} is suspended, so its requests are refused; "
        text += "`radosgw-admin user enable` ends that"
        yield Reason(code="ObjectUserSuspended", message=text)


def unread_notices(store: str, facts: Facts) -> Iterator[Reason]:
    if facts.cluster is None:
        return
    if why := facts.cluster.object_stores.error or store_contents(store, facts).error:
        text = f"object store {store}: its users, buckets and topics could not be read, so their "
        text += f"drift is not in this plan: {why}"
        yield Reason(code="ObjectStoreUnread", message=text)
