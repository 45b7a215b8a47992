"""The wanted state of a cluster: its CephCluster, and the other objects that belong to it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

from orchestrator.model.names import ObjectKey
from orchestrator.model.spec import CephCluster

Spec = TypeVar("Spec")


@dataclass(frozen=True, slots=True, kw_only=True)
class Child(Generic[Spec]):
    """One valid object beside the CephCluster.

    `source` is the file or server from which it was read. `deleting` says that it must be deleted.
    """

    key: ObjectKey
    spec: Spec
    source: str = ""
    generation: int = 1
    deleting: bool = False
    annotations: Mapping[str, str] = field(default_factory=dict)
    labels: Mapping[str, str] = field(default_factory=dict)
    uid: str = ""


Children = tuple[Child[Any], ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Objects:
    """All objects that the planning of a kind may need, because an object may refer to others.

    `peers` are further objects that are not planned now. Their names in Ceph are taken.
    """

    cluster: CephCluster
    children: Children = ()
    peers: Children = ()

    def of(self, kind: str) -> Children:
        """All objects of this kind, in the order of the manifest."""
        return tuple(child for child in self.children if child.key.kind == kind)
