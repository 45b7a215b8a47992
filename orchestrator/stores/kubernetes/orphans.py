"""Preserves the daemons and Secrets of a resource that is deleted while its data is kept.

Kubernetes garbage-collects an object whose only owner no longer exists. So we move the owner
reference into an annotation, and restore it when a resource of that kind and name is created again.
"""

import json
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial

from orchestrator.kinds.buckets import names as bucket_names
from orchestrator.kinds.object_stores.s3_users import user_context, users
from orchestrator.model.formats.raw import Raw, mapping_at, text_at
from orchestrator.model.manifest.kind import Kind as TableKind
from orchestrator.stores.kubernetes.clusters import is_being_deleted, key_of, uid_of
from orchestrator.stores.kubernetes.connection import (
    CONFIG_MAP,
    CRON_JOB,
    DEPLOYMENT,
    DISRUPTION_BUDGET,
    ENDPOINT_SLICE,
    SECRET,
    SERVICE,
    Connection,
    Kind,
    Object,
    retry_on_conflict,
)

FORMER_OWNER = "ceph-orchestrator/former-owner"
"""A label that finds an orphan, and an annotation with the owner reference that it had."""

OWNED_KINDS = (DEPLOYMENT, SECRET, CONFIG_MAP, SERVICE, DISRUPTION_BUDGET, CRON_JOB, ENDPOINT_SLICE)


@dataclass(slots=True)
class Orphans:
    """Removes and restores owner references. It caches its lists: create one for each pass."""

    connection: Connection
    _lists: dict[tuple[Kind, str, str], list[Object]] = field(default_factory=dict)

    def disown(self, kind: TableKind, owner: Raw) -> None:
        """Remove the references to `owner`, so that its objects outlive it. Raises StoreError."""
        self._edit(kind, owner, labels="", edit=partial(_without_owner, uid=uid_of(owner)))

    def adopt(self, kind: TableKind, owner: Raw) -> bool:
        """Make `owner` the owner of its predecessor's objects. Return whether there were any."""
        return self._edit(kind, owner, FORMER_OWNER, partial(_with_owner, kind=kind, owner=owner))

    def _edit(
        self, kind: TableKind, owner: Raw, labels: str, edit: Callable[[Object], Object | None]
    ) -> bool:
        """Apply `edit` to the objects that `owner` may own. Return whether any needed it.

        `edit` returns the changed object, or None if the object needs no change.
        """
        candidates = self._candidates(kind, owner, labels)
        to_edit = [(dependent_kind, raw) for dependent_kind, raw in candidates if edit(raw)]
        for dependent_kind, dependent in to_edit:
            retry_on_conflict(partial(self._write, dependent_kind, dependent, edit))
        return bool(to_edit)

    def _write(self, kind: Kind, raw: Raw, edit: Callable[[Object], Object | None]) -> None:
        key = key_of(raw)
        live = self.connection.get(kind, key.namespace, key.name)
        if live and (edited := edit(live)):
            self.connection.replace(kind, edited)

    def _candidates(
        self, kind: TableKind, owner: Raw, labels: str
    ) -> Iterator[tuple[Kind, Object]]:
        """Yield the objects that `owner` may own. A tenant's namespace is too large to list."""
        namespace = key_of(owner).namespace
        if kind.cluster_namespace:  # a kind that tenants create in their own namespaces
            for dependent_kind, name in _credential_objects(kind, owner):
                if live := self.connection.get(dependent_kind, namespace, name):
                    yield dependent_kind, live
            return
        for dependent_kind in OWNED_KINDS:
            cache_key = (dependent_kind, namespace, labels)
            if cache_key not in self._lists:
                listed = self.connection.list(dependent_kind, namespace, labels=labels)
                self._lists[cache_key] = [{"metadata": raw["metadata"]} for raw in listed]
            yield from ((dependent_kind, raw) for raw in self._lists[cache_key])


def _credential_objects(kind: TableKind, owner: Raw) -> list[tuple[Kind, str]]:
    name = key_of(owner).name
    if kind.name == bucket_names.KIND:
        return [(SECRET, name), (CONFIG_MAP, name)]
    if kind.name == users.KIND:
        return [(SECRET, user_context.secret_name(text_at(owner, "spec", "store"), name))]
    return []


def _without_owner(raw: Object, uid: str) -> Object | None:
    """Move the reference to the owner `uid` into our annotation. Return None if there is none."""
    owners = raw["metadata"].get("ownerReferences") or []
    reference = next((owner for owner in owners if owner["uid"] == uid), None)
    if reference is None:
        return None
    former = json.dumps(reference, sort_keys=True)
    metadata = {
        **raw["metadata"],
        "labels": {**_without_former_owner(raw, "labels"), FORMER_OWNER: "true"},
        "annotations": {**_without_former_owner(raw, "annotations"), FORMER_OWNER: former},
        "ownerReferences": [owner for owner in owners if owner is not reference],
    }
    return {**raw, "metadata": metadata}


def _with_owner(raw: Object, kind: TableKind, owner: Raw) -> Object | None:
    """Make `owner` the owner. Return None unless the former owner had its kind and name."""
    name = key_of(owner).name
    former = _former_owner(raw, uid_of(owner))
    if (text_at(former, "kind"), text_at(former, "name")) != (kind.name, name):
        return None
    flags = {flag: True for flag in ("controller", "blockOwnerDeletion") if former.get(flag)}
    reference = {"apiVersion": kind.api_version, "kind": kind.name, "name": name}
    others = [
        other
        for other in raw["metadata"].get("ownerReferences") or ()
        if (other["kind"], other["name"]) != (kind.name, name)
    ]
    metadata = {
        **raw["metadata"],
        "labels": _without_former_owner(raw, "labels"),
        "annotations": _without_former_owner(raw, "annotations"),
        "ownerReferences": [*others, {**reference, "uid": uid_of(owner), **flags}],
    }
    return {**raw, "metadata": metadata}


def _former_owner(raw: Object, uid: str) -> Object:
    """Return the owner reference that an orphan had, or {}.

    Usually it is in our annotation. If the owner was deleted while no operator ran, there is no
    annotation. But its Secrets still exist because of their finalizers, and still have the old
    owner reference.
    """
    owners = raw["metadata"].get("ownerReferences") or []
    if is_being_deleted(raw) and len(owners) == 1 and owners[0]["uid"] != uid:
        return dict(owners[0])
    try:
        return dict(json.loads(text_at(raw, "metadata", "annotations", FORMER_OWNER)))
    except (ValueError, TypeError, RecursionError):
        return {}


def _without_former_owner(raw: Raw, part: str) -> Object:
    entries = mapping_at(raw, "metadata", part)
    return {key: text for key, text in entries.items() if key != FORMER_OWNER}
