"""The steps that the mirroring of pools and of filesystems have in common."""

from __future__ import annotations

import errno
import time
from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.commands import Command

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )
    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
        mirror_records,
    )

    Entry = Mapping[str, Any]

_PATIENCE_SECONDS, _PAUSE_SECONDS = 90.0, 0.5
_NOT_READY = (errno.EAGAIN, errno.EOPNOTSUPP, errno.ETIMEDOUT)
_NOT_READY_TEXTS = ("No handler found", "is not mirrored", "does not exist", "no such file system")
"""The mgr says this until it has seen the newest maps."""


class Session:
    """Sends the commands of one run, and lists those that change something in `done`."""

    def __init__(self, client: CephClient, *, check: bool) -> None:
        self.client, self.check = client, check
        self.done: list[str] = []
        self._until = 0.0

    def do(self, text: str, action: Callable[[], object]) -> None:
        if not self.check:
            action()
        self.done.append(text)

    def tell_mgr(self, prefix: str, **arguments: object) -> None:
        given = {name: value for name, value in arguments.items() if value != ""}
        self.do(Command(prefix, given).shown, lambda: self.ask_mgr(prefix, **given))

    def ask_mgr(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        """Send a command, and wait for a mgr that has just restarted for a new module."""
        while True:
            try:
                answer = self.client.command(prefix, target="mgr", **arguments)
            except CephError as error:  # noqa: PERF203 - it is tried again
                if self.check and _is_not_ready(error) and error.refused:
                    return {}  # the real run turns the module on first
                self._until = self._until or time.monotonic() + _PATIENCE_SECONDS
                if not _is_not_ready(error) or time.monotonic() > self._until:
                    raise
                time.sleep(_PAUSE_SECONDS)
                if error.errno == errno.ETIMEDOUT:
                    self.client.reconnect()
            else:
                return answer


def _is_not_ready(error: CephError) -> bool:
    return error.errno in _NOT_READY or any(text in error.message for text in _NOT_READY_TEXTS)


class Peers(ABC):
    """Imports the peers that the manifest names, and removes those that it named before.

    A peer in the record has the name of its `secret`, the `digest` of the imported token, the
    `site` to which the token leads, and its `uuid` in Ceph.
    """

    def __init__(self, session: Session, name: str, record: mirror_records.Record) -> None:
        self.session, self.name, self.record = session, name, record

    @abstractmethod
    def parse(self, wanted: Entry) -> dict[str, str]:
        """Return the content of the token, and the `site` to which it leads."""

    @abstractmethod
    def uuids(self) -> list[str]:
        """List the peers that Ceph has."""

    @abstractmethod
    def add(self, wanted: Entry, token: Mapping[str, str]) -> str:
        """Import a token, or renew the key and the mons of its peer. Return the uuid."""

    @abstractmethod
    def remove(self, uuid: str) -> None:
        """Remove a peer from Ceph."""

    def check_sites(self, sites: set[str]) -> None:  # noqa: B027 - not each kind needs it
        """Raise HostError if peers at these sites would do harm."""

    def keep(self, wanted: Sequence[Entry]) -> None:
        """A peer without a token stays as it is. No peer is removed then: it may be that one."""
        tokens = {one["secret"]: self.parse(one) for one in wanted if one["token"]}
        sites = {token["site"] for token in tokens.values()}
        self.check_sites(sites)
        if len(tokens) == len(wanted):
            self._remove_others(sites)
        for one in wanted:
            if one["token"]:
                self._import(one, tokens[one["secret"]])
        named = [one for one in self.record.listed("peers") if one["secret"] in tokens]
        if len(tokens) == len(wanted) and named != self.record.listed("peers"):
            self.record.write(peers=named)

    def remove_all(self) -> None:
        for uuid in self.uuids():
            self.remove(uuid)

    def _remove_others(self, sites: set[str]) -> None:
        left = (one for one in self.record.listed("peers") if one["site"] not in sites)
        for uuid in sorted({one["uuid"] for one in left if not one["kept"]} & set(self.uuids())):
            self.remove(uuid)

    def _import(self, wanted: Entry, token: Mapping[str, str]) -> None:
        noted = {name: wanted[name] for name in ("secret", "digest", "kept")}
        noted["site"] = token["site"]
        listed = self.record.listed("peers")
        if any({**noted, "uuid": uuid} in listed for uuid in self.uuids()):
            return
        others = [one for one in listed if one["secret"] != wanted["secret"]]
        peers = [*others, {**noted, "uuid": self.add(wanted, token)}]
        self.record.write(peers=peers, last_site=token["site"])
