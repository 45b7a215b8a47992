"""Records which Kubernetes namespace (tenant) owns an S3 user, and prevents foreign takeovers."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..ceph import config_keys
from ..cluster import managed_resources
from ..cluster.rgw import object_users
from . import given_keys

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..ceph.ceph_client import CephClient

KIND = "UserNamespace"
"""The kind of our config-key entries. The entry `UserNamespace/STORE/USER` holds the namespace."""


def check_takeover(user: Mapping[str, Any], present: Mapping[str, Any]) -> None:
    """Raise NotOursError unless a tenant may take over this existing user.

    It must be an ordinary user whose keys are already in the tenant's Secret, which is the case if
    Rook created it.

    `user` is the requested user: `user["tenant"]` is its namespace, and `user["proof"]` is the name
    of that Secret. `present` is RGW's description of the existing user. An ordinary user is in no
    account, is no admin or system user, and has the default `op_mask`: read, write, delete.
    """
    secret = given_keys.read_secret(user["tenant"], user["proof"])
    tenant_key_pair = secret.get("AccessKey"), secret.get("SecretKey")
    main_keys = [key for key in present["keys"] if key["user"] == user["name"]]  # not a subuser's
    is_privileged = any(present.get(flag) in (True, "true") for flag in ("admin", "system"))
    is_ordinary = (
        not present.get("account_id")
        and present["op_mask"] == object_users.EVERY
        and not is_privileged
    )
    if (
        not is_ordinary
        or tenant_key_pair not in given_keys.active_keys({"keys": main_keys}).items()
    ):
        raise managed_resources.NotOursError(
            "it exists and is somebody else's. Choose another name"
        )


def record_tenant(client: CephClient, user: Mapping[str, Any]) -> None:
    """Store which tenant owns the user, or delete that entry if it has no tenant."""
    name = f"{user['store']}/{user['name']}"
    if user.get("tenant"):
        managed_resources.write_record(client, KIND, name, user["tenant"])
    elif config_keys.get(client, f"{managed_resources.PREFIX}{KIND}/{name}") not in (None, ""):
        managed_resources.delete_record(client, KIND, name)
