"""Reads the Secrets that a CephObjectStoreUser needs from its own namespace."""

import base64
import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

from orchestrator.kinds.object_stores import contents, given_secrets
from orchestrator.model.facts import UserSecret
from orchestrator.model.formats.raw import Raw, mapping_at, text_at, texts_at, value_at
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.objects import Child

MOST_KEYS = 16
"""The maximum length of `spec.keys`. Each key costs the operator two requests in every pass."""
MAX_SECRET_FIELDS = 64
"""The maximum number of fields read from a Secret. A tenant could add thousands of them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """The Secrets that concern a CephObjectStoreUser in Kubernetes. Empty on hosts.

    - `given_keys`: the values of `spec.keys`, by the Secret's name and key
    - `tenant_namespace`: the user's namespace, if it is not the cluster's
    - `delivered_secret`: the Secret that we wrote for a tenant. The facts lack other namespaces'
      Secrets.
    """

    given_keys: Mapping[tuple[str, str], given_secrets.SecretDigests] = field(default_factory=dict)
    tenant_namespace: str = ""
    delivered_secret: tuple[UserSecret, ...] = ()


def context_of(user: Child[Any]) -> Context:
    return user.context or Context()


def secret_name(store: str, user: str) -> str:
    return f"rook-ceph-object-user-{store}-{user}"


def cluster_namespace(raw: Raw, _surroundings: Surroundings) -> str:
    return text_at(raw, "spec", "clusterNamespace") or text_at(raw, "metadata", "namespace")


def read(raw: Raw, surroundings: Surroundings) -> Context:
    digests_by_source = {}
    for pair in _items(raw, "spec", "keys")[:MOST_KEYS]:
        for source in (mapping_at(pair, "accessKeyRef"), mapping_at(pair, "secretKeyRef")):
            if secret_value := given_secrets.read(raw, source, surroundings):
                digests_by_source[secret_value.secret, text_at(source, "key")] = secret_value
    namespace = text_at(raw, "metadata", "namespace")
    if not surroundings.platform.has_tenants or namespace == cluster_namespace(raw, surroundings):
        return Context(given_keys=digests_by_source)
    return Context(
        given_keys=digests_by_source,
        tenant_namespace=namespace,
        delivered_secret=_delivered_secret(raw, surroundings),
    )


def _items(raw: Raw | None, *path: str) -> list[Raw]:
    listed = value_at(raw, *path)
    return list(listed) if isinstance(listed, list | tuple) else []


def _delivered_secret(user: Raw, surroundings: Surroundings) -> tuple[UserSecret, ...]:
    """Return the digests of the Secret that we wrote for this user. Empty if there is none."""
    name = secret_name(text_at(user, "spec", "store"), text_at(user, "metadata", "name"))
    secret = given_secrets.secret_in_same_namespace(user, name, surroundings)
    uid = text_at(user, "metadata", "uid")
    owner_uids = [text_at(owner, "uid") for owner in _items(secret, "metadata", "ownerReferences")]
    if uid not in owner_uids:
        return ()
    fields = islice(texts_at(secret, "data").items(), MAX_SECRET_FIELDS)
    values = {key: contents.digest_of_data(text) for key, text in fields}
    written_digest = text_at(secret, "metadata", "annotations", "orchestrator.ceph.io/record")
    intact = written_digest == _digest(texts_at(secret, "data"))
    return (UserSecret(name=name, owner=uid, values=values, intact=intact),)


def _digest(data: Mapping[str, str]) -> str:
    """Return the digest that the module `ceph_kubernetes_secret` annotates its Secrets with."""
    texts = {key: base64.b64decode(text).decode(errors="replace") for key, text in data.items()}
    return contents.digest(json.dumps(texts, sort_keys=True))
