"""Remembers which realms, zone groups, zones and multisite object stores we have set up.

The mons cannot list these RGW resources. So we write one record for each resource into the
mons' config-key store, and planning reads these records.

The parts of a record are separated by slashes, and it ends with `-` and the id of `.rgw.root`:

- realm: a hash of its settings
- zone group: `made/<realm>`
- zone: `<hash of its settings>/<realm>/<zone group>/<hash of its endpoints>`
- object store: `<realm>/<zone group>/<zone>`

The word `new` (`NEW_MARK`) replaces the first part while a change is unfinished. The record begins
with `TAKEN_PREFIX` if we adopted the resource from somebody else.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ..ceph import config_keys
from ..cluster import managed_resources
from ..shared.stored import NEW_MARK, TAKEN_PREFIX, ZONE_STORE

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient

REALM = "CephObjectRealm"
GROUP = "CephObjectZoneGroup"
ZONE = "CephObjectZone"


@dataclass(frozen=True)
class SiteEntries:
    """Reads and deletes the records of realms, zone groups, zones and stores.

    `root` is the id of the pool `.rgw.root`, where RGW stores these resources. Each record ends
    with it, so all records become invalid when that pool is deleted. `check` is the check mode.
    """

    client: CephClient
    root: int
    check: bool

    def text(self, kind: str, name: str) -> str:
        """Return a record without the pool id at its end, or "" if it is missing or invalid."""
        stored = config_keys.get(self.client, f"{managed_resources.PREFIX}{kind}/{name}")
        text, __, root = str(stored or "").strip('"').rpartition("-")
        return text if root == str(self.root) else ""

    def is_ours(self, kind: str, name: str) -> bool:
        """Return whether we created the resource. One that we only adopted does not count."""
        text = self.text(kind, name)
        return bool(text) and not text.startswith(TAKEN_PREFIX)

    def forget(self, kind: str, name: str) -> None:
        if not self.check:
            managed_resources.delete_record(self.client, kind, name)

    def stores_of(self, zone: str) -> list[str]:
        return self._children(ZONE_STORE, zone)

    def groups_of(self, realm: str) -> list[str]:
        return self._children(GROUP, realm)

    def _children(self, kind: str, parent: str) -> list[str]:
        """Return the names of the resources of this kind whose record has `parent` as last part."""
        entries = managed_resources.parse_records(managed_resources.dump_records(self.client))
        return [
            key.partition("/")[2]
            for key, text in entries.items()
            if key.startswith(f"{kind}/") and text.endswith(f"/{parent}-{self.root}")
        ]


class SiteRecorder:
    """Updates the stored record of one realm, zone group or zone while we create or change it.

    `entry` is the resource's input for the Ansible module. `entry["record"]` is the text to store
    when the change is complete. If it is empty, nothing is stored.
    """

    def __init__(self, records: SiteEntries, kind: str, entry: Mapping[str, Any]) -> None:
        name = entry["name"]
        self._entry = entry
        self._record = managed_resources.OwnerMark(
            records.client, kind, name, records.root, check=records.check
        )
        settings_hash = records.text(kind, name).removeprefix(TAKEN_PREFIX).partition("/")[0]
        self.unfinished = settings_hash == NEW_MARK
        self.was_finished = bool(settings_hash) and not self.unfinished

    def claim(self, *, exists: bool, differences: Sequence[str] = ()) -> None:
        """Mark an RGW realm, zone group or zone as managed by us.

        Raise NotOursError if somebody else created it and its settings differ from the manifest.
        The option `take_over` turns this check off.
        """
        if not exists:
            self.begin()
        elif self._entry["record"]:
            refused = () if self._entry.get("take_over") else differences
            self._record.claim(exists=True, differences=refused)

    @property
    def is_adopted(self) -> bool:
        """Whether somebody else created the resource, and `claim` has adopted it."""
        return self._record.is_adopted

    def begin(self) -> None:
        """Mark the record as unfinished, before the resource is changed."""
        if self._entry["record"]:
            later_parts = self._entry["record"].split("/")[1:]
            self._record.write("/".join((NEW_MARK, *later_parts)))

    def finish(self) -> None:
        if self._entry["record"]:
            self._record.write(self._entry["record"])
