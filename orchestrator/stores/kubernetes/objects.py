"""Reads a CephCluster's child resources, such as pools, and writes their finalizers and status.

Tenants are users of other namespaces, who create ObjectBucketClaims (OBCs, or claims), for example.
An excerpt is a copy of an object that was trimmed to a bounded size. A `prepared` object is one
that is not validated yet, with the `context` that was read for it from other objects.

`Kind` is an API version and kind. `TableKind` is our description of a kind. Its `cluster_namespace`
is set only if objects of that kind may be in another namespace than their CephCluster.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import chain
from typing import Any

from orchestrator.kinds import immutable, states
from orchestrator.kinds.buckets import CLAIM
from orchestrator.kinds.buckets import names as bucket_names
from orchestrator.kinds.notifications import NOTIFICATION
from orchestrator.kinds.references import referenced_names
from orchestrator.kinds.states import Phase, State
from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model.formats.raw import text_at
from orchestrator.model.manifest import children
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.model.objects import Child
from orchestrator.model.operator_settings import OperatorSettings
from orchestrator.model.spec import CephCluster
from orchestrator.status import condition_times
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes import claims, excerpts
from orchestrator.stores.kubernetes.children import parse_isolated
from orchestrator.stores.kubernetes.client_profiles import ClientProfiles
from orchestrator.stores.kubernetes.clusters import (
    change_finalizers,
    is_being_deleted,
    key_of,
    metadata,
    uid_of,
)
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    Connection,
    ForbiddenError,
    Kind,
    Object,
    retry_on_conflict,
)
from orchestrator.stores.kubernetes.deletion_intent import DeletionIntent, DeletionIntents
from orchestrator.stores.kubernetes.finder import CLUSTER_NAMESPACE, Finder
from orchestrator.stores.kubernetes.orphans import Orphans

MOST_SINGLE_READS = 10
"""Up to this many objects are read one by one. For more, their whole kind is listed."""
TENANT_KINDS = tuple(kind for kind in CHILDREN if kind.cluster_namespace)

Listed = Mapping[str, Sequence[tuple[Object, children.Object]]]
"""The objects of each kind, by the kind's name. Each is a pair: excerpt and prepared object."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChildResource:
    """A child resource of a CephCluster, such as a CephBlockPool.

    - `raw`: the excerpt of the object, which must never be written
    - `child`: the parsed object, without any invalid values
    - `problems`: why the object is invalid; empty if it is valid
    - `cluster_namespace`: the namespace of its CephCluster
    - `lacks_context`: one of the problems is a Secret or ConfigMap that could not be read
    - `is_unparsable`: reading it has raised an exception, so `child` has nothing but its name
    """

    kind: TableKind
    raw: Object
    child: Child[Any]
    problems: str = ""
    warnings: str = ""
    cluster_namespace: str = ""
    lacks_context: bool = False
    is_unparsable: bool = False

    @property
    def is_oversized(self) -> bool:
        return isinstance(self.raw, excerpts.Excerpt) and bool(self.raw.errors)

    @property
    def deleting(self) -> bool:
        return is_being_deleted(self.raw)

    @property
    def generation(self) -> int:
        return int(metadata(self.raw).get("generation") or 0)

    @property
    def has_finalizer(self) -> bool:
        """Whether the resource has our finalizer, which stays until the cleanup in Ceph is done."""
        return self.kind.finalizer in (metadata(self.raw).get("finalizers") or ())

    @property
    def phase(self) -> str:
        """The phase in the object's status. Empty if the status has none yet."""
        return str((self.raw.get("status") or {}).get("phase") or "")

    @property
    def ready(self) -> bool:
        condition = condition_times.find_condition(self.raw.get("status") or {}, states.READY)
        ready_phase = self.kind.phase_names.get(Phase.READY, Phase.READY)
        return self.phase == ready_phase and condition.get("status") != "False"

    @property
    def has_failed(self) -> bool:
        return self.phase == self.kind.phase_names.get(Phase.FAILURE, Phase.FAILURE)

    @property
    def has_outdated_status(self) -> bool:
        """Whether the object has no status yet, or was edited after it became ready."""
        observed = (self.raw.get("status") or {}).get("observedGeneration", self.generation)
        return not self.phase or (self.ready and observed != self.generation)

    @property
    def message(self) -> str:
        """The message in the object's status that says why the object is not ready."""
        condition = condition_times.find_condition(self.raw.get("status") or {}, states.READY)
        return str(condition.get("message") or "no pass has looked at it yet")

    @property
    def api_kind(self) -> Kind:
        """The API version and kind, for requests to the API server."""
        return Kind(self.kind.api_version, self.kind.name)


