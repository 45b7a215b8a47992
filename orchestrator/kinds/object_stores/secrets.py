"""Plans the Secret of a CephObjectStoreUser. It has the same name and content as in Rook."""

from collections.abc import Mapping
from typing import Any

from orchestrator.kinds import user_secrets
from orchestrator.kinds.object_stores import contents, options, reported
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.user_secrets import SecretChanges, Wanted
from orchestrator.model.facts import Facts
from orchestrator.model.formats import kube_names
from orchestrator.model.objects import Child


def secret_name(user: Child[ObjectStoreUserSpec]) -> str:
    return f"rook-ceph-object-user-{user.spec.store}-{user.key.name}"


def plan_secret(
    user: Child[ObjectStoreUserSpec], store: Child[ObjectStoreSpec], facts: Facts, *, renewed: bool
) -> SecretChanges:
    """Plan the changes to the Secret of a CephObjectStoreUser.

    `renewed` is true if this run creates or changes the user.
    """
    if not facts.platform.has_secrets:
        return SecretChanges()
    name = user.key.name
    secret = Wanted(
        name=secret_name(user),
        texts=public_values(store),
        keys={"AccessKey": f"{name}/access_key", "SecretKey": f"{name}/secret_key"},
        digests=key_digests(user, name, facts),
        labels={
            "app": "rook-ceph-rgw",
            "user": kube_names.label_value(name),
            "rook_object_store": kube_names.label_value(store.key.name),
        },
    )
    return user_secrets.plan_secret(user, secret, facts, renewed=renewed)


def key_digests(owner: Child[Any], user: str, facts: Facts) -> dict[str, str]:
    """Return the digest of the key that a Secret must have. Any valid key may stay there."""
    present = contents.of_store(owner.spec.store, facts).users.get(user)
    given = {secret.values.get("SecretKey") for secret in user_secrets.owned_secrets(owner, facts)}
    if present and present.keys and given.isdisjoint(present.keys):
        return {f"{user}/secret_key": present.keys[0]}
    return {}


def public_values(store: Child[ObjectStoreSpec]) -> dict[str, str]:
    """Return the non-secret fields of a user's Secret. These fields describe the object store."""
    certificate = options.certificate_secret_name(store.spec)
    return {
        "Endpoint": endpoint(store),
        **({"SSLCertSecretName": certificate} if certificate else {}),
    }


def endpoint(store: Child[ObjectStoreSpec]) -> str:
    """Return the store's URL for applications.

    Prefer `advertiseEndpoint`, then HTTPS, then HTTP.
    """
    plain, secure = reported.endpoints(store)
    told = store.spec.hosting and store.spec.hosting.advertise_endpoint
    ordered = (*plain, *secure) if told and not told.use_tls else (*secure, *plain)
    return next(iter(ordered), "")


def status_fields(user: Child[ObjectStoreUserSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the fields of the status that only CephObjectStoreUsers have."""
    name = secret_name(user)
    there = any(one.name == name for one in user_secrets.owned_secrets(user, facts))
    return {"info": {"secretName": name} if there else {}}
