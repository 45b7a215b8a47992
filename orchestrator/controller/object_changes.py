"""Decides which changes of Kubernetes objects need a reconcile pass.

Not every watch event is a real change: a watch repeats events and also reports our own
writes. We therefore compare only selected fields of each object. The `*_view` functions
select these fields for each kind.

We also compare the uid, to detect an object that was re-created under the same name
while the watch was disconnected.

`raw` is always a Kubernetes object, or a part of one, as parsed JSON. This module does no I/O.
"""

from collections.abc import Callable, Collection, Hashable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from orchestrator.model.formats.raw import Raw, mapping_at, text_at
from orchestrator.model.names import ClusterKey
from orchestrator.shared.well_known import DO_NOT_RECONCILE, SHUT_DOWN

PAUSED_BY_LABEL = (
    f"has the label {DO_NOT_RECONCILE}, so it is neither changed nor repaired until you remove that"
)
OLDER_SKIP_LABEL = "do_not_reconcile"
"""An older form of the label `ceph.rook.io/do-not-reconcile` (`DO_NOT_RECONCILE`).

Rook skips an object if the older label has the value `true`.
"""

CLUSTER_LABEL = "rook_cluster"
MON_ADDRESS = "network.rook.io/mon-ip"
"""The node annotation that sets the IP address for the mons on that node."""

View = Callable[[Raw], Hashable]


class ChangeType(StrEnum):
    """How an object has changed since it was last seen."""

    NONE = "none"
    ADDED = "added"
    CHANGED = "changed"
    DELETED = "deleted"


@dataclass(slots=True)
class SeenObjects:
    """Detects changes in the Kubernetes objects of one kind.

    - `compared_fields`: a function that takes an object and returns the fields to compare
    - `last_values`: the last seen values of these fields, for each object
    """

    compared_fields: View
    last_values: dict[tuple[str, str, str], Hashable] = field(default_factory=dict)

    def observe(self, raw: Raw) -> ChangeType:
        """Record the current version of a Kubernetes object. Returns ADDED, CHANGED or NONE."""
        name, view = identity(raw), self.compared_fields(raw)
        before = self.last_values.get(name)
        self.last_values[name] = view
        if before is None:
            return ChangeType.ADDED
        return ChangeType.NONE if before == view else ChangeType.CHANGED

    def forget(self, raw: Raw) -> ChangeType:
        """Forget a deleted object. Returns DELETED, or NONE if the object was not known."""
        return (
            ChangeType.NONE
            if self.last_values.pop(identity(raw), None) is None
            else ChangeType.DELETED
        )


def identity(raw: Raw) -> tuple[str, str, str]:
    """Return an object's namespace, name and uid. The uid changes if the object is re-created."""
    meta = mapping_at(raw, "metadata")
    return text_at(meta, "namespace"), text_at(meta, "name"), text_at(meta, "uid")


def identity_text(raw: Raw) -> str:
    """Return `<namespace>/<name>/<uid>`, the object's key in the informer cache."""
    return "/".join(identity(raw))


@dataclass(frozen=True, slots=True)
class ClusterView:
    """The fields of a CephCluster that users change.

    The status isn't included, because the operator itself writes it. `do_not_reconcile` is also
    true while the cluster is shut down.
    """

    generation: int
    deleting: bool
    do_not_reconcile: bool
    labels: tuple[tuple[str, str], ...]
    annotations: tuple[tuple[str, str], ...]

    @property
    def is_paused_by_label(self) -> bool:
        """Whether a label holds the cluster back, and no shutdown does."""
        return self.do_not_reconcile and SHUT_DOWN not in dict(self.annotations)


