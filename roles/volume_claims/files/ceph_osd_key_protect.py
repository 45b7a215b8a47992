"""Imports, fetches and deletes standard keys in IBM Key Protect."""

from __future__ import annotations

import base64
from typing import TYPE_CHECKING, Any

from ceph_osd_https import Server, StoreError, bearer, tls

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

DEFAULTS = {
    "IBM_KP_BASE_URL": "https://us-south.kms.cloud.ibm.com",
    "IBM_KP_TOKEN_URL": "https://iam.cloud.ibm.com/oidc/token",
}
KEYS = "/api/v2/keys"
KEY_TYPE = "application/vnd.ibm.kms.key+json"


class KeyProtect:
    """A client for one instance of Key Protect. The service assigns an id to each key."""

    def __init__(self, details: Mapping[str, str], api_key: str) -> None:
        details = {**DEFAULTS, **details}
        form = {"grant_type": "urn:ibm:params:oauth:grant-type:apikey", "apikey": api_key}
        headers = {
            **bearer(details["IBM_KP_TOKEN_URL"], form),
            "Bluemix-Instance": details["IBM_KP_SERVICE_INSTANCE_ID"],
            "Content-Type": KEY_TYPE,
        }
        self._server = Server(details["IBM_KP_BASE_URL"], tls(), headers=headers)

    def register(self, key: bytes, name: str, aliases: Sequence[str]) -> str:
        resource = {
            "type": KEY_TYPE,
            "name": name,
            "extractable": True,
            "payload": base64.b64encode(key).decode(),
            **({"aliases": list(aliases)} if aliases else {}),
        }
        metadata = {"collectionType": KEY_TYPE, "collectionTotal": 1}
        made = self._server.ask("POST", KEYS, {"metadata": metadata, "resources": [resource]})
        return self._required(made, "id", name)

    def id_of(self, alias: str) -> str:
        """Return the id of the key with this alias, or "" if there is none."""
        found = self._server.ask("GET", f"{KEYS}/{alias}")
        return self._required(found, "id", alias) if found else ""

    def get(self, key_id: str) -> bytes:
        found = self._server.ask("GET", f"{KEYS}/{key_id}")
        return base64.b64decode(self._required(found, "payload", key_id))

    def destroy(self, key_id: str) -> None:
        self._server.ask("DELETE", f"{KEYS}/{key_id}")

    def _required(self, answer: Mapping[str, Any], field: str, key: str) -> str:
        if value := (answer.get("resources") or [{}])[0].get(field):
            return str(value)
        raise StoreError(f"{self._server.url} gives no {field} for the key {key}")
