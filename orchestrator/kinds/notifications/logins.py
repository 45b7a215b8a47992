"""Finds the user name and the password that a CephBucketTopic reads from Secrets.

A plan contains only digests of these values. The functions return mappings whose keys are the two
parts of a Kafka login: `user` and `password`.

In Kubernetes (`platform.has_secrets`), `read_secrets` reads the Secrets, and its result is kept in
`topic.context`. On hosts, the values come from the inventory, and the facts have their digests.
"""

from collections.abc import Mapping

from orchestrator.kinds.notifications.topic_spec import TopicSpec
from orchestrator.kinds.object_stores import given_secrets
from orchestrator.kinds.object_stores.given_secrets import SecretDigests
from orchestrator.kinds.object_stores.spec import SecretValue
from orchestrator.model.facts import Facts
from orchestrator.model.formats.raw import Raw, mapping_at
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason


def read_secrets(raw: Raw, surroundings: Surroundings) -> Mapping[str, SecretDigests]:
    """Read the topic's login Secrets from the topic's namespace. Empty outside Kubernetes.

    `raw` is the topic's manifest, and `surroundings` looks up other objects.
    """
    kafka = mapping_at(raw, "spec", "endpoint", "kafka")
    references_by_part = {
        "user": mapping_at(kafka, "userSecretRef"),
        "password": mapping_at(kafka, "passwordSecretRef"),
    }
    secrets = {}
    for part, reference in references_by_part.items():
        if secret_value := given_secrets.read(raw, reference, surroundings):
            secrets[part] = secret_value
    return secrets


def _secrets_of(topic: Child[TopicSpec]) -> Mapping[str, SecretDigests]:
    return topic.context.secrets if topic.context else {}


def references(spec: TopicSpec) -> dict[str, SecretValue]:
    kafka = spec.endpoint.kafka
    if not kafka:
        return {}
    by_part = {"user": kafka.user_secret_ref, "password": kafka.password_secret_ref}
    return {part: reference for part, reference in by_part.items() if reference}


def digests(topic: Child[TopicSpec], facts: Facts) -> dict[str, str]:
    """Return the digests of the topic's user name and password. Missing values are left out."""
    if facts.platform.has_secrets:
        return {part: secret_value.digest for part, secret_value in _secrets_of(topic).items()}
    digest_by_part = {}
    for part, source in references(topic.spec).items():
        for host in facts.hosts.values():
            if digest := host.secrets.get(source.name, {}).get(source.key):
                digest_by_part[part] = digest
    return digest_by_part


def unusable_reason(
    topic: Child[TopicSpec], part: str, needed_by: str, facts: Facts
) -> Reason | None:
    """Return why the user name or the password cannot be used, although its Secret exists.

    `needed_by` names the resource that needs the value, for the message.
    """
    name = references(topic.spec)[part].name
    return given_secrets.unusable_reason(name, _secrets_of(topic).get(part), needed_by, facts)


def digests_in_ceph(topic: Child[TopicSpec], facts: Facts) -> dict[str, str]:
    """Return the digests that the facts show if the topic in Ceph has the wanted login.

    In Kubernetes they differ from those of `digests`, which also depend on the Secret's uid.
    """
    if facts.platform.has_secrets:
        return {part: secret_value.in_ceph for part, secret_value in _secrets_of(topic).items()}
    return digests(topic, facts)


def for_status(topic: Child[TopicSpec]) -> list[dict[str, str]]:
    return given_secrets.for_status(_secrets_of(topic).values(), topic.key.namespace)