@dataclass(frozen=True, slots=True, kw_only=True)
class Objects:
    """Reads and changes the objects that belong to CephClusters, such as CephBlockPools.

    Only kinds that this operator manages are included.
    """

    connection: Connection
    now: Callable[[], datetime]
    profiles: ClientProfiles
    settings: OperatorSettings = field(default_factory=OperatorSettings)
    warn: Callable[[str], None] = lambda _text: None
    _cache_by_namespace: dict[str, tuple[CephCluster, dict[str, ChildResource]]] = field(
        default_factory=dict
    )

    def found(
        self, cluster: CephCluster, listed: Listed | None = None
    ) -> tuple[ChildResource, ...]:
        """Return all child resources of a CephCluster, even invalid ones. Raises StoreError.

        `listed` has the kinds that the caller has already listed. The others are read here. Only
        resources that have changed since the last call are validated again.
        """
        resources = self._read(cluster, listed or {})
        self._remember(cluster, resources)
        return resources

    def read_admin_resources(self, cluster: CephCluster) -> tuple[ChildResource, ...]:
        """Like `found`, without the kinds that tenants write. Their cached resources are kept."""
        return self._read(cluster, {kind.name: () for kind in TENANT_KINDS})

    def _read(self, cluster: CephCluster, listed: Listed) -> tuple[ChildResource, ...]:
        finder = self._finder(cluster.key.namespace)
        lists = (
            listed[kind.name] if kind.name in listed else finder.resources(kind)
            for kind in CHILDREN
        )
        return self._parsed(cluster, chain.from_iterable(lists))

    def list_tenants(self, namespace: str) -> Listed:
        """Return the cluster's resources of the kinds that tenants write. Raises StoreError."""
        finder = self._finder(namespace)
        return {kind.name: finder.resources(kind) for kind in TENANT_KINDS}

    def list_with_changed_claims(
        self, cluster: CephCluster, changed: Collection[str]
    ) -> tuple[ChildResource, ...] | None:
        """Like `found`, but read only the OBCs that are in `changed` or are not ready.

        `changed` has `namespace/name` for an OBC, and `/name` for an ObjectBucket.

        CephBucketNotifications are left out. Returns None if all OBCs must be read: a deletion must
        find its dependents, and a notification affects many OBCs.
        """
        cached = self._cached_resources(cluster)
        if cached is None or cluster.deleting:
            return None
        known_claims = {
            str(key_of(resource.raw)): resource
            for resource in cached.values()
            if resource.kind is CLAIM
        }
        claims_to_read = _claims_to_read(known_claims, changed)
        notifications = [resource for resource in cached.values() if resource.kind is NOTIFICATION]
        if (
            claims_to_read is None
            or len(claims_to_read) > MOST_SINGLE_READS
            or (claims_to_read and notifications)
        ):
            return None
        try:
            resources = self._parsed(
                cluster, self._read_with_claims(cluster.key.namespace, claims_to_read)
            )
        except StoreError:  # fall back to lists, which one bad object cannot break
            return None
        if any(resource.deleting for resource in resources):
            return None
        others = (resource for name, resource in known_claims.items() if name not in claims_to_read)
        self._remember(cluster, (*resources, *others, *notifications))
        return resources

    def _read_with_claims(
        self, namespace: str, claim_names: Collection[str]
    ) -> Iterator[tuple[Object, children.Object]]:
        finder = replace(self._finder(namespace), gets_by_name=True)
        for kind in CHILDREN:
            if kind is CLAIM:
                api_kind = Kind(kind.api_version, kind.name)
                for name in sorted(claim_names):
                    raw = self.connection.get(api_kind, *name.split("/"))
                    if raw and finder.cluster_namespace(kind, raw) == namespace:
                        yield excerpts.trim_resource(kind, raw), finder.prepared(kind, raw)
            elif kind is not NOTIFICATION:
                yield from finder.resources(kind)

    def _parsed(
        self, cluster: CephCluster, raw_and_prepared: Iterable[tuple[Object, children.Object]]
    ) -> tuple[ChildResource, ...]:
        """Parse and validate the objects. Reuse the last result for each that is unchanged."""
        cached = self._cached_resources(cluster) or {}

        def parsed(raw: Object, prepared: children.Object) -> ChildResource:
            old = cached.get(uid_of(raw))
            if old is None or old.lacks_context or old.is_unparsable or prepared.lacks_context:
                return _parse_resource(raw, prepared, cluster)
            if (old.raw, old.child.context) == (raw, prepared.context):
                return old
            return _parse_resource(raw, prepared, cluster)

        return tuple(parsed(raw, prepared) for raw, prepared in raw_and_prepared)

    def _cached_resources(self, cluster: CephCluster) -> Mapping[str, ChildResource] | None:
        """Return the last resources read, by uid. Return None if the CephCluster has changed."""
        last_cluster, last = self._cache_by_namespace.get(cluster.key.namespace, (None, {}))
        return last if last_cluster == cluster else None

    def _remember(self, cluster: CephCluster, resources: Iterable[ChildResource]) -> None:
        self._cache_by_namespace[cluster.key.namespace] = (
            cluster,
            {uid_of(resource.raw): resource for resource in resources},
        )

    def read_again(
        self, cluster: CephCluster, resources: Sequence[ChildResource]
    ) -> Sequence[ChildResource]:
        """Reread these resources, skipping missing or unreadable ones. May return others too."""
        if len(resources) > MOST_SINGLE_READS:
            finder = self._finder(cluster.key.namespace)
            names = {resource.kind.name for resource in resources}
            lists = (finder.resources(kind) for kind in CHILDREN if kind.name in names)
            return self._parsed(cluster, chain.from_iterable(lists))
        finder = replace(self._finder(cluster.key.namespace), gets_by_name=True)
        fresh = []
        for resource in resources:
            with suppress(StoreError):
                raw = self._reread_object(resource.api_kind, resource.raw)
                kind = resource.kind
                if raw and finder.cluster_namespace(kind, raw) == cluster.key.namespace:
                    excerpt = excerpts.trim_resource(kind, raw)
                    fresh.append(_parse_resource(excerpt, finder.prepared(kind, excerpt), cluster))
        return fresh

    def _finder(self, namespace: str) -> Finder:
        return Finder(self.connection, namespace, self.settings, self.warn)

    def _list_objects(self, kind: TableKind, namespace: str) -> list[Object]:
        return self._finder(namespace).objects(kind)

    def dependents(
        self, resource: ChildResource, every: Sequence[ChildResource] = ()
    ) -> Mapping[str, tuple[str, ...]]:
        """Return the names of the resources that depend on `resource`, grouped by kind.

        An example is `{"CephFilesystems": ("myfs",)}`. To find dependents in other namespaces
        too, pass all child resources of the cluster in the argument `every`.
        """
        names_by_plural = {
            # `needed_by` maps each dependent kind to its spec field that names the resource.
            other.plural: _dependents_anywhere(resource, other, every)
            if other.cluster_namespace
            else self._dependents_in_namespace(resource, other)
            for other in KINDS
            if other.name in resource.kind.needed_by
        }
        by_plural = {plural: tuple(sorted(names)) for plural, names in names_by_plural.items()}
        return {plural: names for plural, names in by_plural.items() if names}

    def _dependents_in_namespace(self, resource: ChildResource, other: TableKind) -> Iterator[str]:
        key = key_of(resource.raw)
        reference = resource.kind.needed_by[other.name]
        for raw in self._list_objects(other, key.namespace):
            spec = immutable.with_original_values(other, raw).get("spec") or {}
            if key.name in referenced_names(spec.get(reference)):
                yield key_of(raw).name

    def add_finalizer(self, resource: ChildResource) -> bool:
        """Set the finalizer. Returns False if the object was edited or deleted in the meantime.

        Kubernetes refuses a new finalizer for an object that is being deleted.
        """
        if resource.has_finalizer:
            return True
        finalizer = resource.kind.finalizer
        exists = False

        def read() -> Object | None:
            nonlocal exists
            current = self._reread_if_unedited(resource)
            exists = current is not None and not is_being_deleted(current)
            return _with_cluster_namespace(current, resource) if current and exists else None

        change_finalizers(
            self.connection,
            resource.api_kind,
            read,
            lambda names: [*names] if finalizer in names else [*names, finalizer],
        )
        return exists

    def remove_finalizer(self, resource: ChildResource) -> None:
        """Delete the object's ClientProfile, then remove the finalizer.

        Kubernetes can then delete the object.
        """
        self._release_object(resource.kind, resource.raw)

    def release_and_keep(self, kind: TableKind, raw: Object) -> None:
        """Remove the finalizer, but preserve all that clients need, for a re-created object."""
        Orphans(self.connection).disown(kind, raw)
        if kind.name == bucket_names.KIND:
            claims.release(self.connection, raw, keep=True)
        self._remove_finalizer(kind, raw)

    def release_orphans(self, namespace: str) -> None:
        """Let Kubernetes finish deleting child resources that have no CephCluster.

        If the namespace has no CephCluster, there is nothing to clean up in Ceph. The finalizers
        of deleted resources, such as CephBlockPools, are then simply removed.
        """
        if self.connection.list(CEPH_CLUSTER, namespace):
            return
        failures: list[Exception] = []
        for kind in CHILDREN:
            if not kind.remove:
                continue
            # We may lack the right to list a kind that can be in any namespace.
            ignored_errors = (ForbiddenError,) if kind.cluster_namespace else ()
            with suppress(*ignored_errors):
                for raw in filter(is_being_deleted, self._list_objects(kind, namespace)):
                    try:
                        self._release_orphan(kind, raw, namespace)
                    except Exception as error:  # noqa: BLE001 - raised after the others
                        failures.append(error)
        if failures:
            raise failures[0]

    def _release_orphan(self, kind: TableKind, raw: Object, namespace: str) -> None:
        """Release a deleted object. Keep what clients need, unless its data was meant to go."""
        decision = DeletionIntents(self.connection).decide(kind, raw, namespace)
        if decision.intent is DeletionIntent.DELETE:
            self._release_object(kind, raw)
        else:
            self.release_and_keep(kind, raw)

    def namespaces_with_pending_cleanup(self, kind: TableKind) -> frozenset[str]:
        """Return the namespaces of the CephClusters that must clean up objects of this kind.

        An object that is being deleted stays until its CephCluster has done the cleanup.
        """
        finder = self._finder("")
        deleted = filter(is_being_deleted, finder.objects_of_all_clusters(kind))
        namespaces = (finder.cluster_namespace(kind, raw) for raw in deleted)
        return frozenset(namespace for namespace in namespaces if namespace)

    def _release_object(self, kind: TableKind, raw: Object) -> None:
        if kind.name == bucket_names.KIND:
            claims.release(self.connection, raw)
        # `kind.csi_profile` is set if objects of this kind have a ClientProfile for the CSI driver.
        if kind.csi_profile and not self._is_profile_shared(raw):
            self.profiles.delete(key_of(raw).namespace, _cluster_id(raw))
        self._remove_finalizer(kind, raw)

    def _remove_finalizer(self, kind: TableKind, raw: Object) -> None:
        api_kind = Kind(kind.api_version, kind.name)
        change_finalizers(
            self.connection,
            api_kind,
            lambda: self._reread_object(api_kind, raw),
            lambda names: [name for name in names if name != kind.finalizer],
        )

    def _is_profile_shared(self, raw: Object) -> bool:
        """Return whether another resource uses the same ClientProfile as the resource `raw`.

        Two resources share a ClientProfile if they have the same clusterID. This happens, for
        example, if they refer to the same RADOS namespace.
        """
        kinds = (kind for kind in CHILDREN if kind.csi_profile)
        others = (
            other for kind in kinds for other in self._list_objects(kind, key_of(raw).namespace)
        )
        return any(
            _cluster_id(other) == _cluster_id(raw) and uid_of(other) != uid_of(raw)
            for other in others
            if not is_being_deleted(other)
        )

    def write_status(self, resource: ChildResource, state: State) -> bool:
        """Write `state` into the object's status. Return whether the status has changed.

        The fields in `TableKind.polled_fields` are refreshed regularly, so they do not count as a
        change.

        If the object was edited since we read it, nothing is written, because `state` describes
        the old spec.
        """
        known_status = resource.raw.get("status") or {}
        if self._status(resource, state, known_status) == known_status:
            return False  # an unchanged status costs no API request
        written = False

        def read_and_write() -> Object | None:
            nonlocal written
            current = self._reread_if_unedited(resource)
            if current is None:
                return None
            before = excerpts.readable_status(current)
            after = self._status(resource, state, before)
            if after == before:
                return current
            polled = resource.kind.polled_fields
            written = _without(after, polled) != _without(before, polled)
            updated = {**current, "status": after}
            return self.connection.replace(resource.api_kind, updated, subresource="status")

        retry_on_conflict(read_and_write)
        return written

    def _status(
        self, resource: ChildResource, state: State, before: Mapping[str, Any]
    ) -> dict[str, Any]:
        """Return the object's new status. For a ready object, the message includes its warnings."""
        if state.phase is Phase.READY:
            state = replace(
                state, message="; ".join(filter(None, (state.message, resource.warnings)))
            )
            if not resource.kind.is_external(resource.child.spec):
                # `default_status` has the defaults for the status of a ready object.
                before = {**resource.kind.default_status, **before}
        before = _without(before, resource.kind.polled_fields)
        status = states.build_status(state, before, resource.generation, self.now())
        # Some kinds have their own names for phases, or a phase that only a deletion ends.
        status["phase"] = resource.kind.phase_names.get(status["phase"], status["phase"])
        if before.get("phase") == resource.kind.lasting_phase and not resource.deleting:
            status["phase"] = before["phase"]
        if original_values := immutable.values_to_store(
            resource.kind, resource.raw, valid=not resource.problems
        ):
            status["info"] = {**(status.get("info") or {}), **original_values}
        return status

    def _reread_if_unedited(self, resource: ChildResource) -> Object | None:
        """Read the object again. Returns None if it is gone or was edited."""
        current = self._reread_object(resource.api_kind, resource.raw)
        if current and metadata(current).get("generation") == resource.generation:
            return current
        return None

    def _reread_object(self, kind: Kind, raw: Object) -> Object | None:
        """Read the object again. Returns None if it was deleted.

        A new object with the same name but another uid is ignored.
        """
        key = key_of(raw)
        current = self.connection.get(kind, key.namespace, key.name)
        return current if current and uid_of(current) == uid_of(raw) else None


