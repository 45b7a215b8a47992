"""Finds the user name and the password that a CephBucketTopic reads from Secrets.

A plan contains only digests of these values.
"""

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from orchestrator.kinds.notifications.topic_spec import TopicSpec
from orchestrator.kinds.object_stores import contents
from orchestrator.kinds.object_stores.spec import SecretValue
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.objects import Child

_PARTS = ("user", "password")


@dataclass(frozen=True, slots=True, kw_only=True)
class Seen:
    """A value in a Secret of Kubernetes. `digest` is for our record, `in_ceph` for a look."""

    digest: str
    uid: str
    version: str
    in_ceph: str = ""


def read_secrets(raw: Raw, around: Surroundings) -> Mapping[str, Seen]:
    """Read the topic's login Secrets from the topic's namespace. Empty outside Kubernetes."""
    return dict(_seen(raw, around)) if around.platform.has_secrets else {}


def _seen(raw: Raw, around: Surroundings) -> Iterator[tuple[str, Seen]]:
    for part in _PARTS:
        name, key = (
            text_at(raw, "spec", "endpoint", "kafka", f"{part}SecretRef", field)
            for field in ("name", "key")
        )
        namespace = text_at(raw, "metadata", "namespace")
        secret = around.get("Secret", namespace, name) if is_secret_name(name) else None
        if value := text_at(secret, "data", key):
            uid, version = (text_at(secret, "metadata", one) for one in ("uid", "resourceVersion"))
            digest = hashlib.sha256(f"{uid}/{value}".encode()).hexdigest()
            yield (
                part,
                Seen(
                    digest=digest, uid=uid, version=version, in_ceph=contents.digest_of_data(value)
                ),
            )


def _secrets_of(topic: Child[TopicSpec]) -> Mapping[str, Seen]:
    return topic.context.secrets if topic.context else {}


def is_secret_name(name: str) -> bool:
    """Return whether the name is safe as a part of a URL of the API server."""
    return name[:1].isalnum() and all(one.isalnum() or one in "._-" for one in name)


def references(spec: TopicSpec) -> dict[str, SecretValue]:
    kafka = spec.endpoint.kafka
    named = (kafka.user_secret_ref, kafka.password_secret_ref) if kafka else ()
    return {part: one for part, one in zip(_PARTS, named, strict=False) if one}


def digests(topic: Child[TopicSpec], facts: Facts) -> dict[str, str]:
    """Return the digests of the topic's user name and password. Missing values are left out."""
    if facts.platform.has_secrets:
        return {part: seen.digest for part, seen in _secrets_of(topic).items()}
    return {
        part: digest
        for part, source in references(topic.spec).items()
        for host in facts.hosts.values()
        if (digest := host.secrets.get(source.name, {}).get(source.key))
    }


def digests_in_ceph(topic: Child[TopicSpec], facts: Facts) -> dict[str, str]:
    """Return the digests that a look reports if the topic has this user name and password."""
    if facts.platform.has_secrets:
        return {part: seen.in_ceph for part, seen in _secrets_of(topic).items()}
    return digests(topic, facts)


def for_status(topic: Child[TopicSpec]) -> list[dict[str, str]]:
    sources = references(topic.spec)
    found = {sources[part].name: one for part, one in _secrets_of(topic).items() if part in sources}
    namespace = topic.key.namespace
    return [
        {"name": name, "namespace": namespace, "resourceVersion": seen.version, "uid": seen.uid}
        for name, seen in sorted(found.items())
    ]
