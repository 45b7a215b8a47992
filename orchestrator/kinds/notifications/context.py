"""Reads what a CephBucketTopic needs from other objects: its Secrets and its object store."""

from collections.abc import Mapping
from dataclasses import dataclass

from orchestrator.kinds.notifications import logins, topic_names
from orchestrator.kinds.object_stores import given_secrets
from orchestrator.model.formats.raw import Raw, text_at, texts_at
from orchestrator.model.manifest.surroundings import Surroundings


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """A topic's login Secrets, and its store's value of `rgw_relaxed_topic_names`, if any."""

    secrets: Mapping[str, given_secrets.SecretDigests]
    relaxed_names: str


def read(raw: Raw, surroundings: Surroundings) -> Context:
    """Read the context of the topic whose manifest is `raw`."""
    namespace = text_at(raw, "spec", "objectStoreNamespace")
    name = text_at(raw, "spec", "objectStoreName")
    store = surroundings.get("CephObjectStore", namespace, name) if namespace else None
    rgw_config = texts_at(store, "spec", "gateway", "rgwConfig")
    command_flags = texts_at(store, "spec", "gateway", "rgwCommandFlags")
    # `relaxation` returns the value of `rgw_relaxed_topic_names`, or "". The later section wins.
    return Context(
        secrets=logins.read_secrets(raw, surroundings),
        relaxed_names=topic_names.relaxation(rgw_config, command_flags),
    )
