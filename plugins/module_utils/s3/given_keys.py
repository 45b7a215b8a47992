"""Reads user-provided S3 keys and topic passwords from Secrets."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError
from ..kubernetes import api as kubernetes_api
from ..kubernetes import identity as kubernetes_identity

if TYPE_CHECKING:
    from collections.abc import Mapping

    Raw = Mapping[str, Any]


def read_secret(namespace: str, name: str) -> Mapping[str, str]:
    return kubernetes_identity.secret_values(kubernetes_api.Api(namespace).get("Secret", name))


def secret_value(source: Raw, namespace: str, secrets: Raw) -> str:
    """Return the value of the Secret `source["name"]` at `source["key"]`.

    In Kubernetes, read the Secret from `namespace`. On hosts, take it from `secrets`.
    """
    values = read_secret(namespace, source["name"]) if namespace else secrets.get(source["name"])
    if not values or values.get(source["key"]) in (None, ""):
        raise HostError(f"the Secret {source['name']} has no value for {source['key']}")
    return str(values[source["key"]])


def read(user: Raw, secrets: Raw) -> dict[str, str]:
    """Map each access key that the manifest gives the user to its secret key.

    Each entry of `user["keys_from"]` has two references to Secrets, `access` and `secret`.
    """

    def read_key(source: Raw) -> str:
        text = secret_value(source, user["namespace"], secrets)
        has_whitespace = text.split() != [text]
        if has_whitespace:
            place = f"{source['key']} of the Secret {source['name']}"
            raise HostError(f"{place} has a space or a line break, which clients drop; remove it")
        return text

    return {read_key(pair["access"]): read_key(pair["secret"]) for pair in user["keys_from"]}


def active_keys(info: Raw) -> dict[str, str]:
    """Map each active access key in RGW's description of a user (`info`) to its secret key."""
    active = (key for key in info.get("keys") or () if key.get("active", True))
    return {key["access_key"]: key["secret_key"] for key in active}