def _claims_to_read(
    known_claims: Mapping[str, ChildResource], changed: Collection[str]
) -> set[str] | None:
    """Return the OBCs that have changed or are not ready.

    An ObjectBucket has no namespace, so it appears in `changed` as `/name`. Returns None if a
    changed ObjectBucket cannot be mapped to its OBC.
    """
    claims_of_buckets = {
        f"/{bucket_names.object_bucket_name(*name.split('/'))}": name
        for name in (*known_claims, *changed)
    }
    changed_claims = {claims_of_buckets.get(name, name) for name in changed}
    if any(name.startswith("/") for name in changed_claims):
        return None
    return changed_claims | {name for name, claim in known_claims.items() if not claim.ready}


def _with_cluster_namespace(raw: Object, resource: ChildResource) -> Object:
    """Annotate the object with its CephCluster's namespace, if it may be in another namespace."""
    if resource.kind.cluster_namespace is None:
        return raw
    meta = metadata(raw)
    annotations = {**(meta.get("annotations") or {}), CLUSTER_NAMESPACE: resource.cluster_namespace}
    return {**raw, "metadata": {**meta, "annotations": annotations}}


def _dependents_anywhere(
    resource: ChildResource, other: TableKind, resources: Sequence[ChildResource]
) -> Iterator[str]:
    """Yield the names of the objects of kind `other` that refer to `resource`.

    The search depends on the kind of `resource`:

    - For a kind that can be in any namespace, such as CephBucketTopic, search only the
      namespace of `resource`.
    - For other kinds, search all namespaces. A name from another namespace has the form
      `namespace/name`.
    """
    key = resource.child.key
    reference = resource.kind.needed_by[other.name]
    for dependent in resources:
        if dependent.kind is other and _may_refer_to(dependent, reference, key.name):
            if dependent.child.key.namespace == key.namespace:
                yield dependent.child.key.name
            elif resource.kind.cluster_namespace is None:
                yield str(key_of(dependent.raw))


