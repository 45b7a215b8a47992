"""Lists the commands that create or update an object store user.

`wanted` is the user as the module `ceph_object_user` gets it. `existing` is the output of
`radosgw-admin user info`, or None if there is no such user. The functions change nothing.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...common.managed_file import HostError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    Arguments = tuple[str, ...]

EVERY = "read, write, delete"  # the `op_mask` that allows all operations
STANDARD = "STANDARD"  # the default storage class
_NO_LIMIT = -1
UNKNOWN = "no user info saved"
"""If a user does not exist, the output of `radosgw-admin user info` has these words."""
SENT_TO_MASTER = "SentToMaster"
"""The kind of config-key entry that says when we last changed a store's users.

It is written only if the change was sent to the master zone instead of the store's own zone.
"""


def key_commands(name: str, existing: Mapping[str, Any] | None) -> Iterator[Arguments]:
    """Yield the command that creates an S3 key, if the user exists but has no active key."""
    if existing and not any(key.get("active", True) for key in existing.get("keys") or ()):
        yield (
            "key",
            "create",
            f"--uid={name}",
            "--key-type=s3",
            "--gen-access-key",
            "--gen-secret",
        )


def key_removal_command(name: str, access_key: str) -> Arguments:
    return ("key", "rm", f"--uid={name}", "--key-type=s3", f"--access-key={access_key}")


def unusable_key_commands(
    name: str, existing: Mapping[str, Any], query: Callable[[Arguments], object]
) -> Iterator[Arguments]:
    """Yield the commands that replace the user's only key, if the RGWs cannot find it.

    `user create` writes the user first, and the index of its key afterwards. If it is cut off in
    between, no later change writes that index. `query` runs a command that only reads.
    """
    keys = existing.get("keys") or []
    if len(keys) != 1:
        return
    access_key = keys[0]["access_key"]  # it is the key's name, not its secret
    try:
        query(("user", "info", f"--access-key={access_key}"))
    except HostError as error:
        if "rc 22: " not in str(error):  # EINVAL, with a text that depends on the release
            raise
        # If this is cut off too, the next run finds a user without a key.
        yield key_removal_command(name, access_key)
        yield from key_commands(name, {**existing, "keys": ()})


def commands(wanted: Mapping[str, Any], existing: Mapping[str, Any] | None) -> Iterator[Arguments]:
    """List the `radosgw-admin` commands that create or update the user, in order.

    Ceph generates the user's keys, so no command contains a key.
    """
    uid = f"--uid={wanted['name']}"
    basic_options = _basic_options(wanted)
    if existing is None:
        values = (f"--{name}={value}" for name, value in basic_options.items())
        account = [f"--account-id={wanted['account_id']}"] if wanted.get("account_id") else []
        yield ("user", "create", uid, *values, *account, *_placement_options(wanted, {}))
    # Add caps first and remove caps last. If Ceph rejects a cap type or the display name, the user
    # has then lost no access.
    yield from _caps_commands("add", uid, wanted["caps"], _caps(existing))
    if existing:
        changed = [
            f"--{name}={value}"
            for name, value in basic_options.items()
            if _current_value(existing, name) != value
        ]
        changed += _placement_options(wanted, existing)
        if changed:
            yield ("user", "modify", uid, *changed)
    yield from _caps_commands("rm", uid, _caps(existing), wanted["caps"])
    yield from _quota_commands(uid, wanted, (existing or {}).get("user_quota") or {})


def differences(wanted: Mapping[str, Any], existing: Mapping[str, Any]) -> list[str]:
    """Describe how the existing user differs from the manifest. The texts contain no keys."""
    basic_options = _basic_options(wanted).items()
    changes = [
        f"{name} {value} instead of {_current_value(existing, name)}"
        for name, value in basic_options
        if _current_value(existing, name) != value
    ]
    if options := _placement_options(wanted, existing):
        current_placement = existing.get("default_placement") or "none"
        changes.append(
            f"{' '.join(options)} instead of {current_placement}/{storage_class(existing)}"
        )
    caps_commands = (
        *_caps_commands("rm", uid="", caps=_caps(existing), others=wanted["caps"]),
        *_caps_commands("add", uid="", caps=wanted["caps"], others=_caps(existing)),
    )
    changes += [_join_non_empty(command) for command in caps_commands]
    quota = existing.get("user_quota") or {}
    for name in ("max_size", "max_objects"):
        limit = max(_NO_LIMIT, quota.get(name, _NO_LIMIT)) if quota.get("enabled") else _NO_LIMIT
        if limit != max(_NO_LIMIT, wanted[name]):
            changes.append(f"quota {name} {wanted[name]} instead of {limit}")
    return changes


def _join_non_empty(arguments: Arguments) -> str:
    return " ".join(argument for argument in arguments if argument)


def _basic_options(wanted: Mapping[str, Any]) -> dict[str, str]:
    return {
        "display-name": wanted["display_name"] or wanted["name"],
        "max-buckets": str(wanted["max_buckets"]),
        "op-mask": wanted["operations"],
    }


def storage_class(user: Mapping[str, Any]) -> str:
    return str(user.get("default_storage_class") or STANDARD)


def _placement_options(wanted: Mapping[str, Any], existing: Mapping[str, Any]) -> Arguments:
    """Return the options that change the user's default placement and storage class, if needed.

    Ceph sets the two only together. As in Rook, a value that the manifest omits is kept.
    """
    placement = wanted.get("placement")
    wanted_class = wanted.get("storage_class")
    if not placement:
        return ()
    is_class_right = wanted_class in {None, "", storage_class(existing)}
    if placement == existing.get("default_placement") and is_class_right:
        return ()
    return f"--placement-id={placement}", f"--storage-class={wanted_class or STANDARD}"


def _current_value(existing: Mapping[str, Any], name: str) -> str:
    return str(existing.get(name.replace("-", "_")))


def _caps(user: Mapping[str, Any] | None) -> dict[str, str]:
    return {str(cap["type"]): str(cap["perm"]) for cap in (user or {}).get("caps") or ()}


def _caps_commands(
    verb: str, uid: str, caps: Mapping[str, str], others: Mapping[str, str]
) -> Iterator[Arguments]:
    """List the command that adds or removes the rights which `caps` has and `others` lacks."""
    surplus = {name: _rights(text) - _rights(others.get(name, "")) for name, text in caps.items()}
    cap_texts = [
        f"{name}={'*' if len(rights) > 1 else min(rights)}"
        for name, rights in surplus.items()
        if rights
    ]
    if cap_texts:
        yield ("caps", verb, uid, f"--caps={';'.join(cap_texts)}")


def _rights(text: str) -> set[str]:
    return {"read", "write"} if text == "*" else set(text.replace(",", " ").split())


def _quota_commands(
    uid: str, wanted: Mapping[str, Any], current_quota: Mapping[str, Any]
) -> Iterator[Arguments]:
    """List the commands that set the user's quota. The value -1 means "no limit"."""
    scope = (uid, "--quota-scope=user")
    limits = {name: wanted[name] for name in ("max_size", "max_objects")}
    limited = any(value >= 0 for value in limits.values())
    enabled = bool(current_quota.get("enabled"))
    if limited and {name: current_quota.get(name) for name in limits} != limits:
        values = (f"--{name.replace('_', '-')}={value}" for name, value in limits.items())
        yield ("quota", "set", *scope, *values)
    if limited != enabled:
        yield ("quota", "enable" if limited else "disable", *scope)
