"""Stores which mirroring settings we applied, so that we never undo an admin's settings.

Each pool, RADOS namespace and filesystem has one entry in the mons' config-key store.
The entry lists the schedules, directories and peers from the manifest. It contains no
cephx keys.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .. import stored_requests

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ...ceph.ceph_client import CephClient

TOPIC = "mirroring/"
POOL, FILESYSTEM = "pool", "filesystem"
LISTS = ("schedules", "retention", "directories")
_SETTINGS = ("mode", "remote_namespace", "cluster_namespace")


def pool_and_filesystem_ids(
    osd_dump: Mapping[str, Any], fs_dump: Mapping[str, Any]
) -> dict[str, int]:
    """Map names such as `pool/images` and `filesystem/files` to their ids."""
    pools = {f"{POOL}/{pool['pool_name']}": int(pool["pool"]) for pool in osd_dump["pools"]}
    return pools | {
        f"{FILESYSTEM}/{fs['mdsmap']['fs_name']}": int(fs["id"]) for fs in fs_dump["filesystems"]
    }


def without_namespace(name: str) -> str:
    """Return `pool/images` for the namespace `pool/images/team`. Other names stay the same."""
    return "/".join(name.split("/")[:2])


def mirroring_entries(stored: Mapping[str, Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return only the config-key entries that are about mirroring.

    The prefix `mirroring/` is removed from their names.
    """
    return {key[len(TOPIC) :]: entry for key, entry in stored.items() if key.startswith(TOPIC)}


def is_current(name: str, record: Mapping[str, Any], known_ids: Mapping[str, int]) -> bool:
    """Return whether stored mirroring settings belong to the current pool or filesystem.

    Return False if they were stored for an earlier pool or filesystem with the same name.
    """
    return (
        without_namespace(name) in known_ids
        and record.get("id") == known_ids[without_namespace(name)]
    )


class MirrorRecord:
    """The stored mirroring settings of one pool, RADOS namespace or filesystem.

    They are empty if we have not set up its mirroring. With `check` (Ansible's check mode), nothing
    is written.
    """

    def __init__(
        self, client: CephClient, name: str, values: Mapping[str, Any], *, check: bool
    ) -> None:
        self._client = client
        self._key = f"{TOPIC}{name}"
        self._check = check
        self.values = dict(values)

    def get_list(self, part: str) -> list[Any]:
        return list(self.values.get(part) or ())

    def write(self, **values: object) -> None:
        self.values.update(values)
        if not self._check:
            stored_requests.put(self._client, self._key, self.values)

    def begin(self, wanted: Mapping[str, Any], parent_id: int, *, enabled: bool) -> None:
        """Store the schedules, retention rules and directories that this run will add.

        If this run is interrupted, a later run can then undo its changes.

        `parent_id` is the id of the pool or filesystem. `enabled` says whether mirroring is on now.
        The first run stores that as `taken`: somebody else enabled it, and we took it over.
        """
        old_and_new = {}
        for part in LISTS:
            old = self.get_list(part)
            new = [entry for entry in wanted.get(part, ()) if entry not in old]
            old_and_new[part] = [*old, *new]
        was_enabled_by_others = self.values.get("taken", enabled)
        self.write(id=parent_id, taken=was_enabled_by_others, unfinished=True, **old_and_new)

    def finish(self, wanted: Mapping[str, Any]) -> None:
        """Store exactly the `wanted` settings, after all of them were applied."""
        lists = {part: list(wanted.get(part, ())) for part in LISTS}
        self.write(unfinished=False, **lists, **{name: wanted.get(name, "") for name in _SETTINGS})

    def delete(self) -> None:
        if not self._check:
            stored_requests.remove(self._client, self._key)
