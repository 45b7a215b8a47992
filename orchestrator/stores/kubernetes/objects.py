"""Reads a CephCluster's child resources, such as pools, and writes their finalizers and status."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from orchestrator import condition_times
from orchestrator.kinds import immutable, states
from orchestrator.kinds.states import Phase, State
from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model.manifest import children
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.model.objects import Child
from orchestrator.model.spec import CephCluster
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
    Kind,
    Object,
    retry_on_conflict,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Found:
    """A child resource of a CephCluster, such as a CephBlockPool.

    - `raw`: the object as the API server returned it
    - `child`: the parsed object, without any invalid values
    - `problems`: why the object is invalid; empty if it is valid
    """

    kind: TableKind
    raw: Object
    child: Child[Any]
    problems: str = ""
    warnings: str = ""

    @property
    def deleting(self) -> bool:
        return is_being_deleted(self.raw)

    @property
    def generation(self) -> int:
        return int(metadata(self.raw).get("generation") or 0)

    @property
    def held(self) -> bool:
        """Whether the resource has our finalizer, which stays until the cleanup in Ceph is done."""
        return self.kind.finalizer in (metadata(self.raw).get("finalizers") or ())

    @property
    def phase(self) -> str:
        """The phase in the object's status. Empty if the status has none yet."""
        return str((self.raw.get("status") or {}).get("phase") or "")

    @property
    def message(self) -> str:
        """The message in the object's status that says why the object is not ready."""
        told = condition_times.find_condition(self.raw.get("status") or {}, states.READY)
        return str(told.get("message") or "no pass has looked at it yet")

    @property
    def asked(self) -> Kind:
        return Kind(self.kind.api_version, self.kind.name)


