"""Turns the mirroring of a filesystem on and off, with its peers, directories and schedules.

`record` is a config-key entry that lists what we have set up, so that we undo nothing of an
admin's. `session` sends the commands, or only lists them in check mode.

A peer's filesystem is "marked" if it has the attribute `ceph.mirror.info`. The mark names the one
source filesystem that may mirror to it.
"""

from __future__ import annotations

import errno
from contextlib import suppress
from functools import partial
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, Any
from uuid import NAMESPACE_URL, uuid5

from ...ceph import config_keys
from ...ceph.ceph_client import CephError
from ...common.managed_file import HostError
from ...shared.stored import FS_MIRROR_USER
from .. import cluster
from . import mirror_access, mirror_source, mirror_steps, mirror_tokens, snapshot_schedules

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from ...ceph.ceph_client import CephClient
    from . import mirror_records

    Entry = Mapping[str, Any]

_UNMARK_SECONDS = 20.0
MIRROR = "fs snapshot mirror"
PEER_KEYS = "cephfs/mirror/peer"
"""The config-key prefix under which Ceph stores each peer's cephx key and mon addresses."""


def peers_in(fs_dump: Entry, name: str) -> dict[str, Entry] | None:
    """Map the uuid of each peer to its description. Return None if mirroring is off."""
    filesystem = next(
        entry for entry in fs_dump["filesystems"] if entry["mdsmap"]["fs_name"] == name
    )
    if "mirror_info" not in filesystem:
        return None
    return {
        uuid: peer["remote"] for uuid, peer in filesystem["mirror_info"].get("peers", {}).items()
    }


def peer_credentials(client: CephClient, name: str, peers: Mapping[str, Entry]) -> dict[str, Entry]:
    """Map each peer's uuid to its secret credentials. Skip peers for which Ceph has no key."""
    stored = {uuid: config_keys.get(client, f"{PEER_KEYS}/{name}/{uuid}") or {} for uuid in peers}
    return {
        uuid: {**stored[uuid], "user": peer["client_name"], "filesystem": peer["fs_name"]}
        for uuid, peer in peers.items()
        if stored[uuid].get("key") and stored[uuid].get("mon_host")
    }


def is_directory_mirrored(ask_mgr: Callable[..., Any], name: str, path: str) -> bool:
    try:
        ask_mgr(f"{MIRROR} dirmap", fs_name=name, path=path)
    except CephError as error:
        if error.errno == errno.ENOENT:
            return False
        raise
    return True


class Mirroring:
    """Turns the mirroring of one filesystem on and off."""

    def __init__(
        self, session: mirror_steps.Session, name: str, record: mirror_records.MirrorRecord
    ) -> None:
        self._session = session
        self._name = name
        self._record = record
        self._peers = _Peers(session, name, record)
        self._schedules = snapshot_schedules.Schedules(session, name)

    def turn_on(self, wanted: Entry, filesystem_id: int) -> None:
        """Enable mirroring, and make directories, schedules and peers match `wanted`.

        `record.begin` stores what this run will add, so that a later run can undo it after an
        interruption.
        """
        session, record = self._session, self._record
        enabled = self._is_enabled()
        lacks_caps = mirror_tokens.lacks_filesystem_caps(session.client, self._name)
        # Without a takeover, fail if somebody else has set another retention: Ceph could delete
        # snapshots that they want to keep.
        if not wanted["take_over"] and not session.check:
            self._schedules.refuse_other_retention(
                wanted["retention"], record.get_list("retention")
            )
        record.begin(wanted, filesystem_id, enabled=enabled)
        if lacks_caps:
            session.run_change(f"fs authorize {self._name} {FS_MIRROR_USER}", self._authorize)
        if not enabled:
            session.change_via_mgr(f"{MIRROR} enable", fs_name=self._name)
            if session.check:  # mirroring is still off, so the mgr cannot be asked about it
                return
        self._sync_directories(wanted["directories"])
        self._schedules.reconcile(wanted, record.values)
        record.finish(wanted)
        self._peers.reconcile(wanted["peers"])

    def turn_off(self) -> None:
        """Turn off the mirroring of this filesystem.

        No files or snapshots are deleted, in this cluster or in the peer clusters.
        """
        if self._is_enabled():
            self._peers.remove_all()  # otherwise the peers would accept no new source
            self._sync_directories(())
            self._session.change_via_mgr(f"{MIRROR} disable", fs_name=self._name)
        self._schedules.reconcile({"schedules": (), "retention": ()}, self._record.values)
        self._record.delete()

    def _is_enabled(self) -> bool:
        return peers_in(self._session.client.command("fs dump"), self._name) is not None

    def _authorize(self) -> None:
        user = FS_MIRROR_USER
        client = self._session.client
        client.command("fs authorize", filesystem=self._name, entity=user, caps=["/", "rwps"])

    def _sync_directories(self, wanted: Sequence[str]) -> None:
        """Make the mirrored directories match `wanted`.

        New ones are added before old ones are removed, unless they overlap, which Ceph refuses.
        """
        unwanted = [path for path in self._record.get_list("directories") if path not in wanted]
        overlapping = [path for path in wanted if any(_are_nested(path, old) for old in unwanted)]
        independent = [path for path in wanted if path not in overlapping]
        for path in (*independent, *unwanted, *overlapping):
            is_wanted = path in wanted
            if is_directory_mirrored(self._session.ask_mgr, self._name, path) != is_wanted:
                verb = "add" if is_wanted else "remove"
                self._session.change_via_mgr(f"{MIRROR} {verb}", fs_name=self._name, path=path)


