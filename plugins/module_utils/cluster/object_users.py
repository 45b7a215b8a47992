"""Lists the commands that create or update an object store user.

The functions are pure: they run no command.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    Words = tuple[str, ...]

EVERY = "read, write, delete"
_BOTH = ("read, write", "read,write")
UNKNOWN = "no user info saved"
"""If a user does not exist, the output of `radosgw-admin user info` has these words."""


def commands(wanted: Mapping[str, Any], existing: Mapping[str, Any] | None) -> Iterator[Words]:
    """List the `radosgw-admin` commands that create or update the user, in order.

    Ceph generates the user's keys, so no command contains a key.
    """
    uid = f"--uid={wanted['name']}"
    plain = _basic_options(wanted)
    if existing is None:
        values = (f"--{name}={value}" for name, value in plain.items())
        account = [f"--account-id={wanted['account_id']}"] if wanted.get("account_id") else []
        yield ("user", "create", uid, *values, *account)
    elif changed := {
        name: value for name, value in plain.items() if _current_value(existing, name) != value
    }:
        yield ("user", "modify", uid, *(f"--{name}={value}" for name, value in changed.items()))
    yield from _caps_commands(uid, wanted["caps"], existing or {})
    yield from _quota_commands(uid, wanted, (existing or {}).get("user_quota") or {})


def differences(wanted: Mapping[str, Any], existing: Mapping[str, Any]) -> list[str]:
    """Describe how the existing user differs from the manifest. The texts contain no keys."""
    plain = _basic_options(wanted).items()
    told = [
        f"{name} {value} instead of {_current_value(existing, name)}"
        for name, value in plain
        if _current_value(existing, name) != value
    ]
    told += [
        " ".join(filter(None, words)) for words in _caps_commands("", wanted["caps"], existing)
    ]
    quota = existing.get("user_quota") or {}
    for name in ("max_size", "max_objects"):
        present = max(-1, quota.get(name, -1)) if quota.get("enabled") else -1
        if present != max(-1, wanted[name]):
            told.append(f"quota {name} {wanted[name]} instead of {present}")
    return told


def _basic_options(wanted: Mapping[str, Any]) -> dict[str, str]:
    return {
        "display-name": wanted["display_name"] or wanted["name"],
        "max-buckets": str(wanted["max_buckets"]),
        "op-mask": wanted["operations"],
    }


def _current_value(existing: Mapping[str, Any], name: str) -> str:
    return str(existing.get(name.replace("-", "_")))


def _caps_commands(
    uid: str, caps: Mapping[str, str], existing: Mapping[str, Any]
) -> Iterator[Words]:
    """List the commands that first remove the user's wrong caps and then add the missing caps."""
    wanted = {name: "*" if perm in _BOTH else perm for name, perm in caps.items()}
    present = {str(one["type"]): str(one["perm"]) for one in existing.get("caps") or ()}
    for verb, these, others in (("rm", present, wanted), ("add", wanted, present)):
        differing = [f"{name}={perm}" for name, perm in these.items() if others.get(name) != perm]
        if differing:
            yield ("caps", verb, uid, f"--caps={';'.join(differing)}")


def _quota_commands(
    uid: str, wanted: Mapping[str, Any], current_quota: Mapping[str, Any]
) -> Iterator[Words]:
    """List the commands that set the user's quota. The value -1 means "no limit"."""
    scope = (uid, "--quota-scope=user")
    limits = {name: wanted[name] for name in ("max_size", "max_objects")}
    limited, enabled = (
        any(value >= 0 for value in limits.values()),
        bool(current_quota.get("enabled")),
    )
    if limited and {name: current_quota.get(name) for name in limits} != limits:
        values = (f"--{name.replace('_', '-')}={value}" for name, value in limits.items())
        yield ("quota", "set", *scope, *values)
    if limited != enabled:
        yield ("quota", "enable" if limited else "disable", *scope)
