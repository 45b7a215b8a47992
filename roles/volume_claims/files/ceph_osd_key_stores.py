"""The places for the key of an encrypted OSD: a Secret, or a key management service.

Names and formats are Rook's. `read` gives "" only if the store says that it has no such key.
"""

from __future__ import annotations

import base64
import json
import os
import ssl
import sys
from abc import ABC, abstractmethod
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import ceph_osd_azure as azure
from ceph_osd_https import Server, StoreError, tls
from ceph_osd_key_protect import KeyProtect
from ceph_osd_kmip import Kmip

if TYPE_CHECKING:
    from collections.abc import Mapping

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
NAME = "rook-ceph-osd-encryption-key-{claim}"
FIELD = "dmcrypt-key"


class Store(Protocol):
    """The interface for reading and writing one encryption key."""

    def read(self) -> str: ...

    def write(self, key: str) -> None: ...


class Secrets:
    """Gives access to the Kubernetes Secrets in the pod's namespace."""

    def __init__(self) -> None:
        host, port = (os.environ[f"KUBERNETES_SERVICE_{one}"] for one in ("HOST", "PORT"))
        self.account_token = (ACCOUNT / "token").read_text().strip()
        self._server = Server(
            f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}",
            tls((ACCOUNT / "ca.crt").read_text()),
            headers={"Authorization": f"Bearer {self.account_token}"},
        )
        self._path = f"/api/v1/namespaces/{os.environ['POD_NAMESPACE']}/secrets/"

    def get(self, name: str) -> dict[str, Any]:
        return self._server.ask("GET", self._path + name)

    def put(self, secret: Mapping[str, Any]) -> None:
        self._server.ask("PUT", self._path + secret["metadata"]["name"], secret)

    def required(self, name: str, field: str) -> str:
        return self.required_bytes(name, field).decode("utf-8", "replace").strip()

    def required_bytes(self, name: str, field: str) -> bytes:
        if (value := value_of(self.get(name), field)).strip():
            return value
        raise StoreError(f"the Secret {name} is missing, or has no key {field}")


def value_of(secret: Mapping[str, Any], field: str) -> bytes:
    return base64.b64decode((secret.get("data") or {}).get(field, ""))


class InSecret:
    """Stores the encryption key in a Kubernetes Secret.

    The operator only creates the empty Secret, so the operator never sees the key.
    """

    def __init__(self, secrets: Secrets, name: str) -> None:
        self._secrets, self._name = secrets, name

    def read(self) -> str:
        return value_of(self._secrets.get(self._name), FIELD).decode("utf-8", "replace")

    def write(self, key: str) -> None:
        secret = self._secrets.get(self._name)
        if not secret:
            raise StoreError(f"the Secret {self._name} is missing")
        self._secrets.put({**secret, "stringData": {FIELD: key}})


class ById(ABC):
    """Stores the encryption key on a server that assigns ids, and the id in a Kubernetes Secret.

    Such a server cannot change a key. So a new key gets a new id, and the old key is deleted.
    """

    _server: Kmip | KeyProtect
    _id: InSecret

    def read(self) -> str:
        key_id = self._current_id()
        return self._key(key_id) if key_id else ""

    def write(self, key: str) -> None:
        old = self._current_id()
        new = self._register(base64.b64decode(key), first=not old)
        if self._key(new) != key:
            raise StoreError("the key store gives back another key than it got")
        self._id.write(new)
        if old:
            self._destroy(old)

    def _current_id(self) -> str:
        return self._id.read()

    @abstractmethod
    def _register(self, key: bytes, *, first: bool) -> str: ...

    def _key(self, key_id: str) -> str:
        return base64.b64encode(self._server.get(key_id)).decode()

    def _destroy(self, key_id: str) -> None:
        """Delete an old key from the server. If that fails, only print a warning.

        A server may forbid the deletion. The rotation must still finish, so that the old key
        no longer opens any volume.
        """
        try:
            self._server.destroy(key_id)
        except StoreError as error:
            sys.stderr.write(f"the old key {key_id} stays on the server: {error}\n")


class InKmip(ById):
    """Stores the encryption key on a KMIP server."""

    _server: Kmip

    def __init__(self, secrets: Secrets, name: str, settings: Mapping[str, Any]) -> None:
        fields, details = ("CA_CERT", "CLIENT_CERT", "CLIENT_KEY"), settings["details"]
        context = tls(*(secrets.required(settings["secret"], one) for one in fields))
        self._server = Kmip(details["KMIP_ENDPOINT"], context, details.get("TLS_SERVER_NAME", ""))
        self._id = InSecret(secrets, name)

    def _register(self, key: bytes, *, first: bool) -> str:  # noqa: ARG002 - all keys are alike
        return self._server.register(key)


