"""Reads digests of the Secret values that a resource refers to, in its own namespace."""

import base64
import hashlib
from collections.abc import Iterable
from dataclasses import dataclass

from orchestrator.kinds.object_stores import contents
from orchestrator.model import unreadable_secrets
from orchestrator.model.facts import Facts, UnreadableSecret
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.plan import Reason
from orchestrator.shared import ciphertext
from orchestrator.shared.kube_names import NAME_LIMIT


@dataclass(frozen=True, slots=True, kw_only=True)
class SecretDigests:
    """The digests of a value in a Kubernetes Secret.

    - `secret`, `uid`, `version`: the Secret's name, uid and resourceVersion
    - `digest`: a hash of the uid and the value. It goes into our config hash.
    - `in_ceph`: the digest that the facts show if Ceph has this value
    """

    secret: str
    digest: str
    uid: str
    version: str
    in_ceph: str = ""
    encrypted: str = ""
    """An error text if the value is still encrypted. It names the encryption tool."""


def is_secret_name(name: str) -> bool:
    """Return whether the name is safe as a part of a URL of the API server."""
    is_well_formed = len(name) <= NAME_LIMIT and name.isascii() and name[:1].isalnum()
    return is_well_formed and all(letter.isalnum() or letter in "._-" for letter in name)


def secret_in_same_namespace(resource: Raw, name: str, surroundings: Surroundings) -> Raw | None:
    """Return the Secret `name` in the resource's namespace. Always None outside Kubernetes."""
    namespace = text_at(resource, "metadata", "namespace")
    is_readable = surroundings.platform.has_secrets and is_secret_name(name)
    return surroundings.get("Secret", namespace, name) if is_readable else None


def read(resource: Raw, reference: Raw, surroundings: Surroundings) -> SecretDigests | None:
    """Read the value that `reference` names with its `name` and `key`.

    Return None if it is missing, and on hosts, where the values are in the inventory.
    """
    name = text_at(reference, "name")
    secret = secret_in_same_namespace(resource, name, surroundings)
    if not (value := text_at(secret, "data", text_at(reference, "key"))):
        return None
    uid = text_at(secret, "metadata", "uid")
    version = text_at(secret, "metadata", "resourceVersion")
    digest = hashlib.sha256(f"{uid}/{value}".encode()).hexdigest()
    in_ceph = contents.digest_of_data(value)
    # The user may have applied the Secret without decrypting it first.
    problem = ciphertext.problem(base64.b64decode(value).decode(errors="replace"))
    encrypted = f"its key {text_at(reference, 'key')} {problem}" if problem else ""
    return SecretDigests(
        secret=name, digest=digest, uid=uid, version=version, in_ceph=in_ceph, encrypted=encrypted
    )


def unusable_reason(
    name: str, secret_value: SecretDigests | None, needed_by: str, facts: Facts
) -> Reason | None:
    """Return why an existing Secret value cannot be used, or None.

    `needed_by` names the resource that needs the value, for the message.
    """
    if not facts.platform.has_secrets:  # on hosts, the values come from the inventory
        return unreadable_secrets.refusal(name, needed_by, facts)
    if secret_value and secret_value.encrypted:
        unreadable = UnreadableSecret(problem=secret_value.encrypted, encrypted=True)
        return unreadable_secrets.reason(name, needed_by, unreadable)
    return None


def for_status(values: Iterable[SecretDigests], namespace: str) -> list[dict[str, str]]:
    """Return one entry for each Secret, as Rook lists them in a status."""
    value_by_secret = {secret_value.secret: secret_value for secret_value in values}
    return [
        {
            "name": name,
            "namespace": namespace,
            "resourceVersion": secret_value.version,
            "uid": secret_value.uid,
        }
        for name, secret_value in sorted(value_by_secret.items())
    ]