def _may_refer_to(dependent: ChildResource, reference: str, name: str) -> bool:
    """Return whether the field `reference` has this name. If in doubt, assume that it does."""
    if not dependent.is_unparsable:
        with suppress(Exception):
            return dependent.kind.refers_to(dependent.child, reference) == name
    return text_at(dependent.raw, "spec", reference) in {"", name}


def _cluster_id(raw: Object) -> str:
    """Return the clusterID for CSI drivers from the object's status, or "" if there is none."""
    return str(((raw.get("status") or {}).get("info") or {}).get("clusterID") or "")


def _parse_resource(raw: Object, prepared: children.Object, cluster: CephCluster) -> ChildResource:
    child, problems, warnings, is_unparsable = parse_isolated(raw, prepared, cluster)
    return ChildResource(
        kind=prepared.kind,
        raw=raw,
        child=child,
        problems="; ".join((*immutable.edit_errors(prepared.kind, raw), *problems)),
        warnings="; ".join(warnings),
        cluster_namespace=cluster.key.namespace,
        lacks_context=prepared.lacks_context,
        is_unparsable=is_unparsable,
    )


def _without(status: Mapping[str, Any], names: tuple[str, ...]) -> dict[str, Any]:
    return {name: value for name, value in status.items() if name not in names}
