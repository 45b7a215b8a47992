"""Contains the code that pool mirroring and filesystem mirroring share."""

from __future__ import annotations

import errno
import time
from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError
from ...common.managed_file import HostError
from ..commands import Command

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from ...ceph.ceph_client import CephClient
    from . import mirror_records

    Entry = Mapping[str, Any]

_TIMEOUT_SECONDS = 90.0
_PAUSE_SECONDS = 0.5
_NOT_READY_ERRNOS = (errno.EAGAIN, errno.EOPNOTSUPP, errno.ETIMEDOUT)
_NOT_READY_TEXTS = ("No handler found", "is not mirrored", "does not exist", "no such file system")
"""Error texts that the mgr returns until it has received the newest cluster maps."""


class Session:
    """Sends the Ceph commands of one run. `change_log` lists the commands that change something."""

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self.client = client
        self.check = check
        self.change_log: list[str] = []
        self._retry_deadline: float | None = None

    def run_change(self, text: str, action: Callable[[], object]) -> None:
        """Run `action`, except in check mode, and add its description `text` to `change_log`."""
        if not self.check:
            action()
        self.change_log.append(text)

    def change_via_mgr(self, prefix: str, **arguments: object) -> None:
        non_empty = {name: value for name, value in arguments.items() if value != ""}
        self.run_change(
            Command(prefix, non_empty).command_line, lambda: self.ask_mgr(prefix, **non_empty)
        )

    def ask_mgr(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        """Send a command to the mgr and return the answer. Retry while the mgr is not ready.

        The mgr restarts when a mgr module is enabled, so it may not be ready yet.
        """
        while True:
            try:
                answer = self.client.command(prefix, target="mgr", **arguments)
            except CephError as error:  # noqa: PERF203 - it is tried again
                if self.check and _is_not_ready(error) and error.is_refusal:
                    return {}  # the mgr module may be off; only a run without check mode enables it
                if self._retry_deadline is None:
                    self._retry_deadline = time.monotonic() + _TIMEOUT_SECONDS
                if not _is_not_ready(error) or time.monotonic() > self._retry_deadline:
                    raise
                time.sleep(_PAUSE_SECONDS)
                if error.errno == errno.ETIMEDOUT:
                    self.client.reconnect()
            else:
                return answer


def _is_not_ready(error: CephError) -> bool:
    return error.errno in _NOT_READY_ERRNOS or any(
        text in error.message for text in _NOT_READY_TEXTS
    )


class Peers(ABC):
    """Adds the mirror peers in the manifest, and removes peers that were deleted from it.

    `name` is the mirrored pool or filesystem. A `wanted` entry is a peer from the manifest, with
    its bootstrap `token`. `record` is our entry in the mons' config-key store. Its list `peers` has
    these fields for each peer:

    - `secret`: the name of the Secret with the peer's token
    - `digest`: the digest of the imported token
    - `site`: the remote site that the token describes
    - `uuid`: the peer's uuid in Ceph
    - `kept`: whether the peer remains in Ceph after it is deleted from the manifest
    """

    def __init__(self, session: Session, name: str, record: mirror_records.MirrorRecord) -> None:
        self.session = session
        self.name = name
        self.record = record

    @abstractmethod
    def parse(self, wanted: Entry) -> dict[str, str]:
        """Parse the token of the peer `wanted`. In the result, the key `site` names the peer."""

    @abstractmethod
    def uuids(self) -> list[str]:
        """List the uuids of the mirror peers that are configured in Ceph."""

    @abstractmethod
    def usable_uuids(self) -> list[str]:
        """List the uuids of the peers for which Ceph has stored a key and mon addresses."""

    @abstractmethod
    def try_token(self, token: Mapping[str, str]) -> None:
        """Raise HostError if the peer rejects the token, or is not suitable as our mirror peer."""

    @abstractmethod
    def add(self, wanted: Entry, token: Mapping[str, str]) -> str:
        """Import a peer's token, and return the peer's uuid.

        If the peer already exists, update its cephx key and its mon addresses.
        """

    @abstractmethod
    def remove(self, uuid: str) -> None:
        """Remove a peer from Ceph."""

    def check_sites(self, sites: set[str]) -> None:  # noqa: B027 - not each kind needs it
        """Raise HostError if it is not safe to add these sites as mirror peers."""

    def reconcile(self, wanted: Sequence[Entry]) -> None:
        """Add and remove mirror peers, so that they match the list `wanted`.

        Peers are removed only if every entry in `wanted` has its token. We need all tokens to tell
        which of the existing peers must stay. An entry without a token is skipped. All new tokens
        are tested before any peer is removed.
        """
        tokens = {peer["secret"]: self.parse(peer) for peer in wanted if peer["token"]}
        sites = {token["site"] for token in tokens.values()}
        self.check_sites(sites)
        new_peers = [
            peer
            for peer in wanted
            if peer["token"] and not self._is_imported(peer, tokens[peer["secret"]])
        ]
        if not self.session.check:
            for peer in new_peers:
                self._test_token(peer["secret"], tokens[peer["secret"]])
        has_all_tokens = len(tokens) == len(wanted)
        if has_all_tokens:
            self._remove_others(sites)
        for peer in new_peers:
            self._import(peer, tokens[peer["secret"]])
        still_wanted = [peer for peer in self.record.get_list("peers") if peer["secret"] in tokens]
        if has_all_tokens and still_wanted != self.record.get_list("peers"):
            self.record.write(peers=still_wanted)

    def remove_all(self) -> None:
        for uuid in self.uuids():
            self.remove(uuid)

    def _remove_others(self, sites: set[str]) -> None:
        """Remove the peers that we added for other sites than these, unless they are `kept`."""
        unwanted = (peer for peer in self.record.get_list("peers") if peer["site"] not in sites)
        removable_uuids = {peer["uuid"] for peer in unwanted if not peer["kept"]}
        for uuid in sorted(removable_uuids & set(self.uuids())):
            self.remove(uuid)

    def _test_token(self, secret: str, token: Mapping[str, str]) -> None:
        try:
            self.try_token(token)
        except HostError as error:
            raise HostError(
                f"the token of the Secret {secret} was not imported, and no peer was changed: "
                f"{error}"
            ) from error

    def _is_imported(self, wanted: Entry, token: Mapping[str, str]) -> bool:
        recorded_peers = self.record.get_list("peers")
        return any(
            _stored_peer(wanted, token, uuid) in recorded_peers for uuid in self.usable_uuids()
        )

    def _import(self, wanted: Entry, token: Mapping[str, str]) -> None:
        others = [
            peer for peer in self.record.get_list("peers") if peer["secret"] != wanted["secret"]
        ]
        uuid = self.add(wanted, token)
        peers = [*others, _stored_peer(wanted, token, uuid)]
        self.record.write(peers=peers, last_site=token["site"])


def _stored_peer(wanted: Entry, token: Mapping[str, str], uuid: str) -> dict[str, Any]:
    fields = {name: wanted[name] for name in ("secret", "digest", "kept")}
    return {**fields, "site": token["site"], "uuid": uuid}
