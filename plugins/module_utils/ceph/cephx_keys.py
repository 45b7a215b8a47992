"""Detects the types of cephx keys, and chooses a new user name when the key type must change.

An existing user's key type never changes. A new key type therefore needs a new user, as in Rook:
first `client.x`, then `client.x.1`, then `client.x.2`. Connected clients continue with the old
user.
"""

from __future__ import annotations

import base64
import binascii
import errno
import re
import time
from typing import TYPE_CHECKING, Any

from .ceph_client import CephError

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable, Mapping

    from .ceph_client import CephClient

TYPES = {1: "aes", 2: "aes256k"}
"""Maps the type number in a key's first two bytes to the type's name."""

_NUMBER_BYTES = 2
_RETRY_SECONDS = 30.0
_PAUSE = 0.5
_MON_ENTITY = "mon."


def type_of(key: str) -> str:
    """Return the type of a cephx key, such as `aes`, or "" if it is unknown."""
    try:
        number = base64.b64decode(key, validate=True)[:_NUMBER_BYTES]
    except (binascii.Error, ValueError):
        return ""
    return TYPES.get(int.from_bytes(number, "little"), "")


def newest_generation(entities: Iterable[str], base: str) -> str:
    """Return the version of a cephx user name that has the highest number, or "" if none exists.

    For example, among `client.x`, `client.x.1` and `client.x.2`, the result is `client.x.2`.
    """
    return max(
        (entity for entity in entities if _generation(entity, base) >= 0),
        key=lambda entity: _generation(entity, base),
        default="",
    )


def next_generation(entity: str, base_name: str) -> str:
    return f"{base_name}.{_generation(entity, base_name) + 1}"


def _generation(entity: str, base: str) -> int:
    """Return 2 for `BASE.2`, 0 for `BASE` itself, and -1 for any other name."""
    match = re.fullmatch(rf"{re.escape(base)}(?:\.([1-9]\d*))?", entity)
    return int(match[1] or 0) if match else -1


def choose_entity_name(existing_keys: Mapping[str, str], user: Mapping[str, Any]) -> str:
    """Return the cephx name to use for a user, such as `client.x.1` for `client.x`.

    Normally we choose the existing name with the highest number. If a different key type is needed,
    we choose the next number.

    `existing_keys` maps the existing cephx names to their keys. `user` has these fields:

    - `entity`: the name without a number
    - `generations`: whether numbered names are used at all
    - `least_generation`: the lowest acceptable number
    - `renewed`: whether an existing key of another type than `key_type` must be replaced
    """
    base = str(user["entity"])
    if not user["generations"]:
        return base
    newest = newest_generation(existing_keys, base)
    lowest_generation = user.get("least_generation", 0)
    if lowest_generation and _generation(newest, base) < lowest_generation:
        return f"{base}.{lowest_generation}"
    if not newest:
        return base
    wanted_type = user["key_type"] if user["renewed"] else ""
    if wanted_type and type_of(existing_keys[newest]) not in ("", wanted_type):
        return next_generation(newest, base)
    return newest


def accepted_types(monmap: Mapping[str, Any]) -> list[str]:
    """Return the key types that the mons accept.

    The list is empty on a release of Ceph that has only one type.
    """
    return [str(cipher["name"]) for cipher in monmap.get("auth_allowed_ciphers") or ()]


def read_all_keys(client: CephClient) -> dict[str, str]:
    """Return the keys of all users, including the mons' key."""
    listed = [
        *client.command("auth ls")["auth_dump"],
        *client.command("auth get", entity=_MON_ENTITY),
    ]
    return {str(user["entity"]): str(user["key"]) for user in listed}


def types_to_accept(
    monmap: Mapping[str, Any], wanted_types: Collection[str], existing_keys: Mapping[str, str]
) -> list[str]:
    """Return the key types that the mons should accept: `wanted_types` and the types in use.

    If the mons stopped accepting a type that is still used, they would immediately lock out
    its users, such as the admin or an OSD. The argument `existing_keys` maps existing users
    to their keys.
    """
    accepted = accepted_types(monmap)
    used = {type_of(key) for key in existing_keys.values()}
    for field in ("auth_service_cipher", "auth_preferred_cipher"):
        cipher = monmap.get(field) or {}
        used.add(str(cipher.get("name") or ""))
    return [
        key_type
        for key_type in TYPES.values()
        if key_type in wanted_types or (key_type in accepted and key_type in used)
    ]


def retry_while_type_refused(command: Callable[[], Any]) -> Any:  # noqa: ANN401 - Ceph's answer
    """Call a function that creates a key. Retry for up to 30 s if the mons refuse the key type.

    After a key type is allowed, the mons still refuse it for a few seconds.
    """
    deadline = time.monotonic() + _RETRY_SECONDS
    while True:
        try:
            return command()
        except CephError as error:
            if not is_key_type_refused(error) or time.monotonic() > deadline:
                raise
        time.sleep(_PAUSE)


def is_key_type_refused(error: CephError) -> bool:
    """Return whether the mons refused to create a key with the error "insecure key type".

    The request may have come too early: after a key type is allowed, the mons still refuse it for a
    few seconds.
    """
    return error.errno == errno.EINVAL and "insecure key type" in error.message