def cluster_view(raw: Raw) -> ClusterView:
    """Return the fields of a CephCluster that are compared to detect a user's edit.

    Missing fields and fields of a wrong type count as empty.
    """
    meta = mapping_at(raw, "metadata")
    labels = mapping_at(meta, "labels")
    generation = meta.get("generation")
    is_skipped = DO_NOT_RECONCILE in labels or labels.get(OLDER_SKIP_LABEL) == "true"
    return ClusterView(
        generation=generation if isinstance(generation, int) else 0,
        deleting=bool(meta.get("deletionTimestamp")),
        do_not_reconcile=is_skipped or SHUT_DOWN in mapping_at(meta, "annotations"),
        labels=_sorted_pairs(labels),
        annotations=_sorted_pairs(mapping_at(meta, "annotations")),
    )


def must_cancel_pass(before: ClusterView, after: ClusterView) -> bool:
    """Return whether this edit of a CephCluster must cancel the running reconcile pass."""
    return (
        after.generation != before.generation
        or after.deleting != before.deleting
        or (after.do_not_reconcile and not before.do_not_reconcile)
    )


def node_view(raw: Raw) -> Hashable:
    """Return the fields of a Node that affect daemon placement. Heartbeats are left out."""
    meta, spec, status = (mapping_at(raw, name) for name in ("metadata", "spec", "status"))
    ready = [
        (text_at(condition, "type"), text_at(condition, "status"))
        for condition in _items(status, "conditions")
        if condition.get("type") == "Ready"
    ]
    taints = [
        tuple(text_at(taint, name) for name in ("key", "value", "effect"))
        for taint in _items(spec, "taints")
    ]
    addresses = [
        (text_at(address, "type"), text_at(address, "address"))
        for address in _items(status, "addresses")
    ]
    return (
        _sorted_pairs(mapping_at(meta, "labels")),
        text_at(meta, "annotations", MON_ADDRESS),
        bool(spec.get("unschedulable")),
        tuple(sorted(taints)),
        tuple(ready),
        tuple(sorted(addresses)),
    )


def owned_view(raw: Raw) -> Hashable:
    """Return the metadata that shows whether one of the operator's objects was edited.

    For a Deployment or a PodDisruptionBudget, we use `metadata.generation`. Only an edit of the
    spec changes this number. Secrets, ConfigMaps and Services do not have it, so we use their
    `resourceVersion`.
    """
    meta = mapping_at(raw, "metadata")
    generation = meta.get("generation")
    version = generation if isinstance(generation, int) else text_at(meta, "resourceVersion")
    return (version, bool(meta.get("deletionTimestamp")), _sorted_pairs(mapping_at(meta, "labels")))


def is_osd_status_map(raw: Raw) -> bool:
    """Return whether this is the ConfigMap that a step for OSDs makes for Rook's tools.

    Each such step deletes it again, even one that achieves nothing. If that started a pass, a
    refused edit would be tried again without a pause.
    """
    labels = mapping_at(raw, "metadata", "labels")
    return (labels.get("app"), labels.get("status")) == ("rook-ceph-osd", "provisioning")


def owner_of(raw: Raw) -> ClusterKey | None:
    """Return the CephCluster that owns an object, or None."""
    meta = mapping_at(raw, "metadata")
    for owner in _items(meta, "ownerReferences"):
        if owner.get("kind") == "CephCluster":
            return ClusterKey(text_at(meta, "namespace"), text_at(owner, "name"))
    return None


def is_owned_by(raw: Raw, kinds: Collection[str]) -> bool:
    """Return whether the object has an owner of one of the given kinds, such as CephFilesystem."""
    owners = _items(mapping_at(raw, "metadata"), "ownerReferences")
    return any(owner.get("kind") in kinds for owner in owners)


def _items(raw: Raw, name: str) -> list[Raw]:
    """Return the objects in a list field. A `null` field counts as an empty list."""
    entries = raw.get(name)
    return (
        [entry for entry in entries if isinstance(entry, Mapping)]
        if isinstance(entries, list)
        else []
    )


def _sorted_pairs(raw: Raw) -> tuple[tuple[str, str], ...]:
    return tuple(sorted((str(name), str(value)) for name, value in raw.items()))
