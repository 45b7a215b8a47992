"""Plans the Secret of a CephClient. The Secret has the same name and content as in Rook."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds import user_secrets
from orchestrator.kinds.clients import access, keyrings, rotation
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.kinds.user_secrets import SecretChanges, WantedSecret
from orchestrator.model.facts import AuthEntity, Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Reason

_KEY = re.compile(r"[-._a-zA-Z0-9]+")
"""The characters that Kubernetes allows in the keys of a Secret's `data`."""


def secret_name(client: Child[ClientSpec]) -> str:
    return client.spec.secret_name or f"rook-ceph-client-{client.key.name}"


def plan_secret(
    client: Child[ClientSpec], existing_user: AuthEntity | None, facts: Facts
) -> SecretChanges:
    """Plan the changes to a CephClient's Secret.

    `existing_user` is None if the Ceph user does not exist yet.
    """
    if client.spec.remove_secret:
        return user_secrets.plan_removal(client, facts)
    entity = access.ceph_user_name(client)
    user = entity.removeprefix("client.")
    # The Secret has the cephx key in the field `userKey`, and also in a field named after the user
    # if Kubernetes allows that name. `key_names` maps each such field to the Ceph user, and the
    # Ansible role fills in that user's key. `public_values` are the fields that are not
    # confidential.
    names = ("userKey", user) if _KEY.fullmatch(user) else ("userKey",)
    wanted = WantedSecret(
        name=secret_name(client),
        public_values={"userID": user},
        key_names=dict.fromkeys(names, entity),
        digests={entity: existing_user.key_digest} if existing_user else {},
    )
    # With `renewed`, the Secret is written even if it seems up to date: a new user has a new key.
    return user_secrets.plan_secret(client, wanted, facts, renewed=existing_user is None)


def ignored_annotation_notices(client: Child[ClientSpec]) -> Iterator[Reason]:
    if client.annotations.get(keyrings.HOSTS):
        text = (
            f"CephClient {client.key.name}: {keyrings.HOSTS} has no effect in Kubernetes; "
            f"applications read the Secret {secret_name(client)}"
        )
        yield Reason(code="KeyringNotWritten", message=text)


def status_fields(client: Child[ClientSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the fields of the status that only CephClients have."""
    name = secret_name(client)
    exists = any(secret.name == name for secret in user_secrets.owned_secrets(client, facts))
    # The mons store details of the cephx key, such as its generation. They go into `status.cephx`.
    key = rotation.stored_key_state(client, facts)
    cephx = {"cephx": dict(key.document)} if key else {}
    return {"info": {"secretName": name} if exists else {}, **cephx}
