"""The keys that a CephObjectStoreUser takes from Secrets. A plan has only their digests."""

from collections.abc import Iterator
from itertools import chain

from orchestrator.kinds import known
from orchestrator.kinds.object_stores import given_secrets
from orchestrator.kinds.object_stores.s3_users import user_context
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import SecretValue
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason

User = Child[ObjectStoreUserSpec]


def _pairs(user: User) -> Iterator[tuple[SecretValue, SecretValue]]:
    for pair in user.spec.keys:
        if pair.access_key_ref and pair.secret_key_ref:
            yield pair.access_key_ref, pair.secret_key_ref


def _digest(user: User, source: SecretValue, facts: Facts) -> str:
    """Return the digest of the value to which `source` refers, or "" if there is no such value.

    On hosts, the values come from the inventory, and the facts have their digests. In Kubernetes
    (`has_secrets`), the Secrets were read with the user and are in `given_keys`. There, `in_ceph`
    is the digest that the facts show once Ceph has this value.
    """
    if not facts.platform.has_secrets:
        return known.secrets(facts).get(source.name, {}).get(source.key, "")
    secret_value = user_context.context_of(user).given_keys.get((source.name, source.key))
    return secret_value.in_ceph if secret_value else ""


def digests(user: User, facts: Facts) -> dict[str, str]:
    """Map the digest of each access key to the digest of its secret key."""
    return {
        _digest(user, access, facts): _digest(user, secret, facts)
        for access, secret in _pairs(user)
    }


def as_input(user: User) -> list[dict[str, dict[str, str]]]:
    """Return the references to the user's keys in Secrets, as input for the Ansible module."""
    return [
        {"access": access.as_input, "secret": secret.as_input} for access, secret in _pairs(user)
    ]


def missing_secret_blockers(user: User, facts: Facts) -> Iterator[Reason]:
    """Yield a blocker for each key whose Secret is missing or unreadable."""
    place = facts.platform.place_of_secrets(user.key.namespace)
    # In Kubernetes, the Secret may be applied later.
    may_appear = facts.platform.missing_objects_may_appear
    for source in chain.from_iterable(_pairs(user)):
        secret_value = user_context.context_of(user).given_keys.get((source.name, source.key))
        if refused := given_secrets.unusable_reason(
            source.name, secret_value, f"user {user.key.name}", facts
        ):
            yield refused
        elif not _digest(user, source, facts):
            text = f"user {user.key.name} needs the Secret {source.name} with the key {source.key}"
            yield Reason(code="SecretMissing", message=f"{text} in {place}", transient=may_appear)


def _check(spec: ObjectStoreUserSpec) -> Iterator[Finding]:
    if len(spec.keys) > user_context.MOST_KEYS:
        yield Finding(("keys",), f"has more than {user_context.MOST_KEYS} items", "use more users")
    for index, pair in enumerate(spec.keys):
        sources = {"accessKeyRef": pair.access_key_ref, "secretKeyRef": pair.secret_key_ref}
        for field, source in sources.items():
            if not (source and given_secrets.is_secret_name(source.name)):
                remedy = "write {name: SECRET, key: KEY}"
                yield Finding(("keys", index, field), "must name a Secret", remedy)


ERROR_RULES = (Rule(_check, ("keys.**",)),)
"""The validation rules, each with the fields of the spec that it checks."""
