"""Lets a run go on when the workstation can't store its status, for example on a full disk.

Only the output of `status` and `report` is then outdated; the cluster itself is fine. If the run
stopped instead, the hosts would stay half changed.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.stores import IdentityStore, StatusSink, StoreError

ReportError = Callable[[str], None]


@dataclass(frozen=True, slots=True)
class Statuses:
    """A StatusSink that keeps the status in memory if it can't be written.

    `inner` is the real store.
    """

    inner: StatusSink
    report_error: ReportError
    _unwritten: dict[ClusterKey, dict[str, Any]] = field(default_factory=dict)

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return self._unwritten[key] if key in self._unwritten else self.inner.get(key)

    def change(self, key: ClusterKey, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        self.put(key, change(self.get(key)))

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        try:
            self.inner.put(key, status)
        except StoreError as error:
            self._unwritten[key] = status
            self.report_error(str(error))
        else:
            self._unwritten.pop(key, None)

    def forget(self, key: ClusterKey) -> None:
        self._unwritten.pop(key, None)
        self.inner.forget(key)


@dataclass(frozen=True, slots=True)
class Identities:
    """An IdentityStore that lets the run continue after a write error in `establish()`.

    `establish()` stores that the mons have had a quorum. If the write fails, we report the
    error and keep this fact in memory. That is enough, because later runs can ask the mons.

    A write error in `begin()` is still raised, because a new fsid must be stored.
    `inner` is the real store.
    """

    inner: IdentityStore
    report_error: ReportError
    _unwritten: dict[ClusterKey, StoredIdentity] = field(default_factory=dict)

    def remembered(self, key: ClusterKey) -> StoredIdentity | None:
        return self._unwritten[key] if key in self._unwritten else self.inner.remembered(key)

    def begin(self, key: ClusterKey, fsid: Fsid | None) -> Fsid:
        return self.inner.begin(key, fsid)

    def establish(self, key: ClusterKey, fsid: Fsid) -> None:
        try:
            self.inner.establish(key, fsid)
        except StoreError as error:
            self._unwritten[key] = StoredIdentity(fsid=fsid, established=True)
            self.report_error(str(error))
        else:
            self._unwritten.pop(key, None)

    def forget(self, key: ClusterKey) -> None:
        self._unwritten.pop(key, None)
        self.inner.forget(key)
