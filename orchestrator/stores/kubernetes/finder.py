"""Finds the objects that belong to a CephCluster, in its own namespace and in others.

A `TableKind` describes one of our resource kinds. Most kinds must be in the cluster's namespace,
and their `cluster_namespace` is None. Others, such as ObjectBucketClaim (OBC), may be in any
namespace. Their `cluster_namespace` is a function that finds the namespace of an object's cluster.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace

from orchestrator.kinds import immutable
from orchestrator.kinds.buckets import context
from orchestrator.kinds.buckets import names as bucket_names
from orchestrator.kinds.table import KINDS
from orchestrator.model import defects
from orchestrator.model.formats.raw import Raw, text_at
from orchestrator.model.manifest import children
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.model.manifest.mistakes.place import Place
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.manifest.surroundings import Surroundings
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.shared.well_known import PROVISIONER_LABEL
from orchestrator.stores import StoreError, StoreUnavailableError
from orchestrator.stores.kubernetes import claims, excerpts
from orchestrator.stores.kubernetes.clusters import key_of
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    Connection,
    ForbiddenError,
    Kind,
    Object,
)

CLUSTER_NAMESPACE = "ceph-orchestrator/cluster-namespace"
"""The annotation that stores the namespace of an object's CephCluster.

It is used for objects outside that namespace, such as ObjectBucketClaims. Normally we find
a claim's cluster through its ObjectBucket or StorageClass. But a user can delete both. The
annotation then still tells us which cluster set the claim's finalizer.
"""

Listing = dict[tuple[str, str], Object]


@dataclass(slots=True)
class Finder:
    """Finds the objects that belong to the CephCluster in `namespace`.

    A Finder caches each list that it reads from the API server. Create a new Finder to get fresh
    data. The methods raise StoreError only for errors that affect all objects of a kind.

    With `gets_by_name`, an OBC's Secret, ConfigMap and ObjectBucket are read one by one instead of
    being listed.
    """

    connection: Connection
    namespace: str
    settings: OperatorSettings = field(default_factory=OperatorSettings)
    warn: Callable[[str], None] = lambda _text: None
    gets_by_name: bool = False
    _served: dict[str, tuple[Kind, ...]] = field(default_factory=dict)
    _lists: dict[tuple[Kind, str], Listing] = field(default_factory=dict)

    def resources(self, kind: TableKind) -> list[tuple[Object, children.Object]]:
        """Return the cluster's objects of one kind.

        Each item is a pair: the object as `excerpts` trims it, and the result of `prepared`.
        """
        try:
            return [(raw, self.prepared(kind, raw)) for raw in self.objects(kind)]
        except ForbiddenError as error:
            if kind.cluster_namespace is None and kind.blocks_deletion:
                raise
            # An admin may deny the permissions in other namespaces. Also, the Role of version 0.1
            # has no permissions for kinds that do not block a cluster's deletion. Pools must still
            # work in both cases.
            self.warn(f"{kind.plural} are not served: {error}")
            return []

    def objects(self, kind: TableKind) -> list[Object]:
        """Return the trimmed objects of this kind that belong to the cluster."""
        listed = self.objects_of_all_clusters(kind)
        if kind.cluster_namespace is None:
            return listed
        return [raw for raw in listed if self.cluster_namespace(kind, raw) == self.namespace]

    def objects_of_all_clusters(self, kind: TableKind) -> list[Object]:
        """Return the trimmed objects of this kind, without checking to which cluster they belong.

        Kinds that may be in any namespace are listed in all namespaces.
        """
        listed = self._list_resources(kind, self.namespace).values()
        return [excerpts.trim_resource(kind, raw) for raw in listed]

    def cluster_namespace(self, kind: TableKind, raw: Object) -> str:
        """Return the namespace of the object's CephCluster, or "" if the object has no cluster."""
        if kind.cluster_namespace is None:
            return key_of(raw).namespace
        raw = excerpts.trim_resource(kind, raw)
        try:
            # Ignore edits of immutable fields, because they could point to another cluster.
            namespace = kind.cluster_namespace(
                immutable.with_original_values(kind, raw), self._surroundings
            )
            # If the operator is set to ignore new claims, such a claim has no cluster. Its
            # annotation is not trusted, because a tenant can write it.
            is_claim = kind.name == bucket_names.KIND
            if namespace or (is_claim and context.is_new_and_unserved(raw, self._surroundings)):
                return namespace
        except StoreError:
            raise
        except Exception as error:  # noqa: BLE001 - the other objects go on
            self.warn(f"the cluster of a {kind.name} is unknown: {defects.describe(error)}")
        return text_at(raw, "metadata", "annotations", CLUSTER_NAMESPACE)

    def prepared(self, kind: TableKind, raw: Object) -> children.Object:
        """Prepare an object for validation, and read the objects that it needs (its context).

        An error that affects only this object is stored in the result instead of being raised.
        """
        excerpt = excerpts.trim_resource(kind, raw)
        failures: dict[tuple[str, str, str], Finding] = {}

        def get(kind_name: str, namespace: str, name: str) -> Raw | None:
            try:
                return self._get(kind_name, namespace, name)
            except StoreError as error:
                if kind_name not in claims.DELIVERED:  # not a Secret or ConfigMap
                    raise
                self._raise_if_server_is_down(error)
                failures[kind_name, namespace, name] = Finding((), str(error))  # () is no field
                return None

        try:
            original = immutable.with_original_values(kind, excerpt)
            resource = children.from_api_object(
                original, kind, replace(self._surroundings, get=get)
            )
        except StoreError:
            raise
        except Exception as error:  # noqa: BLE001 - the other objects go on
            place = Place(source=f"{kind.name} {key_of(excerpt)}")
            return children.Object(kind=kind, raw={}, place=place, defect=defects.describe(error))
        errors = (*excerpt.errors, *failures.values())
        return replace(resource, errors=errors, lacks_context=bool(failures))

    def _raise_if_server_is_down(self, error: StoreError) -> None:
        """After a timeout, raise StoreError if the whole API server is unreachable.

        Otherwise each object would wait for its own timeout, and be blamed for it.
        """
        if isinstance(error, StoreUnavailableError):
            self.connection.list(CEPH_CLUSTER, self.namespace)

    @property
    def _surroundings(self) -> Surroundings:
        """What a kind needs to look up related objects: a getter, and the operator's settings."""
        return Surroundings(get=self._get, settings=self.settings)

    def _get(self, kind_name: str, namespace: str, name: str) -> Raw | None:
        """Return an object that a resource refers to, from a cached list where possible."""
        if self.gets_by_name and kind_name == claims.OBJECT_BUCKET.name:
            return self.connection.get(claims.OBJECT_BUCKET, "", name)
        if kind := claims.WITHOUT_NAMESPACE.get(kind_name):  # ObjectBucket or StorageClass
            return self._list_if_served(kind, "").get(("", name))
        if kind := claims.DELIVERED.get(kind_name):  # an OBC's Secret or ConfigMap
            listed = (
                None if self.gets_by_name else self._list_claim_objects(kind).get((namespace, name))
            )
            # The list may have only a trimmed copy (`Excerpt`). Then read the whole object.
            is_complete = bool(listed) and not isinstance(listed, excerpts.Excerpt)
            return listed if is_complete else self.connection.get(kind, namespace, name)
        table_kind = next(candidate for candidate in KINDS if candidate.name == kind_name)
        return self._list_resources(table_kind, namespace).get((namespace, name))

    def _list_claim_objects(self, kind: Kind) -> Listing:
        """Return the Secrets or ConfigMaps of all bucket claims, found by their label.

        The result is empty if they cannot be listed: a permission may be missing, or the server
        cannot decrypt one of them. The caller then reads each separately, which costs requests.
        """
        try:
            return self._list(kind, "", labels=PROVISIONER_LABEL)
        except StoreError:
            return self._lists.setdefault((kind, ""), {})

    def _list_resources(self, kind: TableKind, namespace: str) -> Listing:
        """List one of our kinds: in `namespace`, or in all namespaces if it may be in any.

        If we may not list all namespaces, warn and list only the cluster's namespace.
        """
        api_kind = Kind(kind.api_version, kind.name)
        try:
            return self._list_if_served(api_kind, "" if kind.cluster_namespace else namespace)
        except ForbiddenError as error:
            if kind.cluster_namespace is None:
                raise
            in_own_namespace = self._list_if_served(api_kind, self.namespace)
            self._lists[api_kind, ""] = in_own_namespace  # do not ask for all namespaces again
            self.warn(f"{kind.plural} in other namespaces are not served: {error}")
            return in_own_namespace

    def _list_if_served(self, kind: Kind, namespace: str) -> Listing:
        """List the objects, or return {} if the API server lacks the kind, as without its CRD."""
        if kind.api_version not in self._served:
            self._served[kind.api_version] = self.connection.served(kind.api_version)
        return self._list(kind, namespace) if kind in self._served[kind.api_version] else {}

    def _list(self, kind: Kind, namespace: str, **selector: str) -> Listing:
        if (kind, namespace) not in self._lists:
            listed = self.connection.list(kind, namespace, **selector)
            keyed = ((key_of(raw), raw) for raw in listed)
            self._lists[kind, namespace] = {(key.namespace, key.name): raw for key, raw in keyed}
        return self._lists[kind, namespace]
