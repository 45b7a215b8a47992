"""Decides whether a user deleted an object on purpose. Only then is its data destroyed.

Kubernetes also deletes an object together with its CustomResourceDefinition (CRD), its namespace or
its owner, and the object then looks as if somebody had deleted it by name. So we check these three.
If the operator may not read CRDs or namespaces, it uses indirect signs that need no further
permission.

`Kind` is any kind of the Kubernetes API. `TableKind` is an entry in `KINDS`, the table of kinds
that we reconcile. Its `companions` are related kinds that only the operator writes, such as
ObjectBucket.
"""

import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from enum import Enum, auto

from orchestrator.kinds.table import KINDS
from orchestrator.model.formats.raw import Raw, mapping_at, text_at, value_at
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.shared.well_known import DELETION_ANNOTATION
from orchestrator.status import condition_times
from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.connection import (
    EVENT,
    Connection,
    ForbiddenError,
    Kind,
    NotFoundError,
    NotServedError,
    Object,
    translate_errors,
)

KEEP_DATA = "keep-data"
DELETE_DATA = "delete-data"
INDIRECT = "IndirectDeletion"
CAUSE_UNKNOWN = "DeletionCauseUnknown"

DEFINITION = Kind("apiextensions.k8s.io/v1", "CustomResourceDefinition")
NAMESPACE = Kind("v1", "Namespace")
_OUR_KINDS = tuple(member for kind in KINDS for member in (kind, *kind.companions))


class DeletionIntent(Enum):
    """What the operator does with a deleted object."""

    DELETE = auto()  # remove its data and daemons
    KEEP = auto()  # remove the finalizer, but preserve its data and daemons
    WAIT = auto()  # touch nothing, and keep the finalizer


@dataclass(frozen=True, slots=True)
class DeletionDecision:
    """The decision about one deletion. With `WAIT`, the status shows `code` and `message`."""

    intent: DeletionIntent
    code: str = ""
    message: str = ""


@dataclass(slots=True)
class DeletionIntents:
    """Evaluates deletions. It caches what it reads, so create it after reading the objects."""

    connection: Connection
    _namespaces_and_crds: dict[tuple[Kind, str], Object | None] = field(default_factory=dict)
    _terminating: dict[str, bool] = field(default_factory=dict)
    _terminating_crds: tuple[str, ...] | None = None

    def decide(self, kind: TableKind, raw: Raw, cluster_namespace: str) -> DeletionDecision:
        """Decide what to do with the deleted object `raw`. After a read error, never `DELETE`."""
        annotation = text_at(raw, "metadata", "annotations", DELETION_ANNOTATION)
        if annotation in {KEEP_DATA, DELETE_DATA}:  # the user has decided
            return DeletionDecision(
                DeletionIntent.KEEP if annotation == KEEP_DATA else DeletionIntent.DELETE
            )
        status = mapping_at(raw, "status")
        earlier = condition_times.find_condition(status, condition_times.DELETION_IS_BLOCKED)
        # A deletion that was once found to be indirect waits for the user's annotation, even if
        # the CRD or the namespace has been restored since.
        if earlier.get("reason") == INDIRECT:
            return DeletionDecision(DeletionIntent.WAIT, INDIRECT, str(earlier.get("message")))
        if annotation:
            text = f"the annotation {DELETION_ANNOTATION} is neither {KEEP_DATA} nor {DELETE_DATA}"
            return _wait_decision(CAUSE_UNKNOWN, text, kind, raw)
        try:
            if self.is_terminating(cluster_namespace):
                return DeletionDecision(
                    DeletionIntent.WAIT, INDIRECT, namespace_message(cluster_namespace)
                )
            cause = next(self._signs_of_indirect_deletion(kind, raw, cluster_namespace), "")
        except StoreError as error:
            text = f"it is not known whether this deletion was aimed at the data ({error})"
            return _wait_decision(CAUSE_UNKNOWN, text, kind, raw)
        return (
            _wait_decision(INDIRECT, cause, kind, raw)
            if cause
            else DeletionDecision(DeletionIntent.DELETE)
        )

    def _signs_of_indirect_deletion(
        self, kind: TableKind, raw: Raw, cluster_namespace: str
    ) -> Iterator[str]:
        """Yield each sign that the object was deleted indirectly.

        A tenant's object is one outside the cluster's namespace, such as an OBC. For such an
        object, the deletion of its namespace or owner counts as intended, as it does for a PVC.
        """
        crd_names: tuple[str, ...]
        if _was_deleted_with(self._read(DEFINITION, kind.crd), raw):
            crd_names = (kind.crd,)
        else:
            # The API's discovery needs no permission to read CRDs. If any of our CRDs is being
            # deleted, that counts as a sign for this object too.
            crd_names = self._terminating_crd_names()
        for name in crd_names:
            yield f"the CustomResourceDefinition {name} was deleted"
        if text_at(raw, "metadata", "namespace") != cluster_namespace:
            return  # a tenant's object
        if self.was_deleted_with_namespace(raw):
            yield f"the namespace {cluster_namespace} was deleted"
        owners = value_at(raw, "metadata", "ownerReferences")
        if not (isinstance(owners, list) and owners):
            return
        if not any(self._is_alive(owner, cluster_namespace) for owner in owners):
            yield f"its owner {owners[0]['kind']} {owners[0]['name']} was deleted"

    def was_deleted_with_namespace(self, raw: Raw) -> bool:
        """Return whether an object was deleted together with its namespace. Raises StoreError."""
        namespace = text_at(raw, "metadata", "namespace")
        return self.is_terminating(namespace) or _was_deleted_with(
            self._read(NAMESPACE, namespace), raw
        )

    def is_terminating(self, namespace: str) -> bool:
        """Return whether the namespace is being deleted. Raises StoreError."""
        if namespace not in self._terminating:
            live = self._read(NAMESPACE, namespace)
            self._terminating[namespace] = (
                bool(_deleted_at(live)) if live else self._refuses_new_objects(namespace)
            )
        return self._terminating[namespace]

    def _read(self, kind: Kind, name: str) -> Object | None:
        """Return a namespace or a CRD, or None if it does not exist or we may not read it."""
        if (kind, name) not in self._namespaces_and_crds:
            try:
                self._namespaces_and_crds[kind, name] = self.connection.get(kind, "", name)
            except ForbiddenError:
                self._namespaces_and_crds[kind, name] = None
        return self._namespaces_and_crds[kind, name]

    def _terminating_crd_names(self) -> tuple[str, ...]:
        """Return our CRDs that are being deleted. API discovery lists no `create` verb for them."""
        if self._terminating_crds is None:
            versions = {kind.api_version for kind in _OUR_KINDS}
            not_creatable = set()
            for version in versions:
                for resource in self._discover(version):
                    if "create" not in resource["verbs"]:
                        not_creatable.add((version, resource["name"]))
            self._terminating_crds = tuple(
                kind.crd
                for kind in _OUR_KINDS
                if (kind.api_version, kind.resource) in not_creatable
            )
        return self._terminating_crds

    def _discover(self, version: str) -> list[Object]:
        with suppress(NotFoundError), translate_errors(f"cannot list the kinds of {version}"):
            response = self.connection.dynamic.request("get", f"/apis/{version}", serialize=False)
            return list(json.loads(response.data).get("resources") or ())
        return []

    def _refuses_new_objects(self, namespace: str) -> bool:
        """Return whether the namespace is terminating, found by creating an Event as a dry run.

        No quota counts Events, and every installation of the operator may create them.
        """
        body = {
            "metadata": {"generateName": "dry-run-", "namespace": namespace},
            "involvedObject": {"namespace": namespace},
        }
        try:
            with translate_errors(f"cannot tell whether the namespace {namespace} is deleted"):
                self.connection.resource(EVENT).create(body=body, dry_run="All", serialize=False)
        except NotFoundError:
            return False
        except ForbiddenError as error:
            if _is_namespace_terminating_error(error):
                return True
            raise
        return False

    def _is_alive(self, owner: Raw, namespace: str) -> bool:
        kind = Kind(text_at(owner, "apiVersion"), text_at(owner, "kind"))
        try:
            live = self.connection.get(kind, namespace, text_at(owner, "name"))
        except NotServedError:
            return False
        return text_at(live, "metadata", "uid") == owner.get("uid") and not _deleted_at(live)


