"""Reads and changes the topics of one object store, and the notifications of its buckets."""

from __future__ import annotations

import uuid
from functools import partial
from typing import TYPE_CHECKING, Any

from ..cluster.rgw import object_stores, object_users
from ..common.managed_file import HostError
from ..shared.stored import RGW_ADMIN_USER
from . import access, client, notifications, topics

if TYPE_CHECKING:
    from collections.abc import Mapping
    from xml.etree import ElementTree as ET

    from ..ceph.ceph_client import CephClient
    from .signing import Keys


_CREATE_ADMIN_USER = (
    "user",
    "create",
    f"--uid={RGW_ADMIN_USER}",
    "--display-name=RGW Admin Ops User",
    "--caps=buckets=*;users=*;usage=read;metadata=read;zone=read",
)
_NOT_FOUND_MESSAGES = ("(2) No such file or directory", "err=-2", "rc 2: ")
_NEEDS_HTTPS = (
    "Ceph takes a password only over HTTPS. Give the store a gateway.securePort, or set "
    "rgw_allow_notification_secrets_in_cleartext in its gateway.rgwConfig"
)


def owner_of(topic: Mapping[str, Any]) -> str:
    """Return the user who owns a topic. Old releases of Ceph call it `user`, or record none."""
    return str(topic.get("owner") or topic.get("user") or "")


def _require_passwords_over_http(sns: client.Client) -> None:
    """Check that the gateway accepts topic passwords over plain HTTP. Raise HostError if not.

    The check creates a temporary topic with a dummy password. A real password would cross
    the network unencrypted before the gateway could refuse it.
    """
    name = f"ceph-orchestrator-trial-{uuid.uuid4().hex}"  # a fixed name could be somebody's
    attributes = {"push-endpoint": "http://nobody:nothing@trial.invalid"}
    try:
        answer = sns.sns("CreateTopic", topics.create_topic_parameters(name, attributes))
    except client.S3Error as error:
        if error.code == "InvalidArgument":
            raise HostError(_NEEDS_HTTPS) from None
        raise
    sns.sns("DeleteTopic", {"TopicArn": answer.findtext(".//TopicArn") or ""})


class StoreEvents:
    """Reads and changes the topics and bucket notifications of one object store.

    The store's gateway and each user's keys are looked up only once.
    """

    def __init__(self, ceph: CephClient, store: Mapping[str, Any], namespace: str) -> None:
        self._store = store
        self._gateway = access.EndpointSearch(ceph, store, namespace)
        self._keys: dict[str, Keys] = {}
        self._arns: dict[str, str] = {}

    def topic(self, name: str) -> Mapping[str, Any] | None:
        """Return a topic, or None if it does not exist.

        The result may contain a password, so never show it to users.
        """
        answer = self._query_if_exists("topic", "get", f"--topic={name}")
        if not answer:
            return None
        # Older releases have it a level down.
        topic: Mapping[str, Any] = answer.get("topic", answer)
        self._arns[name] = topic["arn"]
        return topic

    def arn(self, name: str) -> str:
        if name not in self._arns and not self.topic(name):
            raise HostError(f"the store has no topic {name}")
        return self._arns[name]

    def write_topic(
        self, name: str, attributes: Mapping[str, str], existing: Mapping[str, Any] | None
    ) -> None:
        sns = self._as_owner_of(existing)
        authority = attributes["push-endpoint"].split("/")[2]
        has_password = "@" in authority
        if has_password and not sns.endpoint.tls:
            _require_passwords_over_http(sns)
        answer = sns.sns("CreateTopic", topics.create_topic_parameters(name, attributes))
        self._arns[name] = answer.findtext(".//TopicArn") or ""

    def remove_topic(self, existing: Mapping[str, Any]) -> None:
        self._as_owner_of(existing).sns("DeleteTopic", {"TopicArn": existing["arn"]})

    def bucket_owner(self, bucket: str) -> str:
        """Return the owner of the bucket, or "" if the bucket does not exist."""
        metadata = self._query_if_exists("metadata", "get", f"bucket:{bucket}")
        return str(metadata["data"]["owner"]) if metadata else ""

    def notifications_named(self, user: str, bucket: str, name: str) -> list[ET.Element]:
        answer = self._as_user(user).bucket("GET", bucket, {"notification": ""})
        return notifications.find(client.parse_xml(answer), name)

    def write_notification(self, user: str, bucket: str, wanted: ET.Element) -> None:
        self._as_user(user).bucket("PUT", bucket, {"notification": ""}, notifications.body(wanted))

    def remove_notification(self, user: str, bucket: str, name: str) -> None:
        if not name:
            raise HostError("without a name, Ceph would remove all notifications of the bucket")
        self._as_user(user).bucket("DELETE", bucket, {"notification": name})

    def _as_owner_of(self, topic: Mapping[str, Any] | None) -> client.Client:
        """Return a client with the keys of the topic's owner. Only the owner may change it."""
        owner = owner_of(topic or {}) or RGW_ADMIN_USER
        if owner == RGW_ADMIN_USER and owner not in self._keys:
            self._keys[owner] = self._ensure_admin_user()
        return self._as_user(owner)

    def _ensure_admin_user(self) -> Keys:
        """Return the keys of the user that owns new topics, and create that user if needed."""
        query = partial(object_stores.query_for_user, self._store)
        read = ("user", "info", f"--uid={RGW_ADMIN_USER}")
        try:
            user = query(read)
        except HostError as error:
            if object_users.UNKNOWN not in str(error):  # RGW's message for a missing user
                raise
            user = query(_CREATE_ADMIN_USER)
        else:
            for command in (
                *object_users.key_commands(RGW_ADMIN_USER, user),
                *object_users.unusable_key_commands(RGW_ADMIN_USER, user, query),
            ):
                object_stores.run_for_user(self._store, command)
                user = query(read)
        return access.first_active_keys(user)

    def _as_user(self, user: str) -> client.Client:
        if user not in self._keys:
            self._keys[user] = access.user_keys(self._store, user)
        return client.Client(self._gateway.result(), self._keys[user])

    def _query_if_exists(self, *arguments: str) -> Mapping[str, Any] | None:
        try:
            return dict(object_stores.query_for_user(self._store, arguments))
        except HostError as error:
            if any(text in str(error) for text in _NOT_FOUND_MESSAGES):
                return None
            raise