def _are_nested(first: str, second: str) -> bool:
    outer, inner = sorted((first, second), key=len)
    return PurePosixPath(outer) in PurePosixPath(inner).parents


class _Peers(mirror_steps.Peers):
    """The peers of one filesystem. The base class decides which to add and remove."""

    def parse(self, wanted: Entry) -> dict[str, str]:
        token = mirror_tokens.parse(
            wanted["secret"], wanted["token"], mirror_tokens.FILESYSTEM_FIELDS
        )
        return {**token, "site": f"{token['user']}@{token['site_name']}/{token['filesystem']}"}

    def uuids(self) -> list[str]:
        return list(self._by_site().values())

    def usable_uuids(self) -> list[str]:
        """List the peers for which Ceph has stored a key and mon addresses."""
        return list(self._credentials_by_uuid())

    def _peers_by_uuid(self) -> dict[str, Entry]:
        return peers_in(self.session.client.command("fs dump"), self.name) or {}

    def _credentials_by_uuid(self) -> dict[str, Entry]:
        return peer_credentials(self.session.client, self.name, self._peers_by_uuid())

    def _by_site(self) -> dict[str, str]:
        """Map each peer's site, in the form `USER@CLUSTER/FILESYSTEM`, to the peer's uuid."""
        return {
            f"{peer['client_name']}@{peer['cluster_name']}/{peer['fs_name']}": uuid
            for uuid, peer in self._peers_by_uuid().items()
        }

    def try_token(self, token: Mapping[str, str]) -> None:
        """Test a token by marking the peer's filesystem as our mirror target."""
        mirror_access.run_in_child(partial(mirror_source.mark_as_target, self.name, token))

    def remove(self, uuid: str) -> None:
        """Remove a peer: through the mons if they store its key, and otherwise through the mgr."""
        if access := self._credentials_by_uuid().get(uuid):
            text = f"fs mirror peer_remove {self.name} {uuid}"
            self.session.run_change(text, partial(self._stop_sending, uuid, access))
            return
        try:  # the mgr may have the peer's key in a file
            self.session.change_via_mgr(f"{MIRROR} peer_remove", fs_name=self.name, peer_uuid=uuid)
        except CephError as error:
            raise HostError(
                f"{error}. To remove it without asking it, run "
                f"`ceph fs mirror peer_remove {self.name} {uuid}`"
            ) from error

    def _stop_sending(self, uuid: str, access: Entry) -> None:
        """Remove the peer through the mons, and try to delete `ceph.mirror.info` on its filesystem.

        That attribute marks us as the peer's source. Unlike the mgr's command, this also works if
        the peer is down, was recreated, or has revoked our key.
        """
        client = self.session.client
        client.command("fs mirror peer_remove", fs_name=self.name, uuid=uuid)
        client.command("config-key rm", key=f"{PEER_KEYS}/{self.name}/{uuid}")
        own_identity = mirror_source.filesystem_identity(
            cluster.fsid_of(client), self.record.values["id"]
        )
        with suppress(HostError):  # if the mark remains, the next source reports it
            mirror_access.run_in_child(
                partial(mirror_source.remove_target_mark, own_identity, access), _UNMARK_SECONDS
            )

    def add(self, wanted: Entry, token: Mapping[str, str]) -> str:
        """Add the peer that the token describes, and return the peer's uuid.

        If Ceph already has this peer, only update its cephx key and its mon addresses.
        """
        existing_uuid = self._by_site().get(token["site"])
        uuid = existing_uuid or str(uuid5(NAMESPACE_URL, f"{self.name} {token['site']}"))
        text = f"import the token of the Secret {wanted['secret']} into {self.name}"
        self.session.run_change(text, lambda: self._store(uuid, token, is_new=not existing_uuid))
        return uuid

    def _store(self, uuid: str, token: Mapping[str, str], *, is_new: bool) -> None:
        client = self.session.client
        access = {name: token[name] for name in ("fsid", "key", "mon_host")}
        config_keys.put(client, f"{PEER_KEYS}/{self.name}/{uuid}", access)
        if is_new:
            client.command(
                "fs mirror peer_add",
                fs_name=self.name,
                uuid=uuid,
                remote_cluster_spec=f"{token['user']}@{token['site_name']}",
                remote_fs_name=token["filesystem"],
            )
