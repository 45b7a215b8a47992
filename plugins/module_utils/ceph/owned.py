"""Records in Ceph's config-key store which settings, health mutes and users we manage.

When a setting or mute disappears from the manifest, we remove it from Ceph only if it is in
this record.

Any workstation can read the record, so a secret value is stored only as two digests. One is
the digest of the value that the user gave. The other is the digest of the value in Ceph.
"""

from __future__ import annotations

import copy
import hashlib
from typing import TYPE_CHECKING, Any

from ..shared.stored import DIGEST_PREFIX
from . import large_entries

if TYPE_CHECKING:
    from .ceph_client import CephClient

KEY = "ceph-orchestrator/config"
# The config-key entry about the dashboard login that we set.
DASHBOARD = "ceph-orchestrator/dashboard"


def digest(value: str) -> str:
    return DIGEST_PREFIX + hashlib.sha256(value.encode("utf-8", "replace")).hexdigest()


class OwnedConfig:
    """The record of what we set in a cluster.

    - `settings`: the values that we set, by section and name
    - `secrets`: digests of the secret values that we set, by section and name
    - `replaced`: values that somebody else had set before us
    - `mutes`: codes of the health warnings that we muted
    - `users`: the original caps of existing users whose caps we changed temporarily
    - `clients`: the Ceph users that we created for applications

    A damaged record counts as empty, so that we remove only what is surely ours.
    """

    def __init__(self, document: object = None) -> None:
        fields = document if isinstance(document, dict) else {}
        self.settings = _sections(fields.get("settings"))
        self.secrets = _sections(fields.get("secrets"))
        self.replaced = _sections(fields.get("replaced"))
        self.users = _sections(fields.get("users"))
        self.mutes = _names(fields.get("mutes"))
        self.clients = _names(fields.get("clients"))

    def document(self) -> dict[str, Any]:
        document: dict[str, Any] = {
            "mutes": sorted(self.mutes),
            "secrets": copy.deepcopy(self.secrets),
            "settings": copy.deepcopy(self.settings),
        }
        for name, value in self._optional_fields().items():
            if value:
                document[name] = copy.deepcopy(value)
        return document

    def _optional_fields(self) -> dict[str, Any]:
        return {"replaced": self.replaced, "users": self.users, "clients": sorted(self.clients)}

    def add_setting(self, section: str, name: str, value: str, before: str | None = None) -> None:
        """Record that we manage a setting.

        If somebody else had set it earlier, pass the old value as `before`.
        """
        original_value = self.replaced.get(section, {}).get(name)
        if name not in self.settings.get(section, {}):
            original_value = before
        self.forget(section, name)
        self.settings.setdefault(section, {})[name] = value
        if original_value is not None:
            self.replaced.setdefault(section, {})[name] = original_value

    def add_secret(self, section: str, name: str, given: str, stored: str) -> None:
        """Record that we manage a secret setting, with its value as given and as Ceph stores it."""
        self.forget(section, name)
        entry = {"given": digest(given), "stored": digest(stored)}
        self.secrets.setdefault(section, {})[name] = entry

    def forget(self, section: str, name: str) -> None:
        for table in (self.settings, self.secrets, self.replaced):
            table.get(section, {}).pop(name, None)
            if section in table and not table[section]:
                del table[section]

    def revert_entry(self, section: str, name: str, old_record: OwnedConfig) -> None:
        """Make this record say the same about one setting as the earlier copy `old_record`.

        This changes only the record, and nothing in Ceph.
        """
        self.forget(section, name)
        pairs = (
            (self.settings, old_record.settings),
            (self.secrets, old_record.secrets),
            (self.replaced, old_record.replaced),
        )
        for table, old_table in pairs:
            if name in old_table.get(section, {}):
                table.setdefault(section, {})[name] = old_table[section][name]

    def secret_names(self) -> set[tuple[str, str]]:
        return {(section, name) for section, names in self.secrets.items() for name in names}


def _names(json_value: object) -> set[str]:
    return {str(name) for name in json_value} if isinstance(json_value, list) else set()


def _sections(json_value: object) -> dict[str, dict[str, Any]]:
    if not isinstance(json_value, dict):
        return {}
    return {
        str(section): dict(names)
        for section, names in json_value.items()
        if names and isinstance(names, dict)
    }


def read(client: CephClient) -> OwnedConfig:
    return OwnedConfig(large_entries.get(client, KEY))


def write(client: CephClient, before: OwnedConfig, after: OwnedConfig) -> None:
    """Store the new list of managed settings (`after`), if it differs from `before`.

    The list is stored in Ceph's config-key store.
    """
    if before.document() != after.document():
        large_entries.put(client, KEY, after.document())
