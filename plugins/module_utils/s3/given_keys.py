"""Reads the keys and passwords that Secrets have for the users and topics of an object store."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes import identity as kubernetes_identity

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
