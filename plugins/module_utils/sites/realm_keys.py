"""Manages the keys with which the zones of a realm authenticate to each other.

Each zone has these keys as its system key. The master zone also has a system user with
the same keys. We also store the keys in the mons' key-value store, because a realm can
exist before its first zone.

`admin` runs `radosgw-admin` for one realm.
"""

from __future__ import annotations

import errno
import secrets
from typing import TYPE_CHECKING, Any

from ..ceph import config_keys
from ..ceph.ceph_client import CephError
from ..cluster.pool import pool_removal
from ..common import program
from ..common.managed_file import HostError
from ..s3.signing import Keys
from .admin import Admin
from .periods import Period

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient

_PREFIX = "ceph-orchestrator/realm-keys/"


def generate() -> Keys:
    return Keys(secrets.token_hex(10).upper(), secrets.token_hex(20))


def parse(document: Mapping[str, Any] | None) -> Keys | None:
    """Read the fields `access_key` and `secret_key`. Return None if they are empty."""
    fields = document or {}
    access = fields.get("access_key")
    secret = fields.get("secret_key")
    return Keys(access, secret) if access and secret else None


def as_document(keys: Keys) -> dict[str, str]:
    return {"access_key": keys.access, "secret_key": keys.secret}


def read_from_zone(admin: Admin) -> Keys | None:
    """Return the keys that the realm uses: the system key of its first zone in this cluster."""
    local_zones = admin.names("zone")
    if not local_zones:
        return None
    for group in Period(admin.query_or_none("period", "get") or {}).groups:
        for zone in group["zones"]:
            if zone["name"] not in local_zones:
                continue
            settings = admin.for_zonegroup(group["name"], zone["name"]).query("zone", "get")
            if keys := parse(settings.get("system_key")):
                return keys
    return None


def read_from_mons(client: CephClient, realm: str) -> Keys | None:
    return parse(config_keys.get(client, f"{_PREFIX}{realm}"))


def read_current(client: CephClient, admin: Admin) -> Keys | None:
    """Return the realm's keys.

    Read them from a zone of the realm if possible, because somebody may have changed them there.
    Otherwise use the copy in the mons' config-key store.
    """
    return read_from_zone(admin) or read_from_mons(client, admin.realm)


def by_realm(client: CephClient, realms: Sequence[str]) -> dict[str, dict[str, str]]:
    """Map the name of each realm to its keys. Skip realms whose keys are not stored in the mons."""
    try:
        keys_by_realm = {
            name: read_current(client, Admin(name))
            for name in realms
            if read_from_mons(client, name)
        }
    except HostError as error:
        raise CephError(errno.EIO, str(error)) from error
    return {name: as_document(keys) for name, keys in keys_by_realm.items() if keys}


def save_in_mons(client: CephClient, admin: Admin, keys: Keys) -> None:
    if read_from_mons(client, admin.realm) != keys:
        if not admin.check:
            config_keys.put(client, f"{_PREFIX}{admin.realm}", as_document(keys))
        admin.log_change("config-key set", f"{_PREFIX}{admin.realm}")


def forget(client: CephClient, realm: str) -> None:
    client.command("config-key rm", key=f"{_PREFIX}{realm}")


def ensure_system_user(admin: Admin, keys: Keys) -> None:
    """Add these keys to the realm's system user. Older keys remain, because peers may use them."""
    uid = f"{admin.realm}-system-user"
    user = admin.query_or_none("metadata", "get", f"user:{uid}")
    existing_keys = list(user["data"]["keys"]) if user else []
    other_keys = [key for key in existing_keys if key["access_key"] != keys.access]
    if keys in map(parse, existing_keys):
        if is_access_key_taken(admin, admin.query("zone", "get"), keys):
            return
        # The write was cut off before the key got its index, which Ceph writes only for a new key.
        _put_keys(admin, uid, user, other_keys)
        user = admin.query("metadata", "get", f"user:{uid}")
    if not user:
        if is_access_key_taken(admin, admin.query("zone", "get"), keys):
            return
        admin.change("user", "create", f"--uid={uid}", f"--display-name={uid}", "--system")
        if admin.check:
            return
        user = admin.query("metadata", "get", f"user:{uid}")
    _put_keys(admin, uid, user, [*other_keys, {"user": uid, **as_document(keys)}])


def _put_keys(admin: Admin, uid: str, user: Mapping[str, Any], keys: Sequence[object]) -> None:
    """Write the keys as metadata, from a JSON document, so that no command line shows them."""
    data = {**user["data"], "keys": keys}
    admin.change("metadata", "put", f"user:{uid}", document={**user, "data": data})


def is_access_key_taken(admin: Admin, zone: Mapping[str, Any], keys: Keys) -> bool:
    """Return whether an RGW user already has this access key.

    For example, another tool may have created the realm's system user under a different name.
    The zone's `user_keys_pool` has one RADOS object for each access key, named after that key.
    """
    pool, __, namespace = zone["user_keys_pool"].partition(":")
    pool_options = pool_removal.pool_and_namespace_options(pool, namespace)
    listed = program.run(["rados", *pool_options, "ls"], admin.seconds)
    return keys.access in listed.splitlines()
