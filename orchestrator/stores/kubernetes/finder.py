"""Finds the objects that belong to a CephCluster, in its own namespace and in others."""

from collections.abc import Callable
from dataclasses import dataclass, field

from orchestrator.kinds import immutable
from orchestrator.kinds.table import KINDS
from orchestrator.model.manifest import children
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.model.manifest.surroundings import Raw, Surroundings, text_at
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.stores.kubernetes import claims
from orchestrator.stores.kubernetes.clusters import key_of
from orchestrator.stores.kubernetes.connection import Connection, ForbiddenError, Kind, Object

CLUSTER_NAMESPACE = "ceph-orchestrator/cluster-namespace"
"""This annotation tells which cluster has set the finalizer of an object in another namespace.

The object finds its cluster through other objects, and a user may delete these first.
"""

Listing = dict[tuple[str, str], Object]


@dataclass(slots=True)
class Finder:
    """Reads each list only once, so make a new Finder for each look. Raises StoreError.

    `namespace` is that of the CephCluster.
    """

    connection: Connection
    namespace: str
    settings: OperatorSettings = field(default_factory=OperatorSettings)
    warn: Callable[[str], None] = lambda _text: None
    _served: dict[str, tuple[Kind, ...]] = field(default_factory=dict)
    _lists: dict[tuple[Kind, str], Listing] = field(default_factory=dict)

    def resources(self, kind: TableKind) -> list[tuple[Object, children.Object]]:
        """The cluster's objects of one kind: as the server has them, and ready for validation."""
        try:
            return [(raw, self._prepared(kind, raw)) for raw in self.objects(kind)]
        except ForbiddenError as error:
            if kind.cluster_namespace is None and kind.blocks_deletion:
                raise
            # An admin may withhold the rights in other namespaces, and the Role of version 0.1 has
            # none for kinds that block no deletion. Pools must work without them.
            self.warn(f"{kind.plural} are not served: {error}")
            return []

    def objects(self, kind: TableKind) -> list[Object]:
        listed = self._of_table(kind, self.namespace).values()
        if kind.cluster_namespace is None:
            return list(listed)
        return [raw for raw in listed if self.cluster_namespace(kind, raw) == self.namespace]

    def everywhere(self, kind: TableKind) -> list[Object]:
        """The objects of all clusters, for a kind that may be in any namespace."""
        return list(self._of_table(kind, self.namespace).values())

    def cluster_namespace(self, kind: TableKind, raw: Object) -> str:
        """The namespace of the object's cluster. Empty if the object belongs to none."""
        if kind.cluster_namespace is None:
            return key_of(raw).namespace
        found = kind.cluster_namespace(immutable.with_original_values(kind, raw), self._around)
        return found or text_at(raw, "metadata", "annotations", CLUSTER_NAMESPACE)

    def _prepared(self, kind: TableKind, raw: Object) -> children.Object:
        original = immutable.with_original_values(kind, raw)
        return children.from_api_object(original, kind, self._around)

    @property
    def _around(self) -> Surroundings:
        return Surroundings(get=self._get, settings=self.settings)

    def _get(self, kind_name: str, namespace: str, name: str) -> Raw | None:
        if kind := claims.WITHOUT_NAMESPACE.get(kind_name):
            return self._list_if_served(kind, "").get(("", name))
        if kind := claims.DELIVERED.get(kind_name):
            labelled = self._labelled(kind)
            return labelled.get((namespace, name)) or self.connection.get(kind, namespace, name)
        table_kind = next(one for one in KINDS if one.name == kind_name)
        return self._of_table(table_kind, namespace).get((namespace, name))

    def _labelled(self, kind: Kind) -> Listing:
        """The objects of claims. Empty if we may not list them: the list only saves requests."""
        try:
            return self._list(kind, "", labels=claims.LABEL)
        except ForbiddenError:
            return self._lists.setdefault((kind, ""), {})

    def _of_table(self, kind: TableKind, namespace: str) -> Listing:
        asked = Kind(kind.api_version, kind.name)
        try:
            return self._list_if_served(asked, "" if kind.cluster_namespace else namespace)
        except ForbiddenError as error:
            if kind.cluster_namespace is None:
                raise
            own = self._lists[asked, ""] = self._list_if_served(asked, self.namespace)
            self.warn(f"{kind.plural} in other namespaces are not served: {error}")
            return own

    def _list_if_served(self, kind: Kind, namespace: str) -> Listing:
        if kind.api_version not in self._served:
            self._served[kind.api_version] = self.connection.served(kind.api_version)
        return self._list(kind, namespace) if kind in self._served[kind.api_version] else {}

    def _list(self, kind: Kind, namespace: str, **selector: str) -> Listing:
        if (kind, namespace) not in self._lists:
            found = self.connection.list(kind, namespace, **selector)
            keyed = ((key_of(one), one) for one in found)
            self._lists[kind, namespace] = {(key.namespace, key.name): one for key, one in keyed}
        return self._lists[kind, namespace]
