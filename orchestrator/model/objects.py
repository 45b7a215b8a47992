"""The desired state of a cluster: its CephCluster, and its CephBlockPools and other resources."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

from orchestrator.model.derived import derived, grouped
from orchestrator.model.names import ObjectKey
from orchestrator.model.spec import CephCluster

Spec = TypeVar("Spec")


@dataclass(frozen=True, slots=True, kw_only=True)
class Child(Generic[Spec]):
    """A validated resource that belongs to a CephCluster, such as a CephBlockPool.

    - `source`: the file or server from which the resource was read
    - `deleting`: whether the resource must be deleted
    - `cephx_status`: its `status.cephx` in Kubernetes, which tells how often Rook rotated its key
    - `context`: data that was read from other objects, such as a bucket claim's StorageClass
    """

    key: ObjectKey
    spec: Spec
    source: str = ""
    generation: int = 1
    deleting: bool = False
    annotations: Mapping[str, str] = field(default_factory=dict)
    labels: Mapping[str, str] = field(default_factory=dict)
    uid: str = ""
    cephx_status: Mapping[str, Any] = field(default_factory=dict)
    context: Any = None


Children = tuple[Child[Any], ...]


@dataclass(frozen=True, slots=True, kw_only=True, weakref_slot=True)
class Objects:
    """The input for planning: the CephCluster and its resources, which refer to each other."""

    cluster: CephCluster
    children: Children = ()

    def of(self, kind: str) -> Children:
        """Return the child resources of the given kind, in the order of the manifest."""
        return _of_kind(kind, self)

    def named(self, kind: str, name: str) -> Sequence[Child[Any]]:
        """Return all resources with this kind and name. Each namespace can have one."""
        return _by_name(kind, self).get(name, ())


@derived
def _of_kind(kind: str, objects: Objects) -> Children:
    return tuple(child for child in objects.children if child.key.kind == kind)


@derived
def _by_name(kind: str, objects: Objects) -> Mapping[str, Sequence[Child[Any]]]:
    return grouped(objects.of(kind), lambda child: child.key.name)