def has_deletion_annotation(raw: Raw) -> bool:
    """Return whether a user has annotated the object to keep or to delete its data."""
    return bool(text_at(raw, "metadata", "annotations", DELETION_ANNOTATION))


def namespace_message(namespace: str) -> str:
    """Return the status message for a deleted namespace. The operator may be deleted with it."""
    return (
        f"the namespace {namespace} was deleted, so Kubernetes stops Ceph's daemons, but nothing "
        "is removed from Ceph. Remove no finalizer before you have read "
        "docs/recovery-kubernetes.md, which says how to bring the cluster back"
    )


def _is_namespace_terminating_error(error: ForbiddenError) -> bool:
    try:
        causes = json.loads(getattr(error.__cause__, "body", ""))["details"]["causes"]
    except (ValueError, KeyError, TypeError):
        return False
    return any(cause.get("reason") == "NamespaceTerminating" for cause in causes)


def _was_deleted_with(container: Raw | None, raw: Raw) -> bool:
    """Return whether the deletion of `raw` may be due to its CRD or namespace (`container`).

    That is so if the container is being deleted, or was re-created after `raw` was deleted. If
    somebody removes a container's finalizer, its objects remain in etcd. They reappear, still
    marked as deleted, when the container is created again.
    """
    created_at = text_at(container, "metadata", "creationTimestamp")
    is_newer_than_object = created_at > text_at(raw, "metadata", "creationTimestamp")
    was_recreated = is_newer_than_object and created_at >= _deleted_at(raw)
    return bool(_deleted_at(container)) or was_recreated


def _deleted_at(raw: Raw | None) -> str:
    return text_at(raw, "metadata", "deletionTimestamp")


def _wait_decision(reason: str, cause: str, kind: TableKind, raw: Raw) -> DeletionDecision:
    namespace = text_at(raw, "metadata", "namespace")
    name = text_at(raw, "metadata", "name")
    command = f"kubectl -n {namespace} annotate --overwrite {kind.name.lower()} {name}"
    return DeletionDecision(
        DeletionIntent.WAIT,
        reason,
        f"{cause}, so nothing of this {kind.name} is removed from Ceph. To keep its data, save "
        f"its manifest and run `{command} {DELETION_ANNOTATION}={KEEP_DATA}`. Then restore its CRD "
        "or namespace if that is gone, and apply the manifest. To delete it after all, write "
        f"{DELETE_DATA} there. See docs/accidental-deletion.md",
    )
