"""Keeps a list of the resources that we created, in Ceph's config-key store.

The list is for resources that the mons cannot report, such as object store users. Each entry, also
called a record, has the key `ceph-orchestrator/made/<kind>/<name>`. Its value stands for the
settings that we applied, so it shows whether the resource matches the manifest. Without the list,
every run would have to query every resource.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..ceph import config_keys
from ..common.managed_file import HostError
from ..shared.stored import NEW_MARK, TAKEN_PREFIX

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ..ceph.ceph_client import CephClient

PREFIX = "ceph-orchestrator/made/"
NEW_POOL = f"{PREFIX}NewPool/"
"""The prefix of the config-key entries for pools that are being created.

The pool's name follows the prefix. The entry's value says which resource owns the pool.
"""


class NotOursError(HostError):
    """A resource that somebody else created differs from its manifest."""


class OwnerMark:
    """A config-key entry that marks one resource, such as a subvolume group, as managed by us.

    The entry stores `parent`, the id of the pool or filesystem that contains the resource.
    If somebody deletes the pool and creates it again, the pool gets a new id. The old entry
    is then ignored. The same is true for a filesystem.

    The entry's text is `HASH-PARENT`, where HASH stands for the applied settings. HASH is `new`
    (`NEW_MARK`) while we create the resource. The text begins with `taken-` (`TAKEN_PREFIX`) if we
    adopted the resource from somebody else.

    `check` is Ansible's check mode.
    """

    def __init__(
        self, client: CephClient, kind: str, name: str, parent: int, *, check: bool
    ) -> None:
        self._client = client
        self._kind = kind
        self._name = name
        self._parent = str(parent)
        self._check = check
        self.is_adopted = False

    def claim(self, *, exists: bool, differences: Sequence[str] = ()) -> None:
        """Check that we may manage the resource. Call this before changing anything.

        - If the resource does not exist yet, note in the config-key store that we are creating it.
          Later runs then know who created it, even if this run is interrupted.
        - If somebody else created it and it differs from the manifest, raise NotOursError.
        - If somebody else created it and it matches the manifest, adopt it and set `is_adopted`.
        """
        if not exists:
            self.write(NEW_MARK)
            return
        text = self.read()
        if differences and not text:
            raise NotOursError(
                "it exists already and was not created here, and the manifest would change it "
                f"({', '.join(differences)}). Make the manifest agree, or add the annotation "
                "`ceph-orchestrator/take-over: yes-change-its-settings`"
            )
        self.is_adopted = not text or text.startswith(TAKEN_PREFIX)

    def read(self) -> str:
        """Return the entry, or "" if there is none that is valid."""
        key = f"{PREFIX}{self._kind}/{self._name}"
        text = str(config_keys.get(self._client, key) or "").strip('"')
        return text if text.rpartition("-")[2] == self._parent else ""

    def write(self, settings_hash: str = "") -> None:
        """Write the resource's entry to the config-key store. Do nothing in check mode."""
        text = f"{settings_hash}-{self._parent}" if settings_hash else self._parent
        if self.is_adopted:
            text = f"{TAKEN_PREFIX}{text}"
        if not self._check:
            write_record(self._client, self._kind, self._name, text)


def write_record(client: CephClient, kind: str, name: str, record: str) -> None:
    config_keys.put(client, f"{PREFIX}{kind}/{name}", record)


def delete_record(client: CephClient, kind: str, name: str) -> None:
    client.command("config-key rm", key=f"{PREFIX}{kind}/{name}")


def dump_records(client: CephClient) -> Any:  # noqa: ANN401 - JSON
    return client.command("config-key dump", key=PREFIX)


def parse_records(config_key_dump: Any) -> dict[str, str]:  # noqa: ANN401 - JSON
    """Parse the output of `ceph config-key dump`. Map each "<kind>/<name>" to its value."""
    return {
        str(key)[len(PREFIX) :]: str(text).strip('"')
        for key, text in config_key_dump.items()
        if str(key).startswith(PREFIX)
    }
