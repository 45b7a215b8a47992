"""Distinct types for host names, daemon names and ids, so that the type checker finds mix-ups."""

from dataclasses import dataclass
from typing import NewType

from orchestrator.shared import letters

HostName = NewType("HostName", str)
DaemonName = NewType("DaemonName", str)
Fsid = NewType("Fsid", str)
OsdId = NewType("OsdId", int)

NO_FSID = Fsid("")


@dataclass(frozen=True, slots=True, order=True)
class ClusterKey:
    """The namespace and name of a CephCluster.

    This key is the only input for reconciling the cluster.
    """

    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


@dataclass(frozen=True, slots=True, order=True)
class ObjectKey:
    """The kind, namespace and name of one resource, such as a CephBlockPool.

    This key is the input for reconciling the resource.
    """

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}"


def is_localhost(name: str) -> bool:
    """Return whether `name` is a loopback name or address, such as `localhost` or `::1`."""
    return name.lower().split(".", 1)[0] == "localhost" or name in {"127.0.0.1", "::1"}


def pod_gateway_id(store: str) -> str:
    """Return the Ceph id of a store's gateway pods, as in Rook: `my-store` becomes `my.store.a`."""
    return f"{store.replace('-', '.')}.a"


def daemon_letter(index: int) -> DaemonName:
    """Return Rook's name for the daemon with this index: 0 is a, 25 is z, 26 is aa."""
    if index < 0:
        raise ValueError(f"a daemon's index is at least 0, not {index}")
    return DaemonName(letters.letter(index))


def letter_index(name: str) -> int:
    """Convert a daemon's name to its index: a is 0, z is 25, aa is 26.

    Raises ValueError if the name does not consist of the letters a to z.
    """
    if (index := letters.index_of(name)) == letters.NO_INDEX:
        raise ValueError(f"not a letter name: {name!r}")
    return index