@dataclass(frozen=True, slots=True, kw_only=True)
class Objects:
    """Reads and changes the objects that belong to CephClusters, such as CephBlockPools.

    Only kinds that this operator manages are included.
    """

    connection: Connection
    now: Callable[[], datetime]
    profiles: ClientProfiles

    def found(self, cluster: CephCluster) -> tuple[Found, ...]:
        """Return all child resources of a CephCluster, even invalid ones. Raises StoreError."""
        made = [kind for kind in CHILDREN if kind.is_kept_in_kubernetes]
        return tuple(
            _parse_resource(kind, raw, cluster)
            for kind in made
            for raw in self._list_objects(kind, cluster.key.namespace)
        )

    def _list_objects(self, kind: TableKind, namespace: str) -> list[Object]:
        asked = Kind(kind.api_version, kind.name)
        served = asked in self.connection.served(kind.api_version)
        return self.connection.list(asked, namespace) if served else []

    def dependents(self, resource: Found) -> Mapping[str, tuple[str, ...]]:
        """Return the names of the resources that depend on the given resource.

        The keys are the plurals of their kinds, such as `CephFilesystems`.
        """
        key = key_of(resource.raw)
        return dict(self._dependents(resource.kind, key.namespace, key.name))

    def _dependents(
        self, kind: TableKind, namespace: str, name: str
    ) -> Iterator[tuple[str, tuple[str, ...]]]:
        for other in KINDS:
            field = kind.needed_by.get(other.name)
            listed = self._list_objects(other, namespace) if field else []
            names = [
                str(metadata(one).get("name"))
                for one in listed
                if name
                in _referenced_names(
                    (immutable.with_original_values(other, one).get("spec") or {}).get(field)
                )
            ]
            if names:
                yield other.plural, tuple(sorted(names))

    def hold(self, found: Found) -> bool:
        """Set the finalizer. Returns False if the object was edited or deleted in the meantime.

        Kubernetes refuses a new finalizer for an object that is being deleted.
        """
        if found.held:
            return True
        name = found.kind.finalizer
        there = False

        def read() -> Object | None:
            nonlocal there
            current = self._reread_if_unedited(found)
            there = current is not None and not is_being_deleted(current)
            return current if there else None

        change_finalizers(
            self.connection, found.asked, read, lambda names: [*names, *({name} - set(names))]
        )
        return there

    def release(self, resource: Found) -> None:
        """Delete the object's ClientProfile, then remove the finalizer.

        Kubernetes can then delete the object.
        """
        self._release_object(resource.kind, resource.raw)

    def release_orphans(self, namespace: str) -> None:
        """Remove the finalizers of deleted child resources if the namespace has no CephCluster.

        Without a Ceph cluster, there is nothing to clean up.
        """
        if self.connection.list(CEPH_CLUSTER, namespace):
            return
        for kind in CHILDREN:
            if kind.is_kept_in_kubernetes and kind.remove:
                for raw in filter(is_being_deleted, self._list_objects(kind, namespace)):
                    self._release_object(kind, raw)

    def _release_object(self, kind: TableKind, raw: Object) -> None:
        if kind.profile and not self._is_profile_shared(raw):
            self.profiles.drop(key_of(raw).namespace, _cluster_id(raw))
        asked = Kind(kind.api_version, kind.name)
        change_finalizers(
            self.connection,
            asked,
            lambda: self._reread_object(asked, raw),
            lambda names: [one for one in names if one != kind.finalizer],
        )

    def _is_profile_shared(self, raw: Object) -> bool:
        """Whether another resource has the same clusterID, and so uses the same ClientProfile.

        For example, two resources may name the same RADOS namespace.
        """
        kinds = (kind for kind in CHILDREN if kind.profile)
        others = (one for kind in kinds for one in self._list_objects(kind, key_of(raw).namespace))
        return any(
            _cluster_id(one) == _cluster_id(raw) and uid_of(one) != uid_of(raw)
            for one in others
            if not is_being_deleted(one)
        )

    def put(self, found: Found, state: State) -> bool:
        """Write the state into the object's status. Returns whether this changed the status.

        Nothing is written if the object was edited since it was read, because the state belongs to
        the old spec.
        """
        read = found.raw.get("status") or {}
        if self._status(found, state, read) == read:
            return False  # an unchanged status costs no API request
        written = False

        def changed() -> Object | None:
            nonlocal written
            current = self._reread_if_unedited(found)
            if current is None:
                return None
            before = current.get("status") or {}
            after = self._status(found, state, before)
            if after == before:
                return current
            written = True
            whole = {**current, "status": after}
            return self.connection.replace(found.asked, whole, subresource="status")

        retry_on_conflict(changed)
        return written

    def _status(self, resource: Found, state: State, before: Mapping[str, Any]) -> dict[str, Any]:
        """The object's new status. If the object is ready, the message includes its warnings."""
        if state.phase is Phase.READY:
            state = replace(
                state, message="; ".join(filter(None, (state.message, resource.warnings)))
            )
            if not resource.kind.is_external(resource.child.spec):
                before = {**resource.kind.first_status, **before}
        status = states.build_status(state, before, resource.generation, self.now())
        status["phase"] = resource.kind.phases.get(status["phase"], status["phase"])
        if recorded := immutable.values_to_store(
            resource.kind, resource.raw, valid=not resource.problems
        ):
            status["info"] = {**(status.get("info") or {}), **recorded}
        return status

    def _reread_if_unedited(self, resource: Found) -> Object | None:
        """Read the object again. Returns None if it is gone or was edited."""
        current = self._reread_object(resource.asked, resource.raw)
        same = current and metadata(current).get("generation") == resource.generation
        return current if same else None

    def _reread_object(self, kind: Kind, raw: Object) -> Object | None:
        """Read the object again. Returns None if it is gone.

        It also counts as gone if a new object with the same name and a different uid has replaced
        it.
        """
        key = key_of(raw)
        current = self.connection.get(kind, key.namespace, key.name)
        return current if current and uid_of(current) == uid_of(raw) else None


def _referenced_names(value: Any) -> Iterator[str]:  # noqa: ANN401 - JSON
    """Yield the names of the resources that a field of a spec refers to.

    A string is itself the name. In a mapping or a list, the names are the values of the `*PoolName`
    fields.
    """
    if isinstance(value, str):
        yield value
    elif isinstance(value, list):
        yield from (
            name for one in value if isinstance(one, dict) for name in _referenced_names(one)
        )
    elif isinstance(value, dict):
        for field, one in value.items():
            yield from (
                _referenced_names(one)
                if field.endswith("PoolName") or isinstance(one, list)
                else ()
            )


def _cluster_id(raw: Object) -> str:
    """The clusterID for CSI drivers in the object's status. Empty if there is none."""
    return str(((raw.get("status") or {}).get("info") or {}).get("clusterID") or "")


def _parse_resource(kind: TableKind, raw: Object, cluster: CephCluster) -> Found:
    original = children.from_api_object(immutable.with_original_values(kind, raw), kind)
    child, problems, warnings = children.parse_one(original, cluster)
    refused = "; ".join((*immutable.edit_errors(kind, raw), *map(str, problems)))
    told = "; ".join(map(str, warnings))
    return Found(kind=kind, raw=raw, child=child, problems=refused, warnings=told)
