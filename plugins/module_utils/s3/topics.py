"""Builds the requests for a topic, and compares a topic with its manifest.

This module sends no requests. Its messages never show an endpoint, because an endpoint
may contain a password.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, unquote, urlsplit

from ..ceph import owned

if TYPE_CHECKING:
    from collections.abc import Mapping

_DEFAULTS = {
    "amqp-ack-level": "broker",
    "cloudevents": "false",
    "kafka-ack-level": "broker",
    "mechanism": "PLAIN",
    "use-ssl": "false",
    "verify-ssl": "true",
}
_UNESCAPED_IN_LOGIN = "$&+,;="


def add_login_to_uri(uri: str, user: str | None, password: str | None) -> str:
    """Return the URI with the given user name and password.

    If `user` or `password` is None, that part of the URI is not changed.
    """
    if user is None and password is None:
        return uri
    parts = urlsplit(uri)
    login = (
        (parts.username or "") if user is None else quote(user, safe=_UNESCAPED_IN_LOGIN),
        (parts.password or "") if password is None else quote(password, safe=_UNESCAPED_IN_LOGIN),
    )
    host_and_port = parts.netloc.rpartition("@")[2]
    return parts._replace(netloc=f"{':'.join(login)}@{host_and_port}").geturl()


def attributes(topic: Mapping[str, Any], endpoint: str) -> dict[str, str]:
    return {
        **topic["attributes"],
        "push-endpoint": endpoint,
        "persistent": str(topic["persistent"]).lower(),
        "OpaqueData": topic["opaque_data"],
    }


def create_topic_parameters(name: str, wanted: Mapping[str, str]) -> dict[str, str]:
    """Return the parameters for the SNS request `CreateTopic`.

    This request also replaces the settings of an existing topic.
    """
    parameters = {"Name": name}
    non_empty = {key: value for key, value in wanted.items() if value}
    for number, (key, value) in enumerate(non_empty.items(), start=1):
        parameters[f"Attributes.entry.{number}.key"] = key
        parameters[f"Attributes.entry.{number}.value"] = value
    return parameters


def differences(wanted: Mapping[str, str], existing: Mapping[str, Any]) -> list[str]:
    """Return the names of the attributes that differ between `wanted` and the existing topic.

    `existing` is the output of `radosgw-admin topic get`.
    """
    present = _current_attributes(existing)
    changed = [name for name, value in wanted.items() if present.get(name) != value]
    if existing.get("policy"):  # `wanted` never has a policy
        changed.append("Policy")
    return changed


def setting_digests(existing: Mapping[str, Any]) -> dict[str, str]:
    """Return the topic's settings that a manifest can specify, each as a digest."""
    present = _current_attributes(existing)
    texts = {name: present.get(name, "") for name in (*_DEFAULTS, "amqp-exchange", "persistent")}
    texts["opaqueData"] = present["OpaqueData"]
    with suppress(ValueError):  # an invalid URI is omitted, so it matches no manifest
        uri = urlsplit(present["push-endpoint"])
        texts["uri"] = uri._replace(netloc=uri.netloc.rpartition("@")[2]).geturl()
        texts |= {"user": unquote(uri.username or ""), "password": unquote(uri.password or "")}
    return {name: owned.digest(text) for name, text in texts.items()}


def _current_attributes(existing: Mapping[str, Any]) -> dict[str, str]:
    target = existing.get("dest") or {}
    pairs = (
        argument.partition("=") for argument in str(target.get("push_endpoint_args")).split("&")
    )
    return {
        **_DEFAULTS,
        **{name: value for name, __, value in pairs},
        "push-endpoint": target.get("push_endpoint") or "",
        "persistent": str(bool(target.get("persistent"))).lower(),
        "OpaqueData": existing.get("opaqueData") or "",
    }
