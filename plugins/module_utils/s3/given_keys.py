"""Gives a user of an object store the keys that Secrets have. No key is ever an argument."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes import identity as kubernetes_identity
from ..sites import user_commands
from ..sites.admin import Admin

if TYPE_CHECKING:
    from collections.abc import Mapping

    Raw = Mapping[str, Any]


def in_secret(namespace: str, name: str) -> Mapping[str, str]:
    return kubernetes_identity.secret_values(kubernetes_api.Api(namespace).get("Secret", name))


def value(source: Raw, namespace: str, secrets: Raw) -> str:
    """Read a Secret of the namespace or, on hosts, one of `secrets`."""
    values = in_secret(namespace, source["name"]) if namespace else secrets.get(source["name"])
    if not values or values.get(source["key"]) in (None, ""):
        raise HostError(f"the Secret {source['name']} has no value for {source['key']}")
    return str(values[source["key"]])


def read(user: Raw, secrets: Raw) -> dict[str, str]:
    """Return the wanted secret key of each access key."""

    def key(source: Raw) -> str:
        text = value(source, user["namespace"], secrets)
        if text.split() != [text]:
            place = f"{source['key']} of the Secret {source['name']}"
            raise HostError(f"{place} has a space or a line break, which clients drop; remove it")
        return text

    return {key(pair["access"]): key(pair["secret"]) for pair in user["keys_from"]}


def of_user(info: Raw) -> dict[str, str]:
    active = (key for key in info.get("keys") or () if key.get("active", True))
    return {key["access_key"]: key["secret_key"] for key in active}


def write(user: Raw, keys: Mapping[str, str]) -> None:
    """Replace all S3 keys in one step, so that the old ones stay if Ceph refuses."""
    if user_commands.goes_to_master(user):
        raise HostError("only the master zone can set keys; describe the user in its cluster")
    zone = user["zone"] or user["store"]
    realm, group = (zone if user[part] is None else user[part] for part in ("realm", "zonegroup"))
    admin, name = Admin(realm, group, zone), user["name"]
    stored = admin.query("metadata", "get", f"user:{name}")
    stored["data"]["keys"] = [
        {"user": name, "access_key": access, "secret_key": secret, "active": True}
        for access, secret in keys.items()
    ]
    try:
        admin.change("metadata", "put", f"user:{name}", document=stored)
    except HostError as error:
        if ": rc 17: " not in str(error):
            raise
        raise HostError("another user has one of its access keys; choose another key") from None
