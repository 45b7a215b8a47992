"""Plans the Secret of a CephObjectStoreUser. It has the same name and content as in Rook.

A tenant is a Kubernetes namespace other than the CephCluster's. The facts lack its Secrets, so the
Secret that we wrote there comes from the field `delivered_secret` of the user's context. The
context has the Kubernetes objects that were read together with the CephObjectStoreUser.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from orchestrator.kinds import user_secrets
from orchestrator.kinds.object_stores import contents, given_secrets, reported
from orchestrator.kinds.object_stores.rgw import options, served
from orchestrator.kinds.object_stores.s3_users import user_context
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.user_secrets import SecretChanges, WantedSecret
from orchestrator.model.facts import Facts, UserSecret
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason
from orchestrator.planning.options import option_values
from orchestrator.shared import kube_names


def secret_name(user: Child[ObjectStoreUserSpec]) -> str:
    return user_context.secret_name(user.spec.store, user.key.name)


def _existing_secrets(owner: Child[Any], facts: Facts) -> tuple[UserSecret, ...]:
    return (
        user_secrets.owned_secrets(owner, facts) or user_context.context_of(owner).delivered_secret
    )


def key_names(store: str, user: str) -> dict[str, str]:
    """Return the placeholders for a user's two keys. The Ansible role puts in the real keys.

    They include the store, because a user's name is unique only within its store.
    """
    return {"AccessKey": f"{store}/{user}/access_key", "SecretKey": f"{store}/{user}/secret_key"}


def plan_secret(
    user: Child[ObjectStoreUserSpec], store: Child[ObjectStoreSpec], facts: Facts, *, renewed: bool
) -> SecretChanges:
    """Plan the changes to the Secret of a CephObjectStoreUser.

    `renewed` is true if this run creates or changes the user.
    """
    if not facts.platform.has_secrets:
        return SecretChanges()
    name = user.key.name
    secret = WantedSecret(
        name=secret_name(user),
        public_values=public_values(store, facts),
        key_names=key_names(user.spec.store, name),
        digests=key_digests(user, name, facts),
        labels={
            "app": "rook-ceph-rgw",
            "user": kube_names.label_value(name),
            "rook_object_store": kube_names.label_value(store.key.name),
        },
    )
    planned = plan_without_fallback(user, secret, store, facts, renewed=renewed)
    context = user_context.context_of(user)
    tenant_namespace = {"namespace": context.tenant_namespace} if context.tenant_namespace else {}
    # Each of the `entries` describes one Secret for the Ansible role.
    return replace(planned, entries=tuple(entry | tenant_namespace for entry in planned.entries))


def plan_without_fallback(
    owner: Child[Any],
    secret: WantedSecret,
    store: Child[ObjectStoreSpec],
    facts: Facts,
    *,
    renewed: bool,
) -> SecretChanges:
    """Plan the Secret of a user or an account, unless its address would fall back to HTTP."""
    if _changes_address(owner, secret, facts) and served.awaits_https(store, facts):
        text = f"the Secret {secret.name} stays as it is, until object store {store.key.name} "
        text += "serves the HTTPS address of its manifest"
        reason = Reason(code="ObjectUserWaits", message=text, transient=True, object=owner.key)
        return SecretChanges(blocked=(reason,))
    delivered = user_context.context_of(owner).delivered_secret
    return user_secrets.plan_secret(owner, secret, facts, renewed=renewed, elsewhere=delivered)


def _changes_address(owner: Child[Any], wanted: WantedSecret, facts: Facts) -> bool:
    """Return whether the Secret has another address now. We see only its digest, not its scheme."""
    return any(
        not option_values.are_equivalent(digest, wanted.public_values["Endpoint"])
        for secret in _existing_secrets(owner, facts)
        if secret.name == wanted.name and (digest := secret.values.get("Endpoint"))
    )


def key_digests(owner: Child[Any], user: str, facts: Facts) -> dict[str, str]:
    """Return the digest of the key that the Secret must get, or {} if its key is still valid."""
    user_in_ceph = contents.store_contents(owner.spec.store, facts).users.get(user)
    # We see only digests of keys: in the Secrets' `values`, and in the `keys` of Ceph's user.
    digests_in_secrets = {
        secret.values.get("SecretKey") for secret in _existing_secrets(owner, facts)
    }
    if user_in_ceph and user_in_ceph.keys and digests_in_secrets.isdisjoint(user_in_ceph.keys):
        return {key_names(owner.spec.store, user)["SecretKey"]: user_in_ceph.keys[0]}
    return {}


def public_values(store: Child[ObjectStoreSpec], facts: Facts) -> dict[str, str]:
    """Return the non-secret fields of a user's Secret. These fields describe the object store."""
    # Use the ports, certificate and advertised name that are in effect now.
    store = served.store_for_clients(store, facts)
    certificate = options.certificate_secret_name(store.spec)
    return {
        "Endpoint": endpoint(store),
        **({"SSLCertSecretName": certificate} if certificate else {}),
    }


def endpoint(store: Child[ObjectStoreSpec]) -> str:
    """Return the store's URL for applications.

    Prefer `advertiseEndpoint`, then HTTPS, then HTTP.
    """
    http_urls, https_urls = reported.endpoints(store)
    advertised = store.spec.hosting.advertise_endpoint if store.spec.hosting else None
    ordered = (
        (*http_urls, *https_urls)
        if advertised and not advertised.use_tls
        else (*https_urls, *http_urls)
    )
    return next(iter(ordered), "")


def status_fields(user: Child[ObjectStoreUserSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the fields of the status that only CephObjectStoreUsers have."""
    name = secret_name(user)
    exists = any(secret.name == name for secret in _existing_secrets(user, facts))
    # `given_keys` has the keys that the user supplies in other Secrets, through `spec.keys`.
    keys = given_secrets.for_status(
        user_context.context_of(user).given_keys.values(), user.key.namespace
    )
    return {"info": {"secretName": name} if exists else {}, "keys": keys}
