"""Fake stores that keep their data in memory."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from orchestrator.model.facts import StoredIdentity
from orchestrator.model.names import ClusterKey, Fsid
from orchestrator.model.owner import Owner
from orchestrator.model.spec import CephCluster
from orchestrator.reconcile.one_round import Dependencies
from tests.fakes.machines import Machines

NOW = datetime(2030, 1, 2, 3, 4, 5, tzinfo=UTC)
OWNER = Owner(name="root@here", id="ours")


@dataclass(slots=True)
class FakeSpecs:
    """Holds the manifest of one cluster."""

    cluster: CephCluster

    def get(self, key: ClusterKey) -> CephCluster | None:
        return self.cluster if key == self.cluster.key else None


@dataclass(slots=True)
class FakeStatuses:
    """Holds the status of one cluster. `history` has every status that was written."""

    status: dict[str, Any] = field(default_factory=dict)
    history: list[dict[str, Any]] = field(default_factory=list)

    def get(self, key: ClusterKey) -> dict[str, Any]:
        return self.status

    def change(self, key: ClusterKey, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        self.put(key, change(self.get(key)))

    def put(self, key: ClusterKey, status: dict[str, Any]) -> None:
        self.status = status
        self.history.append(status)

    def forget(self, key: ClusterKey) -> None:
        self.status = {}


@dataclass(slots=True)
class FakeIdentities:
    """Holds the fsid of one cluster.

    `made` counts the generated fsids. An identity is `established` once the mons have had a quorum.
    """

    stored: StoredIdentity | None = None
    made: int = 0

    def remembered(self, key: ClusterKey) -> StoredIdentity | None:
        return self.stored

    def begin(self, key: ClusterKey, fsid: Fsid | None) -> Fsid:
        """Return `fsid` if given, else that of an unfinished creation, else a new one."""
        if fsid is None and (self.stored is None or self.stored.established):
            self.made += 1
            number = f"{self.made:08x}-1111-4222-8333-444455556666"
            self.stored = StoredIdentity(fsid=Fsid(number), established=False)
        return fsid or (self.stored.fsid if self.stored else Fsid(""))

    def establish(self, key: ClusterKey, fsid: Fsid) -> None:
        known = self.stored or StoredIdentity(fsid=fsid, established=True)
        self.stored = replace(known, established=True)

    def forget(self, key: ClusterKey) -> None:
        self.stored = None


def make_dependencies(cluster: CephCluster, machines: Machines) -> Dependencies:
    """Return what a reconcile depends on: fake stores, a fixed clock and simulated hosts."""
    return Dependencies(
        specs=FakeSpecs(cluster),
        statuses=FakeStatuses(),
        identities=FakeIdentities(),
        ansible=machines,
        now=lambda: NOW,
        owner=OWNER,
    )