class InKeyProtect(ById):
    """Stores the encryption key in IBM Key Protect.

    As in Rook, the first key has the name of the PVC as its alias. Later keys have no alias,
    because an alias cannot move to another key in one step.
    """

    _server: KeyProtect

    def __init__(self, secrets: Secrets, claim: str, settings: Mapping[str, Any]) -> None:
        api_key = secrets.required(settings["secret"], "IBM_KP_SERVICE_API_KEY")
        self._server, self._claim = KeyProtect(settings["details"], api_key), claim
        self._id = InSecret(secrets, NAME.format(claim=claim))

    def _current_id(self) -> str:
        return self._id.read() or self._server.id_of(self._claim)

    def _register(self, key: bytes, *, first: bool) -> str:
        return self._server.register(key, self._claim, [self._claim] if first else [])


class InAzure:
    """Stores the encryption key as a secret in Azure Key Vault. Each write adds a version."""

    def __init__(self, secrets: Secrets, name: str, settings: Mapping[str, Any]) -> None:
        details = settings["details"]
        credential = secrets.required_bytes(details["AZURE_CERT_SECRET_NAME"], "CLIENT_CERT")
        self._server, self._name = azure.log_in(details, credential), name

    def read(self) -> str:
        found = self._server.ask("GET", f"/secrets/{self._name}")
        try:
            return str(json.loads(found["value"])[self._name]) if found else ""
        except (ValueError, LookupError, TypeError):
            form = json.dumps({self._name: "KEY"})
            raise StoreError(
                f"the secret in {self._server.url} must have the form {form}"
            ) from None

    def write(self, key: str) -> None:
        self._server.ask("PUT", f"/secrets/{self._name}", {"value": json.dumps({self._name: key})})


class InVault:
    """Stores the encryption key in Vault's key-value secrets engine (version 1 or 2)."""

    def __init__(self, secrets: Secrets, name: str, settings: Mapping[str, Any]) -> None:
        self._server, self._name = log_in_to_vault(secrets, settings), name
        folder = settings["details"].get("VAULT_BACKEND_PATH", "secret").strip("/") + "/"
        engine = self._server.ask("GET", f"/v1/sys/internal/ui/mounts/{folder}").get("data") or {}
        if engine.get("type") not in {"kv", "generic"}:
            raise StoreError(f"Vault has no key-value engine at {folder}")
        self._versioned = (engine.get("options") or {}).get("version") == "2"
        below = folder[len(engine["path"]) :]
        self._path = f"/v1/{engine['path']}{'data/' if self._versioned else ''}{below}{name}"

    def read(self) -> str:
        found = self._server.ask("GET", self._path).get("data") or {}
        fields = found.get("data") or {} if self._versioned else found
        return str(fields.get(self._name, ""))

    def write(self, key: str) -> None:
        fields = {self._name: key}
        self._server.ask("PUT", self._path, {"data": fields} if self._versioned else fields)


def log_in_to_vault(secrets: Secrets, settings: Mapping[str, Any]) -> Server:
    details = settings["details"]
    space = {"X-Vault-Namespace": name} if (name := details.get("VAULT_NAMESPACE")) else {}
    server_name = details.get("VAULT_TLS_SERVER_NAME", "")
    server = Server(details["VAULT_ADDR"], tls_for_vault(secrets, details), server_name, space)
    if details.get("VAULT_AUTH_METHOD") == "kubernetes":
        method = details.get("VAULT_AUTH_MOUNT_PATH", "kubernetes").strip("/")
        login = {"role": details["VAULT_AUTH_KUBERNETES_ROLE"], "jwt": secrets.account_token}
        token = server.ask("PUT", f"/v1/auth/{method}/login", login)["auth"]["client_token"]
    else:
        token = secrets.required(settings["secret"], "token")
    return replace(server, headers={**space, "X-Vault-Token": token})


def tls_for_vault(secrets: Secrets, details: Mapping[str, str]) -> ssl.SSLContext:
    fields = {"VAULT_CACERT": "cert", "VAULT_CLIENT_CERT": "cert", "VAULT_CLIENT_KEY": "key"}
    named = ((details.get(option), field) for option, field in fields.items())
    context = tls(*(secrets.required(name, field) if name else "" for name, field in named))
    if details.get("VAULT_SKIP_VERIFY", "").lower() in {"true", "1"}:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def store_for(secrets: Secrets, claim: str, settings: Mapping[str, Any]) -> Store:
    """Return the key store for the OSD on the given data PVC."""
    name = NAME.format(claim=claim)
    if settings["provider"] == "vault":
        return InVault(secrets, name, settings)
    if settings["provider"] == "kmip":
        return InKmip(secrets, name, settings)
    if settings["provider"] == "azure-kv":
        return InAzure(secrets, name, settings)
    if settings["provider"] == "ibmkeyprotect":
        return InKeyProtect(secrets, claim, settings)
    return InSecret(secrets, name)
